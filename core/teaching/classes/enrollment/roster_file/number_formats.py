"""Shows a whole number as a spreadsheet does, because its format can hold the zeros and letters of a student ID. Pure."""

import re
from functools import lru_cache

FORMAT_MAX = 255  # characters, as in Excel
TOKEN = re.compile(r'"[^"]*"|[\\_*].|\[[^\]]*\]|general|\.[0#?]*|e[+-]0+|.', re.IGNORECASE)
DIGITS = ("0", "#", "?", "@", "general")
UNSUPPORTED = re.compile(r"\[[<>=]|\[\$[^-]|%")  # conditions, currencies and percentages
IGNORED = ("[", "_", "*", ",", ".", "e+", "e-")  # colors, padding, grouping, decimals and exponents


def formatted(number: int, number_format: str) -> str | None:
    """Return the text of a number that is not negative, or None if the format is not supported."""
    tokens = [*TOKEN.findall(number_format[:FORMAT_MAX]), ";"]
    tokens = tokens[: tokens.index(";")]
    places = [index for index, token in enumerate(tokens) if token.lower() in DIGITS]
    if not places or any(UNSUPPORTED.match(token) for token in tokens):
        return None
    shown, digits = [_literal(token) for token in tokens], str(number)
    for index in reversed(places):
        shown[index] = digits[-1:] or ("0" if tokens[index] == "0" else "")
        digits = digits[:-1]
    shown[places[0]] = digits + shown[places[0]]
    return "".join(shown)


@lru_cache(64)
def changes_text(number_format: str) -> bool:
    """Return whether the format adds characters to a cell that holds text."""
    tokens = TOKEN.findall(number_format[:FORMAT_MAX].rpartition(";")[2])
    return "@" in tokens and "".join(map(_literal, tokens)).strip() != "@"


def _literal(token: str) -> str:
    return "" if token.lower().startswith(IGNORED) else token.strip('"').removeprefix("\\")
