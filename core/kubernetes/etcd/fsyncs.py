"""Counts a member's fsyncs by duration, as one for each entry that it commits.

Only those of a slow disk are stored. The others follow from the commit index, so a healthy member stores nothing more.
"""

from bisect import bisect_left
from collections.abc import Sequence
from typing import NamedTuple, Self

BOUNDS = tuple(0.001 * 2**power for power in range(14))  # seconds, as in etcd


class Fsyncs(NamedTuple):
    """The commit index at the member's start, and the seconds and the count in each bucket of its slow fsyncs."""

    first_commit: int = 0
    seconds: float = 0.0
    slow: Sequence[int] = (0,) * (len(BOUNDS) + 1)

    def with_slow(self, count: int, seconds: float) -> Self:
        """Add fsyncs of one duration."""
        slow = list(self.slow)
        slow[bisect_left(BOUNDS, seconds)] += count
        return self._replace(seconds=self.seconds + count * seconds, slow=slow)

    def buckets(self, commit: int) -> list[int]:
        """Return the count in each bucket."""
        return [max(commit - self.first_commit - sum(self.slow[1:]), 0), *self.slow[1:]]

    def is_valid(self) -> bool:
        """Return whether imported values have the right shape."""
        if not isinstance(self.slow, list | tuple) or len(self.slow) != len(BOUNDS) + 1:
            return False
        return all(type(each) in (int, float) and 0 <= each < 2**53 for each in (*self[:2], *self.slow))


NO_FSYNCS = Fsyncs()
