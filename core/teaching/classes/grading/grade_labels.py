"""Formats grades for pages, in the reader's language and the class's time zone."""

from dataclasses import dataclass, field

from django.urls import reverse
from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from core.lib.language import tr
from core.lib.language.speech import decimal
from core.models import Enrollment, Exam
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.enrollment import new_names
from core.teaching.classes.grading import gradebook
from core.teaching.classes.grading.gradebook import Column, Gradebook, Row
from core.teaching.classes.grading.grades import Grade, Status
from core.teaching.classes.grading.week_grades import Unit, UnitGrade
from core.teaching.classes.student_work import runs
from core.teaching.runs.policy import Policy, policy_in

TONES = {Status.ON_TIME: "tone-ok", Status.LATE: "tone-wait", Status.OVERDUE: "tone-bad"}


def short_span(minutes: int) -> str:
    """Return `45 min`, `5 h` or `3 d`, rounded down."""
    if minutes < 120:
        return f"{minutes} min"
    return f"{minutes // 60} h" if minutes < 48 * 60 else f"{minutes // (24 * 60)} d"


@dataclass(frozen=True, slots=True)
class WorkLabels:
    """One assignment of one student. The dates are text, and empty if they do not apply."""

    column: Column
    grade: Grade
    maximum: float
    is_open: bool
    opens: str
    due: str
    handed_in: str
    extension_field: str
    policy: Policy = field(default_factory=Policy)
    is_closed: bool = False
    closes: str = ""
    debriefs_open: str = ""
    is_reopened: bool = False
    is_new_name: bool = False

    @property
    def is_pending(self) -> bool:
        """Whether the student has work left. A reopened exam has a grade, but its timer is running."""
        return self.grade.is_pending or self.is_reopened or self.has_granted_attempt

    @property
    def awaits_approval(self) -> bool:
        """Whether the student can start this exam only after the instructor has approved the name."""
        return self.is_new_name and self.grade.work.joined is None and not self.is_closed

    @property
    def has_granted_attempt(self) -> bool:
        """Whether the instructor has given this student another attempt, which has not started."""
        work = self.grade.work
        return self.can_retry and work.attempt < work.granted_attempts and not work.is_excused

    @property
    def can_retry(self) -> bool:
        """Whether the list offers another attempt."""
        work = self.grade.work
        return work.joined is not None and work.attempt < self.policy.attempts and not self.is_closed

    @property
    def tone(self) -> str:
        """The CSS class of the status."""
        return TONES.get(self.grade.status, "mute")

    @property
    def late(self) -> str:
        """How late the work was handed in, or an empty string."""
        return short_span(self.grade.minutes_late) if self.grade.minutes_late else ""

    @property
    def on_time(self) -> str:
        """The points of late work that were earned by the due date, or an empty string."""
        points = self.grade.points_on_time
        return tr("{points} on time", points=decimal(f"{round(points, 2):g}")) if self.late and points else ""

    @property
    def can_hand_in(self) -> bool:
        """Whether the list offers to hand in. An exam ends on its own page, which asks first."""
        is_due = not self.grade.is_handed_in
        return is_due and self.grade.work.joined is not None and self.column.assignment.kind != "exam"

    @property
    def is_extended(self) -> bool:
        """Whether the student's due date is later than that of the class."""
        return self.grade.due != self.column.assignment.due


def work_of(enrollment: Enrollment) -> list[WorkLabels]:
    """Return every assignment of the person's class, in the order of the gradebook."""
    now = WallClock().wall()
    book = gradebook.read(enrollment.course, now, only=enrollment)
    running = Exam.objects.filter(student__enrollment=enrollment, ended=None)
    reopened = set(running.exclude(first_ended=None).values_list("student", flat=True))
    return [
        _labels(column, grade, enrollment, now, is_reopened=grade.work.pk in reopened)
        for column, grade in zip(book.columns, book.rows[0].grades, strict=True)
    ]


def _labels(column: Column, grade: Grade, enrollment: Enrollment, now: float, *, is_reopened: bool) -> WorkLabels:
    zone = enrollment.course.time_zone
    policy = policy_in(column.assignment, grade.work)
    return WorkLabels(
        column,
        grade,
        column.maximum_of(grade),
        is_open=runs.is_open(column.assignment, now),
        opens=dates.as_text(column.assignment.opens, zone),
        due=dates.as_text(grade.due, zone),
        handed_in=dates.as_text(grade.handed_in, zone) if grade.is_handed_in else "",
        extension_field=dates.as_field(grade.work.extension, zone),
        policy=policy,
        is_reopened=is_reopened,
        is_new_name=new_names.is_new(enrollment, column.assignment),
        is_closed=policy.is_closed(now),
        closes=dates.as_text(policy.closes and policy.closes - 1, zone),  # the last minute that counts
        debriefs_open=dates.as_text(policy.debriefs_open, zone) if policy.holds_debrief(now) else "",
    )


class Cells:
    """Writes the cells of the gradebook as HTML. A template would take seconds for 6,000 of them."""

    def __init__(self, book: Gradebook) -> None:
        self._book = book
        self._run_url = reverse("student-run", args=[book.course.code, 0]).removesuffix("0/")
        self._students_url = reverse("students", args=[book.course.code])
        self._week_late = escape(tr("late"))
        self._decimal_mark = decimal(".")
        self._statuses = {status: escape(tr(status.value)) for status in Status}
        self._late = escape(tr("{span} late", span="{}"))
        self._on_time = escape(tr("{points} on time", points="{}"))
        self._review = escape(tr("needs review"))
        self._not_due = escape(tr("not due"))
        self._extended = escape(tr("extended"))

    def of_row(self, row: Row, units: list[Unit], grades: list[UnitGrade]) -> SafeString:
        """Return a student's cell for each unit. The cells contain only numbers and the escaped texts above."""
        cells = [
            self._week_cell(row, unit, grade)
            if unit.week
            else self._cell(row, unit.column, row.grades[min(unit.columns)], grade.points)
            for unit, grade in zip(units, grades, strict=True)
        ]
        return mark_safe("".join(cells))

    def _week_cell(self, row: Row, unit: Unit, grade: UnitGrade) -> str:
        note = ""
        if any(each.needs_review for each in grade.grades):
            note = f'<small class="tone-bad">{self._review}</small>'
        elif grade.is_excused or grade.is_manual:
            note = f"<small>{self._statuses[Status.EXCUSED if grade.is_excused else Status.GRADED]}</small>"
        elif grade.points_on_time < (grade.points or 0):
            note = f'<small class="tone-wait">{self._week_late}</small>'
        elif (grade.extension or 0) > (unit.source.due or unit.source.closes or 0):
            note = f"<small>{self._extended}</small>"
        elif grade.points is not None and not grade.counts:
            note = f"<small>{self._not_due}</small>"
        points = "–" if grade.percent is None else f"{int(grade.percent + 0.5)}%"  # half up, as in templates
        url = f"{self._students_url}{row.enrollment.pk}/weeks/{unit.source.pk}/"
        return f'<td class="week"><a href="{url}">{points}</a>{note}</td>'

    def _cell(self, row: Row, column: Column, grade: Grade, result: float | None) -> str:
        notes = []
        if grade.minutes_late:
            notes.append(f'<small class="tone-wait">{self._late.format(short_span(grade.minutes_late))}</small>')
            if grade.points_on_time:
                notes.append(f"<small>{self._on_time.format(self._number(grade.points_on_time))}</small>")
        elif grade.status in (Status.STARTED, Status.OVERDUE, Status.GRADED, Status.EXCUSED):
            notes.append(f'<small class="{TONES.get(grade.status, "")}">{self._statuses[grade.status]}</small>')
        if grade.due != column.assignment.due:
            notes.append(f"<small>{self._extended}</small>")
        if grade.needs_review:
            url = reverse("grade", args=[self._book.course.code, row.enrollment.pk, column.assignment.pk])
            notes.append(f'<small><a class="tone-bad" href="{url}">{self._review}</a></small>')
        points = "–" if result is None else self._number(result)
        if grade.work.joined is None:
            return f"<td>{points}{''.join(notes)}</td>"
        spent = short_span(round((grade.seconds or 0) / 60))
        return f'<td><a href="{self._run_url}{grade.work.pk}/">{points}</a> <span>{spent}</span>{"".join(notes)}</td>'

    def _number(self, value: float) -> str:
        return f"{round(value, 2):g}".replace(".", self._decimal_mark)
