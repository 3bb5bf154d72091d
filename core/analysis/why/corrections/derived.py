"""Values that a correction describes without holding them, such as a Secret's value without its line break. Pure."""

import re
from base64 import b64decode, b64encode
from binascii import Error
from enum import StrEnum
from typing import NamedTuple

from core.analysis.references.model import Field

PADDED = re.compile(r"[ \t\r\n]*(\S+)[ \t\r\n]*")


class Derivation(StrEnum):
    """How the new value follows from an existing one."""

    COPY = "copy"
    TRIM = "trim"
    DECODE = "decode"


class Derived(NamedTuple):
    """The value of `source` after a derivation. Only the search for a fix reads it."""

    source: Field
    derivation: Derivation


def derive(text: str, derivation: Derivation) -> str | None:
    """Return the new value, or None if the derivation does not apply. Only a single word is trimmed."""
    if derivation == Derivation.COPY:
        return text
    if derivation == Derivation.DECODE:
        return _decoded(text)
    word = PADDED.fullmatch(text)
    return word[1] if word and word[1] != text else None


def derive_encoded(data: str, derivation: Derivation) -> str | None:
    """Like `derive`, for a value in the `data` of a Secret."""
    text = _decoded(data)
    result = derive(text, derivation) if text else None
    return b64encode(result.encode()).decode() if result else None


def repair_between(written: str, meant: str) -> Derivation | None:
    """Return the derivation that turns a badly encoded value into the one that was meant."""
    return next((each for each in (Derivation.TRIM, Derivation.DECODE) if derive(written, each) == meant), None)


def _decoded(text: str) -> str | None:
    try:
        return b64decode(text, validate=True).decode()
    except Error, ValueError:
        return None
