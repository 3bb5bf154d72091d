"""Queues a student's check again after a restart has emptied the queue, or after its job has stalled."""

from functools import partial

from core.models import LabRun
from core.simulator.jobs.requesters import requester_of
from core.teaching.drills.results import queued_checkpoint
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.drills.steps import Repair
from core.teaching.scripts import checks


def resume(run: LabRun) -> None:
    """Queue the run's unfinished check, unless a process has it."""
    if queued_checkpoint(run) and checks.position(run.pk) is None:
        checks.submit(run.pk, partial(_repeat, run.pk), requester=requester_of(run.cluster))


def resume_all() -> None:
    """Queue every lost check, also of students who have closed the page."""
    for run in LabRun.objects.filter(cluster__checkpoints__about=Repair.kind).select_related("cluster"):
        resume(run)


def _repeat(run_id: int) -> None:
    run = LabRun.objects.select_related("cluster").get(pk=run_id)
    DrillSession(run, lab_of(run)).repeat_check()
