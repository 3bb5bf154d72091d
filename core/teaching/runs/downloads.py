"""When a student can download a cluster. The file has the seed and every hidden fault, and `lab grade` needs both."""

from core.models import Cluster, LabRun
from core.models.cluster_ownership import ownership_of
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.steps import Diagnose
from core.teaching.runs.policy import policy_of
from core.teaching.runs.result import is_finished, lab_of


def holds_download(cluster: Cluster) -> bool:
    """Return whether the file could still help the student to earn points. A drill closes its own routes."""
    ownership, run = ownership_of(cluster.pk), LabRun.of(cluster)
    if ownership is None or not ownership.is_for_students:
        return False
    if (work := ownership.work) is None:  # a live drill can run again with the same seed
        return True
    if run is None:
        return False
    try:
        lab = lab_of(run)
    except UnknownLab:
        return False
    policy = policy_of(work)
    if lab.drill or is_finished(run, lab) or policy.is_closed(WallClock().wall()):
        return False
    has_secrets = any(step.fog or isinstance(step, Diagnose) for step in lab.steps)
    return policy.is_graded or (has_secrets and work.classroom.closed is None)
