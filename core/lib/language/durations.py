"""Formats durations for people to read."""

from core.lib.language.speech import decimal


def span(seconds: float) -> str:
    """`3 s`, `4 min 48 s`, `25 min`, `2 h 5 min`."""
    whole = max(0, int(seconds))
    if whole < 60:
        return f"{whole} s"
    if 600 <= whole < 3600:
        return f"{whole // 60} min"
    if whole < 3600:
        return f"{whole // 60} min" + (f" {whole % 60} s" if whole % 60 else "")
    return f"{whole // 3600} h" + (f" {whole % 3600 // 60} min" if whole % 3600 // 60 else "")


def duration(seconds: float) -> str:
    """Like `span`, but rounded instead of truncated, and exact while it is short: `23 ms`, `0.4 s`, `42.7 s`."""
    if 0.001 <= seconds < 0.0995:
        return f"{seconds * 1000:.0f} ms"
    return decimal(f"{round(seconds, 1):g} s") if seconds < 59.95 else span(round(seconds))
