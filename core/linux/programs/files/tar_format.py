"""The headers of a tar archive, in the ustar, GNU and pax formats."""

import re
from typing import NamedTuple

RECORD = 512
NAME_FIELD = 100
REGULAR, HARD_LINK, SYMBOLIC_LINK, CHARACTER_DEVICE, FOLDER = "0", "1", "2", "3", "5"
LONG_NAME, LONG_LINK, PAX, PAX_GLOBAL = "L", "K", "x", "g"
"""Members that describe the next member."""
PAX_RECORD = re.compile(r"([0-9]{1,6}) ([^=]{1,100})=")
NUMBER_MAX = 1 << 60


class Member(NamedTuple):
    """A header. `type` is a letter of the format."""

    name: str
    type: str
    mode: int = 0
    uid: int = 0
    gid: int = 0
    size: int = 0
    mtime: int = 0
    link: str = ""
    user: str = ""
    group: str = ""


def padding(size: int) -> int:
    """Return how many zeros follow `size` bytes of data."""
    return -size % RECORD


def encode(member: Member) -> str:
    """Return a header in GNU's format, after those that hold a long name."""
    long = ((LONG_LINK, member.link), (LONG_NAME, member.name))
    pieces = [
        _header(Member("././@LongLink", kind, size=len(text) + 1)) + text + "\0" * (1 + padding(len(text) + 1))
        for kind, text in long
        if len(text) > NAME_FIELD
    ]
    return "".join(pieces) + _header(member)


def decode(block: str) -> Member | None:
    """Return the header in a record, or None if it is damaged."""
    try:
        spans = ((148, 156), (100, 108), (108, 116), (116, 124), (124, 136), (136, 148))
        checksum, mode, uid, gid, size, mtime = (_parse_number(block[start:end]) for start, end in spans)
    except ValueError:
        return None
    if checksum != _checksum(block):
        return None
    name, prefix = _text(block[:100]), _text(block[345:500]) if block[257:263] == "ustar\0" else ""
    kind = block[156] if block[156] not in "\x007" else FOLDER if name.endswith("/") else REGULAR
    names = _text(block[157:257]), _text(block[265:297]), _text(block[297:329])
    return Member(f"{prefix}/{name}" if prefix else name, kind, mode & 0o7777, uid, gid, size, mtime, *names)


def overrides_in(kind: str, data: str) -> dict[str, str | int]:
    """Return the fields of the next member that a long name or a pax header sets."""
    if kind != PAX:
        return {} if kind == PAX_GLOBAL else {"name" if kind == LONG_NAME else "link": _text(data)}
    fields: dict[str, str | int] = {}
    start = 0
    while (found := PAX_RECORD.match(data, start)) and (end := start + int(found[1])) > found.end():
        key, value, start = found[2], data[found.end() : end - 1], end
        if key in ("path", "linkpath"):
            fields["name" if key == "path" else "link"] = value
        elif key in ("size", "uid", "gid", "mtime") and (number := re.fullmatch(r"([0-9]{1,17})(\.[0-9]*)?", value)):
            fields[key] = int(number[1])
    return fields


def _header(member: Member) -> str:
    numbers = (member.mode, 8), (member.uid, 8), (member.gid, 8), (member.size, 12), (member.mtime, 12)
    block = _field(member.name, NAME_FIELD) + "".join(_number(*each) for each in numbers) + " " * 8 + member.type
    block += _field(member.link, NAME_FIELD) + "ustar  \0" + _field(member.user, 32) + _field(member.group, 32)
    block = block.ljust(RECORD, "\0")
    return f"{block[:148]}{_checksum(block):06o}\0 {block[156:]}"


def _field(text: str, width: int) -> str:
    return text[:width].ljust(width, "\0")


def _text(field: str) -> str:
    return field.partition("\0")[0]


def _number(value: int, width: int) -> str:
    """A number that does not fit in octal is written in base 256."""
    digits = f"{max(value, 0):0{width - 1}o}\0"
    return digits if len(digits) == width else "\x80" + value.to_bytes(width - 1).decode("latin-1")


def _parse_number(field: str) -> int:
    is_binary = field[0] == "\x80"
    value = int.from_bytes(field[1:].encode("latin-1")) if is_binary else int(_text(field).strip(" ") or "0", 8)
    if not 0 <= value <= NUMBER_MAX:
        raise ValueError(field)
    return value


def _checksum(block: str) -> int:
    return sum(f"{block[:148]}{' ' * 8}{block[156:]}".encode("latin-1"))
