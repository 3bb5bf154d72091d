"""Converts between Unicode text, bytes and byte strings.

A byte string is a `str` with one character for each byte, so JSON can hold any file. `str.split()`, `strip()` and
`splitlines()` without an argument treat some of those characters as white space: always name the separator.
"""


def is_byte_string(text: str) -> bool:
    """Return whether every character stands for a byte."""
    return text.isascii() or len(text.encode("latin-1", errors="ignore")) == len(text)


def from_text(text: str) -> str:
    """Return the UTF-8 encoding of `text` as a byte string."""
    return text if text.isascii() else text.encode(errors="replace").decode("latin-1")


def to_text(data: str) -> str:
    """Decode a byte string as UTF-8. Invalid bytes become U+FFFD."""
    return data if data.isascii() else to_bytes(data).decode(errors="replace")


def from_bytes(data: bytes) -> str:
    """Return `data` as a byte string."""
    return data.decode("latin-1")


def to_bytes(data: str) -> bytes:
    """Return the bytes of a byte string."""
    return data.encode("latin-1", errors="replace")
