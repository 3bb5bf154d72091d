"""Replaces orjson with the standard library's accelerated encoder and decoder.

It also writes what orjson rejects, such as a key that is a number, and spells some exponents differently.
"""

import dataclasses
import datetime
import enum
import json
import math
from collections.abc import Callable
from functools import cache, partial
from typing import Any

OPT_INDENT_2, OPT_NON_STR_KEYS, OPT_SORT_KEYS, OPT_APPEND_NEWLINE = 1, 4, 32, 1024
JSONDecodeError, JSONEncodeError = json.JSONDecodeError, TypeError
ZEROED = bytes.maketrans(b"123456789", b"0" * 9)  # finds long numbers faster than a regular expression


def dumps(value: Any, default: Callable[[Any], Any] | None = None, option: int | None = None) -> bytes:
    """Return JSON in UTF-8. Raises JSONEncodeError."""
    encode = _encoder(default, option := option or 0)
    try:
        try:
            text = encode(value)
        except ValueError:  # orjson writes null for a number that is not finite
            text = json.dumps(value, default=partial(_plain, default))
            text = encode(json.loads(text, parse_constant=lambda _: None))
        return (text + "\n" if option & OPT_APPEND_NEWLINE else text).encode()
    except (ValueError, RecursionError) as error:
        raise JSONEncodeError(str(error)) from None


def loads(data: str | bytes | bytearray | memoryview) -> Any:
    """Parse JSON. Raises JSONDecodeError."""
    try:
        text = data if isinstance(data, str) else str(data, "utf-8")
        value = (_decode_long if b"0" * 19 in text.encode().translate(ZEROED) else _decode)(text)
        if "\\ud" in text or "\\uD" in text:
            dumps(value)  # rejects a lone surrogate
        return value
    except JSONDecodeError:
        raise
    except (ValueError, TypeError, RecursionError) as error:
        raise JSONDecodeError(str(error), "", 0) from None


@dataclasses.dataclass
class Fragment:
    """JSON that is already serialized."""

    contents: str | bytes


@cache
def _encoder(default: Callable[[Any], Any] | None, option: int) -> Callable[[Any], str]:
    style: dict[str, Any] = {"indent": 2} if option & OPT_INDENT_2 else {"separators": (",", ":")}
    style |= {"sort_keys": bool(option & OPT_SORT_KEYS), "default": partial(_plain, default)}
    return json.JSONEncoder(ensure_ascii=False, check_circular=False, allow_nan=False, **style).encode


def _plain(default: Callable[[Any], Any] | None, value: Any) -> Any:
    if isinstance(value, Fragment):
        return loads(value.contents)
    if dataclasses.is_dataclass(value):
        return {each.name: getattr(value, each.name) for each in dataclasses.fields(value) if each.name[0] != "_"}
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, datetime.date):
        return value.isoformat()
    if default is None:
        raise TypeError(f"Type is not JSON serializable: {type(value).__name__}")
    return default(value)


def _finite(text: str) -> float:
    if not math.isfinite(number := float(text)):
        raise ValueError("number is infinity when parsed as double")
    return number


def _integer(text: str) -> float:
    return int(text) if -(2**63) <= int(text) < 2**64 else _finite(text)


_decode_long = json.JSONDecoder(parse_float=_finite, parse_constant=_finite, parse_int=_integer).decode
_decode = json.JSONDecoder(parse_float=_finite, parse_constant=_finite).decode
