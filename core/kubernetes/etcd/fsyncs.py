"""The histogram of a member's fsync durations, for its metrics. Each committed entry counts as one fsync.

Only the fsyncs of a slow disk are stored. The others follow from the commit index.
"""

from bisect import bisect_left
from collections.abc import Sequence
from typing import NamedTuple, Self

BOUNDS = tuple(0.001 * 2**power for power in range(14))  # seconds, as in etcd


class Fsyncs(NamedTuple):
    """A histogram of one member's fsync durations.

    first_commit   the commit index when the member started
    seconds, slow  the total duration of the fsyncs on a slow disk, and their count in each bucket
    """

    first_commit: int = 0
    seconds: float = 0.0
    slow: Sequence[int] = (0,) * (len(BOUNDS) + 1)

    def with_slow(self, count: int, seconds: float) -> Self:
        """Return a copy with `count` more fsyncs that each took `seconds`."""
        slow = list(self.slow)
        slow[bisect_left(BOUNDS, seconds)] += count
        return self._replace(seconds=self.seconds + count * seconds, slow=slow)

    def buckets(self, commit: int) -> list[int]:
        """Return the number of fsyncs in each histogram bucket, given the member's current commit index."""
        return [max(commit - self.first_commit - sum(self.slow[1:]), 0), *self.slow[1:]]

    def is_valid(self) -> bool:
        """Return whether the fields have valid types and ranges. They can come from an imported cluster file."""
        if not isinstance(self.slow, list | tuple) or len(self.slow) != len(BOUNDS) + 1:
            return False
        return all(type(each) in (int, float) and 0 <= each < 2**53 for each in (*self[:2], *self.slow))


NO_FSYNCS = Fsyncs()
