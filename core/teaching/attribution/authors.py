"""Reads who changed a lab's cluster: the student, an instructor or a component.

`teacher_faults.py` and `teacher_writes.py` have the rules.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from math import inf
from typing import Any

import orjson
from django.db.models import Q, QuerySet, TextField
from django.db.models.fields.json import KT
from django.db.models.functions import Cast

from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.readmodel.hidden_components import is_visible
from core.analysis.readmodel.history import name_of, path_of
from core.journal.actors import TEACHER
from core.journal.events import AdmissionSwitched, ComponentChanged, EtcdChanged, Intervened, RequestAnswered, ShellUsed
from core.journal.reading import Entry, of_kinds
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import BY_CLIENT, BY_INSTRUCTOR
from core.lib.kube.resources import CHATTER
from core.lib.language import noted
from core.models import Cluster, JournalEntry, Revision
from core.models.prepared import prepared
from core.simulator.engine.history.past import revision_at
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.attribution.teacher_faults import NODE_RECOVERY, Override, TeacherFaults, places_of
from core.teaching.attribution.teacher_writes import SYSTEM, TeacherWrites, Write, is_client

__all__ = ["FAULT_KINDS", "OF_CLIENTS", "SYSTEM", "Attribution", "has_acted", "has_client_write", "teacher_faults"]

BATCH = 500  # revisions in one query
REQUESTS_MAX = 30
WRITE_VERBS = ("create", "update", "patch", "delete")
INSTANT = 1e-4  # virtual seconds
FAULT_KINDS = (Intervened.kind, ComponentChanged.kind, AdmissionSwitched.kind, EtcdChanged.kind)
OF_CLIENTS = Q(cause__in=(BY_CLIENT, BY_INSTRUCTOR)) | ~Q(actor__startswith=SYSTEM)
POD_OWNERS = ("replicasets.apps", "jobs.batch")

CREATED = noted("the {kind} {name} was created")
CHANGED = noted("the {kind} {name} was changed")
DELETED = noted("the {kind} {name} was deleted")


@dataclass
class Attribution:
    """What an instructor did up to `view`. Without a view, the instructor did nothing."""

    view: ClusterView | None = None
    faults: TeacherFaults = field(default_factory=TeacherFaults)

    @cached_property
    def writes(self) -> TeacherWrites:
        """The writes that are due to the instructor."""
        if self.view is None:
            return TeacherWrites()
        rows = _revisions(self.view)
        starts = [each.time for each in self.faults.overrides if each.causes_writes]
        starts += rows.filter(cause=BY_INSTRUCTOR).values_list("time", flat=True)[:1]
        if not starts:
            return TeacherWrites()
        recent = rows.filter(time__gte=min(starts) - NODE_RECOVERY)  # the student's rollout may be under way
        owners = [obj for resource in POD_OWNERS for obj in self.view.objects.all(resource)]
        return TeacherWrites.of(_read(self.view.cluster.pk, list(recent)), self.faults, owners)

    @cached_property
    def has_last_change(self) -> bool:
        """Whether a change by the instructor is still in force, and the student has not acted since."""
        if any(each.acted == inf for each in self.faults.active.values()):
            return True
        lasting = [write for write in self.writes.direct if write.name in self.writes.edited]
        if self.view is None or not lasting or any(time > lasting[-1].time for time in self.faults.student_times):
            return False
        later = _student_writes(self.view.cluster.pk).filter(revision__gt=lasting[-1].revision)
        return not later.filter(time__lte=self.view.now).exists()

    def announcements(self, seq: int, revision: int, hidden: Mapping[str, str], limit: int) -> list[str]:
        """Describe the actions after a position in the history, and earlier ones that are still in force.

        If there are more than `limit`, keep the faults that are in force, and then the newest actions.
        """
        since = min([seq + 1, *(override.seq for override in self.faults.active.values())])
        faults = [entry for entry in self.faults.faults if entry.seq >= since and is_visible(entry.event, hidden)]
        faults = [entry for entry in faults if not entry.event.is_hidden]
        messages = {entry.event.message: entry.time for entry in faults}
        for write in self.writes.direct:
            if write.revision > revision or write.name in self.writes.edited:
                text = CREATED if write.old is None else CHANGED
                if write.new is None or is_deleting(write.new):
                    text = DELETED
                names = {"kind": write.obj.get("kind", ""), "name": write.name[2]}
                if text == DELETED:  # an eviction changes the Pod first
                    messages.pop(CHANGED.format(**names), None)
                messages[text.format(**names)] = write.time
        starts = {override.time for override in self.faults.active.values()}
        in_force = {entry.event.message for entry in faults if entry.time in starts}
        ranked = sorted(messages, key=lambda message: (message in in_force, messages[message]))
        return sorted(ranked[-limit:], key=messages.__getitem__)

    def explains_event(self, entry: Entry[Any], *, is_invariant: bool) -> bool:
        """Return whether a journal entry is due to the instructor."""
        if self.view is None:
            return False
        cause = getattr(entry.event, "cause", 0)
        if cause == BY_INSTRUCTOR or cause in self.writes.revisions:
            return True
        return self.faults.explains_event(entry, is_invariant=is_invariant)

    def explains_write(self, row: Revision, *, is_invariant: bool) -> bool:
        """Return whether the instructor sent a write, or a component wrote it in reaction to the instructor."""
        if row.revision in self.writes.revisions:
            return True
        if not self.faults.overrides or is_client(row.actor, row.cause):
            return False
        if is_invariant:
            return self.faults.excuses_write(row.time)
        return any(
            each.time <= row.time <= each.end_time and (row.time <= each.acted or _is_its_node(row, each))
            for each in self.faults.overrides
            if _is_attributed_by_time(each)
        )

    def objects(self, view: ClusterView, resource: str) -> list[Obj]:
        """Return the objects of a resource as they would be without the instructor."""
        lasting = [each for each in self.faults.active.values() if _is_attributed_by_time(each)]
        unanswered = [each for each in lasting if each.acted == inf]
        found = (_before(view, unanswered[0]) if unanswered else view.objects).all(resource)
        if self.writes.own:
            found = self.writes.objects(resource, found)
        for override in lasting if resource == "nodes" else ():
            name = _node_of(override)
            if old := _before(view, override).get("nodes", "", name):
                found = [
                    each | {"status": old["status"]} if each["metadata"]["name"] == name else each for each in found
                ]
        return found


def teacher_faults(view: ClusterView) -> Attribution:
    """Read the instructor's actions up to `view`, and when the student next wrote after each."""
    cluster = view.cluster
    shells = JournalEntry.objects.filter(cluster=cluster, kind=ShellUsed.kind).values_list("seq", "time", "data")
    entries = of_kinds(cluster.pk, 0, FAULT_KINDS)
    entries += [Entry(seq, time, ShellUsed.from_wire(data)) for seq, time, data in shells]
    entries.sort(key=lambda entry: entry.seq)
    faults = TeacherFaults.of(entry for entry in entries if not view.is_past or entry.seq <= cluster.journal_seq)
    if faults.overrides:
        writes = _student_writes(cluster.pk).filter(time__gt=faults.overrides[0].time, time__lte=view.now)
        times = list(writes.values_list("time", flat=True))
        for override in faults.overrides:
            override.acted = min([override.acted, *(time for time in times if time > override.time)])
    return Attribution(view, faults)


def has_acted(cluster: Cluster, revision: int, seq: int) -> bool:
    """Whether the student wrote an object after `revision`, or injected a fault after the journal entry `seq`."""
    faults = of_kinds(cluster.pk, seq, (Intervened.kind,))
    has_injected = any(entry.event.by not in (TEACHER, Intervened.BY_POOL) for entry in faults)
    return has_injected or bool(_first_student_write(cluster.pk, revision))


def changed_by_student(cluster: Cluster, revision: int) -> list[tuple[str, str, str]]:
    """Return the resource, namespace and name of the objects that the student wrote after `revision`, newest first."""
    keys = dict.fromkeys(_student_keys(cluster.pk, revision))
    paths = [(resource, name_of(key, resource).rpartition("/")) for resource, key in keys if key]
    return [(resource, namespace, name) for resource, (namespace, _, name) in paths]


@prepared
def _student_keys(cluster_id: int, after: int) -> QuerySet[Revision, tuple[str, str]]:
    writes = _student_writes(cluster_id).filter(revision__gt=after)
    return writes.order_by("-revision").values_list("resource", "key")[:BATCH]


def last_student_write(cluster: Cluster, after: int, address: tuple[str, str, str]) -> int:
    """Return the revision of the student's last write to an object since the revision `after`, or 0."""
    writes = _student_writes(cluster.pk).filter(revision__gt=after, key__endswith=f"/{path_of(*address)}")
    return writes.order_by("-revision").values_list("revision", flat=True).first() or 0


def student_requests(cluster: Cluster, seq: int) -> list[RequestAnswered]:
    """Return the student's newest write requests after the journal entry `seq`, newest first.

    The journal has requests only while a dashboard is open. Those under a component's user name are left out.
    """
    requests = (RequestAnswered.from_wire(data) for (data,) in _write_requests(cluster.pk, seq))
    return [request for request in requests if request.cause != BY_INSTRUCTOR]


@prepared
def _write_requests(cluster_id: int, after: int) -> QuerySet[JournalEntry, Any]:
    requests = JournalEntry.objects.filter(cluster_id=cluster_id, kind=RequestAnswered.kind, seq__gt=after)
    of_people = requests.exclude(actor__startswith=SYSTEM)
    writes = of_people.alias(verb=Cast(KT("data__verb"), TextField())).filter(verb__in=WRITE_VERBS)
    return writes.order_by("-seq").values_list("data")[:REQUESTS_MAX]


def student_writes_to(view: ClusterView, resource: str) -> Iterator[Write]:
    """Yield the student's writes to a resource up to `view`, oldest first."""
    rows = _student_writes(view.cluster.pk).filter(resource=resource, revision__lte=view.cluster.revision)
    return _read(view.cluster.pk, list(rows.order_by("revision")))


def has_client_write(cluster: Cluster, revision: int) -> bool:
    """Whether the student or an instructor wrote an object after `revision`."""
    return Revision.objects.filter(OF_CLIENTS, cluster=cluster, revision__gt=revision).exists()


def _student_writes(cluster_id: int) -> QuerySet[Revision]:
    return Revision.objects.filter(OF_CLIENTS, cluster_id=cluster_id).exclude(cause=BY_INSTRUCTOR)


@prepared
def _first_student_write(cluster_id: int, after: int) -> QuerySet[Revision, tuple[int | None]]:
    return _student_writes(cluster_id).filter(revision__gt=after).order_by("revision").values_list("revision")[:1]


def _revisions(view: ClusterView) -> QuerySet[Revision]:
    rows = Revision.objects.filter(cluster_id=view.cluster.pk, revision__isnull=False).exclude(key="")
    if view.is_past:
        rows = rows.filter(revision__lte=view.cluster.revision)
    return rows.exclude(resource__in=CHATTER).order_by("revision")


def _read(cluster_id: int, rows: list[Revision]) -> Iterator[Write]:
    values = {row.revision: orjson.loads(row.value) for row in rows if row.value is not None}
    older = [row.prev_revision for row in rows if row.prev_revision and row.prev_revision not in values]
    for start in range(0, len(older), BATCH):
        batch = older[start : start + BATCH]
        earlier = Revision.objects.filter(cluster_id=cluster_id, revision__in=batch).values_list("revision", "value")
        values |= {revision: orjson.loads(value) for revision, value in earlier if value is not None}
    for row in rows:
        old, new = values.get(row.prev_revision), values.get(row.revision)
        is_known = old is not None or row.version == 1  # compaction may have removed the earlier version
        if row.revision is not None and is_known:
            yield Write(row.revision, row.time, row.resource, row.actor, row.cause, old, new)


def _is_attributed_by_time(override: Override) -> bool:
    """After a repair, components catch up on the student's own writes, so no cause points to the instructor."""
    return override.causes_writes and not override.is_outage


def _before(view: ClusterView, override: Override) -> Objects:
    return RetainedObjects(server_of(view.cluster.pk).cache, revision_at(view.cluster, override.time - INSTANT))


def _is_its_node(row: Revision, override: Override) -> bool:
    return row.resource == "nodes" and row.key.endswith(f"/{_node_of(override)}")


def _node_of(override: Override) -> str:
    return max(places_of(override.effect), default="").rpartition("/")[2]
