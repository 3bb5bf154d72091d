"""Events that are derived from the revisions of objects, and therefore not stored in the journal."""

from dataclasses import dataclass

from core.journal.events.base import JournalEvent


@dataclass(frozen=True, slots=True)
class Bound(JournalEvent):
    """The binding of a Pod to a node was stored."""

    kind = "bound"
    pod: str
    node: str


@dataclass(frozen=True, slots=True)
class Written(JournalEvent):
    """A client outside the control plane created, changed or deleted an object."""

    kind = "write"
    author = "actor"
    actor: str
    did: str
    kind_: str
    resource: str
    name: str


@dataclass(frozen=True, slots=True)
class Reported(JournalEvent):
    """A Kubernetes Event was written for an object. `gist` is a short summary, and is empty when another entry reports
    the same thing."""

    kind = "event"
    author = "actor"
    kept = frozenset({"message"})
    actor: str
    warn: bool
    reason: str
    message: str
    gist: str
    resource: str
    kind_: str
    namespace: str
    name: str
