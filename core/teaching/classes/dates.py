"""Converts between the local dates that an instructor types and wall-clock seconds. Pure, apart from the language."""

from datetime import UTC, date, datetime
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

from django.utils.formats import date_format

from core.lib.language import tr
from core.web.common.errors import BadRequest

YEARS = range(2000, 2200)
FIELD_FORMAT = "%Y-%m-%dT%H:%M"  # of <input type="datetime-local">


@cache
def time_zones() -> list[str]:
    """Return the IANA names that a class can use, in alphabetical order."""
    return sorted(available_timezones() - {"localtime", "Factory"})


def parse(text: str, zone: str, *, is_deadline: bool) -> float | None:
    """Return the wall-clock time of a local date, or None for empty text. Raises BadRequest.

    When the clocks go back, an hour occurs twice. Students get the benefit: a deadline is the later occurrence.
    """
    if not text.strip():
        return None
    try:
        naive = datetime.strptime(text.strip().replace(" ", "T"), FIELD_FORMAT)
    except ValueError:
        naive = None
    if naive is None or naive.year not in YEARS:
        raise BadRequest(tr("{text} is not a valid date; use the format 2030-01-31 23:59", text=text))
    seconds = naive.replace(tzinfo=ZoneInfo(zone), fold=int(is_deadline)).timestamp()
    if local(seconds, zone).replace(tzinfo=None) != naive:
        skipped = f"{naive:%Y-%m-%d %H:%M}"
        raise BadRequest(tr("{text} does not exist in {zone}, because the clocks go forward", text=skipped, zone=zone))
    return seconds


def local(seconds: float, zone: str) -> datetime:
    """Return a wall-clock time in a time zone."""
    return datetime.fromtimestamp(seconds, UTC).astimezone(ZoneInfo(zone))


def day(seconds: float | None, zone: str) -> date | None:
    """Return the local day of a wall-clock time, or None without a time."""
    return None if seconds is None else local(seconds, zone).date()


def as_field(seconds: float | None, zone: str) -> str:
    """Return the value for a date field, which `parse` reads back."""
    return "" if seconds is None else local(seconds, zone).strftime(FIELD_FORMAT)


def as_text(seconds: float | None, zone: str) -> str:
    """Return a date in the reader's language, with its time zone: `Fri, March 1, 2030, 23:59 CET`."""
    if seconds is None:
        return ""
    moment = local(seconds, zone)
    return f"{date_format(moment, 'D')}, {date_format(moment)}, {moment:%H:%M %Z}"
