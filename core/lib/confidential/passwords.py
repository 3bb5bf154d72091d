"""Collects the passwords that an object has in plain text: those that a field, a variable, a flag or a URL marks."""

import re
from collections.abc import Iterator
from typing import Any

from core.lib.confidential.prose import is_count
from core.lib.confidential.secrets import values_in_entry
from core.lib.confidential.texts import NAME, REFERENCE, values_in_text
from core.lib.confidential.words import Value

PASSWORD_NAME = re.compile(rf"{NAME}$")
COMMAND_FIELDS = ("command", "args")
SKIPPED_FIELDS = ("status", "managedFields")


def passwords_in_object(value: Any, key: str = "") -> Iterator[Value]:
    """Yield the passwords in an object, or in its field `key`."""
    match value:
        case {"name": str(name), "value": str(text)}:
            yield from passwords_in_object(text, name)
        case dict():
            for name, part in value.items():
                if name not in SKIPPED_FIELDS:
                    yield from passwords_in_object(part, str(name))
        case list() if key in COMMAND_FIELDS:  # a flag and its value are separate items
            yield from values_in_text(" ".join(map(str, value)))
        case list():
            for item in value:
                yield from passwords_in_object(item)
        case str() if PASSWORD_NAME.search(key) and not REFERENCE.fullmatch(value) and not is_count(key, value):
            yield from values_in_entry(key, value)
        case str() if not value.isalnum():
            yield from values_in_text(value)
