"""Finds what users wrote before the start of the history and no manifest can hold, such as a label on a generated Pod."""

from collections.abc import Collection, Iterator
from typing import Any

from core.lib.kube.grouping import group_by
from core.lib.kube.manifests import merge_patch
from core.lib.kube.objects import Obj, clone
from core.lib.kube.pods import node_of
from core.teaching.history_scripts.endpoint_writes import is_managed_slice
from core.teaching.history_scripts.history import History, Write
from core.teaching.history_scripts.user_objects import UserObjects, owners_of, uid_of
from core.teaching.history_scripts.writes import is_repeated, writable
from core.teaching.scripts.virtual_cluster import VirtualCluster

Versions = tuple[str, Obj | None, Obj]
"""A resource, an object as the new cluster has it by itself, and that object as the original had it."""


def remaining_writes(
    past: VirtualCluster, history: History, objects: UserObjects, described: Collection[str]
) -> Iterator[Versions]:
    """Yield the net change to each object. `described` has the UIDs of those that a manifest or a patch covers."""
    by_object = group_by(filter(is_repeated, history.earlier_writes), lambda write: uid_of(write.obj))
    resources = {writes[0].resource for writes in by_object.values()} & objects.resources.keys()
    existing = {uid_of(obj): obj for resource in resources for obj in objects.typed(past, resource)}
    for uid, writes in by_object.items():
        obj, resource = existing.get(uid), writes[0].resource
        if obj is None or is_managed_slice(obj):
            continue
        if owners_of(obj) and objects.is_created(obj):
            if resource != "pods":  # its owner creates another one
                yield resource, None, obj
            continue
        unchanged = _without_writes(obj, writes)
        if uid in described:
            unchanged = _as_described(obj, unchanged, objects)
        elif resource == "pods" and node_of(obj):  # the placement has it
            unchanged["spec"]["nodeName"] = node_of(obj)
        if writable(unchanged) != writable(obj):
            yield resource, unchanged, obj


def _without_writes(obj: Obj, writes: list[Write]) -> Obj:
    result = clone(obj)
    for write in reversed(writes):
        if write.before and write.after:
            before, after = writable(write.before), writable(write.after)
            _undo(result, before, merge_patch(before, after))
    return result


def _undo(target: Obj, before: Obj, patch: Obj) -> None:
    """A field that a controller has changed since stays as it is."""
    for name, value in patch.items():
        old: Any = before.get(name)
        if isinstance(value, dict) and isinstance(target.get(name), dict):
            _undo(target[name], old if isinstance(old, dict) else {}, value)
        elif target.get(name) == value and name in before:
            target[name] = clone(old)
        elif target.get(name) == value:
            target.pop(name, None)


def _as_described(obj: Obj, unchanged: Obj, objects: UserObjects) -> Obj:
    """A manifest lacks only the status, and the annotations of a Node."""
    result = clone(obj)
    if "status" in obj and not objects.has_own_status(obj):
        result["status"] = unchanged.get("status", {})
    if obj["kind"] == "Node":
        result["metadata"]["annotations"] = unchanged["metadata"].get("annotations", {})
    return result
