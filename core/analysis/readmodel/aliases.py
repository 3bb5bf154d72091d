"""Gives another name to an object whose name has a confidential value.

A mask would give different objects the same name, and break the links to them. An alias is a valid name, is the same in
each process, and leads back to the object.
"""

import re
from functools import lru_cache
from typing import TypeVar, cast

import orjson
from django.utils.crypto import salted_hmac

from core.lib.confidential import ConfidentialValues

SALT = "core.readmodel.aliases"
T = TypeVar("T")

ALIAS = re.compile(r"hidden-[0-9a-f]{8}")


class Aliases:
    """The aliases of some parts of names. It is false if there are none, as in almost every cluster."""

    def __init__(self, parts: frozenset[str]) -> None:
        self._values = ConfidentialValues(parts)
        self._parts = {_alias(part): part for part in parts}

    def __bool__(self) -> bool:
        return bool(self._parts)

    def in_text(self, text: str) -> str:
        """Return text, HTML or JSON with the aliases."""
        return self._values.replace(text, _alias) if self else text

    def in_json(self, data: T) -> T:
        """Return JSON data with the aliases."""
        return cast("T", orjson.loads(self.in_text(orjson.dumps(data).decode()))) if self else data

    def resolved(self, text: str) -> str:
        """Return a path or a query with the real names."""
        return ALIAS.sub(lambda found: self._parts.get(found[0], found[0]), text)


aliases_for = lru_cache(64)(Aliases)


def _alias(part: str) -> str:
    """The server's secret keeps a reader from testing guesses."""
    return "hidden-" + salted_hmac(SALT, part, algorithm="sha256").hexdigest()[:8]
