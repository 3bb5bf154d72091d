"""Writes a part of a CEL expression, or its value, for an author to read. Pure."""

import json
from collections.abc import Mapping
from typing import Any

from core.lib.apimachinery.cel.tree import Kind, Node
from core.teaching.expressions.mismatch import excerpt


def value_text(value: Any) -> str:
    """Return a value as JSON, with Kubernetes objects as their names. A missing or empty text gives ""."""
    if value is None or value == "":
        return ""
    named = [name_of(item) or item for item in value] if isinstance(value, list) else name_of(value) or value
    return excerpt(json.dumps(named, ensure_ascii=False, skipkeys=True, default=str))


def name_of(value: Any) -> str:
    """Return the name of a Kubernetes object, or "" for any other value."""
    metadata = value.get("metadata") if isinstance(value, dict) else None
    return str(metadata.get("name", "")) if isinstance(metadata, dict) else ""


def source_text(node: Node, labels: Mapping[str, str]) -> str:
    """Return the source of a node, with the `labels` in place of variables, and without the bodies of macros."""
    first, *rest = [source_text(child, labels) for child in node.children] or [""]
    match node.kind, node.value:
        case Kind.LITERAL, value:
            return value_text(value) or json.dumps(value)
        case Kind.NAME, name:
            return labels.get(name, str(name))
        case ((Kind.SELECT | Kind.SELECT_OPTIONAL | Kind.HAS), name):
            return str(name) if first == "objects" else f"{first}.{name}"
        case Kind.MACRO, name:
            return f"{first}.{name}(…)"
        case Kind.CALL, name:
            return _call_text(name, first, rest)
    return "…"


def _call_text(name: str, first: str, rest: list[str]) -> str:
    if name in ("_[_]", "_[?_]"):
        return rest[0].strip('"') if first == "objects" else f"{first}[{rest[0]}]"
    if name == ".orValue":
        return first
    if name.startswith("."):
        return f"{first}{name}({', '.join(rest)})"
    if name.startswith("_") and len(rest) == 1:
        return f"({first} {name.strip('_')} {rest[0]})"
    return f"{name.strip('_@')}({', '.join([first, *rest])})"
