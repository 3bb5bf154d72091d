"""Limits the CPU time of a guest cluster or of a client's reads, with a token bucket for each."""

from collections.abc import Hashable

from core.lib.instance.usage import SharedBuckets

SHARE = 0.2  # of one core
BURST = 3.0  # CPU seconds; more than starting the largest number of Pods takes
WAIT_MAX = 5.0  # wall seconds, so that the cluster's clock still advances


class CpuShares:
    """The times are wall seconds of a monotonic clock."""

    def __init__(self, wait_max: float = WAIT_MAX, burst: float = BURST) -> None:
        self._burst = burst
        self._wait_max = wait_max
        self._buckets = SharedBuckets("cpu")

    def charge(self, subject: Hashable, cpu_seconds: float, now: float) -> None:
        """Count a slice."""
        full_at = self._buckets.full_at(subject, now) + cpu_seconds / SHARE
        self._buckets.set_full_at(subject, min(full_at, now + self._burst / SHARE + self._wait_max))

    def delay(self, subject: Hashable, now: float) -> float:
        """Return the seconds until the subject may run again."""
        return max(0.0, self._buckets.full_at(subject, now) - now - self._burst / SHARE)

    def forget(self, subject: Hashable) -> None:
        """Drop the bucket of a cluster that this worker no longer runs."""
        self._buckets.forget(subject)

    def forget_idle(self, now: float) -> None:
        """Drop the buckets that are full."""
        self._buckets.forget_full(now)
