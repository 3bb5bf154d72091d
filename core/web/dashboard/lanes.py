"""The types of the History view, which `history/` and the impact report fill."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple

import orjson

from core.journal.terms import term
from core.lib.language import tr
from core.models import Cluster
from core.web.dashboard.time_links import seconds_on_clock

LEAD = 15.0  # seconds before an incident, to show the healthy state

Document = dict[str, Any]
Label = str | tuple[str, dict[str, Any]]
"""A word, or a message and its values. It is translated last, so a stored history has no language."""


class Period(NamedTuple):
    """A cluster between two virtual times."""

    cluster: Cluster
    start: float
    end: float

    def seconds(self, time: float) -> float:
        """Convert a virtual time to seconds on the cluster's clock."""
        return seconds_on_clock(time, self.cluster.started)


@dataclass(slots=True)
class Change:
    """A lane's state from the time `at`. Without a `tone`, the lane is empty from then on.

    is_initial   the state dates from before the period
    cause        the revision that the actor was handling
    """

    at: float
    state: Label
    tone: str
    is_initial: bool = False
    actor: str = ""
    revision: int = 0
    cause: int = 0


@dataclass(slots=True)
class Lane:
    """The changes of an object, a component or a fault, oldest first.

    subject   the address of its panel
    owner     `namespace/name` of its topmost owner, or of itself; empty for nodes and components
    """

    id: str
    kind: Label
    name: str
    subject: str
    owner: str = ""
    node: str = ""
    changes: list[Change] = field(default_factory=list)


def as_document(**fields: Any) -> Document:
    """Return a document of plain JSON values. Lists that you leave out are empty."""
    empty = {"name": "", "lanes": [], "charts": [], "markers": [], "incidents": [], "omitted": 0}
    document: Document = orjson.loads(orjson.dumps(empty | fields))
    return document


def translate(label: Label) -> str:
    """Return a label in the reader's language."""
    if isinstance(label, str):
        return term(label)
    message, values = label
    return tr(message, **{name: term(str(value)) for name, value in values.items()})
