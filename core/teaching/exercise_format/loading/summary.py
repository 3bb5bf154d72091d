"""Reads only the texts that describe a built-in exercise. Parsing the lessons and manifests of all takes seconds."""

from dataclasses import dataclass
from functools import cache

from core.teaching.exercise_format.loading.loader import CARD, lab_name
from core.teaching.exercise_format.loading.registry import EMPTY_EDITION, folders
from core.teaching.parsing.fields import read_fields, text_of
from core.teaching.parsing.sections import split_card
from core.teaching.parsing.translations import FILES, Text, Translations, read_translations


@dataclass(frozen=True, slots=True)
class Summary:
    """The fields of a `Lab` that a search reads."""

    title: str
    about: str
    concepts: tuple[str, ...]
    translations: Translations


@cache
def builtin_summaries(language: str) -> dict[str, Summary]:
    """Return the summary of each built-in exercise, by name. A reader of English needs no translations."""
    summaries = {}
    for folder in folders(edition=EMPTY_EDITION):
        card = read_fields(folder / CARD, split_card(text_of(folder / CARD))[0])
        title, about, concepts = card.take("title", str), card.take("about", str), card.texts("concepts", [])
        translations = Translations()
        if language in FILES and (folder / FILES[language]).exists():
            translations = read_translations(folder, [Text(CARD, text) for text in (title, about, *concepts)])
        summaries[lab_name(folder)] = Summary(title, about, concepts, translations)
    return summaries
