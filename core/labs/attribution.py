"""Who changed a lab's cluster: the student, the teacher or a component. `teacher_faults.py` has the rules."""

from math import inf

from django.db.models import QuerySet

from core.apiserver.store.retained import RetainedObjects
from core.dashboard.access.visitor import TEACHER
from core.engine.history.past import revision_at
from core.engine.lifecycle.servers import server_of
from core.journal.events import ComponentTurned, Intervened
from core.journal.reading import of_kinds
from core.kube.objects import Obj
from core.labs.teacher_faults import Override, TeacherFaults
from core.models import Cluster, Revision
from core.models.prepared import prepared
from core.readmodel.cluster_view import ClusterView, Objects

SYSTEM = "system:"  # the prefix of every component's user name
INSTANT = 1e-4  # virtual seconds
FAULT_KINDS = (Intervened.kind, ComponentTurned.kind)


def teacher_faults(moment: ClusterView) -> TeacherFaults:
    """Read the teacher's faults up to `moment`, and when the student next wrote after each."""
    cluster = moment.cluster
    entries = of_kinds(cluster.pk, 0, FAULT_KINDS)
    found = TeacherFaults.of(entry for entry in entries if not moment.is_past or entry.seq <= cluster.journal_seq)
    writes = _student_writes(cluster.pk).order_by("revision").values_list("time", flat=True)
    for override in found.overrides:
        if override.causes_writes:
            written = writes.filter(time__gt=override.time, time__lte=moment.now).first()
            override.acted = min(override.acted, written or inf)
    return found


def has_acted(cluster: Cluster, revision: int, seq: int) -> bool:
    """Whether the student wrote an object after `revision`, or injected a fault after the journal entry `seq`."""
    faults = of_kinds(cluster.pk, seq, (Intervened.kind,))
    has_injected = any(entry.event.by != TEACHER for entry in faults)
    return has_injected or bool(_first_student_write(cluster.pk, revision))


def _student_writes(cluster_id: int) -> QuerySet[Revision]:
    return Revision.objects.filter(cluster_id=cluster_id).exclude(actor__startswith=SYSTEM)


@prepared
def _first_student_write(cluster_id: int, after: int) -> QuerySet[Revision, tuple[int | None]]:
    return _student_writes(cluster_id).filter(revision__gt=after).order_by("revision").values_list("revision")[:1]


def is_teachers_write(row: Revision, teacher: TeacherFaults, *, is_invariant: bool) -> bool:
    """Whether a component wrote this in reaction to a teacher's fault."""
    if not teacher.overrides or not row.actor.startswith(SYSTEM):
        return False
    if is_invariant:
        return teacher.excuses_write(row.time)
    return any(
        each.time <= row.time <= each.end_time and (row.time <= each.acted or _is_its_node(row, each))
        for each in teacher.overrides
        if each.causes_writes
    )


def objects(moment: ClusterView, teacher: TeacherFaults, resource: str) -> list[Obj]:
    """Return the objects of a resource, without the components' reaction to the teacher's faults that still last."""
    lasting = [each for each in teacher.active.values() if each.causes_writes]
    unanswered = [each for each in lasting if each.acted == inf]
    found = (_before(moment, unanswered[0]) if unanswered else moment.objects).all(resource)
    for override in lasting if resource == "nodes" else ():
        name = _node_of(override)
        if old := _before(moment, override).get("nodes", "", name):
            found = [node | {"status": old["status"]} if node["metadata"]["name"] == name else node for node in found]
    return found


def _before(moment: ClusterView, override: Override) -> Objects:
    return RetainedObjects(server_of(moment.cluster.pk).cache, revision_at(moment.cluster, override.time - INSTANT))


def _is_its_node(row: Revision, override: Override) -> bool:
    return row.resource == "nodes" and row.key.endswith(f"/{_node_of(override)}")


def _node_of(override: Override) -> str:
    return override.key.rpartition("/")[2]
