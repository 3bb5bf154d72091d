"""The dialect of labs: standard CEL as the C++ runtime evaluates it, with the functions of Kubernetes added.

Unlike in Kubernetes, a literal can mix types, an invalid pattern or duration is an error only when it is evaluated,
and cost units set no limit. Admission policies and validation rules never use this module.
"""

import math
import operator
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from datetime import timedelta
from typing import Any

from core.lib.apimachinery.cel import interpreter, types
from core.lib.apimachinery.cel.checker import Checker
from core.lib.apimachinery.cel.errors import NO_OVERLOAD, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.frames import Evaluator, Frame
from core.lib.apimachinery.cel.functions import FUNCTIONS, Overload, overloads
from core.lib.apimachinery.cel.library import conversions, operators, times
from core.lib.apimachinery.cel.parser import parse
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import (
    INT_MIN,
    NUMBERS,
    Duration,
    Opaque,
    Optional,
    Timestamp,
    Uint,
    allocate,
    checked_int,
    checked_uint,
    equal,
    type_name,
)
from core.lib.apimachinery.steps import StepCounter, StepLimitExceeded, counting, spend
from core.lib.kube.go.duration import SECOND

SPACE = " \t\n\v\f\r"
NULL_VALUE = "google.protobuf.NullValue.NULL_VALUE"
WRAPPERS = {"Bool": False, "Bytes": b"", "Double": 0.0, "Float": 0.0, "Int32": 0, "Int64": 0, "String": ""}
WRAPPERS |= {"UInt32": Uint(0), "UInt64": Uint(0)}
MESSAGES: dict[str, Any] = {f"google.protobuf.{name}Value": zero for name, zero in WRAPPERS.items()}
MESSAGES |= {Duration.type_name: Duration(0), Timestamp.type_name: Timestamp(0)}
"""The protobuf messages that an expression can construct, with their zero values."""
TYPE_LABELS = {"list": "LIST<DYN>", "map": "MAP<DYN, DYN>"}

_TIMESTAMP = re.compile(
    r"(\d{4})-(\d\d?)-(\d\d?)T(\d\d?):(\d\d?):(\d\d?)(\.\d+)?(?:Z|([-+]\d\d):?(\d\d)?)", re.ASCII | re.IGNORECASE
)


class DuplicateKeyError(Exception):
    """A map literal has a key twice. Unlike an EvaluationError, `||` and `&&` cannot ignore this."""


class _MixedKeyMap(dict[Any, Any]):
    """A map literal with keys that only their type distinguishes, such as `1`, `1u` and `true`. A dict merges them."""

    def __init__(self, pairs: list[tuple[Any, Any]]) -> None:
        super().__init__(pairs)
        self._by_type = {(type(key), key): value for key, value in pairs}

    def __len__(self) -> int:
        return len(self._by_type)

    def __iter__(self) -> Iterator[Any]:
        return (key for _, key in self._by_type)

    def __getitem__(self, key: Any) -> Any:
        for kind in (type(key), int, Uint):
            if (kind, key) in self._by_type:
                return self._by_type[kind, key]
        return super().__getitem__(key)


class StandardProgram:
    """A compiled expression. `functions` has the signature of each function that the caller adds. Raises CompileError."""

    def __init__(self, source: str, variables: Mapping[str, Type], functions: Mapping[str, str]) -> None:
        self.tree = parse(source, is_standard=True)
        checker = _Checker(source, {**variables, NULL_VALUE: types.INT, "dyn": Type("type")}, mutating=False)
        checker.functions = STANDARD_FUNCTIONS | {name: overloads(each, _unbound) for name, each in functions.items()}
        checker.check(self.tree)
        self.added_calls = frozenset(
            node.value for node in self.tree.walk() if node.kind is Kind.CALL and node.value in functions
        )
        self._evaluate = interpreter.build(self.tree, BUILDERS)

    def evaluate(self, variables: Mapping[str, Any], functions: Mapping[str, Callable[..., Any]], steps: int) -> Any:
        """Return the result as a Python value, in at most `steps` steps. Raises EvaluationError or DuplicateKeyError."""
        added = {f"{name}()": function for name, function in functions.items()}
        frame = Frame({**variables, **added, NULL_VALUE: 0}, limit=math.inf)
        try:
            with counting(StepCounter(limit=steps)):
                return _to_python(self._evaluate(frame))
        except StepLimitExceeded, RecursionError:
            raise CostLimitExceeded from None


class PartEvaluator:
    """Evaluates single nodes of a `StandardProgram`'s tree. The caller counts the steps."""

    def __init__(self, functions: Mapping[str, Callable[..., Any]]) -> None:
        self._added = {f"{name}()": function for name, function in functions.items()}
        self._built: dict[Node, Evaluator] = {}

    def evaluate(self, node: Node, variables: Mapping[str, Any]) -> Any:
        """Return the CEL value of a node. Raises EvaluationError or DuplicateKeyError."""
        spend(node.count)
        if node not in self._built:
            self._built[node] = interpreter.build(node, BUILDERS)
        return self._built[node](Frame({**variables, **self._added, NULL_VALUE: 0}, limit=math.inf))


class _Checker(Checker):
    checks_literals = False

    def construct(self, node: Node) -> Type:
        if node.names[0] not in MESSAGES:
            return super().construct(node)
        zero = MESSAGES[node.names[0]]
        fields = {"seconds": types.INT, "nanos": types.INT}
        if not isinstance(zero, Opaque):
            fields = {"value": Type(type_name(zero))}
        for key, value in zip(node.children[::2], node.children[1::2], strict=True):
            wanted = fields.get(key.value) or self.report(key, f"undefined field '{key.value}'")
            self._require(value, self.infer(value), wanted)
        return Type(type_name(zero)) if isinstance(zero, Opaque) else types.DYN


def _to_python(value: Any) -> Any:
    spend(1)
    match value:
        case list():
            return [_to_python(item) for item in value]
        case dict():
            return {_to_python(key): _to_python(item) for key, item in value.items()}
        case str() | bytes():
            allocate(len(value))
            return value if isinstance(value, str) else bytearray(value)
        case Duration(nanoseconds):
            return timedelta(microseconds=nanoseconds // 1000)
        case Timestamp(nanoseconds):
            return times.EPOCH + timedelta(microseconds=nanoseconds // 1000)
        case Optional(inner, True):
            return _to_python(inner)
        case Opaque():
            raise EvaluationError(f"a value of type '{value.type_name}' cannot be a result")
        case Type():
            return TYPE_LABELS.get(value.name, str(value).upper())
    return int(value) if isinstance(value, Uint) else value


def _unbound(*_: Any) -> Any:
    """Stands for a function that the caller passes to each evaluation."""
    raise EvaluationError(NO_OVERLOAD)


def _call(node: Node, arguments: list[Evaluator]) -> Evaluator:
    if node.overloads[0].function is not _unbound:
        return interpreter.BUILDERS[Kind.CALL](node, arguments)

    def evaluate(frame: Frame) -> Any:
        values = [argument(frame) for argument in arguments]
        if not any(overload.accepts(values) for overload in node.overloads):
            raise EvaluationError(NO_OVERLOAD)
        return frame.variables[f"{node.value}()"](*values)

    return evaluate


def _has(node: Node, children: list[Evaluator]) -> Evaluator:
    def evaluate(frame: Frame) -> bool:
        value = children[0](frame)
        if not isinstance(value, dict | Optional):
            raise EvaluationError(NO_OVERLOAD)
        return operators.has_key(value, node.value)

    return evaluate


def _map(node: Node, children: list[Evaluator]) -> Evaluator:
    literal = list(zip(children[::2], children[1::2], node.value, strict=True))

    def evaluate(frame: Frame) -> Any:
        pairs = []
        for key_of, value_of, is_optional in literal:
            key, value = key_of(frame), value_of(frame)
            if not isinstance(key, str | int):
                raise EvaluationError(f"unsupported key type: {type_name(key)}")
            if not is_optional:
                pairs.append((key, value))
            elif not isinstance(value, Optional):
                raise EvaluationError(NO_OVERLOAD)
            elif value.is_present:
                pairs.append((key, value.value))
        entries = dict(pairs)
        if len(entries) < len(pairs):
            entries = _MixedKeyMap(pairs)
        if len(entries) < node.value.count(False):
            raise DuplicateKeyError("duplicate key in map")
        return entries

    return evaluate


def _message(node: Node, children: list[Evaluator]) -> Evaluator:
    build, zero = interpreter.BUILDERS[Kind.OBJECT](node, children), MESSAGES[node.names[0]]

    def evaluate(frame: Frame) -> Any:
        fields = build(frame)
        if not isinstance(zero, Duration | Timestamp):
            return fields.get("value", zero)
        if any(type(value) is not int for value in fields.values()):
            raise EvaluationError(NO_OVERLOAD)
        return type(zero)(checked_int(fields.get("seconds", 0) * SECOND + fields.get("nanos", 0)))

    return evaluate


def _has_key(key: Any, entries: dict[Any, Any]) -> bool:
    """Python finds the key 1 for `true`, and CEL does not."""
    if not isinstance(key, str | int | float):
        raise EvaluationError(f"unsupported key type: {type_name(key)}")
    if key in (0, 1):
        spend(len(entries))
        return any(equal(key, each) for each in entries)
    return key in entries


def _entry(entries: dict[Any, Any], key: Any) -> Any:
    if not _has_key(key, entries):
        raise EvaluationError(f"no such key: {str(key)[: operators.KEY_SHOWN_MAX]}")
    return entries[key]


def _equal(one: Any, other: Any) -> bool:
    if type(one) in NUMBERS and type(other) is float:
        return float(one) == other
    if type(one) is float and type(other) in NUMBERS:
        return one == float(other)
    return equal(one, other)


def _comparison(compare: Callable[[float, float], bool]) -> list[Overload]:
    """A comparison with NaN is false."""
    signatures = "double, double -> bool; double, int -> bool; int, double -> bool"
    return overloads(signatures, lambda one, other: compare(float(one), float(other)))


def _trimmed(text: str) -> str:
    allocate(len(text))
    return text.strip(SPACE)


def _convert(name: str, text: str) -> Any:
    """Parse a string with Kubernetes' conversion of that name."""
    return next(each for each in FUNCTIONS[name] if each.accepts([text])).function(text)


def _parse_double(text: str) -> Any:
    text = _trimmed(text)
    if "x" in text.lower():
        with suppress(ValueError, OverflowError):
            return float.fromhex(text)
    return _convert("double", text)


def _parse_bool(text: str) -> Any:
    return _convert("bool", "" if text in ("T", "F") else text)


def _double_to_int(value: float) -> int:
    return checked_int(int(value) if INT_MIN < value < math.inf else INT_MIN - 1)


def _double_to_uint(value: float) -> Uint:
    return checked_uint(int(value) if 0 <= value < math.inf else -1)


def _parse_timestamp(text: str) -> Timestamp:
    """Accept lowercase letters, single digits, short offsets and a leap second."""
    found = _TIMESTAMP.fullmatch(_trimmed(text))
    if found is None:
        return times.parse_timestamp(text)
    year, month, day, hour, minute, second = (part.zfill(2) for part in found.groups()[:6])
    zone = f"{found[8]}:{found[9] or '00'}" if found[8] else "Z"
    start = f"{year}-{month}-{day}T{hour}:{minute}"
    if second == "60":
        return Timestamp(times.parse_timestamp(f"{start}:59{zone}").nanoseconds + SECOND * (year != "9999"))
    return times.parse_timestamp(f"{start}:{second}{found[7] or ''}{zone}")


def _fraction(nanoseconds: int) -> str:
    """Format the fraction of a second with 0, 3, 6 or 9 digits."""
    digits = f"{nanoseconds % SECOND:09}"
    while digits.endswith("000"):
        digits = digits[:-3]
    return f".{digits}" if digits else ""


def _format_duration(span: Duration) -> str:
    sign, length = "-" if span.nanoseconds < 0 else "", abs(span.nanoseconds)
    return f"{sign}{length // SECOND}{_fraction(length)}s"


def _format_timestamp(time: Timestamp) -> str:
    return f"{times.format_timestamp(time)[:19]}{_fraction(time.nanoseconds)}Z"


def _format_double(value: float) -> str:
    if math.isnan(value):
        return "-nan" if math.copysign(1, value) < 0 else "nan"
    return conversions.format_double(value) if math.isfinite(value) else str(value)


def _milliseconds(span: Duration) -> int:
    """Return only the part below one second."""
    return int(math.copysign(abs(span.nanoseconds) % SECOND // 10**6, span.nanoseconds))


DIFFERENCES: dict[str, list[Overload]] = {
    "_==_": overloads("$T, $T -> bool", _equal, steps=4),
    "_!=_": overloads("$T, $T -> bool", lambda one, other: not _equal(one, other), steps=4),
    "_<_": _comparison(operator.lt),
    "_<=_": _comparison(operator.le),
    "_>_": _comparison(operator.gt),
    "_>=_": _comparison(operator.ge),
    "@in": overloads("$K, map($K, $T) -> bool", _has_key),
    "_[_]": [
        *overloads("map($K, $T), $K -> $T", _entry, steps=4),
        *overloads("list($T), uint -> $T; list($T), double -> $T", operators.select, steps=4),
    ],
    "bool": overloads("string -> bool", _parse_bool),
    "int": [
        *overloads("string -> int", lambda text: _convert("int", _trimmed(text)), steps=20),
        *overloads("double -> int", _double_to_int),
        *overloads("bool -> int", int),
        *overloads("duration -> int", lambda _: _convert("int", "")),
    ],
    "uint": [
        *overloads("string -> uint", lambda text: _convert("uint", _trimmed(text).removeprefix("+")), steps=20),
        *overloads("double -> uint", _double_to_uint),
    ],
    "double": overloads("string -> double", _parse_double, steps=20),
    "string": [
        *overloads("double -> string", _format_double, steps=8),
        *overloads("duration -> string", _format_duration, steps=8),
        *overloads("timestamp -> string", _format_timestamp, steps=8),
        *overloads("null_type -> string", lambda _: _convert("int", "")),
    ],
    "duration": overloads("int -> duration", lambda _: times.parse_duration("")),
    "timestamp": overloads("string -> timestamp", _parse_timestamp, steps=20),
    ".getMilliseconds": overloads("duration -> int", _milliseconds),
}
"""Overloads that come before those of Kubernetes. Some conversions have a signature, but always fail."""

STANDARD_FUNCTIONS = {name: [*DIFFERENCES.get(name, ()), *each] for name, each in FUNCTIONS.items()}
BUILDERS = interpreter.BUILDERS | {Kind.CALL: _call, Kind.HAS: _has, Kind.MAP: _map, Kind.OBJECT: _message}
