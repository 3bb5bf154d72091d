"""The panels' text for an unreachable component. `core/analysis/why/silence.py` finds the reason."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.silence import APISERVER, OUTSIDE, Barrier, Silence, acting, outage, silence_of, unheard_nodes
from core.lib.language import tr
from core.web.dashboard.inspect.panel import Why, wrong

__all__ = [
    "APISERVER", "Barrier", "Silence", "acting", "outage", "silence_of", "stale", "unheard_nodes", "why_deaf",
]  # fmt: skip
"""All that panels ask about silence, wherever it is found out."""


def stale(view: ClusterView) -> tuple[str, ...]:
    """A note for panels of objects: what they show may be old."""
    found = outage(view)
    return (tr("This is the last stored state, because {silence}.", silence=found),) if found else ()


def why_deaf(silence: Silence | None) -> Why | None:
    """The sentence on top for a component that runs, but that nobody hears; None for one that is heard or does not run."""
    if silence is None or silence.barrier not in OUTSIDE:
        return None
    return wrong(
        tr(
            "Why does it have no effect? The process is running, but {silence}. It receives no watch events, "
            "and its updates are not stored.",
            silence=silence,
        )
    )
