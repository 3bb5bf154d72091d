"""Limits the CPU time of a guest cluster whose work never ends, with a token bucket for each role. Pure."""

from core.processes.timers import Subject

SHARE = 0.2  # of one core
BURST = 3.0  # CPU seconds; more than starting the largest number of Pods takes
WAIT_MAX = 5.0  # wall seconds, so that the cluster's clock still advances


class CpuShares:
    """The times are wall seconds of a monotonic clock."""

    def __init__(self) -> None:
        self._full_at: dict[Subject, float] = {}  # when each bucket is full again

    def charge(self, subject: Subject, cpu_seconds: float, now: float) -> None:
        """Count a slice."""
        full_at = max(now, self._full_at.get(subject, now)) + cpu_seconds / SHARE
        self._full_at[subject] = min(full_at, now + BURST / SHARE + WAIT_MAX)

    def delay(self, subject: Subject, now: float) -> float:
        """Return the seconds until the role may run again."""
        return max(0.0, self._full_at.get(subject, now) - now - BURST / SHARE)

    def forget(self, subject: Subject) -> None:
        """Drop the bucket of a role that this worker no longer runs."""
        self._full_at.pop(subject, None)
