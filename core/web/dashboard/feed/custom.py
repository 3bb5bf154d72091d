"""Custom objects in the feed. Their `spec` and `status` can be any JSON, so only well-known conventions are read."""

from typing import Any

from core.lib.kube.node_pools import RUNNING, STARTING, machines_in
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.resources import REGISTRY, find_by_kind
from core.lib.kube.times import parse_date_time

STATUS_MAX = 40  # characters
CONDITIONS = ("Ready", "Available", "Programmed", "Accepted")
"""The condition types that report whether an object works, the most informative first."""


def is_custom(resource: str) -> bool:
    """Return whether a stored resource is defined by a CustomResourceDefinition."""
    return resource not in REGISTRY and "." in resource


def is_custom_kind(reference: Obj) -> bool:
    """Return whether an owner reference names a custom object."""
    version = reference.get("apiVersion", "")
    return "." in version and find_by_kind(version, reference["kind"]) is None


def custom_object(obj: Obj) -> dict[str, Any]:
    """Return the compact form of a custom object."""
    word, tone = status_of(obj)
    return {"custom_kind": obj.get("kind", ""), "word": word[:STATUS_MAX], "tone": tone}


def node_pool(pool: Obj) -> dict[str, Any]:
    """Return a pool's sizes, the state of each machine that is not running, and the wait for the next one."""
    spec, machines = pool["spec"], machines_in(pool)
    states = {each["name"]: each.get("reason") or each["phase"] for each in machines}
    start = min(
        (parse_date_time(each["createdAt"]) for each in machines if states[each["name"]] == STARTING), default=0
    )
    return {
        "want": spec["replicas"],
        "ready": pool.get("status", {}).get("readyReplicas", 0),
        "min": spec["minSize"],
        "max": spec["maxSize"],
        "machines": {name: state for name, state in states.items() if state != RUNNING},
        "timer": {"start": start, "due": start + spec["template"]["startupSeconds"]} if start else None,
    }


def status_of(obj: Obj) -> tuple[str, str]:
    """Return a word for the object's state, and its tone."""
    if is_deleting(obj):
        return "Terminating", "wait"
    status = obj.get("status")
    if not isinstance(status, dict):
        return "", ""
    conditions = status["conditions"] if isinstance(status.get("conditions"), list) else []
    for name in CONDITIONS:
        for entry in conditions:
            if isinstance(entry, dict) and entry.get("type") == name:
                return (name, "ok") if entry.get("status") == "True" else (f"{name}={entry.get('status')}", "wait")
    return status["phase"] if isinstance(status.get("phase"), str) else "", ""


def custom_owner(obj: Obj) -> str:
    """Return `group/Kind/name` of the custom object that is the object's controller, or else its first owner."""
    owner = controller_of(obj) or next(iter(obj["metadata"].get("ownerReferences") or ()), None)
    if owner is None or not is_custom_kind(owner):
        return ""
    return f"{owner['apiVersion'].partition('/')[0]}/{owner['kind']}/{owner['name']}"
