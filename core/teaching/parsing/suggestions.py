"""Suggests the name that an author has meant."""

from collections.abc import Collection
from difflib import get_close_matches

LISTED_MAX = 12


def suggestion(name: str, known: Collection[str]) -> str:
    """Return the end of a message: the closest known name, or else some of the known names."""
    by_lowercase = {each.lower(): each for each in known}
    if close := get_close_matches(name.lower(), by_lowercase, 1, 0.7):
        return f"; did you mean {by_lowercase[close[0]]!r}?"
    listed = ", ".join(list(known)[:LISTED_MAX])
    return f"; use one of: {listed}{', …' if len(known) > LISTED_MAX else ''}" if known else ""
