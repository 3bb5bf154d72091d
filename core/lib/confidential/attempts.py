"""Collects the values that a request or a text tries to write to a Secret, even if they are in the wrong place."""

from typing import Any

from core.lib.confidential.secrets import values_in_object
from core.lib.confidential.texts import is_about_secret, values_in_text
from core.lib.confidential.words import Value

DATA_FIELDS = ("data", "stringData")
OTHER_FIELDS = ("apiVersion", "kind", "metadata", "type", "immutable")


def attempted_in_text(text: str) -> set[Value]:
    """Return the values in a command or a manifest, but only from its documents about a Secret."""
    return {value for part in text.split("\n---") if is_about_secret(part) for value in values_in_text(part)}


def attempted_in_body(body: Any) -> set[Value]:
    """Return the values in the body of a request for a Secret: an object, or any type of patch."""
    if isinstance(body, list):
        return {value for operation in body for value in attempted_in_body(_patched(operation))}
    if not isinstance(body, dict):
        return set()
    misspelled = {name: part for name, part in body.items() if name not in (*DATA_FIELDS, *OTHER_FIELDS)}
    metadata = body.get("metadata")
    indented = {name: metadata.get(name) for name in DATA_FIELDS} if isinstance(metadata, dict) else {}
    return (
        values_in_object(body | {"kind": "Secret"})
        | values_in_object({"data": misspelled})
        | values_in_object(indented)
    )


def _patched(operation: Any) -> dict[str, Any]:
    """Return what an operation of a JSON patch sets."""
    if not isinstance(operation, dict):
        return {}
    field, _, key = str(operation.get("path", "")).removeprefix("/").partition("/")
    return {field: {key: operation.get("value")}}
