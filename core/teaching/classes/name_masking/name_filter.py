"""Removes students' names from text that the room view or a download shows. Pure."""

import re
import unicodedata
from collections.abc import Iterable

from core.lib.confidential import MASK
from core.teaching.classes.enrollment import names
from core.teaching.classes.name_masking.command_words import is_fixed_word

WORD_MIN = 3  # letters; a shorter part of a name, such as "de", occurs in any command
GERMAN_SPELLING = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue"})
WORD = re.compile(r"[^\W_]+")
SEPARATORS = r"[\W_]{0,2}"
NO_LETTER_BEFORE, NO_LETTER_AFTER = r"(?<![^\W\d_])", r"(?![^\W\d_])"


class NameFilter:
    """Masks each name and its parts, also as the name of an object would spell them. It cannot know a nickname."""

    def __init__(self, student_names: Iterable[str]) -> None:
        patterns = {pattern for name in student_names for pattern in _patterns(name)}
        longest_first = "|".join(sorted(patterns, key=len, reverse=True)) or "(?!)"
        self._names = re.compile(f"{NO_LETTER_BEFORE}(?:{longest_first}){NO_LETTER_AFTER}", re.IGNORECASE)

    def text(self, text: str) -> str:
        """Return the text with a mask in place of each name."""
        return self._names.sub(_replacement, unicodedata.normalize("NFC", text))


def _replacement(found: re.Match[str]) -> str:
    """A mask in `--max=5` would damage the command, and anyone could fill the gap."""
    is_one_word = found[0].isalpha()
    return found[0] if is_one_word and is_fixed_word(found.string, *found.span()) else MASK


def _patterns(name: str) -> set[str]:
    key = names.key(name)
    spellings = {names.clean(name).lower(), key, names.sort_key(name), key.translate(GERMAN_SPELLING)}
    patterns = {re.escape(spelling) for spelling in spellings}
    for words in map(WORD.findall, spellings):
        patterns.add(SEPARATORS.join(words))
        patterns.add(SEPARATORS.join(reversed(words)))
        patterns.update(word for word in words if len(word) >= WORD_MIN and not word.isdigit())
    return patterns - {""}
