"""Students' names: the form that is stored, and the form that is compared. Pure."""

import re
import unicodedata

JOINERS = "\u200c\u200d"  # invisible, but part of the spelling in Persian, in Indic scripts and in emoji
BLANKS = re.compile("[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2800\u3164\ufe00-\ufe0f\uffa0\U000e0100-\U000e01ef]")
"""Fillers and variation selectors: they draw nothing, although Unicode files them as letters, marks or symbols."""
PUNCTUATION = str.maketrans("\u2018\u2019\u02bc\u2010\u2013", "'''--")  # phones type these for ' and -
CONTROLS, FORMAT = ("Cc", "Cs"), "Cf"


def has_control_characters(name: str) -> bool:
    """Tabs and line breaks do not count: they come with pasted text and become spaces."""
    return any(unicodedata.category(character) in CONTROLS and character not in "\t\n\r" for character in name)


def clean(name: str) -> str:
    """Return the name in NFC, with single spaces and without control or formatting characters."""
    kept = (
        character
        for character in name
        if character.isspace() or character in JOINERS or unicodedata.category(character) not in (*CONTROLS, FORMAT)
    )
    return " ".join(unicodedata.normalize("NFC", "".join(kept)).split())


def key(name: str) -> str:
    """Return what two spellings of one name have in common. It is empty for a name without a visible character."""
    visible = BLANKS.sub("", clean(name)).translate(dict.fromkeys(map(ord, JOINERS)))
    folded = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", visible).casefold())
    return " ".join(folded.translate(PUNCTUATION).split())


def sort_key(name: str) -> str:
    """Return a key under which Özge sorts with the names that start with O."""
    return "".join(letter for letter in unicodedata.normalize("NFKD", key(name)) if not unicodedata.combining(letter))
