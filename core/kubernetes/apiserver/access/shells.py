"""Journals who runs commands in the containers and on the nodes of a student's cluster, because grading needs to know."""

from collections.abc import Callable

from core.journal.actors import STUDENT, TEACHER, author
from core.journal.events import ShellUsed
from core.kubernetes.etcd import Group
from core.lib.kube.errors import Forbidden
from core.lib.language import noted
from core.models import Cluster, DrillEvent, LabRun

FILES_ARE_GRADED = noted(
    "an instructor cannot run commands in the containers or on the nodes of this student's cluster, because changed "
    "files would count toward the grade; fork the cluster, and run the command in the fork"
)


def record_shell(cluster: Cluster, by: str, target: str, now: Callable[[Cluster], float]) -> None:
    """Journal a command on `target`, such as `node/worker-1`. Raises Forbidden for an instructor if files count."""
    if not cluster.guest:
        return
    by = author(cluster, by)
    if by == TEACHER and _are_files_graded(cluster):
        raise Forbidden(FILES_ARE_GRADED)
    if by in (STUDENT, TEACHER) and LabRun.objects.filter(cluster=cluster, has_teacher_faults=True).exists():
        with Group(cluster.pk, now).transaction() as transaction:
            transaction.record(ShellUsed(target, by))


def _are_files_graded(cluster: Cluster) -> bool:
    is_drill = DrillEvent.objects.filter(run__cluster=cluster).exists()
    return is_drill or LabRun.objects.filter(cluster=cluster, checks_files=True).exists()
