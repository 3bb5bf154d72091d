"""Sorts a panel's buttons into one main action, the repairs of active faults, and the menus *Break* and *Manage*."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.fault_verbs import FAULT_VERBS
from core.lib.language import marked, tr
from core.simulator.engine.injection.dispatch import STOP
from core.web.dashboard.inspect.panel import Act, Panel

MAIN_VERBS = frozenset({"kill", "restart", "resume", "load", "add", "disable", "enable"})
"""A panel's first action is its main one if it has one of these verbs."""

BREAK = {
    **{name: verb.menu for name, verb in FAULT_VERBS.items() if verb.menu},
    "exhaust memory": marked("Causes MemoryPressure, and the kubelet evicts Pods."),
    "exhaust disk": marked("Causes DiskPressure, and the kubelet deletes images and evicts Pods."),
    "exhaust pids": marked("Causes PIDPressure, and the kubelet evicts Pods."),
}
MANAGE = {
    "drain": marked("Cordons the node and evicts its Pods."),
    "drain force": marked("Also deletes Pods that have no controller, and the data in emptyDir volumes."),
    "add": marked("Joins another machine to the cluster."),
    "remove": marked("Takes it out of etcd, which can change the quorum."),
    "replicate": marked("Starts a second process that waits for the Lease."),
    "switch": marked("Restarts kube-proxy in the other proxy mode."),
}
"""Each menu's actions, by verb or by verb and argument, with what they do. Any other action is always visible."""


class MenuItem(NamedTuple):
    """An action, and a sentence about what it does."""

    act: Act
    description: str


@dataclass(frozen=True, slots=True)
class ActionBar:
    """`predictable` and `reported` are the actions that have a prediction and an impact report."""

    main: Act | None
    repairs: list[Act]
    to_break: list[MenuItem]
    to_manage: list[MenuItem]
    predictable: list[Act]
    reported: list[Act]


def action_bar(panel: Panel) -> ActionBar:
    """Return the panel's actions, each in exactly one of the first four groups."""
    others = list(panel.acts)
    main = others.pop(0) if others and others[0].verb in MAIN_VERBS else None
    to_break, to_manage = _items(others, BREAK), _items(others, MANAGE)
    in_menus = {item.act for item in (*to_break, *to_manage)}
    return ActionBar(
        main=main,
        repairs=[act for act in others if act not in in_menus],
        to_break=to_break,
        to_manage=to_manage,
        predictable=[act for act in panel.acts if act.foreseen],
        reported=list({act.impact_panel: act for act in panel.acts if act.impact_panel}.values()),
    )


def _items(acts: list[Act], menu: dict[str, str]) -> list[MenuItem]:
    described = ((act, menu.get(f"{act.verb} {act.peer}") or menu.get(act.verb)) for act in acts if act.peer != STOP)
    return [MenuItem(act, tr(description)) for act, description in described if description]
