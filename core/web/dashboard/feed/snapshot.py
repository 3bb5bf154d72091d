"""The whole state of the diagram, now or in the past. A browser loads it first, and then applies batches to it."""

from collections.abc import Callable
from heapq import nlargest
from operator import itemgetter
from typing import Any
from weakref import WeakKeyDictionary

from django.db.models import Q

from core.analysis.readmodel.hidden_components import as_shown, hidden_in, is_visible
from core.analysis.readmodel.history import written
from core.analysis.readmodel.last_writes import last_writes
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.journal.events import (
    Bound,
    Decided,
    Dropped,
    Elected,
    PortForwarded,
    Reconciled,
    Reported,
    RequestAnswered,
    Written,
)
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry, newest
from core.journal.sentences import SENTENCES
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.controllers import families
from core.lib.kube import unreadable
from core.lib.kube.events import happened_at
from core.lib.kube.objects import Obj, condition, key_of, revision_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER
from core.lib.kube.times import parse_timestamp
from core.models import Cluster, Revision
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.past import Then, cluster_then, earliest, position_at, status_then
from core.web.dashboard.feed.compact import COMPACT, Compact, columns, compact
from core.web.dashboard.feed.gaps import feed_view, gaps_part
from core.web.dashboard.feed.last_work import snapshot_writes
from core.web.dashboard.feed.lineage import OF_NO_PERSON, Lineage
from core.web.dashboard.feed.reading import BEHIND_MAX, lineage_of, lineage_then, parts_of, status_at, status_of
from core.web.dashboard.feed.story import reported
from core.web.dashboard.feed.telling import entry_fields
from core.web.dashboard.feed.timeline import steps
from core.web.dashboard.feed.traffic import recent_paths

Picture = dict[str, Any]
HISTORY = 300.0  # virtual seconds in which the story's chapters begin
STORY = 80
EVENTS = BINDINGS = STORY // 2
WRITES = 20
REQUESTS = 12
RECONCILES = 60

Known = dict[str, dict[tuple[str, str], tuple[str, Compact | None]]]
"""Resource → uid and version of an object → its name and compact form, as the last picture had them."""
_known: WeakKeyDictionary[WatchCache, Known] = WeakKeyDictionary()


def snapshot(server: ApiServer) -> Picture:
    """The picture of now."""
    cluster = Cluster.read(server.cluster_id)
    return picture(cluster, WallClock().now(cluster), server.cache, lambda: lineage_of(server), status_of)


def snapshot_then(server: ApiServer, time: float) -> Picture:
    """The picture that was at the virtual `time`, and the `steps` from there. Raises
    core.simulator.engine.history.past.Forgotten."""
    present = Cluster.objects.get(pk=server.cluster_id)
    then = position_at(present, time)
    cluster = cluster_then(present, then)
    made = snapshot_at(present, then, RetainedObjects(server.cache, then.revision))
    return made | {"steps": steps(cluster, time), "noted": was_watched(cluster)}


def snapshot_at(present: Cluster, then: Then, objects: RetainedObjects) -> Picture:
    """Return the snapshot of past `objects`, with the status at the position `then`."""
    cluster, hidden = cluster_then(present, then), hidden_in(present.pk)

    def past_status(_: Cluster) -> dict[str, Any]:
        return parts_of(as_shown(status_then(present, then), hidden))

    return picture(cluster, then.time, objects, lambda: lineage_then(cluster), past_status)


def was_watched(cluster: Cluster) -> bool:
    """Whether more than revisions is known of then: the request that wrote the newest was noted with it."""
    written = Revision.objects.filter(cluster=cluster, revision=cluster.revision).values_list("time", flat=True).first()
    noted = newest(cluster.pk, [RequestAnswered], 1, until=cluster.journal_seq)
    return bool(noted) and written is not None and noted[0].time >= written


def picture(
    cluster: Cluster,
    now: float,
    cache: WatchCache,
    lineage_now: Callable[[], Lineage],
    status_now: Callable[[Cluster], dict[str, Any]],
) -> Picture:
    """Objects as columns, status, and the recent past. The journal is read first: what happens meanwhile is then sent twice
    rather than never, and the browser drops what it has."""
    journal = recent(cluster)
    cache.catch_up()
    with cache.lock:
        revision = cache.revision
        custom = dict.fromkeys(row.name for row in cache.registry.custom)
        tables = {resource: cache.all(resource) for resource in (*COMPACT, *custom)}
    known = _known.setdefault(cache, {})
    objects = {resource: table(resource, found, known) for resource, found in tables.items()}
    story: list[Entry[Any]] = [*writes(cluster, now, revision), *bindings(tables["pods"]), *events(cache, revision)]
    story.sort(key=lambda entry: entry.time)
    lineage, status = lineage_now(), status_now(cluster)
    view = feed_view(cluster, now, status, cache, hidden_in(cluster.pk), is_past=isinstance(cache, RetainedObjects))
    return {
        "t": "snapshot",
        "at": [revision, cluster.journal_seq],
        "now": now,
        "started": cluster.started,
        "status": status | {"gaps": gaps_part(view)},
        "status_at": list(status_at(cluster)),
        "loops": families(),
        "last_writes": _last_writes(cluster, cache, revision),
        "objects": objects,
        "journal": [entry_fields(entry, lineage) for entry in (*journal, *story)],
        "traffic": recent_paths(cluster),
    }


def _last_writes(cluster: Cluster, cache: WatchCache, revision: int) -> dict[str, dict[str, Any]]:
    """While an exercise hides anything, earlier writes would reveal its set-up."""
    if hidden_in(cluster.pk):
        return {}
    return snapshot_writes(last_writes(cluster.pk, cache, revision))


def table(resource: str, found: list[Obj], known: Known) -> dict[str, list[Any]]:
    """Objects as columns. What is `known` is not worked out again, and afterwards it is these."""
    before, rows = known.get(resource, {}), {}
    for obj in found:
        version = obj["metadata"].get("uid"), obj["metadata"]["resourceVersion"]
        rows[version] = before.get(version) or (str(key_of(obj)), compact(resource, obj))
    known[resource] = rows
    return columns({name: state for name, state in rows.values() if state is not None})


def recent(cluster: Cluster) -> list[Entry[Any]]:
    """The story so far, the last election, scheduling decision and tunnels, requests and reconciles, in order."""
    last = cluster.journal_seq
    found: list[Entry[Any]] = [
        *newest(cluster.pk, SENTENCES, STORY, until=last),
        *newest(cluster.pk, [Elected], 1, until=last),
        *newest(cluster.pk, [Decided], 1, until=last),
        *newest(cluster.pk, [PortForwarded], 1, until=last),
        *newest(cluster.pk, [RequestAnswered], REQUESTS, until=last),
        *newest(cluster.pk, [Reconciled], RECONCILES, until=last),
    ]
    hidden = hidden_in(cluster.pk)
    by_seq = {entry.seq: entry for entry in found if is_visible(entry.event, hidden)}
    return [by_seq[seq] for seq in sorted(by_seq)]


def writes(cluster: Cluster, now: float, revision: int) -> list[Entry[Written]]:
    """What people wrote lately, up to the revision that batches go on from: where the story's chapters begin.

    During a drill, this leaves out the writes of its set-up, the last of which is the fault.
    """
    since = max(now - HISTORY, earliest(cluster)) if EXPLANATIONS in hidden_in(cluster.pk) else now - HISTORY
    found = Revision.objects.filter(
        cluster=cluster,
        revision__gt=floor(cluster, revision),
        revision__lte=revision,
        time__gte=since,
    ).order_by("-revision")
    people = found.exclude(resource__in=CHATTER).exclude(OF_NO_PERSON)
    marked = people.annotate(ends=Q(value__contains='"deletionTimestamp"'))
    rows = marked.values_list("revision", "time", "actor", "resource", "key", "version", "ends")[:WRITES]
    return [Entry(row[0] or 0, row[1], written(*row[2:])) for row in rows]


def floor(cluster: Cluster, revision: int) -> int:
    """After which revision the newest changes come that are looked at. Counted, for where a cluster was put back numbers are
    missing."""
    found = Revision.objects.filter(cluster=cluster, revision__lte=revision).order_by("-revision")
    return next(iter(found.values_list("revision", flat=True)[BEHIND_MAX : BEHIND_MAX + 1]), None) or 0


def bindings(pods: list[Obj]) -> list[Entry[Bound]]:
    """Which pods were bound last: each Pod has the time of its binding."""
    found = filter(None, unreadable.read_each(_binding_order, pods))
    return list(unreadable.read_each(_binding, (pod for _, _, pod in nlargest(BINDINGS, found, key=itemgetter(0, 1)))))


def _binding_order(pod: Obj) -> tuple[str, int, Obj] | None:
    return (stamp, revision_of(pod), pod) if node_of(pod) and (stamp := _bound_at(pod)) else None


def _binding(pod: Obj) -> Entry[Bound]:
    return Entry(revision_of(pod), parse_timestamp(_bound_at(pod)), Bound(str(key_of(pod)), node_of(pod)))


def _bound_at(pod: Obj) -> str:
    return (condition(pod, "PodScheduled") or {}).get("lastTransitionTime") or ""


def events(cache: WatchCache, revision: int) -> list[Entry[JournalEvent]]:
    """The newest Events of the cluster, with their own time; and how many older ones are not sent, for what is counted
    of them is then not all that happened."""
    newest = cache.newest("events", EVENTS)

    def entry(obj: Obj) -> Entry[JournalEvent]:
        return Entry(min(revision, revision_of(obj)), happened_at(obj), reported(obj, registry=cache.registry))

    entries = list(unreadable.read_each(entry, newest))
    if entries and (left := cache.count("events") - len(entries)):
        entries.insert(0, Entry(0, entries[0].time, Dropped(Reported.kind, left)))
    return entries
