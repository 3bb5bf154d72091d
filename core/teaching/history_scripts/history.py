"""Reads the writes and faults of a cluster. For a link, it runs before the job, whose checkpoint has no history.

A link repeats what happened from the first fault since the cluster last had none, and has the objects as they were then.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import batched
from math import inf
from typing import Any, NamedTuple

import orjson
from django.db.models import Q, QuerySet

from core.analysis.readmodel.history import name_of
from core.journal.actors import ETCD_RESTORE, SENT_FROM_OUTSIDE
from core.journal.effects import Decoder, Key, key_of
from core.journal.events import Effect, Intervened
from core.journal.fault_verbs import UNDO
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.resources import CHATTER, WORKLOADS
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import IP_ADDRESSES
from core.models import Cluster, Fault, JournalEntry, Revision, State
from core.simulator.engine.history.credentials import redacted

ROWS_MAX = 1000  # of each kind that is read
ROWS_AT_ONCE = 500
SETTLING_SECONDS = 30  # in which a Pod usually starts or stops
WRITE_COMMANDS_MAX = 110  # the rest of a script is for faults and for changes to built-in objects
BY_USER = SENT_FROM_OUTSIDE & ~Q(actor=ETCD_RESTORE) & ~Q(resource__in=("", "events", IP_ADDRESSES))
BY_REPLICA_SET = Q(resource="pods", actor__endswith=":replicaset-controller") & ~Q(version=1)

Earlier = dict[str, dict[str, Obj | None]]
"""Objects by their resource and their key. None stands for an object that did not exist."""


class Write(NamedTuple):
    """One revision, with the object before and after it. `created` is the revision that created the object."""

    revision: int
    time: float
    resource: str
    created: int
    before: Obj | None
    after: Obj | None

    @property
    def obj(self) -> Obj:
        """The object after the write, or before its deletion."""
        return self.after or self.before or {}


class FaultEvent(NamedTuple):
    """A fault verb that was applied after the write `revision`."""

    revision: int
    time: float
    event: Intervened
    effects: tuple[Effect, ...]


class ChangeTimes(NamedTuple):
    """The sorted cluster times at which Pods came or had to go, and at which any Pod or workload changed."""

    of_pods: list[float]
    of_workloads: list[float]


@dataclass(frozen=True, slots=True)
class History:
    """What happened since the cluster time `start`. All lists are oldest first.

    earlier         the objects that have changed since, as they were
    earlier_writes  the users' writes up to `start`
    removals        the writes with which Pods disappeared, or a ReplicaSet deleted them
    is_cut          `start` is later than the first fault, because a script has no room for more writes, or they are lost
    """

    start: float
    earlier: Earlier = field(default_factory=dict)
    earlier_writes: list[Write] = field(default_factory=list)
    writes: list[Write] = field(default_factory=list)
    removals: list[Write] = field(default_factory=list)
    faults: list[FaultEvent] = field(default_factory=list)
    is_cut: bool = False


def read_history(cluster: Cluster, revision: int, now: float) -> History:
    """Return the history up to a revision, without the cluster's credentials."""
    rows = Revision.objects.filter(cluster=cluster, revision__lte=revision)
    faults = _since_last_healthy(_fault_events(cluster, revision, now))
    writes = list(_in_order(_writes(rows, BY_USER), faults))
    first, start = min(_fault_starts(cluster, rows, faults), default=(revision, now))
    if start < now or faults:
        first, start = _before_unfinished_work(rows, writes, first, start)
    fitting = _fitting([each for each in writes if each.revision > max(first, cluster.forgotten)])
    left_out = [each.revision for each in writes[: len(writes) - len(fitting)]]
    last_left_out = min(max([cluster.forgotten, *left_out]), revision)
    if is_cut := last_left_out > first:
        first, start = last_left_out, max(start, _time_of(rows, last_left_out))
    return History(
        start=start,
        earlier=_replaced_after(rows, first),
        earlier_writes=[each for each in writes if each.revision <= first],
        writes=fitting,
        removals=_writes(rows, Q(revision__gt=first) & (Q(resource="pods", value=None) | BY_REPLICA_SET)),
        faults=faults,
        is_cut=is_cut,
    )


def writes_after(cluster: Cluster, revision: int) -> list[Write]:
    """Return the newest ROWS_MAX writes of users after a revision, without the cluster's credentials."""
    rows = Revision.objects.filter(cluster=cluster, revision__lte=cluster.revision)
    return _writes(rows, BY_USER & Q(revision__gt=revision))


def last_write(cluster: Cluster, revision: int) -> int:
    """Return the newest stored revision up to this one. A restore skips numbers."""
    return _newest_revision(Revision.objects.filter(cluster=cluster, revision__lte=revision))


def change_times(cluster: Cluster, revision: int) -> ChangeTimes:
    """Return when the components have acted after a revision."""
    rows = Revision.objects.filter(cluster=cluster, revision__gt=revision).order_by("time")
    pods = Q(resource="pods") & (Q(version=1) | Q(value__contains='"DisruptionTarget"'))
    scaled = Q(resource__in=WORKLOADS, actor__endswith=":horizontal-pod-autoscaler")
    workloads = Q(resource__in=(*WORKLOADS, "pods")) & ~SENT_FROM_OUTSIDE
    return ChangeTimes(*(list(rows.filter(each).values_list("time", flat=True)) for each in (pods | scaled, workloads)))


def deletion_time(obj: Obj) -> float:
    """Return when the deletion of an object began, or infinity if it has not."""
    meta = obj["metadata"]
    if not is_deleting(obj):
        return inf
    grace: int = meta.get("deletionGracePeriodSeconds") or 0
    return parse_timestamp(meta["deletionTimestamp"]) - grace


def creation_time(obj: Obj) -> float:
    """Return when an object was created, in whole seconds."""
    return parse_timestamp(obj["metadata"]["creationTimestamp"])


def _fault_events(cluster: Cluster, revision: int, now: float) -> list[FaultEvent]:
    entries = JournalEntry.objects.filter(cluster=cluster, kind=Intervened.kind, revision__lte=revision, time__lte=now)
    newest = entries.order_by("-seq").values_list("revision", "time", "data")[:ROWS_MAX]
    events = [(number, time, Intervened.from_wire(data)) for number, time, data in newest]
    decoder = Decoder()
    return [FaultEvent(number, time, event, decoder.effects(event)) for number, time, event in reversed(events)]


def _since_last_healthy(events: list[FaultEvent]) -> list[FaultEvent]:
    """A fault that has ended stays if it overlaps an active one, because its work may still be undone."""
    active: set[Key] = set()
    first = 0
    for number, each in enumerate(events, 1):
        active -= {key_of(effect) for effect in each.effects if not effect.is_active}
        active |= {key_of(effect) for effect in each.effects if effect.is_active and effect.kind in UNDO}
        if not active:
            first = number
    return events[first:]


def _in_order(writes: list[Write], faults: list[FaultEvent]) -> Iterator[Write]:
    """The `by-hand` action of a set-up records an earlier time than it has. No write may pass what preceded it."""
    time, later = 0.0, faults[::-1]
    for write in writes:
        while later and later[-1].revision < write.revision:
            time = max(time, later.pop().time)
        time = max(time, write.time)
        yield write._replace(time=time)


def _fault_starts(cluster: Cluster, rows: QuerySet[Revision], faults: list[FaultEvent]) -> Iterator[tuple[int, float]]:
    """Yield the last revision before a fault, and its time. A file's edit stops a component without a fault event."""
    journaled = faults[0].time if faults else inf
    if faults:
        yield faults[0].revision, journaled
    stopped = cluster.components.exclude(state=State.RUNNING).exclude(kind=KUBE_PROXY)
    times = [*stopped.values_list("since", flat=True), *Fault.open(cluster.pk).values_list("since", flat=True)]
    if (time := min((each for each in times if each > cluster.started), default=inf)) < journaled:
        yield _newest_revision(rows.filter(time__lt=time)), time


def _newest_revision(rows: QuerySet[Revision]) -> int:
    return rows.order_by("-revision").values_list("revision", flat=True).first() or 0


def _time_of(rows: QuerySet[Revision], revision: int) -> float:
    return rows.filter(revision__lte=revision).order_by("-revision").values_list("time", flat=True).first() or 0.0


def _before_unfinished_work(
    rows: QuerySet[Revision], writes: list[Write], revision: int, time: float
) -> tuple[int, float]:
    """A fault can interrupt the Pods of a recent write. Return a start before that write, or else the given one."""
    recent = [each for each in writes if each.revision <= revision and each.time > time - SETTLING_SECONDS]
    if not recent:
        return revision, time
    changes = rows.filter(resource="pods", revision__range=(recent[0].revision, revision))
    newest = dict(changes.order_by("revision").values_list("key", "revision"))
    pods = _values(rows, newest.values()).values()
    busy = [deletion_time(pod) if is_deleting(pod) else creation_time(pod) for pod in pods if _is_changing(pod)]
    since = min((each for each in busy if each + 1 > recent[0].time), default=None)
    if since is None:
        return revision, time
    cause = max(each.time for each in recent if each.time < since + 1)
    first = next(each for each in recent if each.time >= min(cause, since))
    return first.revision - 1, first.time


def _is_changing(pod: Obj) -> bool:
    return is_deleting(pod) or not (is_ready(pod) or is_finished(pod))


def _fitting(writes: list[Write]) -> list[Write]:
    """Return the newest writes that a script has room for. A write can need a wait, and the look-up of a Pod."""
    commands, time = 0, inf
    for count, write in enumerate(reversed(writes)):
        commands += 1 + (round(write.time) < time) + (write.resource == "pods")
        time = round(write.time)
        if commands > WRITE_COMMANDS_MAX:
            return writes[len(writes) - count :]
    return writes


def _writes(rows: QuerySet[Revision], condition: Q) -> list[Write]:
    """A write is left out if the history has lost the version that it replaced."""
    columns = ("revision", "time", "resource", "create_revision", "prev_revision", "version")
    found: list[Any] = list(rows.filter(condition).order_by("-revision").values_list(*columns)[:ROWS_MAX])
    values = _values(rows, {number for row in found for number in (row[0], row[4])})
    return [
        Write(number, time, resource, created, None if version == 1 else values[previous], values.get(number))
        for number, time, resource, created, previous, version in reversed(found)
        if version == 1 or previous in values
    ]


def _replaced_after(rows: QuerySet[Revision], revision: int) -> Earlier:
    later = rows.filter(revision__gt=revision, prev_revision__lte=revision).exclude(resource="")
    later = later.filter(~Q(resource__in=CHATTER) | BY_USER).order_by("revision")
    found = list(later.values_list("resource", "key", "prev_revision", "version"))
    values = _values(rows, [previous for _, _, previous, version in found if version != 1])
    earlier: Earlier = {}
    for resource, key, previous, version in found:
        if version == 1 or previous in values:
            earlier.setdefault(resource, {}).setdefault(name_of(key, resource), values.get(previous))
    return earlier


def _values(rows: QuerySet[Revision], revisions: Iterable[int | None]) -> dict[int, Obj]:
    found: dict[int, Obj] = {}
    for numbers in batched(revisions, ROWS_AT_ONCE, strict=False):
        stored: list[Any] = list(rows.filter(revision__in=numbers).exclude(value=None).values_list("revision", "value"))
        objects = redacted([orjson.loads(value) for _, value in stored])
        found.update(zip((number for number, _ in stored), objects, strict=True))
    return found
