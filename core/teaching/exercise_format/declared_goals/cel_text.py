"""Writes the literals and the field paths of an expression, so that an author's text stays text."""

import re
from typing import NamedTuple

IDENTIFIER = re.compile(r"[A-Za-z][A-Za-z0-9]*")
KEYWORDS = ("in", "true", "false", "null")


def literal(value: str | float) -> str:
    """Return a string, a number or a boolean as a CEL literal."""
    if isinstance(value, str):
        return f"'{''.join(map(_escaped, value))}'"
    return str(value).lower()


def all_of(*conditions: str) -> str:
    """Join the conditions that are not empty. An operand with `||` must come from `any_of`."""
    return " && ".join(filter(None, conditions)) or "true"


def any_of(*conditions: str) -> str:
    """Join conditions, in parentheses."""
    return f"({' || '.join(conditions)})"


class Access(NamedTuple):
    """The field that `keys` lead to from a variable."""

    variable: str
    keys: tuple[str, ...] = ()

    def __str__(self) -> str:
        return self.variable + "".join(f".{key}" if _is_name(key) else f"[{literal(key)}]" for key in self.keys)

    def child(self, *keys: str) -> Access:
        """Return the access to a field below this one."""
        return Access(self.variable, (*self.keys, *keys))

    @property
    def optional(self) -> str:
        """An optional value, which is empty if a field on the way is missing."""
        return self.variable + "".join(f".?{key}" if _is_name(key) else f"[?{literal(key)}]" for key in self.keys)

    @property
    def is_set(self) -> str:
        """The condition that the field is set. It has no value if the field's parent is missing."""
        if not self.keys:
            return "true"
        *parents, key = self.keys
        return f"has({self})" if _is_name(key) else f"{literal(key)} in {Access(self.variable, tuple(parents))}"


def _is_name(key: str) -> bool:
    return bool(IDENTIFIER.fullmatch(key)) and key not in KEYWORDS


def _escaped(character: str) -> str:
    if character in "\\'":
        return f"\\{character}"
    return character if character.isprintable() else f"\\U{ord(character):08x}"
