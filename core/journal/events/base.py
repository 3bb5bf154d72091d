"""What all happenings have in common: a kind, who did it, and the way to the wire and back.

The wire is JSON: the `data` of a journal entry, and the same fields beside others in a batch for the browser. A name that
Python keeps for itself has a `_` behind it here and none there (`from_`). What is None does not travel.
"""

from collections.abc import Callable, Mapping
from dataclasses import Field, dataclass, field, fields
from functools import cache
from typing import Any, ClassVar, Self

EACH = "each"


def each(make: Callable[[Any], Any]) -> Any:
    """A field that holds a tuple; `make` turns what JSON has for one of its values into that value."""
    return field(default=(), metadata={EACH: make})


@dataclass(frozen=True, slots=True)
class JournalEvent:
    """One thing that happened. A subclass is a kind: its docstring says what happened, its fields are what is told of it.

    kind     its name in the journal, on the page and in docs/reference/journal.md
    fine     whether it is detail: only while somebody watches is it recorded, or even built
    author   the field that says who did it; empty when that is nobody
    kept     fields that stay on the server, for the panels
    untold   whether all of it does: no page is told of it
    packed   whether consecutive ones share a row (`packing.py`), so that no query can select them by a field
    """

    kind: ClassVar[str]
    fine: ClassVar[bool] = False
    author: ClassVar[str] = ""
    kept: ClassVar[frozenset[str]] = frozenset()
    untold: ClassVar[bool] = False
    packed: ClassVar[bool] = False

    @property
    def who(self) -> str:
        """The user, component or member that did it; empty when that is nobody."""
        return str(getattr(self, self.author)) if self.author else ""

    def to_wire(self) -> dict[str, Any]:
        """Its fields as JSON has them."""
        return {
            wire: _plain(value) if isinstance(value, tuple) else value
            for name, wire, _ in self._fields()
            if (value := getattr(self, name)) is not None
        }

    @classmethod
    def from_wire(cls, data: Mapping[str, Any]) -> Self:
        """The happening that `to_wire` told of. What another version told beside it is left out."""
        known = ((name, data[wire], make) for name, wire, make in cls._fields() if wire in data)
        return cls(**{name: value if make is None else tuple(map(make, value)) for name, value, make in known})

    @classmethod
    @cache
    def _fields(cls) -> list[tuple[str, str, Callable[[Any], Any] | None]]:
        """Each field's name, its name on the wire, and what makes its values if it holds a tuple."""
        return [(one.name, wire_name(one), one.metadata.get(EACH)) for one in fields(cls)]


def wire_name(one: Field[Any]) -> str:
    """The field's name in JSON."""
    return one.name.rstrip("_")


def _plain(value: tuple[Any, ...]) -> list[Any]:
    """A tuple and its rows as lists, as JSON gives them back."""
    return [list(one) if isinstance(one, tuple) else one for one in value]
