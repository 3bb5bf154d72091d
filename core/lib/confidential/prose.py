"""Recognizes a count or a message that only looks like a password, as in `MAX_TOKEN=4096` or `token: expired`."""

import re

LINE_MAX = 200  # characters before and after a value
NUMBER = re.compile(r"\d{1,7}")
COUNT_NAME = re.compile(r"(?i:(?<![a-z])(?:max|min|num|per|count|limit|total)[_.-]|^-*(?:max|min|num)(?-i:[A-Z]))")
TOKEN_NAME = re.compile(r"(?i)token$")
TOKEN_DIGITS_MIN = 6
PLAIN_WORD = re.compile(r"[A-Za-z][a-z]{0,11}[.!?:]*")
PRINTING = re.compile(r"\b(?:echo|printf) [^;|&\n]*$")
KEPT_OUTPUT = re.compile(r"[^;&\n]*(?:\||>(?!&2))")
STATES = frozenset(
    """
    expired invalid valid missing required optional incorrect wrong correct accepted rejected denied revoked refreshed
    renewed rotated changed updated created loaded found not no unset empty unknown ok failed error please
    """.split()  # noqa: SIM905
)


def is_count(name: str, value: str) -> bool:
    """Return whether a variable's value is a number of tokens or characters. A number can also be a password."""
    is_short_for_token = TOKEN_NAME.search(name) and len(value) < TOKEN_DIGITS_MIN
    return bool(NUMBER.fullmatch(value) and (is_short_for_token or COUNT_NAME.search(name)))


def is_message(found: re.Match[str]) -> bool:
    """Return whether the groups `name`, `separator` and `value` are words for a reader."""
    if not found["separator"].startswith(":"):
        return False
    value, (start, end) = found["value"], found.span("value")
    if value.lower().rstrip(".!?:") in STATES:
        return True
    before = found.string[max(0, start - LINE_MAX) : start].rpartition("\n")[2]
    if before.endswith(("'", '"')):  # the quote can end a prompt, as in `read -p "Password: " word; echo "ok"`
        return value[0] in " ;" and before.count(before[-1]) % 2 == 0
    is_displayed = PRINTING.search(before) and not KEPT_OUTPUT.match(found.string, end, end + LINE_MAX)
    return bool(is_displayed and TOKEN_NAME.search(found["name"]) and PLAIN_WORD.fullmatch(value))
