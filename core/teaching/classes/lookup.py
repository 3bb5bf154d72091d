"""Finds what a class code in a URL refers to. Open pages poll these views, so the queries are prepared."""

from contextlib import suppress

from django.db import DatabaseError
from django.db.models import QuerySet
from django.http import Http404, HttpRequest

from core.lib.language import tr
from core.models import Assignment, AssignmentWork, Course, Enrollment
from core.models.prepared import prepared
from core.models.refusals import NotWritable
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.class_settings import courses
from core.web.common.access import student_sessions

USE_PRECISION = 3600.0  # wall seconds, so that most reads need no write


def course_with(code: str) -> Course:
    """Return the class. Raises Http404."""
    course = courses.find(code)
    if course is None:
        raise Http404(tr(courses.UNKNOWN, code=code))
    for assignment in _assignment(course.current_id) if course.current_id else ():
        course.current = assignment
    return course


def course_to_edit(request: HttpRequest, code: str) -> Course:
    """Return the class. This counts as use, which postpones the class's expiry. Raises Http404."""
    course = course_to_read(code)
    if request.method == "POST":
        with turn():
            Course.objects.filter(pk=course.pk).update(edited=WallClock().wall())
    return course


def course_to_read(code: str) -> Course:
    """Return the class to a reader of its grades, which counts as use. Raises Http404."""
    course, now = course_with(code), WallClock().wall()
    if now - max(course.opened, course.edited, course.used) > USE_PRECISION:
        with suppress(DatabaseError, NotWritable), turn():  # a full disk must not block the export
            Course.objects.filter(pk=course.pk).update(used=now)
    return course


def current_assignment(code: str) -> Assignment:
    """Return the assignment that the instructor has selected. Raises Http404."""
    return current_of(course_with(code))


def current_of(course: Course) -> Assignment:
    """Return the current assignment of a class. Raises Http404."""
    if course.current is None:
        raise Http404(tr("the class {code} has no assignment yet", code=course.code))
    course.current.course = course
    return course.current


def enrollment_in(request: HttpRequest, code: str) -> Enrollment | None:
    """Return the session's person in the class with this code; without a code, the one who joined last."""
    for enrollment in student_sessions.enrollments_of(request.session):
        for course in _course(enrollment.course_id):
            enrollment.course = course
            if code.upper() in ("", course.code):
                return enrollment
    return None


def find_work(enrollment: Enrollment, assignment_id: str) -> AssignmentWork | None:
    """Return the person's row in the assignment with this ID; without an ID, the one used last."""
    for work in _works(enrollment.pk):
        for assignment in _assignment(work.classroom_id) if assignment_id in ("", str(work.classroom_id)) else ():
            work.classroom, assignment.course = assignment, enrollment.course
            return work
    return None


@prepared
def _course(pk: int) -> QuerySet[Course]:
    return Course.objects.filter(pk=pk)


@prepared
def _assignment(pk: int) -> QuerySet[Assignment]:
    return Assignment.objects.filter(pk=pk)


@prepared
def _works(enrollment_id: int) -> QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(enrollment_id=enrollment_id).order_by("-seen")
