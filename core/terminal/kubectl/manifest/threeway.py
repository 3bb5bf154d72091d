"""Computes the patch of client-side apply. Reference: `CreateThreeWayMergePatch` in apimachinery."""

from typing import Any

from core.lib.apimachinery.patches.strategic import field_schema, merge_key_of, merges
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import Definition, definition_of, resolve
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import Resource


def create_patch(row: Resource, original: Obj, modified: Obj, current: Obj) -> Obj:
    """Return the patch that sets every field of `modified`, and deletes those that only `original` has.

    `original` is the manifest that was last applied, and `current` the stored object. The patch is empty if the stored
    object already matches.
    """
    schema = {} if isinstance(row, CustomResource) else definition_of(row)
    return _map_patch(original, modified, current, schema, retains=False)


def patch_type_of(row: Resource) -> PatchType:
    """Return the type of `create_patch`'s result. Custom resources do not support strategic merge patches."""
    return PatchType.MERGE if isinstance(row, CustomResource) else PatchType.STRATEGIC


def _map_patch(original: Any, modified: Obj, current: Obj | None, schema: Definition, *, retains: bool) -> Obj:
    """If the stored object lacks the map, `current` is None. The patch then has all of it, and still the deletions."""
    original = original if isinstance(original, dict) else {}
    patch: Obj = {name: None for name in original if name not in modified}
    properties = resolve(schema).get("properties", {})
    for name, value in modified.items():
        field, stored = field_schema(schema, properties, name), (current or {}).get(name)
        if isinstance(value, dict) and isinstance(stored, dict | None) and "replace" not in _strategies(field):
            inner = _map_patch(original.get(name), value, stored, field, retains="retainKeys" in _strategies(field))
            if inner or stored is None:
                patch[name] = inner
        elif isinstance(value, list) and isinstance(stored, list | None) and merges(field):
            before = original.get(name)
            patch |= _list_patch(name, before if isinstance(before, list) else [], value, stored, field)
        elif name not in (current or {}) or value != stored:
            patch[name] = value
        elif isinstance(value, dict) and original is not current:
            patch[name] = value  # apply always sends a map that is replaced, such as a PodDisruptionBudget's selector
    kept = sorted(name for name, value in modified.items() if value is not None)
    if not (retains and kept):
        return patch
    if current is None:
        return _map_patch(original, modified, modified, schema, retains=True) | patch
    return patch | {"$retainKeys": kept} if patch or current.keys() - modified.keys() else patch


def _list_patch(
    name: str, original: list[Any], modified: list[Any], current: list[Any] | None, field: Definition
) -> Obj:
    key = merge_key_of(field)
    if current is None and (key is None or len(_by_key(modified, key)) < len(modified)):
        return {name: modified}  # a new list can repeat a key, such as a port for TCP and UDP
    if key is None:
        parts = {
            name: [item for item in modified if item not in (current or [])],
            f"$deleteFromPrimitiveList/{name}": [item for item in original if item not in modified],
            f"$setElementOrder/{name}": modified if modified != current else [],
        }
        return {directive: items for directive, items in parts.items() if items}
    before, desired, stored = (_by_key(items, key) for items in (original, modified, current or []))
    if not all(isinstance(item, dict) and key in item for item in modified):
        return {name: modified}  # the API server reports the missing key
    schema, retains = field.get("items", {}), "retainKeys" in _strategies(field)
    items = []
    for identity, item in desired.items():
        if inner := _map_patch(before.get(identity), item, stored.get(identity), schema, retains=retains):
            items.append({**inner, key: item[key]})
    removed = sorted((item[key] for identity, item in before.items() if identity not in desired), key=str)
    items += ({"$patch": "delete", key: value} for value in removed)
    if current is None:
        return _list_patch(name, original, modified, modified, field) | {name: items}
    patch: Obj = {name: items} if items else {}
    if modified and (items or list(desired) != list(stored)):
        patch[f"$setElementOrder/{name}"] = [{key: item[key]} for item in modified]
    return patch


def _by_key(items: list[Any], key: str) -> dict[str, Obj]:
    return {repr(item[key]): item for item in items if isinstance(item, dict) and key in item}


def _strategies(field: Definition) -> list[str]:
    return str(field.get("x-kubernetes-patch-strategy", "")).split(",")
