"""JSON Patch (RFC 6902): a list of operations on places named by JSON Pointers, all or nothing.

A patch that cannot be read is the client's mistake (400); one whose operation fails on this object is 422, with the text of
the real server, which says no more than that. Like Kubernetes and unlike the RFC, `replace` adds an absent key, `test` takes
an absent key for null, and a negative index counts from the end.
"""

import re
from collections.abc import Callable
from typing import Any

import orjson

from core.lib.kube.errors import BadRequest, Invalid, TooLarge
from core.lib.kube.nesting import DEPTH_MAX, TOO_DEEP, depth
from core.lib.kube.objects import Obj, clone

OPERATIONS_MAX = 10_000
COPIED_MAX = 1_500_000  # bytes that copy operations may add: doubling copies grow without bound otherwise
INDEX = re.compile(r"[-+]?[0-9]{1,9}")

REJECTED = "the server rejected our request due to an error in our request"
NOT_A_LIST = "error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp"
TOO_MANY = "The allowed maximum operations in a JSON patch is {most}, got {count}"
BAD_DEPTH = f"error decoding patch: {TOO_DEEP}"
TOO_MUCH = "the copy operations of the patch add more than {most} bytes"


class _Failed(Exception):
    """An operation cannot be done on this object."""


def apply(current: Obj, patch: Any, prepare: Callable[[Any, Obj], Obj] | None = None) -> Obj:
    """A new object with every operation done. Raises BadRequest, TooLarge, Invalid.

    `prepare` gets the document so far and the next operation, and returns the operation to perform in its place.
    """
    if not isinstance(patch, list):
        raise BadRequest(NOT_A_LIST)
    if len(patch) > OPERATIONS_MAX:
        raise TooLarge(TOO_MANY.format(most=OPERATIONS_MAX, count=len(patch)))
    document: Any = clone(current)
    copied = 0
    try:
        for operation in patch:
            name = operation.get("op") if isinstance(operation, dict) else None
            do = OPERATIONS.get(name) if isinstance(name, str) else None
            if do is None:
                raise _Failed
            if name == "copy":
                copied += len(orjson.dumps(_get(document, pointer(operation, "from"))))
                if copied > COPIED_MAX:
                    raise TooLarge(TOO_MUCH.format(most=COPIED_MAX))
            document = do(document, prepare(document, operation) if prepare else operation)
    except _Failed:
        raise Invalid(REJECTED) from None
    if not isinstance(document, dict):
        raise Invalid(REJECTED)
    return document


def pointer(operation: dict[str, Any], name: str = "path") -> list[str]:
    """Return the parts of an operation's JSON Pointer. A malformed one makes `apply` fail."""
    text = operation.get(name)
    if not isinstance(text, str) or (text and not text.startswith("/")):
        raise _Failed
    return [part.replace("~1", "/").replace("~0", "~") for part in text.split("/")[1:]]


def _value(operation: dict[str, Any]) -> Any:
    if "value" not in operation:
        raise _Failed
    return operation["value"]


def position(items: list[Any], part: str, *, adding: bool) -> int:
    """Return the index that a part of a JSON Pointer names. One outside the list makes `apply` fail."""
    if part == "-" and adding:
        return len(items)
    size = len(items) + adding
    if not INDEX.fullmatch(part) or not -size <= int(part) < size:
        raise _Failed
    return int(part) % size


def _get(document: Any, parts: list[str]) -> Any:
    for part in parts:
        if isinstance(document, dict) and part in document:
            document = document[part]
        elif isinstance(document, list):
            document = document[position(document, part, adding=False)]
        else:
            raise _Failed
    return document


def _put(document: Any, parts: list[str], value: Any, *, replace: bool) -> Any:
    if len(parts) + depth(value) > DEPTH_MAX:  # each copy into itself doubles the depth
        raise BadRequest(BAD_DEPTH)
    if not parts:
        return value
    parent, last = _get(document, parts[:-1]), parts[-1]
    if isinstance(parent, dict):
        parent[last] = value
    elif isinstance(parent, list):
        index = position(parent, last, adding=not replace)
        parent[index : index + replace] = [value]
    else:
        raise _Failed
    return document


def _add(document: Any, operation: dict[str, Any]) -> Any:
    return _put(document, pointer(operation), _copy(_value(operation)), replace=False)


def _replace(document: Any, operation: dict[str, Any]) -> Any:
    return _put(document, pointer(operation), _copy(_value(operation)), replace=True)


def _remove(document: Any, operation: dict[str, Any]) -> Any:
    return _take(document, pointer(operation))[0]


def _take(document: Any, parts: list[str]) -> tuple[Any, Any]:
    if not parts:
        raise _Failed
    parent, last = _get(document, parts[:-1]), parts[-1]
    if isinstance(parent, dict) and last in parent:
        return document, parent.pop(last)
    if isinstance(parent, list):
        return document, parent.pop(position(parent, last, adding=False))
    raise _Failed


def _move(document: Any, operation: dict[str, Any]) -> Any:
    source, target = pointer(operation, "from"), pointer(operation)
    if target[: len(source)] == source and len(target) > len(source):
        raise _Failed  # nothing can move into itself
    document, value = _take(document, source)
    return _put(document, target, value, replace=False)


def _duplicate(document: Any, operation: dict[str, Any]) -> Any:
    value = _copy(_get(document, pointer(operation, "from")))
    return _put(document, pointer(operation), value, replace=False)


def _test(document: Any, operation: dict[str, Any]) -> Any:
    parts = pointer(operation)
    parent = _get(document, parts[:-1])
    actual = parent.get(parts[-1]) if parts and isinstance(parent, dict) else _get(document, parts)
    if not _same(actual, _value(operation)):
        raise _Failed
    return document


def _same(one: Any, other: Any) -> bool:
    """Equality as JSON sees it: true is not 1."""
    if isinstance(one, bool) or isinstance(other, bool):
        return one is other
    if isinstance(one, dict) and isinstance(other, dict):
        return one.keys() == other.keys() and all(_same(one[key], other[key]) for key in one)
    if isinstance(one, list) and isinstance(other, list):
        return len(one) == len(other) and all(map(_same, one, other, strict=False))
    return bool(one == other)


def _copy(value: Any) -> Any:
    return orjson.loads(orjson.dumps(value))


OPERATIONS: dict[str, Callable[[Any, dict[str, Any]], Any]] = {
    "add": _add,
    "remove": _remove,
    "replace": _replace,
    "move": _move,
    "copy": _duplicate,
    "test": _test,
}
