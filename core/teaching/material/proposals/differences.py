"""Finds the fields that an author has set in an object, without those that the cluster fills in. Pure."""

from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery.defaults import apply_defaults
from core.lib.kube.manifests import configuration_of, manifest_of
from core.lib.kube.objects import Obj, clone
from core.lib.kube.resources import REGISTRY
from core.teaching.material.proposals.goal_fields import is_list_of_mappings, item_names

ITEM_KEYS = ("mountPath", "name", "key", "port", "containerPort", "path", "host", "type")
"""The first of these that a list item has identifies it in another version of the object."""
EXPLICIT = ("path", "metrics", "accessModes", "schedule")
"""An author chooses these even if they equal their default."""
ASSIGNED = ("clusterIPs", "ipFamilies", "ipFamilyPolicy", "preemptionPolicy", "serviceAccount", "finalizers")
NOTHING = object()


def settings_of(obj: Obj) -> Obj:
    """Return the fields of an object that a manifest can set, without its kind and name."""
    settings = manifest_of(configuration_of(obj) | {"metadata": obj["metadata"]})
    metadata = {key: value for key, value in settings["metadata"].items() if key not in ("name", "namespace")}
    return {key: value for key, value in settings.items() if key not in ("apiVersion", "kind")} | {"metadata": metadata}


def without_defaults(resource: str, settings: Obj) -> Obj:
    """Return settings without each field that the API server would fill in with the same value."""
    rest = clone(settings)
    for holder, key in list(_fields(rest)):
        if key in ASSIGNED:
            del holder[key]
    complete = _with_defaults(resource, rest)
    for _ in range(2 if complete else 0):  # a Job gets `completions` only if it also lacks `parallelism`
        for holder, key in list(_fields(rest)):
            whole = dict(holder)
            del holder[key]
            if _with_defaults(resource, rest) != complete:
                holder.clear()
                holder.update(whole)
    return rest


def set_fields(resource: str, old: Obj | None, new: Obj) -> Obj:
    """Return the fields that differ in the version `new`. A field that is new and has its default is left out."""
    settings = settings_of(new)
    found = _difference(settings_of(old) if old else {}, settings, without_defaults(resource, settings))
    return {} if found is NOTHING else dict(found)


def removed_fields(resource: str, old: Obj, new: Obj) -> Obj:
    """Return the fields that only the version `old` has."""
    found = _removed(without_defaults(resource, settings_of(old)), settings_of(new))
    return {} if found is NOTHING else dict(found)


def _with_defaults(resource: str, settings: Obj) -> Obj | None:
    if resource not in REGISTRY:
        return None
    filled = clone(settings) | {"metadata": {"name": "example"} | clone(settings.get("metadata", {}))}
    try:
        apply_defaults(REGISTRY[resource], filled)
    except LookupError, TypeError, AttributeError:  # it lacks a required field
        return None
    return filled


def _fields(tree: Any) -> Iterator[tuple[Obj, str]]:
    """Yield each key with its mapping, innermost first. The API server fills in no `data` or `metadata`."""
    if is_list_of_mappings(tree):
        for item in tree:
            yield from _fields(item)
    elif isinstance(tree, dict):
        for key, value in tree.items():
            if key not in (*EXPLICIT, "data", "binaryData", "rules", "metadata"):
                yield from _fields(value)
                yield tree, key


def _difference(old: Any, new: Any, explicit: Any) -> Any:
    """`explicit` is `new` without its defaults. Both `old` and `explicit` can be NOTHING."""
    if old == new or (old is NOTHING and explicit is NOTHING):
        return NOTHING
    if isinstance(new, dict) and new:
        parts = {key: _difference(_child(old, key), value, _child(explicit, key)) for key, value in new.items()}
        is_new = old is NOTHING and explicit == {}  # such as `emptyDir`
        return {key: part for key, part in parts.items() if part is not NOTHING} or ({} if is_new else NOTHING)
    if is_list_of_mappings(new):
        explicit_items = explicit if isinstance(explicit, list) else [NOTHING] * len(new)
        pairs = zip(new, explicit_items, strict=True)
        items = ((item, _difference(_counterpart(item, old), item, own)) for item, own in pairs)
        return [_identity(item) | part for item, part in items if part is not NOTHING] or NOTHING
    return NOTHING if new in ([], None) or (new == {} and old is not NOTHING) else new


def _removed(old: Any, new: Any) -> Any:
    if new is NOTHING:
        return NOTHING if old in ({}, []) else old
    if isinstance(old, dict):
        parts = {key: _removed(value, _child(new, key)) for key, value in old.items()}
        return {key: part for key, part in parts.items() if part is not NOTHING} or NOTHING
    if is_list_of_mappings(old):
        items = ((item, _removed(item, _counterpart(item, new))) for item in old)
        return [item_names(item) | part for item, part in items if part is not NOTHING] or NOTHING
    return NOTHING


def _child(tree: Any, key: str) -> Any:
    return tree.get(key, NOTHING) if isinstance(tree, dict) else NOTHING


def _identity(item: Obj) -> Obj:
    return next(({key: item[key]} for key in ITEM_KEYS if key in item), {})


def _counterpart(item: Obj, others: Any) -> Any:
    """Return the same item in another version of its list, or NOTHING."""
    if not is_list_of_mappings(others):
        return NOTHING
    if item in others:
        return item
    if identity := _identity(item):
        return next((other for other in others if _identity(other) == identity), NOTHING)
    return NOTHING
