"""Formats and parses dates in the C locale, without the host's locale or time zone."""

import re
from datetime import UTC, datetime, timedelta, timezone

MONTHS = (
    *("January", "February", "March", "April", "May", "June"),
    *("July", "August", "September", "October", "November", "December"),
)
DAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
EARLIEST, LATEST = -62_135_000_000, 253_402_000_000  # the years 1 to 9999
DIRECTIVE = re.compile(r"%([-_0^]{0,4})([0-9]{0,2})(:?)[EO]?(.)", re.DOTALL)
COMPOSITES = {
    "c": "%a %b %e %H:%M:%S %Y",
    "D": "%m/%d/%y",
    "x": "%m/%d/%y",
    "F": "%Y-%m-%d",
    "T": "%H:%M:%S",
    "X": "%H:%M:%S",
    "R": "%H:%M",
    "r": "%I:%M:%S %p",
}
POSIX_ZONE = re.compile(r"([A-Za-z]{3,6})([+-]?)([01]?[0-9])(?::([0-5][0-9]))?")

CLOCK = r"(?P<hour>\d\d?):(?P<minute>\d\d?)(?::(?P<second>\d\d?)(?P<fraction>\.\d{1,9})?)?"
ZONE = r"(?: ?(?P<zone>Z|UTC|GMT|[+-]\d\d:?\d\d))?"
DIGITS = r"(?P<month>\d\d)(?P<day>\d\d)(?P<hour>\d\d)(?P<minute>\d\d)(?:\.(?P<second>\d\d))?"
STAMPS = (rf"(?P<year>\d{{4}}|\d\d)?{DIGITS}",)
"""`touch -t`."""
BUSYBOX_DATES = (
    rf"(?P<year>\d{{4}})-(?P<month>\d\d?)-(?P<day>\d\d?)(?: {CLOCK}(?: (?P<zone>[+-]\d{{4}}))?)?",
    rf"(?P<year>\d{{4}})\.(?P<month>\d\d?)\.(?P<day>\d\d?)-{CLOCK}",
    rf"(?P<name>[A-Za-z]{{3}}) +(?P<day>\d\d?) {CLOCK} (?P<year>\d{{4}})",
    CLOCK,
    *STAMPS,
)
GNU_DATES = (
    rf"(?P<year>\d{{4}})[-/](?P<month>\d\d?)[-/](?P<day>\d\d?)(?:[ T]{CLOCK}{ZONE})?",
    r"(?P<year>\d{4})(?P<month>\d\d)(?P<day>\d\d)",
    rf"(?P<month>\d\d?)/(?P<day>\d\d?)/(?P<year>\d{{4}})(?: {CLOCK}{ZONE})?",
    rf"(?:[A-Za-z]{{3}},? )?(?P<day>\d\d?) (?P<name>[A-Za-z]{{3,9}}) (?P<year>\d{{4}})(?: {CLOCK}{ZONE})?",
    rf"(?:[A-Za-z]{{3}} )?(?P<name>[A-Za-z]{{3,9}}) +(?P<day>\d\d?),?(?: {CLOCK}{ZONE})? (?P<year>\d{{4}})",
    rf"(?P<name>[A-Za-z]{{3}}) +(?P<day>\d\d?) {CLOCK} (?P<year>\d{{4}}){ZONE}",
    CLOCK + ZONE,
)
SECONDS = {"sec": 1, "second": 1, "min": 60, "minute": 60, "hour": 3600, "day": 86400, "week": 604800}
NAMED_DAYS = {"now": 0, "today": 0, "yesterday": -1, "tomorrow": 1}
RELATIVE = (
    rf"(?:^| )(?:(?P<named>{'|'.join(NAMED_DAYS)})|(?P<count>[+-]? ?\d{{1,12}}|next|last) ?"
    rf"(?P<unit>{'|'.join(SECONDS)}|month|year)s?(?P<ago> ago)?)$"
)
TEXT_MAX = 200


def zone_of(name: str) -> timezone | None:
    """Return the zone for a value of TZ, or None unless it is UTC or a fixed offset such as `EST5`."""
    if name in ("", "UTC", "Etc/UTC", ":/etc/localtime"):
        return UTC
    if name == "GMT":
        return timezone(timedelta(0), name)
    if not (found := POSIX_ZONE.fullmatch(name)):
        return None
    west = timedelta(hours=int(found[3]), minutes=int(found[4] or 0))
    return timezone(west if found[2] == "-" else -west, found[1])


def moment_of(seconds: float, zone: timezone = UTC) -> datetime:
    """Return the date for seconds since the epoch."""
    return (EPOCH + timedelta(seconds=min(max(seconds, EARLIEST), LATEST))).astimezone(zone)


def format_time(pattern: str, seconds: float, zone: timezone = UTC, *, gnu: bool = True) -> str:
    """Return the time as `strftime` formats it. Only GNU's date has %N, %q and %:z."""
    moment = moment_of(seconds, zone)

    def expand(found: re.Match[str]) -> str:
        flags, width, colon, letter = found.groups()
        if (colon and letter != "z") or ((colon or letter in "Nq") and not gnu):
            return found[0]
        if letter == "N":
            return f"{moment.microsecond:06}000".ljust(int(width or 9), "0")[: int(width or 9)]
        if (number := _number(letter, moment)) is not None:
            value, digits, fill = number
            fill = "" if "-" in flags else " " if "_" in flags else "0" if "0" in flags else fill
            return str(value).rjust(int(width or digits), fill) if fill else str(value)
        text = DIRECTIVE.sub(expand, COMPOSITES[letter]) if letter in COMPOSITES else _text(colon + letter, moment)
        return found[0] if text is None else (text.upper() if "^" in flags else text).rjust(int(width or 0))

    return DIRECTIVE.sub(expand, pattern)


def parse_time(text: str, now: float, forms: tuple[str, ...], zone: timezone = UTC) -> float | None:
    """Return the seconds since the epoch for a date in one of `forms`. GNU's dates can end with `2 days ago`."""
    if len(text) > TEXT_MAX:
        return None
    if forms is not STAMPS and re.fullmatch(r"@-?[0-9]{1,11}(\.[0-9]{1,9})?", text):
        return float(text[1:]) if float(text[1:]) >= EARLIEST else None
    seconds = months = 0
    while forms is GNU_DATES and (found := re.search(RELATIVE, text, re.ASCII)):
        text = text[: found.start()].rstrip(" ")
        word = found["count"] or str(NAMED_DAYS[found["named"]])
        count = ({"next": 1, "last": -1}.get(word) or int(word.replace(" ", ""))) * (-1 if found["ago"] else 1)
        seconds += count * SECONDS.get(found["unit"] or "day", 0)
        months += count * {"month": 1, "year": 12}.get(found["unit"], 0)
    try:
        moment = moment_of(now, zone)
        if text or forms is not GNU_DATES:
            matches = (re.fullmatch(form, text, re.ASCII) for form in forms)
            moment = _absolute(next(filter(None, matches)).groupdict(), moment)
        year, month = divmod(moment.year * 12 + moment.month - 1 + months, 12)
        moment = moment.replace(year, month + 1, 1) + timedelta(days=moment.day - 1, seconds=seconds)
    except StopIteration, ValueError, OverflowError:
        return None
    return (moment - EPOCH).total_seconds()


def _absolute(fields: dict[str, str | None], today: datetime) -> datetime:
    given = {name: value for name, value in fields.items() if value}
    year, zone = int(given.get("year", today.year)), today.tzinfo
    if len(given.get("year", "")) == 2:
        year += 2000 if year < 69 else 1900
    month = int(given.get("month", today.month))
    if "name" in given:
        month = [name[:3] for name in MONTHS].index(given["name"][:3].title()) + 1
    if offset := given.get("zone"):
        east = timedelta(hours=int(offset[1:3]), minutes=int(offset[-2:])) if offset[0] in "+-" else timedelta(0)
        zone = timezone(-east if offset[0] == "-" else east)
    hour, minute, second = (int(given.get(name, 0)) for name in ("hour", "minute", "second"))
    micros = int(float(given.get("fraction", 0)) * 1e6)
    return datetime(year, month, int(given.get("day", today.day)), hour, minute, second, micros, zone)


def _number(letter: str, moment: datetime) -> tuple[int, int, str] | None:
    """Return the value of a numeric directive, its width and its padding."""
    simple = {"Y": moment.year, "m": moment.month, "d": moment.day, "H": moment.hour, "M": moment.minute}
    if letter in simple or letter == "S":
        return simple.get(letter, moment.second), 2, "0"
    if letter not in "CyeklIjsuwUWVGgq":
        return None
    day, week, hour = moment.timetuple().tm_yday, moment.isocalendar(), (moment.hour - 1) % 12 + 1
    return {
        "C": (moment.year // 100, 2, "0"),
        "y": (moment.year % 100, 2, "0"),
        "e": (moment.day, 2, " "),
        "k": (moment.hour, 2, " "),
        "l": (hour, 2, " "),
        "I": (hour, 2, "0"),
        "j": (day, 3, "0"),
        "s": ((moment - EPOCH) // timedelta(seconds=1), 1, "0"),
        "u": (week.weekday, 1, "0"),
        "w": (week.weekday % 7, 1, "0"),
        "U": ((day + 6 - week.weekday % 7) // 7, 2, "0"),
        "W": ((day + 6 - moment.weekday()) // 7, 2, "0"),
        "V": (week.week, 2, "0"),
        "G": (week.year, 1, "0"),
        "g": (week.year % 100, 2, "0"),
        "q": ((moment.month + 2) // 3, 1, "0"),
    }[letter]


def _text(letter: str, moment: datetime) -> str | None:
    if letter in ("z", ":z"):
        east = (moment.utcoffset() or timedelta(0)) // timedelta(minutes=1)
        return f"{'-' if east < 0 else '+'}{abs(east) // 60:02}{letter[:-1]}{abs(east) % 60:02}"
    month, day, half = MONTHS[moment.month - 1], DAYS[moment.weekday()], "AM" if moment.hour < 12 else "PM"
    names = {"a": day[:3], "A": day, "b": month[:3], "h": month[:3], "B": month, "p": half, "P": half.lower()}
    return (names | {"Z": moment.tzname(), "n": "\n", "t": "\t", "%": "%"}).get(letter)
