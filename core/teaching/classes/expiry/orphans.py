"""Clusters that were made for a student and belong to none.

A crash during the start of a run leaves them behind. No student could open one, so they hold no work.
"""

import re

from core.journal.events import Continued
from core.journal.reading import newest
from core.models import AssignmentWork, Cluster, JournalEntry
from core.simulator.engine.creation import clusters
from core.teaching.classes.live_drills.deletion import delete_clusters_without_team
from core.teaching.classes.student_work import runs
from core.web.common.access.visitor import STUDENT

NAME = r"^class-[a-z0-9]{5}-([0-9]{1,18})"  # the number is the student's


def delete_orphans() -> None:
    """Delete them all."""
    unowned = Cluster.objects.filter(student=None, other_students=None, name__regex=NAME)
    numbers = [match[1] for cluster in unowned.filter(guest=False) if (match := re.match(NAME, cluster.name))]
    for work in AssignmentWork.objects.filter(pk__in=numbers):
        runs.delete_interrupted(work)
    for cluster in unowned.filter(guest=True, name__regex=f"{NAME}$"):  # no student's row refers to it
        if _came_from_a_join(cluster):
            clusters.delete(cluster)
    delete_clusters_without_team()


def _came_from_a_join(cluster: Cluster) -> bool:
    """A teacher's fork or import can have the same kind of name, but it has no lab run and records another origin."""
    if hasattr(cluster, "run"):
        return True
    if origins := newest(cluster.pk, [Continued], 1):
        return origins[0].event.how == "fork" and origins[0].event.by == STUDENT
    first = JournalEntry.objects.filter(cluster=cluster).order_by("seq").values_list("seq", flat=True).first()
    return cluster.forked_at is None and first in (None, 1)  # the journal is whole, and the copy was never announced
