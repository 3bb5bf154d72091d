"""CEL's values. JSON values stand for themselves, and the classes here add what JSON lacks."""

from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.apimachinery.cel.errors import NO_OVERLOAD, EvaluationError
from core.lib.apimachinery.cel.types import DURATION, OPTIONAL, TIMESTAMP, Type
from core.lib.apimachinery.steps import spend

INT_MIN, INT_MAX, UINT_MAX = -(2**63), 2**63 - 1, 2**64 - 1
BYTES_PER_STEP = 16


class Uint(int):
    """An unsigned integer."""

    __slots__ = ()


class Opaque:
    """A value that only functions can look into."""

    type_name: ClassVar[str]


@dataclass(frozen=True, order=True)
class Duration(Opaque):
    """A span of time."""

    type_name = DURATION.name
    nanoseconds: int


@dataclass(frozen=True, order=True)
class Timestamp(Opaque):
    """A time since the Unix epoch."""

    type_name = TIMESTAMP.name
    nanoseconds: int


@dataclass(frozen=True, eq=False)
class Optional(Opaque):
    """A value that may be absent."""

    type_name = OPTIONAL
    value: Any = None
    is_present: bool = True


NONE = Optional(is_present=False)


class UnorderedList(list[Any]):
    """A list whose `x-kubernetes-list-type` is `set`, or `map` with these keys."""

    def __init__(self, items: Iterable[Any], keys: tuple[str, ...] = ()) -> None:
        super().__init__(items)
        self.keys = keys

    def identity(self, item: Any) -> Hashable:
        """Return what distinguishes an item from the others."""
        return hashable([item.get(key) for key in self.keys] if self.keys and isinstance(item, dict) else item)


class Lazy(Opaque):
    """An object whose fields are computed when an expression first reads them, such as a policy's `variables`."""

    type_name = "kubernetes.variables"

    def __init__(self, fields: Mapping[str, Callable[[], Any]]) -> None:
        self._fields = fields
        self._values: dict[str, Any] = {}

    def __contains__(self, name: object) -> bool:
        return name in self._fields

    def __getitem__(self, name: str) -> Any:
        if name not in self._values:
            self._values[name] = EvaluationError(f"no such key: {name}")  # if it refers to itself
            try:
                self._values[name] = self._fields[name]()
            except EvaluationError as error:
                self._values[name] = error
        if isinstance(self._values[name], EvaluationError):
            raise self._values[name].with_traceback(None)
        return self._values[name]


TYPE_NAMES: dict[type, str] = {
    bool: "bool", int: "int", Uint: "uint", float: "double", str: "string", bytes: "bytes", type(None): "null_type",
    list: "list", UnorderedList: "list", dict: "map", Type: "type",
}  # fmt: skip
NUMBERS = (int, Uint, float)
SIZED = (str, bytes, list, dict)


def type_name(value: Any) -> str:
    """Return the name of a value's type at run time."""
    if name := TYPE_NAMES.get(type(value)):
        return name
    if isinstance(value, Opaque):
        return value.type_name
    return next((name for class_, name in TYPE_NAMES.items() if isinstance(value, class_)), "dyn")


def size(value: Any) -> int:
    """Return the size on which the cost of an operation depends."""
    if isinstance(value, Optional):
        return size(value.value)
    return len(value) if isinstance(value, SIZED) else 1


def equal(one: Any, other: Any) -> bool:
    """Compare as `==` does. Numbers of different types can be equal, but a bool is not a number."""
    if isinstance(one, list) and isinstance(other, list):
        if len(one) != len(other):
            return False
        spend(2 * len(one))
        if isinstance(one, UnorderedList):
            by_identity = {one.identity(item): item for item in one}
            return all((key := one.identity(item)) in by_identity and equal(by_identity[key], item) for item in other)
        return all(map(equal, one, other, strict=False))
    if isinstance(one, dict) and isinstance(other, dict):
        if len(one) != len(other):
            return False
        spend(3 * len(one))
        if (0 in one or 1 in one) and _bool_keys(one) != _bool_keys(other):
            return False
        return all(key in other and equal(one[key], other[key]) for key in sorted_keys(one))
    if isinstance(one, Optional) and isinstance(other, Optional):
        return one.is_present == other.is_present and equal(one.value, other.value)
    if isinstance(one, str | bytes) and len(one) > 1000:
        spend(len(one) // 1000)
    return bool(one == other) and (type(one) is bool) == (type(other) is bool)


def _bool_keys(mapping: dict[Any, Any]) -> set[bool]:
    """Python finds the key 1 for `true`, and CEL does not."""
    return {key for key in mapping if type(key) is bool}


def compare(one: Any, other: Any) -> int:
    """Return -1, 0 or 1."""
    is_ordered = isinstance(one, bool | str | bytes | Duration | Timestamp) and type_name(one) == type_name(other)
    if not is_ordered and not (type(one) in NUMBERS and type(other) in NUMBERS):
        raise EvaluationError(NO_OVERLOAD)
    if one != one or other != other:
        raise EvaluationError("NaN values cannot be ordered")
    return int(one > other) - int(one < other)


def hashable(value: Any) -> Hashable:
    """Return a key that equal values share."""
    spend(3)
    if isinstance(value, list):
        return tuple(map(hashable, value))
    if isinstance(value, dict):
        return frozenset((key, hashable(item)) for key, item in value.items())
    return (bool, value) if type(value) is bool else value


def sorted_keys(mapping: dict[Any, Any]) -> list[Any]:
    """Return a map's keys in the order in which macros visit them. Go's order is random, and ours must repeat."""
    spend(len(mapping))
    try:
        return sorted(mapping)
    except TypeError:
        return sorted(mapping, key=lambda key: (type_name(key), key))


def checked_int(value: int) -> int:
    """Raise an error unless the value fits into 64 bits."""
    if not INT_MIN <= value <= INT_MAX:
        raise EvaluationError("integer overflow")
    return value


def checked_uint(value: int) -> Uint:
    """Raise an error unless the value fits into 64 bits without a sign."""
    if not 0 <= value <= UINT_MAX:
        raise EvaluationError("unsigned integer overflow")
    return Uint(value)


def allocate(length: int) -> None:
    """Count the steps for a string of this length before it is built, which bounds the memory of an evaluation."""
    spend(length // BYTES_PER_STEP)
