"""A name that is new at the time of an exam needs an instructor's approval to start it.

Otherwise, a student could read the tasks under a second name, and then start again with a new timer.
"""

from collections.abc import Collection

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, Course, Enrollment
from core.models.turns import turn
from core.teaching.runs.policy import policy_in

LEAD_SECONDS = 24 * 3600  # before an exam opens, in which a name is already new
NEEDS_APPROVAL = marked("your name is new in this class, so your instructor must approve it before you start the exam")


def is_new(enrollment: Enrollment, assignment: Assignment) -> bool:
    """Return whether the person needs approval to start the assignment for the first time."""
    joined = enrollment.unapproved_since
    return assignment.kind == "exam" and joined is not None and joined > _new_from(assignment)


def _new_from(exam: Assignment) -> float:
    """In a class that is younger than the lead time, every name is recent. Those from before the exam then pass."""
    start = max(exam.opens or 0, exam.assigned) - LEAD_SECONDS
    return start if exam.course.opened < start else exam.assigned


def awaiting_approval(course: Course, now: float) -> list[Enrollment]:
    """Return the people who cannot start an exam that is open or opens later, in the order in which they joined."""
    exams = list(course.assignments.filter(kind="exam"))
    if not exams:
        return []
    people = course.enrollments.filter(unapproved_since__gt=min(map(_new_from, exams)))
    return [
        person
        for person in people.order_by("unapproved_since", "pk").prefetch_related("students")
        if any(_is_held_back(person, exam, now) for exam in exams)
    ]


def _is_held_back(person: Enrollment, exam: Assignment, now: float) -> bool:
    work = next((each for each in person.students.all() if each.classroom_id == exam.pk), AssignmentWork())
    return is_new(person, exam) and work.joined is None and not policy_in(exam, work).is_closed(now)


def approve(course: Course, enrollment_ids: Collection[int]) -> None:
    """Let these people start every exam of the class."""
    with turn():
        course.enrollments.filter(pk__in=enrollment_ids).update(unapproved_since=None)
