"""Who acts in a student's cluster. Grading leaves out what anyone but the student does there."""

from core.language import noted
from core.models import Cluster, LabRun, Student
from core.models.turns import turn

STUDENT = "student"
"""The name that the journal and the dashboard use for every student. Journals are copied into cluster files and forks,
and dashboards are shown on projectors, so only the class console links a cluster to a person.
"""
TEACHER = noted("the teacher")
"""The name that the journal uses for anyone but the student in a student's cluster. No login can have this name."""


def author(cluster: Cluster, by: str) -> str:
    """Return the name to journal an action under. If that is TEACHER, also flag the cluster's lab run."""
    if not cluster.guest or by == STUDENT or Student.owning(cluster.pk) is None:
        return by
    runs = LabRun.objects.filter(cluster=cluster)
    if runs.filter(has_teacher_faults=True).exists():
        return TEACHER
    with turn():
        return TEACHER if runs.update(has_teacher_faults=True) else by
