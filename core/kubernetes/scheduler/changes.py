"""Classifies the updates of Nodes and Pods as `events.Action` flags, which decide whether a pending Pod is retried."""

from core.kubernetes.scheduler.events import Action
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import is_updated, reserved_for


def node_change(old: Obj | None, new: Obj) -> Action:
    """Return which of a Node's scheduling properties have changed. A heartbeat gives `Action.NONE`."""
    if old is None:
        return Action.ADD
    action = Action.NONE
    before, after = old.get("spec") or {}, new.get("spec") or {}
    if before.get("taints") != after.get("taints") or before.get("unschedulable") != after.get("unschedulable"):
        action |= Action.TAINTS
    if labels_of(old) != labels_of(new):
        action |= Action.LABELS
    was, now = old.get("status") or {}, new.get("status") or {}
    if any(was.get(name) != now.get(name) for name in ("allocatable", "capacity", "images")):
        action |= Action.ALLOCATABLE
    return action


def pod_change(old: Obj, new: Obj) -> Action:
    """Return which of a Pod's scheduling properties have changed. In the status, only a resize counts."""
    action = Action.NONE
    if labels_of(old) != labels_of(new):
        action |= Action.LABELS
    if is_updated(new) and (was := reserved_for(old)) != (now := reserved_for(new)):
        action |= Action.SPEC
        if any(value > now.get(name, 0) for name, value in was.items()):
            action |= Action.SCALE_DOWN
    if old["metadata"].get("generation") == new["metadata"].get("generation"):
        return action
    before, after = old["spec"], new["spec"]
    if before.get("tolerations") != after.get("tolerations"):
        action |= Action.TOLERATIONS
    if before.get("schedulingGates") != after.get("schedulingGates"):
        action |= Action.GATES
    if before != after:
        action |= Action.SPEC
    return action
