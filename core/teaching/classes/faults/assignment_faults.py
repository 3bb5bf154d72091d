"""Applies a fault to all clusters of an assignment, and to those of students who start later.

Staff do not pass through the guards that keep a student from the fault buttons.
"""

from collections.abc import Iterator
from dataclasses import asdict, dataclass, replace
from secrets import token_hex

from django.db.models import Count, QuerySet

from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secrecy import INTERNALS
from core.journal.actors import TEACHER, author
from core.lib.impairments import ETCD
from core.lib.language import tr
from core.models import Assignment, AssignmentWork, Cluster, TimedFault
from core.simulator.engine.clock import WallClock
from core.simulator.engine.injection import dispatch, timed_faults
from core.simulator.faults import UnknownTarget
from core.teaching.classes.class_settings.course_lock import locked
from core.teaching.classes.faults.choices import NODE, FaultChoice
from core.teaching.classes.faults.outcomes import Outcome
from core.web.common.errors import REFUSALS, BadRequest

LATECOMERS_MAX = 7200  # seconds


@dataclass(frozen=True, slots=True)
class AssignmentFault:
    """An entry of `Assignment.faults`.

    duration        virtual seconds in each cluster; None if it lasts until an instructor ends it
    pending_until   the wall-clock time until which a new cluster gets it too
    """

    key: str
    verb: str
    target: str
    rate: int
    duration: float | None
    is_hidden: bool
    pending_until: float

    @property
    def choice(self) -> FaultChoice:
        """What the instructor chose from the list."""
        return FaultChoice(self.verb, self.target, self.rate)


@dataclass(frozen=True, slots=True)
class FaultStatus:
    """A fault that is active in `clusters` clusters, or that latecomers get for another `pending` seconds."""

    fault: AssignmentFault
    clusters: int
    pending: float


def check(assignment: Assignment, choice: FaultChoice, *, is_hidden: bool, latecomers: int) -> None:
    """Raise BadRequest unless `apply_choice` can take these options."""
    if latecomers > LATECOMERS_MAX:
        raise BadRequest(tr("a fault can wait for latecomers for at most two hours"))
    if latecomers and assignment.kind == "exam":
        raise BadRequest(tr("in an exam, a fault cannot wait for latecomers"))
    if is_hidden and choice.target.startswith(ETCD):
        raise BadRequest(tr("a fault of an etcd member cannot be hidden, because the diagram shows its state"))


def apply_choice(
    assignment: Assignment, choice: FaultChoice, duration: float | None, *, is_hidden: bool, latecomers: int
) -> Outcome:
    """Apply a fault from the list now, and to the clusters that start in the next `latecomers` seconds."""
    pending_until = WallClock().wall() + latecomers if latecomers else 0.0
    fault = AssignmentFault(token_hex(8), choice.verb, choice.target, choice.rate, duration, is_hidden, pending_until)
    with locked(assignment.course):
        assignment.refresh_from_db(fields=["faults"])
        _store(assignment, [*(status.fault for status in statuses(assignment)), fault])
    outcome = Outcome()
    for cluster in clusters_of(assignment):
        outcome.add(_inject(cluster, fault))
    return outcome


def apply_verb(assignment: Assignment, verb: str, target: str, peer: str) -> Outcome:
    """Apply any fault verb once. A node's name needs no `node/`."""
    outcome = Outcome()
    for cluster in clusters_of(assignment):
        nodes = set(cluster.components.filter(kind=NODE).values_list("node", flat=True))
        ends = [f"{NODE}/{word}" if word in nodes else word for word in (target, *peer.split())]
        try:
            dispatch.do(cluster, verb, *ends, by=author(cluster, TEACHER), is_brief=INTERNALS in hidden_in(cluster.pk))
        except UnknownTarget:
            outcome.add(timed_faults.NO_TARGET)
        except REFUSALS as error:
            outcome.add(str(error))
        else:
            outcome.add("")
    return outcome


def apply_pending(work: AssignmentWork) -> None:
    """Give a latecomer's new cluster the faults that wait for it."""
    assignment = Assignment.objects.only("faults").get(pk=work.classroom_id)
    pending = [fault for fault in _stored(assignment) if fault.pending_until > WallClock().wall()]
    for fault in pending:
        for cluster in Cluster.objects.filter(student=work):
            _inject(cluster, fault)


def withdraw(assignment: Assignment, key: str) -> None:
    """Keep a fault from further latecomers."""
    with locked(assignment.course):
        assignment.refresh_from_db(fields=["faults"])
        faults = [replace(fault, pending_until=0.0) if fault.key == key else fault for fault in _stored(assignment)]
        _store(assignment, faults)


def end(assignment: Assignment, key: str) -> None:
    """Withdraw a fault, and end it in all clusters."""
    withdraw(assignment, key)
    for row in _active(assignment).filter(key=key).select_related("cluster"):
        timed_faults.end(row.cluster, row, WallClock().now)


def statuses(assignment: Assignment) -> list[FaultStatus]:
    """Return the faults that are active somewhere, or that wait for latecomers."""
    if not assignment.faults:
        return []
    active = dict(_active(assignment).order_by().values_list("key").annotate(Count("pk")))
    now = WallClock().wall()
    found = (
        FaultStatus(each, active.get(each.key, 0), max(0, each.pending_until - now)) for each in _stored(assignment)
    )
    return [status for status in found if status.clusters or status.pending]


def clusters_of(assignment: Assignment) -> QuerySet[Cluster]:
    """Return the current cluster of each student who has started."""
    return Cluster.objects.filter(student__classroom=assignment).order_by("pk")


def _inject(cluster: Cluster, fault: AssignmentFault) -> str:
    """Return why the cluster was skipped, or an empty string. The duration passes only while its clock runs."""
    now = WallClock().now
    row = cluster.timed_faults.filter(key=fault.key).first()  # of a student who started just now
    if row is None:
        row = fault.choice.timed_fault(cluster, fault.key, now(cluster), fault.duration, is_hidden=fault.is_hidden)
        timed_faults.schedule(row, now)
    timed_faults.start(cluster, row, now)
    row.refresh_from_db()
    return row.refusal


def _active(assignment: Assignment) -> QuerySet[TimedFault]:
    return TimedFault.objects.filter(cluster__student__classroom=assignment, state=TimedFault.State.ACTIVE)


def _stored(assignment: Assignment) -> Iterator[AssignmentFault]:
    return (AssignmentFault(**stored) for stored in assignment.faults)


def _store(assignment: Assignment, faults: list[AssignmentFault]) -> None:
    assignment.faults = list(map(asdict, faults))
    assignment.save(update_fields=["faults"])
