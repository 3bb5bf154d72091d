"""The panels' text for an unreachable component. `core/analysis/gaps/availability.py` finds the reason."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.availability import (
    APISERVER,
    OUTSIDE,
    FailurePoint,
    Unavailability,
    active_instance,
    outage,
    unavailability_of,
    unreachable_nodes,
)
from core.lib.language import tr
from core.web.dashboard.inspect.panel import Why, wrong

__all__ = [
    "APISERVER",
    "FailurePoint",
    "Unavailability",
    "active_instance",
    "outage",
    "stale",
    "unavailability_of",
    "unreachable_nodes",
    "why_deaf",
]  # fmt: skip
"""All that panels ask about silence, wherever it is found out."""


def stale(view: ClusterView) -> tuple[str, ...]:
    """A note for panels of objects: what they show may be old."""
    found = outage(view)
    return (tr("This is the last stored state, because {silence}.", silence=found),) if found else ()


def why_deaf(silence: Unavailability | None) -> Why | None:
    """The sentence on top for a component that runs, but that nobody hears; None for one that is heard or does not run."""
    if silence is None or silence.failure_point not in OUTSIDE:
        return None
    return wrong(
        tr(
            "Why does it have no effect? The process is running, but {silence}. It receives no watch events, "
            "and its updates are not stored.",
            silence=silence,
        )
    )
