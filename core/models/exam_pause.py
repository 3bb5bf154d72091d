"""Whether a cluster belongs to a paused exam. Pages, terminals and the Kubernetes API all ask here."""

from django.db.models import QuerySet

from core.models.drills import ExamTask
from core.models.prepared import prepared


def is_in_paused_exam(cluster: str) -> bool:
    """Return whether the cluster with this name is a task of a running exam whose timer is paused."""
    return any(is_paused and ended is None for is_paused, ended in _timers(cluster))


@prepared
def _timers(cluster: str) -> QuerySet[ExamTask, tuple[bool, float | None]]:
    return ExamTask.objects.filter(run__cluster__name=cluster).values_list("exam__is_paused", "exam__ended")
