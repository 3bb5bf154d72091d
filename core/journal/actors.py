"""Classifies the actor of a change: a component or a person, and in a student's cluster, the student or an instructor."""

from django.db.models import Q

from core.lib.kube.requests import SERVICE_ACCOUNT
from core.lib.language import noted
from core.models import Cluster, LabRun
from core.models.cluster_ownership import is_for_students
from core.models.turns import turn

STUDENT = "student"
"""The name that the journal and the dashboard use for every student. Journals are copied into cluster files and forks,
and dashboards are shown on projectors, so only the class console links a cluster to a person.
"""
TEACHER = noted("the teacher")
"""The name that the journal uses for anyone but the student in a student's cluster. No login can have this name."""
COMMAND_LINE = noted("command line")
"""The actor of a management command."""
ETCD_RESTORE = "etcd:restore"
"""The actor of the revisions with which etcd takes on the data that it has started from."""
COMPONENTS = "system:"
OWN_CLIENTS = f"{SERVICE_ACCOUNT}kube-system:"


def is_person(actor: str) -> bool:
    """Return whether a user name belongs to a person or a person's workload, rather than to a system component."""
    if actor.startswith(SERVICE_ACCOUNT):
        return not actor.startswith(OWN_CLIENTS)
    return bool(actor) and not actor.startswith(COMPONENTS)


OF_NO_PERSON = (
    Q(actor="")
    | Q(actor__startswith=OWN_CLIENTS)
    | Q(actor__startswith=COMPONENTS) & ~Q(actor__startswith=SERVICE_ACCOUNT)
)
"""The rows of which `is_person` is not true, for the database."""
SENT_BY_PERSON = Q(cause__lt=0) | ~(Q(actor="") | Q(actor__startswith=COMPONENTS))
"""The revisions that a person has requested under any identity, unlike those of a workload."""
SENT_FROM_OUTSIDE = SENT_BY_PERSON & ~Q(actor__startswith=SERVICE_ACCOUNT)
"""The same without a ServiceAccount's, because kubectl in a Pod marks its requests as a person's."""


def author(cluster: Cluster, by: str) -> str:
    """Return the actor to journal for an action by the user `by`.

    If anyone but a student acts in the lab cluster of a student or a team, return TEACHER, and flag the lab run for grading.
    """
    if not cluster.guest or by == STUDENT or not is_for_students(cluster.pk):
        return by
    runs = LabRun.objects.filter(cluster=cluster)
    if runs.filter(has_teacher_faults=True).exists():
        return TEACHER
    with turn():
        return TEACHER if runs.update(has_teacher_faults=True) else by
