"""Decides which clusters get a link. The work of a class and the task of an exam get none, nor does a hidden cause."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.models import Cluster, DemoRun, ExamTask, LabRun
from core.models.cluster_ownership import ownership_of
from core.teaching.drills.results import is_drill
from core.web.common import hooks
from core.web.dashboard.portable_links import variant_fragment
from core.web.dashboard.withholding import hides_answers


def is_assigned(cluster: Cluster) -> bool:
    """Return whether the cluster belongs to a class, a live drill or an exam, or is a fork within a class."""
    return ownership_of(cluster.pk) is not None or ExamTask.objects.filter(run__cluster=cluster).exists()


def exercise_fragment(cluster: Cluster) -> str:
    """Return the fragment that starts or resumes the cluster's exercise or demo, or an empty string."""
    run: LabRun | None = getattr(cluster, "run", None)
    demo: DemoRun | None = None if run else getattr(cluster, "showing", None)
    if not (run or demo) or is_assigned(cluster):
        return ""
    if run:
        return variant_fragment(run.lab, cluster.seed) if is_drill(run) else f"lab={run.lab}"
    return f"demo={demo.script}&scene={_scene_of(demo)}" if demo else ""


def _scene_of(demo: DemoRun) -> int:
    """During a jump, the run's request has the scene that it leads to."""
    return 1 + (int(demo.request) if demo.request.isdecimal() else demo.act)


def copy_refusal(cluster: Cluster) -> str:
    """Return why no link may describe the cluster's objects and faults, or an empty string."""
    if is_assigned(cluster):
        return tr("This cluster belongs to a class or an exam, so it has no link.")
    view = ClusterView.of(cluster)
    is_drill_run = hasattr(cluster, "run") and is_drill(cluster.run)
    if is_drill_run or hides_answers(view) or _withholds_incident(view):
        return tr("This cluster hides a cause or an answer, which a link would reveal.")
    return ""


def _withholds_incident(view: ClusterView) -> bool:
    from core.analysis.incidents.grouping import incidents  # it imports all of Why?, which would delay the start

    return hasattr(view.cluster, "run") and bool(hooks.withheld_incidents(view.cluster, incidents(view)))
