"""What clients have used of their limits, in all web processes of a host together.

Objects with the same name share their numbers between processes. Two processes that check a limit at the same instant can
each admit one request.
"""

import threading
from collections import Counter
from collections.abc import Hashable, Iterator
from contextlib import contextmanager

from core.lib.instance.peers import COUNTS, TIMES, peers

BUCKETS_MAX = 10_000  # of one name in a process; the least recently charged is dropped first


class SharedCounts:
    """Counts what is in use for each key. A process's part ends with the process."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._own: Counter[Hashable] = Counter()
        self._own_total = 0
        self._lock = threading.RLock()

    def add(self, key: Hashable, amount: int) -> None:
        """Change this process's count."""
        with self._lock:
            self._own[key] += amount
            self._own_total += amount
            peers.publish(COUNTS, (self._name, key), self._own[key])
            peers.publish(COUNTS, self._name, self._own_total)
            if not self._own[key]:
                del self._own[key]

    @contextmanager
    def counting(self, key: Hashable = None) -> Iterator[None]:
        """Count one more during the block."""
        self.add(key, 1)
        try:
            yield
        finally:
            self.add(key, -1)

    def here(self, key: Hashable) -> int:
        """Return the count of this process."""
        return self._own[key]

    def elsewhere(self, key: Hashable) -> int:
        """Return the count of the other processes."""
        return int(sum(peers.read(COUNTS, (self._name, key))))

    def __getitem__(self, key: Hashable) -> int:
        return self.here(key) + self.elsewhere(key)

    def total(self) -> int:
        """Return the count for all keys and processes."""
        return self._own_total + int(sum(peers.read(COUNTS, self._name)))


class SharedBuckets:
    """Stores each token bucket as the monotonic time at which it is full again. The caller synchronizes its threads."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._own: dict[Hashable, float] = {}

    def full_at(self, key: Hashable, now: float) -> float:
        """Return when the bucket is full, or `now` if it already is."""
        return max(now, self._own.get(key, now), *peers.read(TIMES, (self._name, key)))

    def set_full_at(self, key: Hashable, time: float) -> None:
        """Store the result of a charge."""
        self.forget(key)
        self._own[key] = time
        if len(self._own) > BUCKETS_MAX:
            self.forget(next(iter(self._own)))
        peers.publish(TIMES, (self._name, key), time)

    def forget(self, key: Hashable) -> None:
        """Drop this process's copy of a bucket."""
        self._own.pop(key, None)

    def forget_full(self, now: float) -> None:
        """Drop the buckets that are full."""
        self._own = {key: time for key, time in self._own.items() if time > now}
