"""HTTP basic authentication, and the password formats of htpasswd files."""

import binascii
from base64 import b64decode, b64encode
from functools import lru_cache
from hashlib import md5, sha1

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.programs.http import Request

PASSWORD_MAX = 256
DIGITS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
BYTE_ORDER = (0, 6, 12, 1, 7, 13, 2, 8, 14, 3, 9, 15, 4, 10, 5)


def credentials_of(request: Request) -> tuple[str, str] | None:
    """Return the user and the password of a request."""
    scheme, _, encoded = request.header("Authorization").partition(" ")
    try:
        user, colon, password = from_bytes(b64decode(to_bytes(encoded), validate=True)).partition(":")
    except binascii.Error:
        return None
    return (user, password) if scheme.lower() == "basic" and user and colon else None


def is_password(system: System, password: str, stored: str) -> bool | None:
    """Return `has_hash`, and count its work."""
    if stored.startswith("$"):
        system.work(60)
    return has_hash(password, stored)


def has_hash(password: str, stored: str) -> bool | None:
    """Return whether a password has the stored hash, or None if the simulator lacks its format."""
    if stored.startswith("{PLAIN}"):
        return stored == f"{{PLAIN}}{password}"
    if stored.startswith("{SHA}"):
        return stored == sha1_hash(password)
    if not stored.startswith(("$apr1$", "$1$")):
        return None
    _, scheme, salt, *rest = stored.split("$")
    return rest == [_md5_crypt(to_bytes(password[:PASSWORD_MAX]), to_bytes(f"${scheme}$"), to_bytes(salt[:8]))]


@lru_cache(maxsize=64)
def _md5_crypt(password: bytes, magic: bytes, salt: bytes) -> str:
    def digest(*parts: bytes) -> bytes:
        return md5(b"".join(parts), usedforsecurity=False).digest()

    size = len(password)
    bits = (b"\0" if bit == "1" else password[:1] for bit in reversed(f"{size:b}".lstrip("0")))
    result = digest(password, magic, salt, (digest(password, salt, password) * (size // 16 + 1))[:size], *bits)
    for turn in range(1000):
        first, last = (password, result) if turn % 2 else (result, password)
        result = digest(first, salt if turn % 3 else b"", password if turn % 7 else b"", last)
    ordered = bytes(result[position] for position in BYTE_ORDER)
    groups = [(int.from_bytes(ordered[start : start + 3]), 4) for start in range(0, 15, 3)] + [(result[11], 2)]
    return "".join(DIGITS[value >> 6 * place & 63] for value, places in groups for place in range(places))


def md5_hash(system: System, password: str, scheme: str, salt: str) -> str:
    """Return a password's hash in the scheme `1` or `apr1`."""
    system.work(60)
    digest = _md5_crypt(to_bytes(password[:PASSWORD_MAX]), to_bytes(f"${scheme}$"), to_bytes(salt[:8]))
    return f"${scheme}${salt[:8]}${digest}"


def sha1_hash(password: str) -> str:
    """Return a password's hash in the scheme `{SHA}`."""
    return "{SHA}" + b64encode(sha1(to_bytes(password), usedforsecurity=False).digest()).decode()
