"""Compares the rows of one fault with and without a remedy. Pure."""

from core.analysis.resilience.results import Row, Verdict

CLEAR_GAIN = 0.75  # the share of failures that may remain; a smaller gain can come from the timing of a run


def is_worse(after: Row, before: Row, rate: int) -> bool:
    """Return whether any cost has risen, or the result is no longer known.

    A later recovery without failures is no cost, because more replicas always take longer to replace.
    """
    if before.is_judged and not after.is_judged:
        return True
    return any(new > old for new, old in zip(costs(after, rate), costs(before, rate), strict=True))


def is_better(after: Row, before: Row, rate: int) -> bool:
    """Return whether a cost has fallen clearly, and none has risen. A target that is no longer judged hides its cost."""
    is_as_certain = set(after.unjudged) <= set(before.unjudged)
    return is_as_certain and has_gain(after, before, rate) and not is_worse(after, before, rate)


def has_gain(after: Row, before: Row, rate: int) -> bool:
    """Return whether any cost has fallen clearly."""
    pairs = zip(costs(after, rate), costs(before, rate), strict=True)
    return any(old and new <= old * CLEAR_GAIN for new, old in pairs)


def costs(row: Row, rate: int) -> tuple[float, ...]:
    """Return what the fault costs, the most serious first."""
    figures = row.figures
    is_blocked = row.verdict == Verdict.BLOCKED
    return figures.is_ongoing, is_blocked, figures.estimated_failures(rate), figures.failed, figures.outage_s
