"""Decodes the fields of a component's configuration file, such as a KubeletConfiguration. Names are dotted paths."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.settings.setting import Declarations, Setting

TEXT_MAX, ITEMS_MAX = 1000, 256
GO_TYPES = {
    # of the settings that are not a string in a file
    "bool": "bool",
    "int32": "int32",
    "int": "int64",
    "float": "float64",
    "gates": "map[string]bool",
    "objects": "[]struct",
    **dict.fromkeys(("map", "thresholds"), "map[string]string"),
    **dict.fromkeys(("strings", "ciphers"), "[]string"),
}
JSON_TYPES = {str: "string", int: "number", float: "number", list: "array", bool: "bool", dict: "object"}
EXPECTED = {"string": "string", "bool": "bool", "struct": "object"}  # any other Go type is a number
BITS = {"int32": 31, "int64": 63}


@dataclass(slots=True)
class Fields:
    """The declared fields of a file, with durations in seconds, and the names of the other fields."""

    values: dict[str, Any] = field(default_factory=dict)
    unknown: list[str] = field(default_factory=list)

    @property
    def strict_error(self) -> str:
        """The decoder's complaint about the unknown fields, if there are any."""
        names = ", ".join(f'unknown field "{name}"' for name in self.unknown[:20])
        return names and f"strict decoding error: {names}"


def decode(document: Mapping[str, Any], settings: Declarations, kind: str, prefix: str = "") -> Fields:
    """Return the fields that are set. A duration of zero is not. Raises ValueError for a value of the wrong type."""
    fields = Fields()
    for key, value in document.items():
        name = f"{prefix}{key}"
        is_struct = name not in settings and any(each.startswith(f"{name}.") for each in settings)
        if "." in str(key) or not (is_struct or name in settings):
            fields.unknown.append(name[:100].encode("unicode_escape").decode())
        elif value is not None and is_struct:
            _check_type(value, "struct", f"{kind}.{name}")
            inner = decode(value, settings, kind, f"{name}.")
            fields.values |= inner.values
            fields.unknown += inner.unknown
        elif value is not None and (decoded := _decoded(settings[name], value, kind)) is not None:
            fields.values[name] = decoded
    return fields


def _decoded(setting: Setting, value: Any, kind: str) -> Any:
    if setting.type != "any":
        _check_type(value, GO_TYPES.get(setting.type, "string"), f"{kind}.{setting.name}")
    return (parse_duration(value) or None) if setting.type == "duration" else value


def _check_type(value: Any, go_type: str, path: str) -> None:
    collection, _, element = go_type.partition("]")
    given = JSON_TYPES.get(type(value), "object")
    expected = ("array" if collection == "[" else "object") if element else EXPECTED.get(go_type, "number")
    if given == "number" and go_type in BITS and (not abs(value) < 1 << BITS[go_type] or isinstance(value, float)):
        given = f"number {value}"
    if given != expected or type(value) not in JSON_TYPES:
        raise ValueError(f"json: cannot unmarshal {given} into Go struct field {path} of type {go_type}")
    if isinstance(value, str) and (len(value) > TEXT_MAX or not value.isprintable()):
        raise ValueError(f"cluster-viz: {path} can have {TEXT_MAX} printable characters")
    if not element:
        return
    if len(value) > ITEMS_MAX:
        raise ValueError(f"cluster-viz: {path} can have {ITEMS_MAX} items")
    for item in value:
        if isinstance(value, dict):
            _check_type(item, "string", path)
        _check_type(value[item] if isinstance(value, dict) else item, element, path)
