"""Gives the runs that an earlier release started the leniencies of their exercises and assignments."""

from contextlib import suppress

from core.lib.kube.leniencies import CLOSED_PROBE_PORTS
from core.models import AssignmentWork, Cluster, LabRun
from core.models.turns import turn
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.loading.release_guess import SECOND_RELEASE
from core.teaching.exercise_format.loading.releases import (
    as_assigned,
    grading_leniencies,
    with_earlier_guard_rails,
)


def select_missing_leniencies() -> None:
    """Call it before the workers start, because they read a cluster's leniencies only once."""
    for cluster_id in list(Cluster.objects.filter(leniencies=None).values_list("pk", flat=True)):
        work = AssignmentWork.owning(cluster_id)
        release = work.classroom.release if work else ""
        names = grading_leniencies(release)
        with suppress(UnknownLab, LabRun.DoesNotExist):
            run = LabRun.objects.get(cluster_id=cluster_id)
            lab = with_earlier_guard_rails(lab_named(run.lab, edition=run.edition))  # as in its stored baseline
            names = as_assigned(lab, release).beginning.leniencies
            if lab.drill and not lab.release and release == SECOND_RELEASE:  # a closed port may be its fault
                names |= {CLOSED_PROBE_PORTS.name}
        with turn():
            Cluster.objects.filter(pk=cluster_id).update(leniencies=",".join(sorted(names)))
