"""Decides whether a row of a report agrees with a measurement on a real cluster."""

from dataclasses import dataclass, field

TOLERANCE_S = 15
TOLERANCE_SHARE = 0.1
USUAL_START_S = 2
USUAL_STOP_S = 2
MOST_REQUESTS = 2 / 3


@dataclass(frozen=True)
class Outcome:
    """What one fault did to one design.

    `outage_s` counts the seconds with a failure, and `outage_share` is the share of requests that failed in them.
    `starts_s` has the time from the creation of each new Pod until it ran, and `stop_s` is how long the first of them
    had to wait for an old Pod to stop.
    """

    failed: int = 0
    outage_s: int = 0
    outage_share: float = 0.0
    is_blocked: bool = False
    has_recovered: bool = True
    had_no_ready_pod: bool = False
    starts_s: list[int] = field(default_factory=list)
    stop_s: int = 0

    @property
    def kind(self) -> str:
        if self.is_blocked:
            return "blocked"
        if not self.has_recovered:
            return "no recovery"
        return "outage" if self.failed else "no failure"

    @property
    def allowance_s(self) -> int:
        """The part of the outage in which users waited for a node that stops and starts Pods unusually slowly."""
        if not (self.had_no_ready_pod and self.starts_s):
            return 0
        slow_start = max(0, min(self.starts_s) - USUAL_START_S)
        slow_stop = max(0, self.stop_s - USUAL_STOP_S)
        return min(self.outage_s, slow_start + slow_stop)


def difference(real: Outcome, simulated: Outcome) -> str:
    """Return how two outcomes differ, or nothing. An outage without a recovery has no length to compare."""
    if real.kind != simulated.kind:
        return f"{simulated.kind} instead of {real.kind}"
    expected = real.outage_s - real.allowance_s
    if real.has_recovered and abs(simulated.outage_s - expected) > max(TOLERANCE_S, TOLERANCE_SHARE * expected):
        return f"an outage of {simulated.outage_s} s instead of {expected} s"
    if expected > TOLERANCE_S and (real.outage_share > MOST_REQUESTS) != (simulated.outage_share > MOST_REQUESTS):
        return f"{simulated.outage_share:.0%} of the requests fail instead of {real.outage_share:.0%}"
    return ""
