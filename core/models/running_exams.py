"""The class exams that a student is taking, and the work that they close. Pages, sockets and the Kubernetes API ask here.

No lock is stored: the result follows from the exams' timers, so no process has to open the work again.
"""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet

from core.models.classroom import AssignmentWork, Enrollment
from core.models.drills import Exam
from core.models.homes import StudentHome
from core.models.live_drills import TeamMember
from core.models.prepared import prepared


class RunningExam(NamedTuple):
    """An exam that has time left. It can be paused."""

    pk: int
    work_id: int
    assignment_id: int
    is_open_book: bool


def running_exams(enrollment_ids: Iterable[int], wall: float) -> tuple[RunningExam, ...]:
    """Return the exams that these people are taking, in any of their classes."""
    return tuple(
        RunningExam(*columns)
        for enrollment_id in enrollment_ids
        for deadline, heartbeat, is_paused, *columns in _unended(enrollment_id)
        if Exam(deadline=deadline, heartbeat=heartbeat, is_paused=is_paused).seconds_left(wall)
    )


def closing_exam(exams: Sequence[RunningExam], work_id: int | None = None) -> RunningExam | None:
    """Return the exam that closes this work, or by default all other work. No exam closes another that is running."""
    if any(exam.work_id == work_id for exam in exams):
        return None
    return next((exam for exam in exams if not exam.is_open_book), None)


def is_closed_by_exam(cluster_id: int, wall: float) -> bool:
    """Return whether the cluster belongs to work that its student's exam closes, or to the team of such a student."""
    owners: Sequence[tuple[int | None, int]] = _owner(cluster_id) or _owner_of_other(cluster_id)
    owners = owners or [(None, enrollment_id) for (enrollment_id,) in _members(cluster_id)]
    return any(closing_exam(running_exams([enrollment_id], wall), work_id) for work_id, enrollment_id in owners)


@prepared
def _unended(enrollment_id: int) -> QuerySet[Exam, tuple[Any, ...]]:
    """Enrollments that share a home directory are one person."""
    sharing_home = StudentHome.objects.filter(home__students=enrollment_id).values("student")
    person = Enrollment.objects.filter(Q(pk=enrollment_id) | Q(pk__in=sharing_home))
    return Exam.objects.filter(student__enrollment__in=person, ended=None).values_list(
        "deadline", "heartbeat", "is_paused", "pk", "student", "student__classroom", "student__classroom__is_open_book"
    )


@prepared
def _members(cluster_id: int) -> QuerySet[TeamMember, tuple[int]]:
    return TeamMember.objects.filter(team__cluster=cluster_id).values_list("enrollment")


@prepared
def _owner(cluster_id: int) -> QuerySet[AssignmentWork, tuple[int, int]]:
    return AssignmentWork.objects.filter(cluster=cluster_id).values_list("pk", "enrollment")


@prepared
def _owner_of_other(cluster_id: int) -> QuerySet[AssignmentWork, tuple[int, int]]:
    return AssignmentWork.objects.filter(other_clusters=cluster_id).values_list("pk", "enrollment")
