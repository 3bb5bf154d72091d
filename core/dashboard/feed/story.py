"""What changes of objects add to the story: what people wrote, where pods were bound, what Kubernetes Events say.

The journal does not have these, for the revisions do. Their entries are numbered by revision.
"""

from collections.abc import Iterable, Iterator

from core.client.transport import WatchEvent
from core.dashboard.feed.gists import gist
from core.dashboard.feed.lineage import is_person
from core.journal.events import Bound, Dropped, Reported, Written
from core.journal.happening import Happening
from core.journal.reading import Entry
from core.kube.events import about
from core.kube.objects import Obj, is_deleting
from core.kube.pods import node_of
from core.kube.registry import BUILT_IN, Registry
from core.kube.resources import CHATTER

DID = {"ADDED": "created", "MODIFIED": "changed", "DELETED": "deleted"}


def story_of(changes: Iterable[WatchEvent], registry: Registry, events_max: int) -> Iterator[Entry[Happening]]:
    """Yield the events that changes imply. Kubernetes Events beyond `events_max` are only counted, and not parsed."""
    events: list[WatchEvent] = []
    for change in changes:
        if change.resource == "events" and change.type != "DELETED":
            events.append(change)
            if len(events) <= events_max:
                yield Entry(change.revision, change.time, reported(change.object, change.actor, registry))
        if change.resource not in CHATTER and is_person(change.actor):
            kind, key = change.object.get("kind", ""), str(change.key)
            yield Entry(change.revision, change.time, Written(change.actor, did(change), kind, change.resource, key))
        if change.resource == "pods" and (node := node_of(change.object)) and not (change.old and node_of(change.old)):
            yield Entry(change.revision, change.time, Bound(str(change.key), node))
    if len(events) > events_max:
        yield Entry(events[-1].revision, events[-1].time, Dropped(Reported.kind, len(events) - events_max))


def did(change: WatchEvent) -> str:
    """What somebody did by a change. Who deletes what has to end first only marks it: that is a deletion, too."""
    is_marked = change.type == "MODIFIED" and is_deleting(change.object)
    return DID["DELETED" if is_marked else change.type]


def reported(event: Obj, actor: str = "", registry: Registry = BUILT_IN) -> Reported:
    """A Kubernetes Event, as it is told."""
    subject, reason, message = about(event), event.get("reason", ""), event.get("message", "")
    row = registry.find_by_kind(subject.get("apiVersion", ""), subject.get("kind", ""))
    return Reported(
        actor=actor,
        warn=event.get("type") == "Warning",
        reason=reason,
        message=message,
        gist=gist(reason, message),
        resource=row.name if row else "",
        kind_=subject.get("kind", ""),
        namespace=subject.get("namespace", ""),
        name=subject.get("name", ""),
    )
