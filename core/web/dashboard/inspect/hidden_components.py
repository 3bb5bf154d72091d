"""Closes the panels of a hidden component, including those of its faults and predictions."""

from collections.abc import Callable

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.web.dashboard.inspect.controller.facts import MANAGERS

ABOUT: dict[str, Callable[[str], str]] = {
    "apiserver": lambda _: "apiserver",
    "scheduler": lambda _: "scheduler",
    "controllers": lambda manager: manager or "controller-manager",
    "controller": lambda loop: next((manager for manager, loops in MANAGERS.items() if loop in loops), ""),
    "component": lambda target: target,
    "node": lambda name: f"node/{name}",
    "impair": lambda target: target,
    "fault": lambda target: target,
    "predict": lambda address: address.partition("/")[2].partition(",")[0],
}
"""Kind of panel → the part that one of this subject is about, as a fault names it."""


def hidden_reason(view: ClusterView, kind: str, subject: str) -> str:
    """Return why the component that this panel is about is hidden, or an empty string if it is visible."""
    target = ABOUT[kind](subject) if kind in ABOUT else ""
    part = view.parts.get(CONTROLLER_MANAGER if target.startswith(CONTROLLER_PREFIX) else target)
    return part.hidden_reason if part else ""
