"""Conditions: what is true of an object, since when and why (`status.conditions`).

The transition time moves only when the status changes; a new reason or message alone does not move it.
Reference: apimachinery `pkg/api/meta/conditions.go`.
"""

from typing import Any

from core.lib.kube.objects import Obj, is_true


def new_condition(kind: str, status: str, now: str, reason: str = "", message: str = "", **more: Any) -> Obj:
    """A condition that became so at `now` (a timestamp). `more` are further fields in the wire format."""
    entry: Obj = {"type": kind, "status": status, "lastTransitionTime": now}
    if reason:
        entry["reason"] = reason
    if message:
        entry["message"] = message
    return entry | more


def renewed(entry: Obj, old: Obj | None) -> Obj:
    """The same, true since `old` was if that says so too."""
    if old and old["status"] == entry["status"] and old.get("lastTransitionTime"):
        return entry | {"lastTransitionTime": old["lastTransitionTime"]}
    return entry


def disruption(now: str, reason: str, message: str) -> Obj:
    """The condition of a pod that others end, for no fault of its own. Jobs need not count it as a failure."""
    return new_condition("DisruptionTarget", "True", now, reason, message)


def is_disrupted(pod: Obj) -> bool:
    """Return whether a Pod has the condition that `disruption` creates."""
    return is_true(pod, "DisruptionTarget")


def with_condition(conditions: list[Obj] | None, wanted: Obj) -> list[Obj]:
    """A new list in which the condition of `wanted`'s type is `wanted`; the same list when nothing would change."""
    conditions = conditions or []
    for index, old in enumerate(conditions):
        if old["type"] != wanted["type"]:
            continue
        wanted = renewed(wanted, old)
        if old == wanted:
            return conditions
        return [*conditions[:index], wanted, *conditions[index + 1 :]]
    return [*conditions, wanted]


def without_condition(conditions: list[Obj] | None, kind: str) -> list[Obj]:
    """A new list that has no condition of type `kind`."""
    return [entry for entry in conditions or [] if entry["type"] != kind]
