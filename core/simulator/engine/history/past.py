"""Reads a cluster's row, status and objects at an earlier time.

Objects come from their revisions. For the small tables (members, components, failures and the cluster's row), the journal
records the previous values of each change (`core.journal.events.Before`), and this module undoes those changes. A fault's
row has its own start and end. `retention.py` decides how far back the history goes.
"""

import copy
from bisect import bisect_right
from collections.abc import Callable
from math import inf
from operator import attrgetter
from typing import NamedTuple

from django.db.models import Q, QuerySet

from core.journal.events import SAMPLES
from core.journal.reading import rows_as_of
from core.kubernetes.etcd import Change, group_status_then, kept_since, newest_versions, values_of
from core.lib.kube.unreadable import ControlFlow
from core.lib.language import noted
from core.models import Cluster, Component, Failure, Fault, JournalEntry, Revision
from core.models.prepared import prepared
from core.simulator.engine.lifecycle.status import Status, described


class Forgotten(ControlFlow, LookupError):
    """The time lies before the stored history. `earliest` is the first time that can be shown."""

    def __init__(self, earliest: float) -> None:
        super().__init__(noted("the history for that time is no longer available"))
        self.earliest = earliest


class Then(NamedTuple):
    """A position in a cluster's history: a virtual time, and the newest revision and journal entry at that time."""

    time: float
    revision: int
    seq: int


def position_at(cluster: Cluster, time: float) -> Then:
    """Return the position after everything that happened up to `time`. Raises Forgotten."""
    first = earliest(cluster)
    if time < first:
        raise Forgotten(first)
    revision = max(revision_at(cluster, time), 0)  # an empty store has revision 0, and a replay continues with 1
    return Then(time, revision, entry_at(cluster, time))


def earliest(cluster: Cluster) -> float:
    """The virtual time from which on everything is kept that it takes to look back."""
    known: float | None = cluster.started
    if cluster.forgotten:
        known = next((time for (time,) in _revision_time(cluster.pk, cluster.forgotten + 1)), None)
    entries = _first_entry(cluster.pk)
    seq, written = entries[0] if entries else (0, _last_write(cluster))  # a copy may be without its journal
    is_whole = seq == 1 or not cluster.journal_seq
    journal_start = cluster.started if is_whole else written or cluster.clock_base
    return max(cluster.started, known or cluster.clock_base, journal_start)


@prepared
def _first_entry(cluster_id: int) -> QuerySet[JournalEntry, tuple[int, float]]:
    entries = JournalEntry.objects.filter(cluster_id=cluster_id).exclude(kind__in=SAMPLES)
    return entries.order_by("seq").values_list("seq", "time")[:1]


def _last_write(cluster: Cluster) -> float | None:
    revisions = Revision.objects.filter(cluster=cluster, revision__isnull=False)
    return revisions.order_by("revision").values_list("time", flat=True).last()


def revision_at(cluster: Cluster, time: float) -> int:
    """The newest revision that was written by `time`: revisions are in the order of their times."""
    return _newest_by(_revision_time, cluster, cluster.revision, time)


def entry_at(cluster: Cluster, time: float) -> int:
    """The newest entry of the journal that was recorded by `time`."""
    return _newest_by(_entry_time, cluster, cluster.journal_seq, time)


@prepared
def _revision_time(cluster_id: int, revision: int) -> QuerySet[Revision, tuple[float]]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__gte=revision)
    return rows.order_by("revision").values_list("time")[:1]


@prepared
def _entry_time(cluster_id: int, seq: int) -> QuerySet[JournalEntry, tuple[float]]:
    return JournalEntry.objects.filter(cluster_id=cluster_id, seq__gte=seq).order_by("seq").values_list("time")[:1]


def _newest_by(time_of: Callable[[int, int], list[tuple[float]]], cluster: Cluster, newest: int, time: float) -> int:
    """Return the highest number that was written by `time`. A number without a row has the time of the next row."""

    def written_at(number: int) -> float:
        rows = time_of(cluster.pk, number)
        return rows[0][0] if rows else inf  # after a reset, the newest number has no row yet

    if written_at(0) > time:  # the usual case for a time to live: one query instead of a search
        return -1
    return bisect_right(range(newest + 1), time, key=written_at) - 1


def cluster_then(cluster: Cluster, then: Then) -> Cluster:
    """Its row as it was; whoever saves it changes the past."""
    found = copy.copy(cluster)
    for columns in rows_as_of(cluster.pk, then.seq, "cluster").values():
        for name, value in (columns or {}).items():
            setattr(found, name, value)
    found.revision, found.journal_seq = then.revision, then.seq
    return found


def changes_after(cluster: Cluster, then: Then, most: int) -> list[Change]:
    """What was written next, oldest first."""
    return kept_since(cluster.pk, then.revision, most)


def values_at(cluster: Cluster, revision: int, is_selected: Callable[[str], bool]) -> dict[str, bytes]:
    """Return the values that the selected etcd keys had at `revision`."""
    versions = [newest for key, newest in newest_versions(cluster.pk, revision) if is_selected(key)]
    return {key: value for key, _, value in values_of(cluster.pk, versions)}


def status_then(cluster: Cluster, then: Then) -> Status:
    """As `core.simulator.engine.lifecycle.status.cluster_status` would have answered, without the nodes."""
    faults = faults_then(cluster, then)
    etcd = group_status_then(cluster.pk, then.seq, last_entry(cluster, then), faults)
    components, failures = rows_then(Component, cluster, then), rows_then(Failure, cluster, then)
    return described(cluster_then(cluster, then), then.time, etcd, components, faults, failures)


def etcd_then(cluster: Cluster, then: Then) -> Status:
    """The part of the status that changes with every write."""
    return group_status_then(cluster.pk, then.seq, last_entry(cluster, then), faults_then(cluster, then))


def faults_then(cluster: Cluster, then: Then) -> QuerySet[Fault]:
    """What was broken."""
    return Fault.objects.filter(Q(healed=None) | Q(healed__gt=then.time), cluster=cluster, since__lte=then.time)


def rows_then[M: (Component, Failure)](model: type[M], cluster: Cluster, then: Then) -> list[M]:
    """The rows of a small table, which are noted under the names they go by."""
    rows = {str(row): row for row in model._default_manager.filter(cluster=cluster)}
    columns = {field.attname for field in model._meta.concrete_fields}  # the journal can have dropped ones too
    for name, was in rows_as_of(cluster.pk, then.seq, model._meta.model_name or "").items():
        current = rows.pop(name, None)
        if was is not None:
            rows[name] = model(**{column: was[column] for column in columns & was.keys()})
            if current is not None:  # in a copy of a cluster, the journal has the IDs of the original
                rows[name].pk = current.pk
    return sorted(rows.values(), key=attrgetter("pk"))


def last_entry(cluster: Cluster, then: Then) -> int | None:
    """Where the group's log ended: before the entry that brought the next revision; None when none came since."""
    later = Revision.objects.filter(cluster=cluster, revision__gt=then.revision).order_by("revision")
    return next((index - 1 for index in later.values_list("index", flat=True)[:1]), None)
