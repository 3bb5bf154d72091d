"""Finds the live drill of a class, and its clusters."""

from django.db.models import QuerySet

from core.models import Cluster, Course, LiveDrill
from core.models.prepared import prepared


def current_live_drill(course: Course) -> LiveDrill | None:
    """Return the live drill of the class that is not finished."""
    for live in _unfinished(course.pk):
        live.course = course
        return live
    return None


def clusters_of(live: LiveDrill) -> QuerySet[Cluster]:
    """Return the clusters of the teams, including that of *Doing nothing*."""
    return Cluster.objects.filter(team__live_drill=live).order_by("team__number")


@prepared
def _unfinished(course_id: int) -> QuerySet[LiveDrill]:
    return LiveDrill.objects.filter(course_id=course_id).exclude(state=LiveDrill.State.FINISHED)
