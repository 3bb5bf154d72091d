"""Numbers as students type them: with a unit, a decimal comma or thousands separators. Pure."""

import re
import unicodedata
from collections.abc import Sequence
from math import isfinite

TYPED_MAX = 100  # characters
QUANTITY = re.compile(r"([+-]?[.,]?[0-9](?:[0-9.,' ]*[0-9])?\.?)(e[+-]?[0-9]+)? ?([^0-9]*)")
GROUPED = re.compile(r"[+-]?[1-9][0-9]{0,2}([.,' ])[0-9]{3}(?:\1[0-9]{3})*")
SECONDS = {
    **dict.fromkeys(("ms", "msec", "millisecond", "milliseconds", "millisekunde", "millisekunden"), 0.001),
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds", "sek", "sekunde", "sekunden"), 1.0),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes", "minuten"), 60.0),
    **dict.fromkeys(("h", "hr", "hour", "hours", "std", "stunde", "stunden"), 3600.0),
}


def read_number(text: str, units: Sequence[str], decimal_mark: str = ".") -> float | None:
    """Return the number in `text`, or None if it has none or names another unit.

    `units` are the spellings of the question's unit, its own first. If that is a unit of time, other units of time are
    converted, also in sums such as `5m30s`. The reader's `decimal_mark` decides what `1,000` and `1.000` mean.
    """
    if len(text) > TYPED_MAX:
        return None
    text = " ".join(_folded(text).replace("\u2212", "-").replace("\u2019", "'").split())
    scale = SECONDS.get(_folded(units[0]))
    factors = {name: seconds / scale for name, seconds in SECONDS.items()} if scale else {}
    factors |= dict.fromkeys(("", *map(_folded, units)), 1.0)
    terms = list(QUANTITY.finditer(text))
    if not terms or "".join(term[0] for term in terms) != text or (len(terms) > 1 and not scale):
        return None
    total = 0.0
    for digits, exponent, suffix in (term.groups("") for term in terms):
        number, unit = _number(digits, exponent, decimal_mark), _folded(suffix)
        if number is None or unit not in factors or (len(terms) > 1 and not unit):
            return None
        total += number * factors[unit]
    return total if isfinite(total) else None


def _folded(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold().strip().removesuffix(".")


def _number(digits: str, exponent: str, decimal_mark: str) -> float | None:
    grouped = GROUPED.fullmatch(digits)
    if grouped and (grouped[1] != decimal_mark or digits.count(decimal_mark) > 1):
        return float(digits.replace(grouped[1], "") + exponent)
    last = max(digits.rfind("."), digits.rfind(","))
    whole, fraction = (digits, "") if last < 0 else (digits[:last], digits[last + 1 :])
    if (grouped := GROUPED.fullmatch(whole)) and grouped[1] != digits[last]:
        whole = whole.replace(grouped[1], "")
    try:
        return float(f"{whole}.{fraction}{exponent}")
    except ValueError:
        return None
