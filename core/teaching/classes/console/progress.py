"""How far each student is, and who needs help. The number of queries does not depend on the size of the class."""

from collections import defaultdict
from collections.abc import Mapping
from math import inf
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet, TextField
from django.db.models.functions import Cast

from core.models import Assignment, AssignmentWork, Component, EtcdMember, State
from core.models.fields import load_json
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning.pauses import unpaused_seconds
from core.teaching.classes.console.cluster_health import Health, health_of
from core.teaching.classes.grading.gradebook import counted, grade_in
from core.teaching.classes.grading.grades import Work
from core.teaching.classes.watching.failures import Failures, failures_in
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.records import counts_as_supplied, has_passed

STUCK = 240.0  # wall seconds at one step after which a student may want help
AWAY = 60.0  # wall seconds without a request
NEEDS_HELP = 2  # a `Progress.need` from which the console marks the student
FAILURES_PER_NEED = 2  # commands that have failed at this step, within the last `STUCK` seconds


class Seat(NamedTuple):
    """A student who has a cluster. `step`, `moved` and `records` come from its lab run, if it has one."""

    work_id: int
    enrollment: int
    name: str
    roster_id: str
    joined: float | None
    seen: float
    submissions: list[Any]
    points: float | None
    maximum: float | None
    cluster: int
    asleep: float | None
    step: int | None
    moved: float | None
    records: dict[str, Any]
    note: str = ""
    help_requested: float | None = None


class Row(NamedTuple):
    """What the console shows about a student, apart from the time.

    place    the number of the step, from 1; there are `steps`, or 0 if the assignment has no single lab
    parts    the name and state of each etcd member and node, and of each other component that is not running
    """

    code: str
    work_id: int
    enrollment: int
    cluster: int
    name: str
    roster_id: str
    place: int
    steps: int
    title: str
    passed: int
    supplied: int
    tries: int
    hints: int
    points: float | None
    maximum: float | None
    parts: tuple[tuple[str, str], ...]
    has_handed_in: bool
    is_away: bool
    is_stuck: bool
    is_asleep: bool
    is_projected: bool
    note: str = ""
    asks_for_help: bool = False
    health: Health = Health()
    failed_command: str = ""


class Progress(NamedTuple):
    """`since` is the wall seconds at this step. `need` grows with that time, attempts, hints and failed commands."""

    row: Row
    since: float
    need: float


def seats_of(assignment: Assignment) -> list[Seat]:
    """Return the students who have a cluster, by name."""
    now = WallClock().wall()
    return [_seat(assignment, row, now) for row in _seats(assignment.pk)]


def _seat(assignment: Assignment, row: tuple[Any, ...], now: float) -> Seat:
    enrollment, name, roster_id, seen, cluster, asleep, step, moved, records, help_requested, *fields = row
    work = counted(Work._make(fields), assignment, now)
    person = work.pk, enrollment, name, roster_id, work.joined, seen
    grade = grade_in(work, assignment, now)
    score = work.submissions, grade.points if grade.note else work.points, work.maximum
    run = step, moved, load_json(records or "{}")
    return Seat(*person, *score, cluster, asleep, *run, grade.note, None if assignment.closed else help_requested)


def progress_of(
    assignment: Assignment, lab: Lab | None, seats: list[Seat], now: float, *, masks_commands: bool = True
) -> list[Progress]:
    """Return the progress of these students. Those who ask for help come first, and then those who may need it."""
    parts = defaultdict(list)
    components = sorted(_components(assignment.pk), key=lambda row: row[3] != "node")
    for cluster, name, state, *_ in (*_members(assignment.pk), *components):
        parts[cluster].append((name, state))
    cluster_ids = [seat.cluster for seat in seats]
    failures = failures_in(assignment, cluster_ids, now - STUCK, is_masked=masks_commands)
    found = (_progress(assignment, lab, seat, parts, failures[seat.cluster], now) for seat in seats)
    asked = {seat.work_id: seat.help_requested or inf for seat in seats}
    return sorted(found, key=lambda each: (asked[each.row.work_id], -each.need, each.row.name))


def _progress(
    assignment: Assignment, lab: Lab | None, seat: Seat, parts: Mapping[int, Any], failures: Failures, now: float
) -> Progress:
    place, records = seat.step or 0, seat.records
    step = lab.steps[min(place, len(lab.steps) - 1)] if lab else None
    record = records.get(step.id, {}) if step else {}
    tries, hints = record.get("tries", 0), record.get("hints", 0)
    reached = max(seat.moved or 0, seat.joined or now)
    since = unpaused_seconds(assignment.pauses, reached, now)
    is_away = now - seat.seen > AWAY
    need = failures.count_since(reached) / FAILURES_PER_NEED
    if lab:
        need += since / STUCK + tries / 3 + hints / 3
    if is_away or seat.submissions:
        need = 0.0
    row = Row(
        code=assignment.code,
        work_id=seat.work_id,
        enrollment=seat.enrollment,
        cluster=seat.cluster,
        name=seat.name,
        roster_id=seat.roster_id,
        place=place + 1,
        steps=len(lab.steps) if lab else 0,
        title=lab.translations.say(step.heading) if lab and step else "",
        passed=sum(map(has_passed, records.values())),
        supplied=sum(map(counts_as_supplied, records.values())),
        tries=tries,
        hints=hints,
        points=seat.points,
        maximum=seat.maximum,
        parts=tuple(parts[seat.cluster]),
        has_handed_in=bool(seat.submissions),
        is_away=is_away,
        is_stuck=need >= NEEDS_HELP,
        is_asleep=seat.asleep is not None,
        is_projected=seat.work_id == assignment.mirrored_id,
        note=seat.note,
        asks_for_help=seat.help_requested is not None,
        health=Health() if seat.asleep else health_of(seat.cluster),
        failed_command=failures.last_text,
    )
    return Progress(row, since, need)


@prepared
def _seats(assignment_id: int) -> QuerySet[AssignmentWork, Any]:
    person = "enrollment_id", "enrollment__name", "enrollment__student_id", "seen", "cluster_id", "cluster__asleep"
    run = "cluster__run__step", "cluster__run__moved", Cast("cluster__run__steps", TextField())  # for orjson
    works = AssignmentWork.objects.filter(classroom_id=assignment_id, cluster__isnull=False)
    return works.order_by("enrollment__name", "pk").values_list(*person, *run, "help_requested", *Work._fields)


@prepared
def _members(assignment_id: int) -> QuerySet[EtcdMember, Any]:
    members = EtcdMember.objects.filter(cluster__student__classroom=assignment_id)
    return members.order_by("node_id").values_list("cluster_id", "name", "state")


@prepared
def _components(assignment_id: int) -> QuerySet[Component, Any]:
    shown = Component.objects.filter(
        Q(kind="node") | ~Q(state=State.RUNNING), cluster__student__classroom=assignment_id
    )
    return shown.order_by("id").values_list("cluster_id", "target", "state", "kind")
