"""The base class of journal events, and their conversion to and from JSON.

The JSON form is the `data` of a journal entry, and is also sent to the browser. It omits fields that are None, and the
trailing underscore of a field such as `from_`.
"""

from collections.abc import Callable, Mapping
from dataclasses import Field, dataclass, field, fields
from functools import cache
from typing import Any, ClassVar, Self

EACH = "each"


def each(make: Callable[[Any], Any]) -> Any:
    """Declare a dataclass field that holds a tuple. `make` converts each item from its JSON form."""
    return field(default=(), metadata={EACH: make})


@dataclass(frozen=True, slots=True)
class JournalEvent:
    """The base class of the events in a cluster's journal. Each subclass is one kind of event, and sets these attributes:

    kind         its name in the journal, in the browser and in docs/reference/journal.md
    fine         whether it is fine-grained, and so recorded only while a dashboard is open
    author       the name of the field that holds the actor, if there is one
    kept         the fields that are not sent to the browser, and that only panels read
    server_only  whether the whole event stays on the server
    packed       whether consecutive events share a row (`packing.py`), so that no query can select them by a field
    """

    kind: ClassVar[str]
    fine: ClassVar[bool] = False
    author: ClassVar[str] = ""
    kept: ClassVar[frozenset[str]] = frozenset()
    server_only: ClassVar[bool] = False
    packed: ClassVar[bool] = False

    @property
    def who(self) -> str:
        """The user, component or etcd member that caused the event. Empty if the event has no actor."""
        return str(getattr(self, self.author)) if self.author else ""

    def to_wire(self) -> dict[str, Any]:
        """Return the event's fields as a dictionary for JSON, without those that are None."""
        return {
            wire: _plain(value) if isinstance(value, tuple) else value
            for name, wire, _ in self._fields()
            if (value := getattr(self, name)) is not None
        }

    @classmethod
    def from_wire(cls, data: Mapping[str, Any]) -> Self:
        """Build an event from its JSON form. Unknown fields, which another version may have written, are ignored."""
        known = ((name, data[wire], make) for name, wire, make in cls._fields() if wire in data)
        return cls(**{name: value if make is None else tuple(map(make, value)) for name, value, make in known})

    @classmethod
    @cache
    def _fields(cls) -> list[tuple[str, str, Callable[[Any], Any] | None]]:
        """Return each field's Python name, its JSON name, and the converter for its items if it holds a tuple."""
        return [(one.name, wire_name(one), one.metadata.get(EACH)) for one in fields(cls)]


def wire_name(one: Field[Any]) -> str:
    """Return the JSON name of a dataclass field, which has no trailing underscore."""
    return one.name.rstrip("_")


def _plain(value: tuple[Any, ...]) -> list[Any]:
    """Convert a tuple, and the tuples directly inside it, to lists."""
    return [list(one) if isinstance(one, tuple) else one for one in value]
