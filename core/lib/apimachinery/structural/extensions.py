"""Applies the Kubernetes extensions of a schema to a value: embedded resources, sets and map lists.

Reference: apiextensions-apiserver `pkg/apiserver/schema/objectmeta` and `listtype`.
"""

from collections import Counter
from collections.abc import Hashable, Iterator
from typing import Any

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, duplicate, invalid_value, required
from core.lib.apimachinery.fieldorder import PATH_MAX
from core.lib.apimachinery.mismatch import Mismatch, walk
from core.lib.apimachinery.structural.nodes import LIST_TYPE, Node, child_path, identity
from core.lib.kube.definitions import REFERENCE
from core.lib.kube.objects import Obj

OBJECT_META = {"$ref": REFERENCE + "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}
MIXED_CASE = "may have mixed case, but should otherwise match: "


def decode_metadata(obj: Obj) -> list[str]:
    """Reduce a resource's metadata to ObjectMeta, in place, and return the paths of unknown fields. Raises Mismatch."""
    unknown: list[str] = []
    if isinstance(obj["metadata"], dict):
        obj["metadata"] = {name: value for name, value in obj["metadata"].items() if value is not None}
    walk(obj["metadata"], OBJECT_META, "", "", unknown)
    return [f"metadata.{name}" for name in unknown]


def decode_embedded(value: Any, node: Node) -> list[str]:
    """Decode the headers of the embedded resources, like `decode_metadata`."""
    unknown: list[str] = []
    for obj, path in embedded(value, node):
        for name in ("apiVersion", "kind"):
            if not isinstance(obj.get(name, ""), str):
                raise Mismatch(str(invalid_value(child_path(path, name), obj[name], "must be a string")))
        if obj.get("metadata") is None:
            obj.pop("metadata", None)
            continue
        try:
            unknown += [child_path(path, name) for name in decode_metadata(obj)]
        except Mismatch as error:
            raise Mismatch(str(invalid_value(child_path(path, "metadata"), obj["metadata"], error.why))) from None
    return unknown


def embedded(value: Any, node: Node) -> Iterator[tuple[Obj, str]]:
    """Yield each embedded resource with its path."""
    for part, schema, path in _extended(value, node, ""):
        if schema.is_embedded and isinstance(part, dict):
            yield part, path


def check_header(obj: Obj, path: str) -> Iterator[Cause]:
    """Check the `apiVersion` and `kind` of an embedded resource."""
    for name in ("apiVersion", "kind"):
        field, text = child_path(path, name), obj.get(name)
        if text is None:
            yield required(field)
        elif not isinstance(text, str):
            yield invalid_value(field, text, "must be a string")
        elif not text:
            yield invalid_value(field, text, "must not be empty")
        elif name == "apiVersion" and text.count("/") > 1:
            yield invalid_value(field, text, f"unexpected GroupVersion string: {text}")
        elif name == "kind" and (fault := formats.dns_1035_label(text.lower())):
            yield invalid_value(field, text, MIXED_CASE + fault)


def check_lists(value: Any, node: Node) -> Iterator[Cause]:
    """Report the second occurrence of each item of a set, and of each key of a map list."""
    for items, schema, path in _extended(value, node, ""):
        kind = schema.schema.get(LIST_TYPE)
        if not isinstance(items, list) or kind not in ("set", "map"):
            continue
        seen: Counter[Hashable] = Counter()
        for index, item in enumerate(items):
            if kind == "map" and not isinstance(item, dict):
                if item is None:
                    continue
                yield invalid_value(f"{path}[{index}]", item, "must be an object for an array of list-type map")
                break
            key = schema.key_of(item) if kind == "map" else item
            seen[identity(key)] += 1
            if seen[identity(key)] == 2:
                yield duplicate(f"{path}[{index}]", key)


def _extended(value: Any, node: Node, path: str) -> Iterator[tuple[Any, Node, str]]:
    """Yield the parts of a value that have an extension at or below them, with their schemas and paths."""
    if not node.contains_extensions:
        return
    path = path[:PATH_MAX]
    yield value, node, path
    if isinstance(value, dict):
        for name in sorted(value):
            if name in node.properties:
                yield from _extended(value[name], node.properties[name], child_path(path, name))
            elif node.additional is not None:
                yield from _extended(value[name], node.additional, f"{path}[{name}]")
    elif isinstance(value, list) and node.items is not None:
        for index, item in enumerate(value):
            yield from _extended(item, node.items, f"{path}[{index}]")
