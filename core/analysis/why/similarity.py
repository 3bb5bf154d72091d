"""Decides whether one name was probably meant as another. A similarity ratio cannot tell a typo from a sibling."""

import re
from collections.abc import Callable, Mapping

WORD = re.compile(r"[a-z]+|\d+")
SUFFIX = re.compile(r"[-_.][a-z]{2,}|app|map|name|server|service|svc")
VARIANT = re.compile(
    r".(admin|backup|blue|cache|canary|db|dev|follower|green|old|prod|production|read|replica|ro|staging|test)"
)
"""Suffixes that distinguish one object from another."""


def is_near(written: str, name: str) -> bool:
    """Return whether two names differ by a typo or a suffix."""
    short, long = sorted((written, name), key=len)
    suffix = long[len(short) :].lower() if short and long.startswith(short) else ""
    return is_typo(written, name) or bool(SUFFIX.fullmatch(suffix) and not VARIANT.fullmatch(suffix))


def is_typo(written: str, name: str) -> bool:
    """Return whether two names differ in case, in separators, or by one keystroke in a word. Numbers must be equal."""
    if written == name or re.findall(r"\d+", written) != re.findall(r"\d+", name):
        return False
    first, second = WORD.findall(written.lower()), WORD.findall(name.lower())
    if "".join(first) == "".join(second):
        return True
    pairs = [pair for pair in zip(first, second, strict=False) if pair[0] != pair[1]]
    return len(first) == len(second) and len(pairs) == 1 and _is_one_keystroke(*sorted(pairs[0], key=len))


def _is_one_keystroke(short: str, long: str) -> bool:
    """Another letter in a short word or at the end makes a sibling, as in `db-ro` and `db-rw`, or `zoneA` and `zoneB`."""
    at = next(index for index, letter in enumerate(long) if short[index : index + 1] != letter)
    if len(short) < len(long):
        return len(short) > 1 and short[at:] == long[at + 1 :]
    is_swapped = short[at:] == long[at : at + 2][::-1] + long[at + 2 :]
    return is_swapped or (len(long) > 3 and at < len(long) - 1 and short[at + 1 :] == long[at + 1 :])


def corrected_labels(
    selector: Mapping[str, str], labels: Mapping[str, str], is_similar: Callable[[str, str], bool] = is_near
) -> dict[str, str]:
    """Return the labels that a selector nearly matches, or nothing if one of its entries has no counterpart."""
    corrected = {}
    for key, value in selector.items():
        keys = [key] if key in labels else [each for each in labels if is_typo(key, each)]
        if len(keys) != 1 or not (labels[keys[0]] == value or is_similar(value, labels[keys[0]])):
            return {}
        corrected[keys[0]] = labels[keys[0]]
    return corrected
