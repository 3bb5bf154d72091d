"""The functions that are there without being written, and the methods of texts, lists, sets and dicts: two tables."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cmp_to_key
from typing import Any, Protocol

from core.lib.language import phrase
from core.teaching.exercise_format.code import sets, values
from core.teaching.exercise_format.code.budget import ENDLESS, PYTHON_SAYS, Budget, Stopped
from core.teaching.exercise_format.code.formatting import formatted
from core.teaching.exercise_format.code.operators import add, number
from core.teaching.exercise_format.code.values import NUMBERS, Set, word

ANY = 99  # arguments

NO_LENGTH = phrase("{what} has no length")
NO_ENTRIES = phrase("{what} is not iterable")
EMPTY = phrase("min and max need at least one value")
NO_WHOLE = phrase("expected an integer, not {what}")
NO_NUMBER = phrase("{text!r} is not an integer")
NO_TEXT = phrase("expected a string, not {what}")
NOT_THERE = phrase("{value} is not in the list")
NOT_IN_SET = phrase("{value} is not in the set")
NO_FIELD = phrase("the dict has no key {name}")
NO_DICT = phrase("expected a dict, not {what}")
NO_ENTRY = phrase("index {at} is out of range; the length is {size}")


class Caller(Protocol):
    """Who runs the program, as far as functions need it."""

    budget: Budget

    def call(self, function: Any, given: Sequence[Any]) -> Any:
        """What a function answers, which a student may have written."""

    def say(self, text: str) -> None:
        """Show a text to the student."""


@dataclass(frozen=True, slots=True)
class Native:
    """A built-in function. `run` gets the caller, `least` to `most` values, and the keywords in `named` (None: any)."""

    run: Callable[..., Any]
    least: int = 1
    most: int = 1
    named: tuple[str, ...] | None = ()


@dataclass(frozen=True, slots=True)
class Tool:
    """A thing that has methods and nothing else."""

    methods: dict[str, Native]


def entries(value: Any, budget: Budget) -> Any:
    """What one can go through; of a dict its keys, as they are now. Raises Stopped."""
    if not isinstance(value, str | list | tuple | dict | Set):
        raise Stopped(NO_ENTRIES.format(what=word(value)))
    budget.spend_on(value if isinstance(value, dict | Set) else ())
    return list(value) if isinstance(value, dict | Set) else value


def whole(value: Any) -> int:
    """A whole number. Raises Stopped."""
    if not isinstance(value, int):
        raise Stopped(NO_WHOLE.format(what=word(value)))
    return value


def in_order(caller: Caller, found: Any, key: Any = None, reverse: Any = False) -> list[Any]:
    """As `sorted`: each pair that is compared costs a step."""
    given = list(entries(found, caller.budget))
    caller.budget.spend_on(given)
    ranks = given if key is None else [caller.call(key, (each,)) for each in given]

    def compare(one: int, other: int) -> int:
        if values.is_before(ranks[one], ranks[other], caller.budget):
            return -1
        return int(values.is_before(ranks[other], ranks[one], caller.budget))

    return [given[at] for at in sorted(range(len(given)), key=cmp_to_key(compare), reverse=bool(reverse))]


def _length(caller: Caller, value: Any) -> int:
    if not isinstance(value, str | list | tuple | dict | Set):
        raise Stopped(NO_LENGTH.format(what=word(value)))
    return len(value)


def _range(caller: Caller, *bounds: Any) -> list[int]:
    try:
        found = range(*map(whole, bounds))
        caller.budget.spend_on(found)
    except ValueError as error:
        raise Stopped(PYTHON_SAYS.format(error_of_python=str(error))) from None
    except OverflowError:
        raise Stopped(ENDLESS) from None
    return list(found)


def _list(caller: Caller, value: Any = ()) -> list[Any]:
    found = list(entries(value, caller.budget))
    caller.budget.spend_on(found)
    return found


def _set(caller: Caller, value: Any = ()) -> Set:
    return sets.set_of(entries(value, caller.budget), caller.budget)


def _int(caller: Caller, value: Any) -> Any:
    caller.budget.spend(1)
    if type(value) in NUMBERS:
        return int(value)
    try:
        return number(int(_text(value)))
    except ValueError:
        raise Stopped(NO_NUMBER.format(text=value[:20])) from None


def _text(value: Any) -> str:
    if not isinstance(value, str):
        raise Stopped(NO_TEXT.format(what=word(value)))
    return value


def _sum(caller: Caller, found: Any) -> Any:
    total: Any = 0
    for each in entries(found, caller.budget):
        total = add(total, each, caller.budget)
    return total


def _end(*, is_last: bool) -> Callable[..., Any]:
    """The first in order, or the last: of a list, or of several values."""

    def find(caller: Caller, *given: Any, key: Any = None) -> Any:
        found = in_order(caller, given[0] if len(given) == 1 else given, key, is_last)
        if not found:
            raise Stopped(EMPTY)
        return found[0]

    return find


def _zip(caller: Caller, *given: Any) -> list[tuple[Any, ...]]:
    return list(zip(*(_list(caller, each) for each in given), strict=False))


def _print(caller: Caller, *given: Any) -> None:
    caller.say(" ".join(values.in_words(each, caller.budget) for each in given))


FUNCTIONS: dict[str, Native] = {
    "len": Native(_length),
    "range": Native(_range, 1, 3),
    "list": Native(_list, 0),
    "set": Native(_set, 0),
    "enumerate": Native(lambda caller, found: list(enumerate(_list(caller, found)))),
    "zip": Native(_zip, 1, ANY),
    "reversed": Native(lambda caller, found: _list(caller, found)[::-1]),
    "sorted": Native(in_order, named=("key", "reverse")),
    "min": Native(_end(is_last=False), 1, ANY, ("key",)),
    "max": Native(_end(is_last=True), 1, ANY, ("key",)),
    "sum": Native(_sum),
    "any": Native(lambda caller, found: any(_list(caller, found))),
    "all": Native(lambda caller, found: all(_list(caller, found))),
    "str": Native(lambda caller, value: values.in_words(value, caller.budget)),
    "int": Native(_int),
    "print": Native(_print, 0, ANY),
}
"""What Python calls built-in, as far as it is there."""


# -- Methods ------------------------------------------------------------------------------------------------------------


def _of_text(name: str, least: int = 0, most: int = 1) -> Native:
    """Python's own method of this name, for those that make no more letters than they get."""
    method = getattr(str, name)

    def run(caller: Caller, text: str, *given: Any) -> Any:
        caller.budget.spend(len(text) + sum(len(_text(each)) for each in given) + 1)
        try:
            return method(text, *given)
        except ValueError as error:
            raise Stopped(PYTHON_SAYS.format(error_of_python=str(error))) from None

    return Native(run, least, most)


def _join(caller: Caller, text: str, found: Any) -> str:
    parts = [_text(each) for each in _list(caller, found)]
    caller.budget.spend_on(text, len(parts))
    caller.budget.spend(sum(map(len, parts)))
    return text.join(parts)


def _place(caller: Caller, found: list[Any], value: Any) -> int:
    for at, each in enumerate(found):
        if values.is_same(each, value, caller.budget):
            return at
    raise Stopped(NOT_THERE.format(value=values.in_words(value, caller.budget, 1)))


def _pop(caller: Caller, found: list[Any], at: Any = -1) -> Any:
    caller.budget.spend_on(found)
    if not -len(found) <= whole(at) < len(found):
        raise Stopped(NO_ENTRY.format(at=at, size=len(found)))
    return found.pop(at)


def _remove(caller: Caller, found: list[Any], value: Any) -> None:
    found.pop(_place(caller, found, value))


def _extend(caller: Caller, found: list[Any], more: Any) -> None:
    found.extend(_list(caller, more))


def _sort(caller: Caller, found: list[Any], **how: Any) -> None:
    found[:] = in_order(caller, found, **how)


def _part(name: str) -> Native:
    """The keys, the values, or both, as they are now."""

    def run(caller: Caller, found: dict[Any, Any]) -> list[Any]:
        caller.budget.spend_on(found)
        return list(getattr(found, name)())

    return Native(run, 0, 0)


def _take(caller: Caller, found: dict[Any, Any], name: Any, *otherwise: Any) -> Any:
    if values.key(name) not in found and not otherwise:
        raise Stopped(NO_FIELD.format(name=values.in_words(name, caller.budget, 1)))
    return found.pop(name, *otherwise)


def _update(caller: Caller, found: dict[Any, Any], more: Any) -> None:
    if not isinstance(more, dict):
        raise Stopped(NO_DICT.format(what=word(more)))
    caller.budget.spend_on(more)
    found.update(more)


def _format(caller: Caller, template: str, /, *given: Any, **named: Any) -> str:
    return formatted(template, given, named, caller.budget)


def _of_set(operation: sets.Operation) -> Native:
    return Native(lambda caller, found, other: operation(found, _set(caller, other), caller.budget))


def _remove_from_set(caller: Caller, found: Set, value: Any) -> None:
    if values.key(value) not in found.entries:
        raise Stopped(NOT_IN_SET.format(value=values.in_words(value, caller.budget, 1)))
    del found.entries[value]


METHODS: dict[type, dict[str, Native]] = {
    str: {
        **{
            name: _of_text(name, 1) for name in ("startswith", "endswith", "removeprefix", "removesuffix", "rpartition")
        },
        **{name: _of_text(name) for name in ("split", "rsplit", "strip")},
        **{name: _of_text(name, 0, 0) for name in ("lower", "upper", "isdigit")},
        "join": Native(_join),
        "format": Native(_format, 0, ANY, None),
    },
    list: {
        "append": Native(lambda caller, found, value: found.append(value)),
        "extend": Native(_extend),
        "index": Native(_place),
        "pop": Native(_pop, 0, 1),
        "remove": Native(_remove),
        "sort": Native(_sort, 0, 0, ("key", "reverse")),
    },
    tuple: {},
    Set: {
        "add": Native(lambda caller, found, value: found.entries.setdefault(values.key(value))),
        "discard": Native(lambda caller, found, value: found.entries.pop(values.key(value), None)),
        "remove": Native(_remove_from_set),
        "update": Native(lambda caller, found, more: found.entries.update(_set(caller, more).entries)),
        "union": _of_set(sets.union),
        "intersection": _of_set(sets.intersection),
        "difference": _of_set(sets.difference),
    },
    dict: {
        "get": Native(lambda caller, found, name, otherwise=None: found.get(values.key(name), otherwise), 1, 2),
        "setdefault": Native(lambda caller, found, name, value=None: found.setdefault(values.key(name), value), 1, 2),
        "pop": Native(_take, 1, 2),
        "update": Native(_update),
        **{name: _part(name) for name in ("items", "keys", "values")},
    },
}
"""What may follow a point, by the kind of value before it."""
