"""Reads what is new in one cluster from the watch cache and the journal, and reads its status."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any
from weakref import WeakKeyDictionary

from django.db.models import QuerySet

from core.analysis.readmodel.hidden_components import as_shown, hidden_in, is_visible
from core.analysis.readmodel.history import name_of
from core.analysis.readmodel.secrecy import redacted
from core.journal import reading
from core.journal.events import CallTyped, FailuresCounted
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.cluster_options import parse_options
from core.lib.kube.resources import CHATTER
from core.lib.kube.unreadable import ControlFlow
from core.lib.language import translate_noted
from core.models import Cluster, Revision
from core.simulator.engine.clock import WallClock
from core.simulator.engine.injection.chaos import experiment_status
from core.simulator.engine.lifecycle.status import Status, cluster_status
from core.web.dashboard.feed.batches import FULL, Batch, Detail, Position, batch
from core.web.dashboard.feed.clock import clock_of
from core.web.dashboard.feed.lineage import Lineage, Link
from core.web.dashboard.feed.store import drawn
from core.web.dashboard.feed.traffic import call_ids

BEHIND_MAX = 5000  # changes or entries a browser may be behind and still catch up; beyond, a snapshot is cheaper


class TooOld(ControlFlow):
    """The position asked for has fallen out of the window: take a new snapshot."""


def read_batch(server: ApiServer, since: Position, row: Cluster | None = None, detail: Detail = FULL) -> Batch:
    """Everything after `since`; `row` is the cluster's, from who has just read it. Raises TooOld, Cluster.DoesNotExist;
    kube.errors.Expired means TooOld too."""
    cluster = row or Cluster.read(server.cluster_id)
    if cluster.revision < since.revision or cluster.journal_seq < since.seq:
        raise TooOld  # this is another cluster of the same name
    if max(cluster.revision - since.revision, cluster.journal_seq - since.seq) > BEHIND_MAX:
        raise TooOld
    has_entries = cluster.journal_seq > since.seq
    also = FailuresCounted.kind, CallTyped.kind
    entries = reading.raw_between(cluster.pk, since.seq, cluster.journal_seq, *also) if has_entries else []
    server.cache.catch_up(cluster.revision)
    changes = server.cache.since(since.revision)
    at = Position(changes[-1].revision if changes else since.revision, cluster.journal_seq)
    if hidden := hidden_in(cluster.pk) if entries else {}:
        typed = (entry.typed() for entry in entries)
        entries = [reading.RawEntry.of(redacted(entry, hidden)) for entry in typed if is_visible(entry.event, hidden)]
    sent = [entry for entry in entries if not entry.kind.server_only]
    made = batch(changes, sent, at, lineage_of(server, changes), server.cache.registry, detail)
    if calls := call_ids(cluster, entries, hides_causes=bool(hidden)):
        made["failed_calls"] = calls
    if not hidden and any(entry.kind is CallTyped for entry in entries):
        made["typed_call"] = True
    return made | {"now": WallClock().now(cluster)}


_lineages: WeakKeyDictionary[ApiServer, Lineage] = WeakKeyDictionary()


def lineage_of(server: ApiServer, changes: Sequence[WatchEvent] = ()) -> Lineage:
    """Who began what, up to the newest change: of `changes` where they join on to what is known, else read anew."""
    lineage = _lineages.setdefault(server, Lineage())
    if (changes[0].revision - 1 if changes else server.revision) > lineage.revision:
        lineage.follow(_links(Revision.objects.filter(cluster_id=server.cluster_id, revision__gt=lineage.revision)))
    lineage.follow(map(link_of, changes))
    return lineage


def link_of(change: WatchEvent) -> Link:
    """The fields of a change that identify its author."""
    return Link(change.revision, f"{change.resource}/{change.key}", change.actor, change.cause)


def lineage_then(cluster: Cluster) -> Lineage:
    """The same up to the revision that the row of then has; nothing follows from a heartbeat."""
    lineage, oldest = Lineage(), cluster.revision - BEHIND_MAX
    revisions = Revision.objects.filter(cluster=cluster, revision__gt=oldest, revision__lte=cluster.revision)
    lineage.follow(_links(revisions.exclude(resource__in=CHATTER)))
    return lineage


def _links(found: QuerySet[Revision]) -> Iterator[Link]:
    """The newest of these changes, oldest first."""
    rows = found.order_by("-revision").values_list("revision", "key", "resource", "actor", "cause")[:BEHIND_MAX]
    for revision, path, resource, actor, cause in reversed(rows):
        yield Link(revision or 0, f"{resource}/{name_of(path, resource)}", actor, cause)


PARTS = ("profile", "without", "etcd", "components", "faults", "failures")


def status_of(cluster: Cluster, hidden: Mapping[str, str] | None = None) -> dict[str, Any]:
    """The cluster's status without what moves by itself, so that equal means unchanged, and without the nodes: the picture
    has their objects, and to read those of a thousand nodes for every batch would take longer than a batch."""
    hidden = hidden_in(cluster.pk) if hidden is None else hidden
    status = as_shown(cluster_status(cluster, nodes=False), hidden) | {"programme": experiment_status(cluster.pk)}
    return parts_of(status) | {"clock": clock_of(cluster)}


def parts_of(status: Status) -> Status:
    """Return the parts of a status that the diagram shows. A past status has no chaos experiment."""
    pace = {name: status["clock"][name] for name in ("speed", "paused", "asleep")}
    more = {"etcd": drawn(status["etcd"]), "programme": status.get("programme"), "clock": pace}
    more["components"] = [
        row | {"fog": translate_noted(row["fog"])} if "fog" in row else row for row in status["components"]
    ]
    more["is_drill"] = status.get("is_drill", False)
    more["manual_roles"] = status.get("manual_roles", [])  # a batch cannot remove a part
    if options := status.get("options"):
        more["limits_addresses"] = parse_options(options).limits_addresses
    return {name: status[name] for name in PARTS} | more


def status_at(cluster: Cluster) -> Position:
    """The position that a status read just now holds at least: it was read after the cluster's row."""
    return Position(cluster.revision, cluster.journal_seq)
