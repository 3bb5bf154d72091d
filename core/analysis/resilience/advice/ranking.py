"""Compares the failures of one workload with and without its patch. Pure."""

from collections.abc import Iterable

from core.analysis.resilience.findings.failures import Failure
from core.analysis.resilience.results import Impact

CLEAR_GAIN = 0.75  # the share of failures that may remain; a smaller gain can come from the timing of a run


def worst(failures: Iterable[Failure]) -> Failure | None:
    """Return the failure with the worst impact, and then the highest cost."""
    return max(failures, key=lambda each: (each.severity, each.cost), default=None)


def is_better(after: Failure | None, before: Failure) -> bool:
    """Return whether a block, an endless outage or a lost majority is gone, or else the cost has fallen clearly."""
    if after is None:
        return True
    if after.impact == before.impact == Impact.NO_RECOVERY:
        return before.has_lost_majority and not after.has_lost_majority
    if after.impact in (Impact.DATA_LOSS, Impact.NO_RECOVERY, Impact.BLOCKED):
        return False
    return before.impact not in (Impact.OUTAGE, Impact.BRIEF_ERRORS) or after.cost <= before.cost * CLEAR_GAIN


def is_worse(after: Failure | None, before: Failure | None) -> bool:
    """Return whether the patch causes a failure, or a clearly worse one."""
    if after is None or before is None:
        return after is not None
    if after.impact == before.impact == Impact.OUTAGE:
        return after.cost * CLEAR_GAIN > before.cost
    return after.severity > before.severity or after.impact == Impact.BLOCKED != before.impact
