"""The functions that a Go template can call."""

import re
from base64 import b64decode
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from core.lib.apimachinery.templates.budget import Budget, TemplateError
from core.lib.apimachinery.templates.govalues import compare, go_text, go_type, quote

VERB = re.compile(r"(%%|%[-0]?\d{0,3}(?:\.\d{1,2})?.?)")
FORMATTED = {"d": int, "f": float, "x": int}
NO_VERB = "the built-in kubectl does not support {verb} in printf: use %v, %s, %q, %d, %f, %t or %x"


def call(name: str, arguments: list[Any], budget: Budget) -> Any:
    """Call a function. Raises TemplateError."""
    try:
        if name in PRINTING:
            return "".join(map(budget.count, FUNCTIONS[name](*arguments)))
        return FUNCTIONS[name](*arguments)
    except (TypeError, ValueError, LookupError) as error:
        reason = error if isinstance(error, TemplateError) else "wrong number or type of arguments"
        raise TemplateError(f"error calling {name}: {reason}") from None


def _index(value: Any, *keys: Any) -> Any:
    for key in keys:
        if value is None:
            raise TemplateError("index of untyped nil")
        if isinstance(value, list) and not 0 <= key < len(value):
            raise TemplateError(f"index out of range: {key}")
        value = value.get(key) if isinstance(value, dict) else value[key]
    return value


def _exists(value: Any, *keys: Any) -> bool:
    try:
        return _index(value, *keys) is not None
    except TemplateError, TypeError:
        return False


def _equals(first: Any, *others: Any) -> bool:
    return any(first is other if None in (first, other) else compare("==", first, other) for other in others)


def _print(*values: Any) -> Iterator[str]:
    for position, value in enumerate(values):
        is_apart = position and not isinstance(value, str) and not isinstance(values[position - 1], str)
        yield " " * is_apart + go_text(value)


def _println(*values: Any) -> Iterator[str]:
    yield from (" " * bool(position) + go_text(value) for position, value in enumerate(values))
    yield "\n"


def _printf(template: str, *values: Any) -> Iterator[str]:
    left = list(values)
    for position, piece in enumerate(VERB.split(template)):
        if position % 2 == 0 or piece == "%%":
            yield "%" if position % 2 else piece
        elif piece[-1] not in "vsqdftx":
            raise TemplateError(NO_VERB.format(verb=piece))
        else:
            yield _format(piece, left.pop(0)) if left else f"%!{piece[-1]}(MISSING)"


def _format(verb: str, value: Any) -> str:
    letter = verb[-1]
    expected = {"s": str, "q": str, "t": bool, **FORMATTED}.get(letter)
    if expected and type(value) is not expected and not isinstance(value, dict | list):
        return f"%!{letter}(<nil>)" if value is None else f"%!{letter}({go_type(value)}={go_text(value)})"
    if letter in FORMATTED:
        return verb % (value,)
    return f"{verb[:-1]}s" % (quote(value) if letter == "q" else go_text(value))


PRINTING: dict[str, Callable[..., Iterator[str]]] = {"print": _print, "println": _println, "printf": _printf}
FUNCTIONS: dict[str, Callable[..., Any]] = {
    **PRINTING,
    "index": _index,
    "exists": _exists,
    "len": len,
    "not": lambda value: not value,
    "and": lambda *values: next((value for value in values if not value), values[-1]),
    "or": lambda *values: next((value for value in values if value), values[-1]),
    "eq": _equals,
    "ne": lambda left, right: not _equals(left, right),
    **{name: partial(compare, sign) for name, sign in {"lt": "<", "le": "<=", "gt": ">", "ge": ">="}.items()},
    "base64decode": lambda text: b64decode(text, validate=True).decode(errors="replace"),
}
