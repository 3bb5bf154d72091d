"""What changes of objects add to the story: what people wrote, where pods were bound, what Kubernetes Events report.

The journal does not have these, for the revisions do. Their entries are numbered by revision.
"""

from collections.abc import Iterable, Iterator

from core.journal.events import Bound, Dropped, Reported, Written
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry
from core.kubernetes.apiserver.store.watchcache import Event
from core.lib.kube import unreadable
from core.lib.kube.events import COMBINED, about
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.requests import NODE
from core.lib.kube.resources import CHATTER
from core.web.dashboard.feed.gists import gist
from core.web.dashboard.feed.lineage import is_person
from core.web.dashboard.feed.versions import Versions

DID = {"ADDED": "created", "MODIFIED": "changed", "DELETED": "deleted"}


def story_of(
    changes: Iterable[Event], versions: Versions, registry: Registry, events_max: int
) -> Iterator[Entry[JournalEvent]]:
    """Yield the events that changes imply. Kubernetes Events beyond `events_max` are only counted, and not parsed."""
    events: list[Event] = []
    for change in changes:
        try:
            if change.resource == "events" and change.type != "DELETED":
                events.append(change)
                if len(events) <= events_max:
                    yield Entry(change.revision, change.time, reported(versions[change.now], change.actor, registry))
            if change.resource not in CHATTER and is_person(change.actor):
                yield Entry(change.revision, change.time, written(change, versions[change.now]))
            if change.resource == "pods" and (node := bound_to(change, versions)):
                yield Entry(change.revision, change.time, Bound(str(change.key), node))
        except Exception as error:
            unreadable.report(error, versions[change.now])
    if len(events) > events_max:
        yield Entry(events[-1].revision, events[-1].time, Dropped(Reported.kind, len(events) - events_max))


def written(change: Event, obj: Obj) -> Written:
    """Describe a person's write. Marking an object for deletion counts as deleting it."""
    did = DID["DELETED" if change.type == "MODIFIED" and is_deleting(obj) else change.type]
    return Written(change.actor, did, obj.get("kind", ""), change.resource, str(change.key))


def bound_to(change: Event, versions: Versions) -> str:
    """Return the node that this change gave a Pod, if it did. Most changes come from kubelets, which cannot bind."""
    if change.type == "DELETED" or (change.type == "MODIFIED" and change.actor.startswith(NODE)):
        return ""
    node = node_of(versions[change.now])
    return "" if not node or (change.then and node_of(versions[change.then])) else node


def reported(event: Obj, actor: str = "", registry: Registry = BUILT_IN) -> Reported:
    """A Kubernetes Event, as the event log shows it."""
    subject, reason, message = about(event), event.get("reason", ""), event.get("message", "")
    row = registry.find_by_kind(subject.get("apiVersion", ""), subject.get("kind", ""))
    return Reported(
        actor=actor,
        warn=event.get("type") == "Warning",
        reason=reason,
        message=message,
        gist=gist(reason, message.removeprefix(COMBINED)),
        resource=row.name if row else "",
        kind_=subject.get("kind", ""),
        namespace=subject.get("namespace", ""),
        name=subject.get("name", ""),
    )
