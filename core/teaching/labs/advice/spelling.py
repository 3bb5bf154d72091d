"""Recognizes a misspelled name. Pure."""

from difflib import SequenceMatcher

LENGTH_MAX = 300  # characters


def is_misspelling(found: str, expected: str) -> bool:
    """Return whether two names differ only in case, by two swapped letters, or by one letter, or two in a long name."""
    if found == expected or abs(len(found) - len(expected)) > 2 or len(found) > LENGTH_MAX:
        return False
    found, expected = found.lower(), expected.lower()
    common = sum(block.size for block in SequenceMatcher(None, found, expected).get_matching_blocks())
    return common > 0 and max(len(found), len(expected)) - common <= (2 if len(expected) > 10 else 1)
