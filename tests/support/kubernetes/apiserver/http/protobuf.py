"""Encodes request bodies in the protobuf format of Kubernetes."""

from core.kubernetes.apiserver.http.protobuf import MAGIC


def varint(number: int) -> bytes:
    out = b""
    while number > 0x7F:
        out += bytes((number & 0x7F | 0x80,))
        number >>= 7
    return out + bytes((number,))


def field(number: int, value: bytes | str | int) -> bytes:
    """One field on the wire: a number, or bytes with their length."""
    if isinstance(value, int):
        return varint(number << 3) + varint(value & 2**64 - 1)
    raw = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | 2) + varint(len(raw)) + raw


def message(api_version: str, kind: str, raw: bytes) -> bytes:
    return MAGIC + field(1, field(1, api_version) + field(2, kind)) + field(2, raw) + field(3, "") + field(4, "")
