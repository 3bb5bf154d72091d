"""What all generators share: the skeleton of an object, and the parsing of flag values."""

from collections.abc import Iterable, Sequence
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.resources import resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation

NOT_SET = 'error: required flag(s) "{flag}" not set'
NO_PAIR = "error: invalid {what} {word}, expected key=value"


def new_object(name_of_resource: str, name: str, labels: dict[str, str] | None = None, **parts: Any) -> Obj:
    """Return an object with the given top-level fields."""
    row = resource(name_of_resource)
    metadata = new_metadata(name=name, labels=labels)
    return {"apiVersion": row.api_version, "kind": row.kind, "metadata": metadata, **parts}


def new_metadata(**fields: Any) -> Obj:
    """Return metadata as Go writes it."""
    return {"creationTimestamp": None, **non_empty(**fields)}


def non_empty(**fields: Any) -> Obj:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value}


def required(call: Invocation, flag: str) -> Sequence[str]:
    """Return all values of a required flag. Raises Failed."""
    if not call.command.value(flag):
        raise Failed(NOT_SET.format(flag=flag))
    return call.command.flags[flag]


def parse_pairs(words: Iterable[str], what: str) -> list[tuple[str, str]]:
    """Split each `key=value` at its first equals sign. Raises Failed."""
    pairs = []
    for word in words:
        key, equals, value = word.partition("=")
        if not key or not equals:
            raise Failed(NO_PAIR.format(what=what, word=word))
        pairs.append((key, value))
    return pairs


def int_or_string(text: str) -> int | str:
    """Return `8080` as a number, and `http` or `25%` as it is."""
    return int(text) if text.isdecimal() and len(text) < 19 else text
