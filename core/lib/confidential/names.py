"""Collects the words of an object that an outlet shows anyway, such as its name, images, programs and ports.

A Secret often has such settings beside a password. A mask on them would break a manifest, and give the value away.
"""

import re
from collections.abc import Iterator
from typing import Any

KEYWORD_FIELD = re.compile(
    r"kind|apiVersion|type|protocol|scheme|effect|operator|phase|status|\w+(?:Policy|Modes?|Type)"
)
NAME_FIELD = re.compile(r"name|namespace|\w+Name|image|host|hostname|key|\w*[pP]ort")
LABELS_FIELD = re.compile(r"labels|matchLabels|selector|nodeSelector")
SKIPPED_FIELDS = frozenset({"annotations", "managedFields", "data", "stringData", "binaryData", "status"})
SEPARATOR = re.compile(r"[-./:@]")
NUMBER_MAX = 65535


def names_in_object(obj: Any) -> set[str]:
    """Return the names, labels, keywords and small numbers of an object, and each word in them."""
    names = set(_names("", obj))
    return names.union(*map(words_of, names))


def words_of(name: str) -> set[str]:
    """Return a name, its words, and for an image also its repository and tag."""
    return {name, *SEPARATOR.split(name), *re.split("[/:@]", name), name.rpartition(":")[0]} - {""}


def _names(field: str, value: Any) -> Iterator[str]:
    match value:
        case dict() if LABELS_FIELD.fullmatch(field) and "matchLabels" not in value:
            yield from (each for pair in value.items() for each in pair if isinstance(each, str))
        case dict():
            for name, part in value.items():
                if name not in SKIPPED_FIELDS:
                    yield from _names(str(name), part)
        case [str(program), *_] if field == "command":
            yield program
        case list():
            for item in value:
                yield from _names(field, item)
        case int() if value <= NUMBER_MAX:
            yield str(value).lower()
        case str() if NAME_FIELD.fullmatch(field) or KEYWORD_FIELD.fullmatch(field):
            yield value
