"""Checks the labs and game days of students, so that a step also passes while its page is closed."""

import logging
from contextlib import suppress
from copy import copy

from django.db.models import Q, QuerySet

from core.models import AssignmentWork, Cluster, ExperimentRun, LabRun
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.steps import ActStep
from core.teaching.labs import step_state
from core.teaching.runs import setup_runner
from core.teaching.runs.records import has_passed
from core.teaching.runs.result import lab_of

logger = logging.getLogger(__name__)

KINDS = ("lab", "game-day")  # in a drill, the student asks for each check
RESULT_WAIT = 3600  # wall seconds for which a measurement can outlast the suspension of its cluster


def check_active() -> None:
    """Check each run whose cluster is in use, or that has a recent experiment."""
    recent = ExperimentRun.objects.filter(requested__gt=WallClock().wall() - RESULT_WAIT)
    is_active = Q(cluster__asleep=None) | Q(cluster__run__in=recent.values("run"))
    for work in AssignmentWork.objects.filter(is_active, classroom__kind__in=KINDS, cluster__isnull=False).only("pk"):
        try:
            check_work(work)
        except Exception:  # one run must not hold back the others
            logger.exception("Cannot check the work of student %s", work.pk)


def check_work(work: AssignmentWork) -> None:
    """Judge the current task and the experiment of a student's run, unless they have passed."""
    with suppress(UnknownLab, LabRun.DoesNotExist, Cluster.DoesNotExist):
        for run in _runs(work.pk):
            run.cluster = Cluster.read(run.cluster_id)
            for position in _open_steps(run):
                at_step = copy(run)
                at_step.step = position
                at_step.cluster = Cluster.read(run.cluster_id)
                if step_state.cached_digest(at_step) is None:
                    step_state.check(at_step)


@prepared
def _runs(work_id: int) -> QuerySet[LabRun]:
    return LabRun.objects.filter(cluster__student=work_id, cluster__student__classroom__kind__in=KINDS)


def _open_steps(run: LabRun) -> list[int]:
    """Only the student's own request starts a step or runs its set-up."""
    lab, positions = lab_of(run), []
    for position, step in enumerate(lab.steps):
        is_current_task = position == run.step and isinstance(step, ActStep)
        can_pass = is_current_task or (step is lab.experiment and run.experiments.exists())
        is_open = step.id in run.steps and not has_passed(run.steps[step.id])
        if can_pass and is_open and not setup_runner.is_due(run, step):
            positions.append(position)
    return positions
