"""The backoff for container restarts and image pulls: 10 s, doubling up to 300 s.

Upstream: client-go `flowcontrol.Backoff`, whose state is in memory. Ours stores the next delay in the runtime's record
of each attempt, so it survives a restart of the kubelet.
"""

from core.lib.kube.backoff import backoff
from core.lib.language import noted

BASE, MAX_BACKOFF = 10.0, 300.0  # seconds; MaxContainerBackOff
RESET_AFTER = 2 * MAX_BACKOFF  # a container that ran longer than this has its backoff reset


def restart_delay(backoff: float, started: float, ended: float) -> float:
    """Return the seconds from a container's exit to its restart: `backoff`, or 0 if it ran for over ten minutes."""
    return 0.0 if ended - started > RESET_AFTER else backoff


def next_backoff(backoff: float, started: float, ended: float) -> float:
    """Return the restart backoff that follows `backoff`: doubled up to the maximum, or reset after a long run."""
    if not backoff or ended - started > RESET_AFTER:
        return BASE
    return min(backoff * 2, MAX_BACKOFF)


def pull_delay(failures: int) -> float:
    """Return the seconds to wait before the next image pull, after `failures` consecutive failures."""
    return backoff(BASE, MAX_BACKOFF, failures)


def times(number: int) -> str:
    """Format a count for a message: "once", "twice" or "3 times"."""
    return {1: noted("once"), 2: noted("twice")}.get(number) or noted("{count} times", count=number)


def go_duration(seconds: float) -> str:
    """Format seconds as a Go duration, such as `10s` or `1m20s`."""
    minutes, rest = divmod(int(seconds), 60)
    return f"{minutes}m{rest}s" if minutes else f"{rest}s"
