"""Adds, changes and deletes the assignments of a class, and grants extensions."""

from dataclasses import asdict, dataclass, fields, replace
from typing import Any

from django.db.models import F, QuerySet

from core.lib.language import tr
from core.models import Assignment, AssignmentWork, Course, Enrollment, Exam, Week
from core.models.changes import announce_change
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop.control import pause, resume
from core.teaching.classes.assigning import pinning
from core.teaching.classes.assigning.pauses import with_pause
from core.teaching.classes.class_settings import courses
from core.teaching.classes.student_work import runs
from core.teaching.exams import timing
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.activities import Choice, activities
from core.teaching.runs.waivers import request_for_class
from core.web.common.errors import BadRequest

ASSIGNMENTS_MAX = 200
ATTEMPTS_MAX = 100


@dataclass(frozen=True, slots=True)
class Schedule:
    """What an instructor can change about an assignment. Dates are wall-clock seconds. Raises BadRequest."""

    title: str = ""
    opens: float | None = None
    due: float | None = None
    closes: float | None = None
    debriefs_open: float | None = None
    attempts: int = 1
    answer_attempts: int | None = None
    refuses_preparation: bool = False

    def __post_init__(self) -> None:
        if self.opens is not None and self.due is not None and self.due < self.opens:
            raise BadRequest(tr("the due date must not be before the opening date"))
        if self.closes is not None and self.closes < (self.due or self.opens or 0):
            raise BadRequest(tr("the closing date must not be before the opening date or the due date"))
        if not all(count is None or 1 <= count <= ATTEMPTS_MAX for count in (self.attempts, self.answer_attempts)):
            raise BadRequest(tr("the number of attempts must be from 1 to {most}", most=ATTEMPTS_MAX))


def in_order(course: Course) -> QuerySet[Assignment]:
    """Return the assignments by due date. Those without one come last."""
    return course.assignments.order_by(F("due").asc(nulls_last=True), "pk")


def choice_of(assignment: Assignment) -> Choice:
    """Return the title and the maximum points, also if the activity no longer exists."""
    choice = activities()[assignment.kind].assigned_choice(assignment) or Choice(assignment.lab, assignment.lab, 0)
    return replace(choice, title=assignment.title or choice.title, maximum=assignment.pinned_maximum or choice.maximum)


def lab_of(assignment: Assignment) -> Lab | None:
    """Return the lab that all students of the assignment work through, or None if it has none or the lab is gone."""
    try:
        return activities()[assignment.kind].assigned_lab(assignment)
    except UnknownLab:
        return None


def add(course: Course, kind: str, name: str, schedule: Schedule) -> Assignment:
    """Add an assignment, unless the class has an identical one. The first becomes current. Raises BadRequest."""
    edition = pinning.current_edition(kind, name)
    with courses.locked(course) as row:
        values = {"kind": kind, "lab": name, **asdict(schedule)}
        if same := row.assignments.filter(**values).first():
            return same
        if row.assignments.count() >= ASSIGNMENTS_MAX:
            raise BadRequest(tr("a class can have at most {most} assignments", most=ASSIGNMENTS_MAX))
        is_exam = kind == "exam"
        draw = Assignment.Draw.TAUGHT if is_exam else Assignment.Draw.STUDENT
        assignment = row.assignments.create(
            **values,
            assigned=WallClock().wall(),
            edition=edition,
            draw=draw,
            holds_debriefs=is_exam,
            is_practice=is_exam,
        )
        request_for_class(row, edition)
        if row.current_id is None:
            row.current = assignment
            row.save(update_fields=["current"])
    return assignment


def schedule_of(assignment: Assignment) -> Schedule:
    """Return the stored title, dates and attempts."""
    return Schedule(**{each.name: getattr(assignment, each.name) for each in fields(Schedule)})


def dates_of(source: Week | Assignment | Schedule) -> dict[str, Any]:
    """Return the dates that a week shares with its assignments, by field name."""
    return {"opens": source.opens, "due": source.due, "closes": source.closes}


def reschedule(assignment: Assignment, schedule: Schedule) -> None:
    """Change the title, the dates and the attempts. Lateness is computed on display, so it follows the new due date."""
    Assignment.objects.filter(pk=assignment.pk).update(**asdict(schedule))


def extend(assignment: Assignment, enrollment: Enrollment, due: float | None) -> None:
    """Give one student a later due date, or with None take it back. Raises BadRequest."""
    regular = assignment.due or assignment.closes or assignment.closed
    if due is not None and (regular is None or due <= regular):
        raise BadRequest(tr("an extension must end after the assignment’s due date"))
    AssignmentWork.objects.filter(pk=runs.work_in(assignment, enrollment).pk).update(extension=due)


def freeze(assignment: Assignment, *, frozen: bool) -> None:
    """Pause or resume the clocks and exam timers of all students in the assignment."""
    assignment.frozen = frozen
    assignment.pauses = with_pause(assignment.pauses, WallClock().wall(), is_paused=frozen)
    assignment.save(update_fields=["frozen", "pauses"])
    is_paused = frozen and assignment.closed is None
    timing.set_paused(Exam.objects.filter(student__classroom=assignment), is_paused=is_paused)
    announce_change(assignment)
    activity = activities()[assignment.kind]
    for work in assignment.students.all():
        if not (frozen or activity.resumes_with_class(work)):
            continue
        for cluster in work.clusters():
            (pause if frozen else resume)(cluster)


def delete(assignment: Assignment) -> None:
    """Delete an assignment with its runs and grades. If it is the current one, the first of the others takes its place."""
    runs.delete_all(assignment)
    with courses.locked(assignment.course) as row:
        others = in_order(row).exclude(pk=assignment.pk)
        Course.objects.filter(pk=row.pk, current=assignment).update(current=others.first(), acts=F("acts") + 1)
        assignment.delete()
