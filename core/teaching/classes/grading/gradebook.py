"""The grades of a class: a row for each student and a column for each assignment, read with three queries."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import compress
from math import inf
from statistics import fmean

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, Course, Enrollment
from core.models.fields import load_json
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import names
from core.teaching.classes.grading.grades import Grade, Work, collected, grade_of, history_of, minutes_late
from core.teaching.runs.activities import activities
from core.teaching.runs.policy import MINUTE, policy_in

NO_WORK = Work()
DEFAULT_MINUTES = 30  # of work without an estimate, such as an empty cluster
JSON_COLUMNS = ("submissions", "point_history")


@dataclass(frozen=True, slots=True)
class Column:
    """An assignment. `maximum` is for students who have no score of their own."""

    assignment: Assignment
    title: str
    maximum: float
    minutes: int = DEFAULT_MINUTES

    @property
    def kind(self) -> str:
        """The marked label of the kind of activity."""
        lab = assignments.lab_of(self.assignment) if self.assignment.kind == "drill" else None
        if lab and lab.drill and lab.drill.is_task:
            return marked("Hands-on task")
        return activities()[self.assignment.kind].label

    def maximum_of(self, grade: Grade) -> float:
        """Return the points that this student could earn. They can depend on the seed, or on the lab's edition."""
        return self.maximum if grade.work.maximum is None else grade.work.maximum


@dataclass(frozen=True, slots=True)
class Row:
    """A student, with one grade for each column, and the sums of the earned and of the maximum points."""

    enrollment: Enrollment
    grades: Sequence[Grade]
    points: float
    maximum: float


@dataclass(frozen=True, slots=True)
class Average:
    """The mean of a number of grades, or None if there are none."""

    points: float | None
    grades: int


@dataclass(frozen=True, slots=True)
class Gradebook:
    """The columns are ordered by due date, and the rows by name."""

    course: Course
    columns: Sequence[Column]
    rows: Sequence[Row]


def average(points: Iterable[float | None]) -> Average:
    """Return the average of the values that are not None."""
    given = [each for each in points if each is not None]
    return Average(fmean(given) if given else None, len(given))


def columns_of(course: Course) -> list[Column]:
    """Return the assignments of the class, with titles in the reader's language."""
    choices = ((assignment, assignments.choice_of(assignment)) for assignment in assignments.in_order(course))
    return [
        Column(assignment, choice.title, choice.maximum, choice.minutes or DEFAULT_MINUTES)
        for assignment, choice in choices
    ]


def enrollments_of(course: Course) -> list[Enrollment]:
    """Return the people of the class, by name and then by student ID."""
    return sorted(course.enrollments.all(), key=lambda each: (names.sort_key(each.name), each.student_id, each.pk))


def read(course: Course, now: float, only: Enrollment | None = None) -> Gradebook:
    """Return the gradebook of the class, or one that has the row of `only` one person."""
    columns = columns_of(course)
    stored = only.students.all() if only else AssignmentWork.objects.filter(classroom__course=course)
    works = _works_in(stored)
    is_counted = [_is_in_sums(column.assignment, course, now) for column in columns]
    by_id = {column.assignment.pk: column.assignment for column in columns}
    rows = []
    for enrollment in [only] if only else enrollments_of(course):
        own = works[enrollment.pk]
        grades = [grade_in(own.get(key, NO_WORK), assignment, now) for key, assignment in by_id.items()]
        pairs = list(compress(zip(columns, grades, strict=True), is_counted))
        maximum = sum(column.maximum_of(grade) for column, grade in pairs if not grade.work.is_excused)
        rows.append(Row(enrollment, grades, sum(grade.points or 0 for _, grade in pairs), maximum))
    return Gradebook(course, columns, rows)


def _is_in_sums(assignment: Assignment, course: Course, now: float) -> bool:
    return not assignment.is_practice and (not course.is_weighted or (assignment.opens or 0) <= now)


def _works_in(stored: QuerySet[AssignmentWork]) -> dict[int, dict[int, Work]]:
    """Return the work by the IDs of its person and assignment. The fields' own JSON decoder is too slow for a class."""
    columns = [Cast(name, TextField()) if name in JSON_COLUMNS else name for name in Work._fields]
    indexes = [Work._fields.index(name) for name in JSON_COLUMNS]
    works: dict[int, dict[int, Work]] = defaultdict(dict)
    for person, assignment, *values in stored.values_list("enrollment", "classroom", *columns):
        for index in indexes:
            values[index] = load_json(values[index])
        works[person][assignment] = Work._make(values)
    return works


def grade_in(work: Work, assignment: Assignment, now: float) -> Grade:
    """Return the grade that counts. Every page and export reads it here."""
    return grade_of(counted(work, assignment, now), assignment.due, now)


def is_due_or_finished(grade: Grade, assignment: Assignment, now: float) -> bool:
    """Return whether the student has finished the work, or should have. The end of the class is a deadline too."""
    work = grade.work
    if work.submissions or work.override is not None:
        return True
    if assignment.kind == "exam" and work.joined is not None:  # it is running, or waiting for its checks
        return False
    if assignment.closed is not None and (assignment.opens or 0) > assignment.closed and work.extension is None:
        return False
    deadline = _regular_deadline(assignment)
    return deadline is not None and minutes_late(now, work.deadline(deadline)) > 0


def _regular_deadline(assignment: Assignment) -> float | None:
    deadline, ended = assignment.due or assignment.closes, assignment.closed
    return deadline if ended is None else min(deadline or ended, ended - MINUTE)


def _is_reopened(work: Work, assignment: Assignment, now: float) -> bool:
    """Return whether an extension is running, and the student has not handed in since, or before with full points."""
    if work.extension is None or work.extension == work.used_extension:
        return False
    is_complete = bool(work.submissions) and 0 < (work.maximum or 0) <= work.points
    is_later = work.extension > (_regular_deadline(assignment) or inf)
    return is_later and not is_complete and not minutes_late(now, work.deadline(work.extension))


def counted(work: Work, assignment: Assignment, now: float) -> Work:
    """Return the work with the history of its points.

    Homework that is over is marked as handed in. An extension takes back every earlier hand-in, but none of the points.
    """
    if assignment.kind == "exam" or work.joined is None:
        return work
    if work.points and not work.point_history:
        work = work._replace(point_history=history_of(work))
    if _is_reopened(work, assignment, now):
        return work._replace(submissions=())
    if assignment.closes is None and assignment.closed is None:  # saves building a policy for each cell
        return work
    policy = policy_in(assignment, work)
    is_over = policy.is_closed(now) if policy.is_graded else assignment.closed is not None and work.points > 0
    return collected(work) if is_over else work


def submissions_of(work: AssignmentWork, now: float) -> list[dict[str, float]]:
    """Return the hand-ins of one student, oldest first."""
    return list(counted(Work.of(work), work.classroom, now).submissions)
