"""Durations and timestamps."""

import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from zoneinfo import ZoneInfo

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare
from core.lib.apimachinery.cel.values import Duration, Timestamp, checked_int
from core.lib.apimachinery.steps import spend
from core.lib.kube.go.duration import SECOND, UNITS, parse_nanoseconds

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
FIRST_SECOND, LAST_SECOND = -62_135_596_800, 253_402_300_799
NOT_CONVERTIBLE = "type conversion error from 'string' to '{}'"

_TIMESTAMP = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:[.,](\d+))?(Z|[-+]\d\d:\d\d)", re.ASCII)
_OFFSET = re.compile(r"([-+]?)(\d\d?):(\d\d)", re.ASCII)
_ZONE = re.compile(r"[A-Z][\w+-]{0,30}(?:/[\w+-]{1,30}){0,2}", re.ASCII)

FIELDS: dict[str, Callable[[datetime], int]] = {
    "getFullYear": lambda time: time.year,
    "getMonth": lambda time: time.month - 1,
    "getDayOfYear": lambda time: time.timetuple().tm_yday - 1,
    "getDayOfMonth": lambda time: time.day - 1,
    "getDate": lambda time: time.day,
    "getDayOfWeek": lambda time: time.isoweekday() % 7,
    "getHours": lambda time: time.hour,
    "getMinutes": lambda time: time.minute,
    "getSeconds": lambda time: time.second,
    "getMilliseconds": lambda time: time.microsecond // 1000,
}


def parse_duration(text: str) -> Duration:
    """Parse Go's format, such as `1h30m`. Raises EvaluationError."""
    spend(3 * len(text))
    try:
        return Duration(parse_nanoseconds(text))
    except ValueError:
        raise EvaluationError(NOT_CONVERTIBLE.format(Duration.type_name)) from None


def parse_timestamp(text: str) -> Timestamp:
    """Parse RFC 3339. Raises EvaluationError."""
    spend(10 + len(text) // 10)
    found = _TIMESTAMP.fullmatch(text)
    try:
        time = datetime.fromisoformat(found[1] + found[3] if found else "")
    except ValueError:
        raise EvaluationError(NOT_CONVERTIBLE.format(Timestamp.type_name)) from None
    fraction = (found and found[2]) or ""
    return _timestamp((time - EPOCH) // timedelta(seconds=1) * SECOND + int(fraction[:9].ljust(9, "0")))


def format_timestamp(value: Timestamp) -> str:
    """Return RFC 3339 in UTC."""
    seconds, nanoseconds = divmod(value.nanoseconds, SECOND)
    time = (EPOCH + timedelta(seconds=seconds)).replace(tzinfo=None)
    return f"{time.isoformat()}{f'.{nanoseconds:09}'.rstrip('0').rstrip('.')}Z"


def _timestamp(nanoseconds: int) -> Timestamp:
    if not FIRST_SECOND <= nanoseconds // SECOND <= LAST_SECOND:
        raise EvaluationError("timestamp overflow")
    return Timestamp(nanoseconds)


def _zone(name: str) -> tzinfo:
    try:
        if found := _OFFSET.fullmatch(name):
            return timezone(timedelta(hours=int(found[2]), minutes=int(found[3])) * (-1 if found[1] == "-" else 1))
        if _ZONE.fullmatch(name):
            spend(500)  # may read a file
            return ZoneInfo(name)
    except ValueError, KeyError, OSError:
        pass
    raise EvaluationError(f"unknown time zone {name[:100]}")


def _declare_field(name: str, read: Callable[[datetime], int]) -> None:
    def get(value: Timestamp, zone: str = "") -> int:
        try:
            return read(
                (EPOCH + timedelta(microseconds=value.nanoseconds // 1000)).astimezone(_zone(zone) if zone else UTC)
            )
        except OverflowError:
            raise EvaluationError("timestamp overflow") from None

    declare(f".{name}", "timestamp -> int; timestamp, string -> int", get, steps=10)


def _declare_total(name: str, unit: int) -> None:
    declare(name, "duration -> int", lambda span: abs(span.nanoseconds) // unit * (-1 if span.nanoseconds < 0 else 1))


for _name, _read in FIELDS.items():
    _declare_field(_name, _read)
for _name, _unit in {".getHours": "h", ".getMinutes": "m", ".getSeconds": "s", ".getMilliseconds": "ms"}.items():
    _declare_total(_name, UNITS[_unit])

declare("duration", "string -> duration", parse_duration)
declare("duration", "duration -> duration", lambda value: value)
declare("timestamp", "string -> timestamp", parse_timestamp)
declare("timestamp", "int -> timestamp", lambda seconds: _timestamp(seconds * SECOND))
declare("timestamp", "timestamp -> timestamp", lambda value: value)
declare("_+_", "duration, duration -> duration", lambda a, b: Duration(checked_int(a.nanoseconds + b.nanoseconds)))
declare(
    "_+_",
    "timestamp, duration -> timestamp; duration, timestamp -> timestamp",
    lambda a, b: _timestamp(a.nanoseconds + b.nanoseconds),
)
declare(
    "_-_",
    "duration, duration -> duration; timestamp, timestamp -> duration",
    lambda a, b: Duration(checked_int(a.nanoseconds - b.nanoseconds)),
)
declare("_-_", "timestamp, duration -> timestamp", lambda a, b: _timestamp(a.nanoseconds - b.nanoseconds))
