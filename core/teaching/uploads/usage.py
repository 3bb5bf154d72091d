"""Finds the assignments that use an upload, so that the page can warn before an instructor removes it."""

from collections.abc import Collection
from typing import NamedTuple

from django.contrib.auth.models import User

from core.models import Assignment
from core.web.common.access.staff import StaffRole, role_in


class Usage(NamedTuple):
    """`assignments` counts those of all classes. `classes` names only those that the reader may open."""

    assignments: int
    classes: list[str]


def usage_of(exercises: Collection[str], user: User | None) -> Usage:
    """Return where these exercises are assigned. An exam has an uploaded task only if an instructor chose it."""
    assignments = Assignment.objects.select_related("course")
    found = list(assignments.exclude(kind="exam").filter(lab__in=exercises))
    found += [exam for exam in assignments.filter(kind="exam") if any(task in exercises for task in exam.exam_tasks)]
    courses = {assignment.course for assignment in found}
    return Usage(len(found), sorted(str(course) for course in courses if role_in(course, user) > StaffRole.NONE))
