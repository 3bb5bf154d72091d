"""Sizes with units, as the tools read and print them."""

import re

UNITS = "KMGTPE"
SIZE = re.compile(r"([0-9]{1,18})(?:([cwb])|([kKmMgGtTP])(B|iB|i)?)?")
SIZE_MAX = 1 << 60


def parse_size(text: str) -> int | None:
    """Return the bytes of a size such as `512`, `10M` (1024²) or `10MB` (1000²)."""
    if not (found := SIZE.fullmatch(text)):
        return None
    step = 1000 if found[4] == "B" else 1024
    unit = step ** (UNITS.index(found[3].upper()) + 1) if found[3] else {"w": 2, "b": 512}.get(found[2], 1)
    return size if (size := int(found[1]) * unit) <= SIZE_MAX else None


def human_size(size: int, *, is_busybox: bool) -> str:
    """Return a size as `-h` prints it. BusyBox rounds to one decimal; GNU rounds up, to a decimal only below 10."""
    power = min(max(size.bit_length() - 1, 0) // 10, len(UNITS))
    if not power:
        return str(size)
    unit, letter = 1 << 10 * power, UNITS[power - 1]
    tenths = (size * 10 + unit // 2) // unit if is_busybox else -(-size * 10 // unit)
    return f"{tenths // 10}.{tenths % 10}{letter}" if is_busybox or tenths < 100 else f"{-(-size // unit)}{letter}"
