"""Limits the growth of a cluster by deleting old Events, revisions, journal entries and faults.

The driver of the control plane calls this module. Events expire an hour after their last write, as with the API
server's `--event-ttl` (a real API server uses an etcd lease). As in Kubernetes, compaction runs every five minutes;
here it keeps the newest `REVISIONS_KEPT` revisions.

The timeline reaches further back than API clients can read (`past.py`). Rows stay for two hours of virtual time, within
a size limit, because the heartbeats of a thousand nodes are a hundred revisions per second.
"""

from collections.abc import Callable, Iterator
from itertools import islice
from typing import Any

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast, Length

from core.journal.events import SAMPLES, Before, Decided, Relisted, RequestsCounted
from core.journal.usage import last_of_each_node
from core.kubernetes.apiserver.access.bootstrap.mending import mending
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.strategies import clusterips, definitions
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Group
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.wellknown import IP_ADDRESSES
from core.models import Cluster, Fault, JournalEntry, Revision
from core.simulator.engine.history.past import earliest, entry_at, revision_at

EVENT_TTL = 3600.0  # virtual seconds
EVENTS_AT_ONCE = 400  # as many as one round of the driver can create
EVENTS_EVERY = 60.0  # virtual seconds
NEXT_ROUND = 0.001  # virtual seconds between two portions, so that the control loops get a turn
REVISIONS_KEPT = 20_000
JOURNAL_KEPT = 20_000
ROUTINE = (Before.kind, Relisted.kind, Decided.kind)  # what a cluster records while nobody uses it
ROUTINE_KEPT = 1000
LOOK_BACK = 7200.0  # virtual seconds
ROWS_MAX = 200_000  # of either; by the size of the newest ones they are fewer
BYTES_MAX = 128 * 1024 * 1024
COUNTS_BYTES_MAX = 16 * 1024 * 1024  # of request counts
SAMPLES_BYTES_MAX = 4 * 1024 * 1024  # of each kind in SAMPLES
SAMPLE = 200  # rows whose size stands for all
FORGOTTEN_AT_ONCE = 20_000
SLACK = 1.25  # nothing is compacted until this much more than what is kept has come together
EVERY = 300.0  # virtual seconds


def repair_bootstrap(server: ApiServer) -> None:
    """Create the missing bootstrap objects, as an API server does. Without a quorum, this waits for the next start."""
    server.cache.catch_up()
    lacking = [*mending(server.cache.get), *_unrecorded(server)]
    if lacking:
        server.execute(lacking)


def _unrecorded(server: ApiServer) -> Iterator[Request]:
    """Like the repair controller of the API server, create the missing IPAddress of each Service."""
    for service in server.cache.all("services"):
        address = clusterips.address_of(service)
        if address and server.cache.get(IP_ADDRESSES, "", address) is None:
            yield Request("create", IP_ADDRESSES, body=clusterips.record(service), user=APISERVER)


def run_retention(cluster: Cluster, server: ApiServer, now: float) -> None:
    """Run the retention tasks that are due for one cluster. This is cheap if none is due."""
    if cluster.revision - cluster.compacted > REVISIONS_KEPT * SLACK:
        with Group(cluster.pk, server.now).transaction() as transaction:
            transaction.compact(transaction.revision - REVISIONS_KEPT)
    forget_revisions(cluster, server, now)
    forget_entries(cluster, now)
    if stalled := definitions.stalled_cleanups(server.cache):
        server.execute(stalled)


def forget_revisions(cluster: Cluster, server: ApiServer, now: float) -> None:
    """Delete versions that nobody can look back to any more; those that clients may read are not among them."""
    room = _room(Revision.objects.filter(cluster=cluster, value__isnull=False).order_by("-revision"), "value")
    last = max(revision_at(cluster, now - LOOK_BACK), cluster.revision - room)
    last = min(last, cluster.compacted, cluster.forgotten + FORGOTTEN_AT_ONCE)
    if last > cluster.forgotten:
        with Group(cluster.pk, server.now).transaction() as transaction:
            transaction.purge(last)
        forget_before(cluster, earliest(cluster))


def forget_before(cluster: Cluster, time: float) -> None:
    """Delete what else accumulates before the start of the timeline: ended faults, the empty Raft entries of elections,
    and routine journal entries, which would take weeks to reach `JOURNAL_KEPT`."""
    routine = JournalEntry.objects.filter(cluster=cluster, kind__in=ROUTINE).order_by("-seq")
    _delete(routine.filter(time__lt=time), _seq_after(routine, ROUTINE_KEPT))
    ended = Fault.objects.filter(cluster=cluster, healed__lt=time)
    empty = Revision.objects.filter(cluster=cluster, revision=None, key="", time__lt=time)
    for rows in (ended, empty):
        if rows.exists():  # a read takes no write lock
            rows.delete()


def forget_entries(cluster: Cluster, now: float) -> None:
    """Delete the journal entries from before the retained past. A quiet cluster keeps its last entries forever.

    Request counts and samples have their own size limits and are not among those last entries, so they displace no
    other history.
    """
    journal = JournalEntry.objects.filter(cluster=cluster).order_by("-seq")
    entries = journal.exclude(kind__in=(RequestsCounted.kind, *SAMPLES))
    counts = journal.filter(kind=RequestsCounted.kind)
    expired = entry_at(cluster, now - LOOK_BACK)
    last = max(expired, cluster.journal_seq - _room(entries, "data"))
    if (last := min(last, cluster.journal_seq - JOURNAL_KEPT)) > 0:
        _delete(entries, min(last, _seq_after(entries, JOURNAL_KEPT)))
    _delete(counts, max(expired, _seq_after(counts, _room(counts, "data", COUNTS_BYTES_MAX))))
    for kind in SAMPLES:
        _forget_samples(journal.filter(kind=kind), expired)


def _forget_samples(newest: QuerySet[JournalEntry], expired: int) -> None:
    """The last expired sample of a node with power stays, because it holds until the next one."""
    old = newest.filter(seq__lte=max(expired, _seq_after(newest, _room(newest, "data", SAMPLES_BYTES_MAX))))
    old = old.exclude(seq__in=last_of_each_node(old), data__cpu__gt=0)
    if old.exists():  # a read takes no write lock
        old.delete()


def _seq_after(newest: QuerySet[JournalEntry], kept: int) -> int:
    """Return the number of the entry that follows the `kept` newest ones, or 0."""
    return next(iter(newest.values_list("seq", flat=True)[kept : kept + 1]), 0)


def _delete(entries: QuerySet[JournalEntry], last: int) -> None:
    if last > 0:
        entries.filter(seq__lte=last).delete()


def _room(newest: QuerySet[Any], column: str, limit: int | None = None) -> int:
    """For how many rows there is room, by what the newest have in their largest column."""
    sizes = newest.annotate(size=Length(Cast(column, TextField()))).values_list("size", flat=True)[:SAMPLE]
    mean = sum(sizes) / max(1, len(sizes))
    return min(ROWS_MAX, int((limit or BYTES_MAX) / max(1, mean)))


def expire_events(cluster: Cluster, server: ApiServer, now: float) -> bool:
    """Delete a portion of the Events whose time to live is over. Returns whether it deleted a full portion."""
    server.cache.catch_up()
    events = server.cache.objects.get("events", {})
    last = revision_at(cluster, now - EVENT_TTL) if events else 0
    old = [key for key, stored in islice(events.items(), EVENTS_AT_ONCE) if stored.revision <= last]
    answers = server.execute([Request("delete", "events", *key, user=APISERVER) for key in old]) if old else []
    return len(old) == EVENTS_AT_ONCE and not all(isinstance(answer, ApiError) for answer in answers)


def schedule_expiry(agenda: Agenda[Reconciler], expire: Callable[[], bool]) -> None:
    """Call `expire` every minute, and again in each following round while it reports a full portion."""

    def run() -> None:
        if expire():
            agenda.at(agenda.now + NEXT_ROUND, run)

    agenda.every(EVENTS_EVERY, run)
