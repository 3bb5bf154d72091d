"""Decodes a configuration file by its shape.

A shape is a type, a list with the shape of its items, or a dict with the shapes of its fields.
"""

from collections.abc import Collection
from typing import Any

from core.lib.kube.objects import Obj

GO_TYPES = {str: "string", bool: "bool", int: "int64", dict: "struct", list: "slice"}
JSON_TYPES = {str: "string", bool: "bool", dict: "object", list: "array"}
TYPE_META = {"apiVersion": str, "kind": str}


class ConfigError(ValueError):
    """A file is invalid. The message is that of kube-apiserver."""


def check_kind(document: Obj, kind: str, api_versions: Collection[str]) -> None:
    """Raise ConfigError unless the document has this kind, in one of these versions."""
    for field, name in (("kind", "Kind"), ("apiVersion", "apiVersion")):
        if not document.get(field):
            raise ConfigError(f"Object '{name}' is missing")
    if document["kind"] != kind or str(document["apiVersion"]) not in api_versions:
        raise ConfigError(
            f'no kind "{document["kind"]}" is registered for version "{document["apiVersion"]}" in scheme'
        )


def decode(value: Any, shape: Any, unknown: list[str], path: str = "") -> Any:
    """Return `value` without null fields, and move the paths of unknown fields to `unknown`. Raises ConfigError."""
    expected = shape if isinstance(shape, type) else type(shape)
    if value is None:
        return expected()
    actual: type = type(value)
    if actual is not expected:
        found = JSON_TYPES.get(actual, "number")
        go_type = "[]string" if shape == [str] else GO_TYPES[expected]
        raise ConfigError(f"json: cannot unmarshal {found} into Go struct field {path} of type {go_type}")
    if isinstance(shape, list):
        return [decode(item, shape[0], unknown, f"{path}[{index}]") for index, item in enumerate(value)]
    if not isinstance(shape, dict):
        return value
    prefix = f"{path}." if path else ""
    unknown += [prefix + name for name in value if name not in shape]
    given = (name for name in shape if value.get(name) is not None)
    return {name: decode(value[name], shape[name], unknown, prefix + name) for name in given}


def decode_strictly(document: Obj, shape: Obj) -> Obj:
    """Like `decode`, but an unknown field is an error."""
    unknown: list[str] = []
    decoded: Obj = decode(document, shape, unknown)
    if unknown:
        raise ConfigError(strict_error(unknown))
    return decoded


def strict_error(unknown: list[str]) -> str:
    """Return the message for unknown fields."""
    return "strict decoding error: " + ", ".join(f'unknown field "{path}"' for path in unknown)
