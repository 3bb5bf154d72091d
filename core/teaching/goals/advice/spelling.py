"""Recognizes a misspelled name or line. Pure."""

from difflib import SequenceMatcher, get_close_matches

LENGTH_MAX = 300  # characters
TEXT_MAX = 16_000  # characters


def is_misspelling(found: str, expected: str) -> bool:
    """Return whether two names differ only in case, by two swapped letters, or by one letter, or two in a long name."""
    if found == expected or abs(len(found) - len(expected)) > 2 or len(found) > LENGTH_MAX:
        return False
    found, expected = found.lower(), expected.lower()
    common = sum(block.size for block in SequenceMatcher(None, found, expected).get_matching_blocks())
    return common > 0 and max(len(found), len(expected)) - common <= (2 if len(expected) > 10 else 1)


def meant_choices(found: str, choices: list[str]) -> str:
    """Return the accepted values, or only one of them if `found` is a misspelling of a long name or path."""
    similar = [each for each in choices if len(each) > 10 and is_misspelling(found, each)]
    return " | ".join(get_close_matches(found, similar, n=1) or choices)


def similar_line(text: str, expected: str) -> str:
    """Return the line of a text that most resembles `expected`, or "" if none does."""
    lines = {line.strip()[:LENGTH_MAX] for line in text[:TEXT_MAX].splitlines()}
    return "".join(get_close_matches(expected[:LENGTH_MAX], lines, n=1, cutoff=0.5))
