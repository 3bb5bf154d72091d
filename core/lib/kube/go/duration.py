"""Durations such as `1h30m`, as Go's `time.ParseDuration` reads them and `Duration.String` writes them."""

import re

from core.lib.kube.go.strconv import quote

SECOND = 10**9
UNITS = {"ns": 1, "us": 10**3, "µs": 10**3, "μs": 10**3, "ms": 10**6, "s": SECOND, "m": 60 * SECOND, "h": 3600 * SECOND}
NANOS_MAX = 2**63 - 1  # 292 years
DIGITS_MAX = 20  # more digits overflow before the point, and are below a nanosecond after it
QUOTED_MAX = 40  # characters of the input in an error

_PART = re.compile(r"([0-9]*+)(?:\.([0-9]*+))?([^0-9.]*+)")


def parse_nanoseconds(text: str) -> int:
    """Return a duration in nanoseconds. Raises ValueError with Go's message."""
    shown, is_negative = quote(text[:QUOTED_MAX]), text.startswith("-")
    start, total = int(text.startswith(("-", "+"))), 0
    if text[start:] == "0":
        return 0
    for part in _PART.finditer(text, start):
        whole, fraction, unit = part.groups("")
        if not part[0] and part.start() > start:
            return -total if is_negative else total
        count = int(whole.lstrip("0")[:DIGITS_MAX] or 0)
        if not (whole or fraction) or count > NANOS_MAX + 1:
            break
        if not unit:
            raise ValueError(f"time: missing unit in duration {shown}")
        if unit not in UNITS:
            raise ValueError(f"time: unknown unit {quote(unit[:QUOTED_MAX])} in duration {shown}")
        fraction = fraction[:DIGITS_MAX]
        total += count * UNITS[unit] + int(fraction or 0) * UNITS[unit] // 10 ** len(fraction)
        if total > NANOS_MAX + is_negative:
            break
    raise ValueError(f"time: invalid duration {shown}")


def parse_duration(text: str) -> float:
    """Return a duration in seconds. Raises ValueError with Go's message."""
    return parse_nanoseconds(text) / SECOND


def is_duration(text: str) -> bool:
    """Report whether Go accepts a duration."""
    try:
        parse_nanoseconds(text)
    except ValueError:
        return False
    return True


def format_duration(seconds: float) -> str:
    """Return a duration as Go prints it: `1.5ms`, `2s`, `1h0m0s`."""
    nanoseconds = round(abs(seconds) * SECOND)
    if not nanoseconds:
        return "0s"
    sign = "-" if seconds < 0 else ""
    hours, rest = divmod(nanoseconds, UNITS["h"])
    minutes, rest = divmod(rest, UNITS["m"])
    unit = next(unit for unit in ("s", "ms", "µs", "ns") if nanoseconds >= UNITS[unit])
    last = f"{rest / UNITS[unit]:.9f}".rstrip("0").rstrip(".") + unit
    if hours:
        return f"{sign}{hours}h{minutes}m{last}"
    return f"{sign}{minutes}m{last}" if minutes else sign + last
