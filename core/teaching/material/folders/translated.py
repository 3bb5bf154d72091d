"""Tells which texts of an exercise its `.po` file translates."""

from functools import lru_cache

import polib

from core.teaching.parsing.translations import Text, message_key


@lru_cache(16)
def translated_messages(catalog: str) -> frozenset[str]:
    """Return the messages that the text of a `.po` file translates. An invalid file has none."""
    try:
        entries = polib.pofile(f"{catalog}\n", encoding="utf-8").translated_entries()
    except OSError:
        return frozenset()
    return frozenset(message_key(entry.msgid) for entry in entries)


def is_translated(text: Text, messages: frozenset[str]) -> bool:
    """Return whether each paragraph of a text is among the translated messages."""
    return messages.issuperset(map(message_key, text.messages()))
