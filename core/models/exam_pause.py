"""Whether a cluster belongs to an exam that takes no work now. Pages, terminals and the Kubernetes API all ask here."""

from django.db.models import QuerySet

from core.models.drills import Exam, ExamTask
from core.models.prepared import prepared

TASK_INFIX = "-task-"  # in the name of every task's cluster


def is_exam_task(cluster: str) -> bool:
    """Return whether the cluster with this name is a task of an exam."""
    return bool(_timers(cluster))


def is_in_paused_exam(cluster: str) -> bool:
    """Return whether the cluster with this name is a task of a running exam whose timer is paused."""
    return any(is_paused and ended is None for is_paused, ended in _timers(cluster))


def is_in_ending_exam(cluster: str) -> bool:
    """Return whether the cluster's exam has ended, and some of its work is not copied yet. A whole class takes a while."""
    if TASK_INFIX not in cluster or all(ended is None for _, ended in _timers(cluster)):
        return False
    return ExamTask.objects.filter(exam__tasks__run__cluster__name=cluster, outcome=ExamTask.Outcome.OPEN).exists()


def is_in_locked_exam(cluster: str) -> bool:
    """Return whether the cluster's exam is paused or ending."""
    return is_in_paused_exam(cluster) or is_in_ending_exam(cluster)


def is_home_locked(home_id: int, wall: float) -> bool:
    """Return whether an exam that uses this home directory is paused, or is over but not copied yet."""
    return any(exam.is_paused or not exam.seconds_left(wall) for exam in _open_exams(home_id))


@prepared
def _open_exams(home_id: int) -> QuerySet[Exam]:
    return Exam.objects.filter(home=home_id, tasks__outcome=ExamTask.Outcome.OPEN).distinct()


@prepared
def _timers(cluster: str) -> QuerySet[ExamTask, tuple[bool, float | None]]:
    return ExamTask.objects.filter(run__cluster__name=cluster).values_list("exam__is_paused", "exam__ended")
