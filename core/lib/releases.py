"""The table of releases. `--version`, editions and the manual read it. Pure.

An exercise or a demo can name the release that it was written for. That label selects no behavior. Only an upgrade and
the completion of topics compare it.
"""

import re
from typing import NamedTuple

NUMBER = re.compile(r"[0-9]{1,9}(?:\.[0-9]{1,9}){2}")
NEWER = "this file is for cluster-viz {number}, but you have {current}; upgrade cluster-viz"
UNKNOWN = "unknown release {number!r}; choose from: {known}"


class Release(NamedTuple):
    """A release and the formats that it writes. The one in development has no commit or date."""

    name: str
    commit: str
    date: str
    migration: int
    cluster_file: int | None = None
    backup: int | None = None
    report: int | None = None


RELEASES = (
    Release("Preview 1", "c56fe23", "2026-11-25", migration=1),
    Release("Preview 2", "6d0b96d3", "2026-12-25", migration=16, cluster_file=1),
    Release("0.1.0", "aea12f78", "2026-12-27", migration=34, cluster_file=2, backup=1),
    Release("0.2.0", "a43662dc", "2026-12-29", migration=43, cluster_file=3, backup=1),
    Release("0.3.0", "2f1a4656", "2026-12-31", migration=57, cluster_file=4, backup=1, report=1),
    Release("0.4.0", "4cfee4b9", "2027-01-01", migration=68, cluster_file=4, backup=1, report=1),
    Release("0.5.0", "209844bf", "2027-01-04", migration=74, cluster_file=4, backup=1, report=1),
    Release("0.6.0", "7cd8a73a", "2027-01-05", migration=81, cluster_file=4, backup=1, report=1),
    Release("0.7.0", "", "", migration=109, cluster_file=5, backup=1, report=1),
)
NUMBERS = tuple(each.name for each in RELEASES if NUMBER.fullmatch(each.name))
COMMITS = {each.name: each.commit for each in RELEASES if each.commit}
CURRENT_RELEASE = NUMBERS[-1]
VERSION_LINE = f"cluster-viz {CURRENT_RELEASE}"


def is_at_least(number: str, oldest: str) -> bool:
    """Return whether `number` is the release `oldest` or a later one. A file that names none is older than all."""
    return _parts(number) >= _parts(oldest)


def is_newer(number: str) -> bool:
    """Return whether `number` is a later release than this one."""
    return _parts(number) > _parts(CURRENT_RELEASE)


def release_error(number: str) -> str:
    """Return why a file cannot name this release, or an empty string."""
    if number in NUMBERS:
        return ""
    if is_newer(number):
        return NEWER.format(number=number, current=CURRENT_RELEASE)
    return UNKNOWN.format(number=number[:40], known=", ".join(NUMBERS))


def _parts(number: str) -> tuple[int, ...]:
    return tuple(map(int, number.split("."))) if NUMBER.fullmatch(number) else ()
