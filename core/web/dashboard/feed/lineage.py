"""Who began it: from a change to the write of a person that it follows from.

Every write of a component carries the revision it was handling (`Revision.cause`): the pod's that of its ReplicaSet, the
ReplicaSet's that of its Deployment, and that one has an author. So the log can show "kubernetes-admin created Deployment
shop" and fold under it what came of it. What follows from nobody's write (a node's death, a clock) has no beginning here.
"""

import threading
from collections import OrderedDict
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from core.journal.actors import OF_NO_PERSON as OF_NO_PERSON
from core.journal.actors import is_person as is_person
from core.journal.events import Bound, Decided, Reported, Written
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry

KEPT = 20_000  # changes whose beginning is known: some minutes of a busy cluster


class Link(NamedTuple):
    """One change, as far as its beginning goes. `thing` is `resource/key`."""

    revision: int
    thing: str
    actor: str
    cause: int


THINGS: dict[type[JournalEvent], Callable[[Any], str]] = {
    Decided: lambda event: f"pods/{event.pod}",
    Bound: lambda event: f"pods/{event.pod}",
    Reported: lambda event: "/".join(filter(None, (event.resource, event.namespace, event.name))),
}
"""What an event is about, where that shows what it follows from."""


class Lineage:
    """The beginnings of the changes of one cluster, followed in order. 0 stands for none."""

    def __init__(self) -> None:
        self.revision = 0
        self._lock = threading.Lock()  # the feeds of several languages can be read at once
        self._of_revision: OrderedDict[int, int] = OrderedDict()
        self._of_thing: OrderedDict[str, int] = OrderedDict()

    def follow(self, links: Iterable[Link]) -> None:
        """Take in changes, oldest first; those it has already are passed over."""
        unread = list(links)  # before the lock, because this can query
        with self._lock:
            self._follow(unread)

    def _follow(self, links: Iterable[Link]) -> None:
        for link in links:
            if link.revision <= self.revision:
                continue
            self.revision = link.revision
            root = link.revision if is_person(link.actor) else self._of_revision.get(link.cause, 0)
            if root and not link.thing.startswith("events/"):  # most objects are Events, and nothing follows from one
                _keep(self._of_revision, link.revision, root)
                _keep(self._of_thing, link.thing, root)

    def of_thing(self, thing: str) -> int:
        """The revision of the write that the newest followed change of `resource/key` comes from."""
        return self._of_thing.get(thing, 0)

    def root_of(self, entry: Entry[Any]) -> int:
        """The write of a person that an event follows from."""
        if isinstance(entry.event, Written):
            return entry.seq
        thing = THINGS.get(type(entry.event))
        return self.of_thing(thing(entry.event)) if thing else 0


def _keep[Name: (int, str)](kept: OrderedDict[Name, int], name: Name, root: int) -> None:
    kept[name] = root
    kept.move_to_end(name)
    while len(kept) > KEPT:
        kept.popitem(last=False)
