"""Removes the fields that a schema does not specify, and the nulls that it neither allows nor replaces with a default."""

from typing import Any

from core.lib.apimachinery.fieldorder import PATH_MAX
from core.lib.apimachinery.structural.nodes import HEADER, Node, child_path
from core.lib.kube.objects import Obj

NOTHING = Node({})
"""Specifies no field."""


def prune(value: Any, node: Node, *, is_resource: bool = False) -> list[str]:
    """Prune `value` in place and return the sorted paths of its unknown fields. A resource keeps its header."""
    unknown: list[str] = []
    if is_resource:
        _prune_object(value, node, "", unknown, node.preserves_unknown, is_resource=True)
    else:
        _prune(value, node, "", unknown, False)
    return sorted(unknown)


def whole(number: float) -> float:
    """Return `4.0` as `4`, as Go writes it. A client with an integer field cannot read the former."""
    return int(number) if number.is_integer() and abs(number) < 2**63 else number


def _prune(value: Any, node: Node, path: str, unknown: list[str], preserve: bool) -> None:
    preserve = preserve or node.preserves_unknown
    path = path[:PATH_MAX]
    if isinstance(value, dict):
        _prune_object(value, node, path, unknown, preserve, is_resource=node.is_embedded)
    elif isinstance(value, list) and (node.items or not preserve):
        for index, item in enumerate(value):
            if isinstance(item, (dict, list)):
                _prune(item, node.items or NOTHING, f"{path}[{index}]", unknown, preserve)
            elif isinstance(item, float) and (node.items or NOTHING).types != ("number",):
                value[index] = whole(item)


def _prune_object(obj: Obj, node: Node, path: str, unknown: list[str], preserve: bool, *, is_resource: bool) -> None:
    is_map = "additionalProperties" in node.schema
    for name, value in list(obj.items()):
        if is_resource and name in HEADER:
            continue
        field = node.field(name)
        if field is None and not is_map:
            if not preserve:
                unknown.append(child_path(path, name))
                del obj[name]
        elif isinstance(value, (dict, list)):
            _prune(value, field or NOTHING, child_path(path, name), unknown, False)
        elif isinstance(value, float) and (field or NOTHING).types != ("number",):
            obj[name] = whole(value)
        elif value is None and field is not None and not field.is_nullable and not field.has_default:
            del obj[name]
