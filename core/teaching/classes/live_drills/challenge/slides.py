"""The contexts of the debrief's steps that only a challenge has. They end where the teams' clocks have stopped."""

from typing import Any

from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.teaching.challenges.panel import ROLES
from core.teaching.challenges.scenario import announcement
from core.teaching.classes.live_drills.board.rows import clock_text
from core.teaching.classes.live_drills.debrief.comparison import Comparison, labels_of


def events_context(comparison: Comparison) -> dict[str, Any]:
    """Return the context of `classroom/live/debrief/slides/events.html`."""
    texts = map(announcement, comparison.board.events)
    return _chart_context(comparison) | {"events": list(zip(comparison.faults, texts, strict=True))}


def kubernetes_context(comparison: Comparison) -> dict[str, Any]:
    """Return the context of `classroom/live/debrief/slides/kubernetes.html`."""
    board = comparison.board
    assert board.scenario is not None, "only a challenge has this step"
    loops = []
    for role, (name, _) in ROLES.items():
        times = [clock_text(second) for second in board.scenario.writes[role] if second <= board.seconds]
        loops.append((name, times))
    has_failed_node = any(event.target.startswith("node/") for event in board.events)
    return _chart_context(comparison) | {"loops": loops, "has_failed_node": has_failed_node, "grace": round(GRACE)}


def _chart_context(comparison: Comparison) -> dict[str, Any]:
    marks = comparison.marks([])
    return {"board": comparison.board, "faults": comparison.faults, "marks": marks, "labels": labels_of(marks)}
