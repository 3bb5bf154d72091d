"""Checks each task of a running exam while its cluster is suspended, so that few checks are left for the end.

Nobody sees such a verdict. It counts only if the task ends with exactly the same input, so it never changes a result.
"""

import io
from hashlib import sha256

from django.db.models import F

from core.models import Cluster, ExamTask
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.clusterfile import BadFile, Header, read, write
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.drills.verdict import Failure, Verdict
from core.teaching.expressions.mismatch import Mismatch
from core.teaching.scripts import jobs
from core.terminal.workstation.task_files import encode_files

Outcome = ExamTask.Outcome
EARLY_AFTER = 20.0  # wall seconds of suspension; a learner who only looks at another task is back by then


def snapshot_of(cluster: Cluster) -> bytes:
    """Return the cluster as a file without its history. The same state gives the same bytes."""
    return write(take(cluster, past=0), Header("task"))


def digest_of(session: DrillSession, snapshot: bytes) -> str:
    """Return a digest of everything that a verdict depends on."""
    files = sorted(encode_files(session.expectations().files).items())
    others = session.drill.lab.edition, session.run.edition, session.run.has_teacher_faults, files
    return sha256(snapshot + repr(others).encode()).hexdigest()


def early_verdict(task: ExamTask, session: DrillSession, snapshot: bytes) -> Verdict | None:
    """Return the stored verdict, if its check had this input."""
    if task.early_check.get("digest") != digest_of(session, snapshot):
        return None
    fields = task.early_check["verdict"]
    failures = (
        Failure(goal, stage, found and Mismatch(*found), *rest) for goal, stage, found, *rest in fields["failures"]
    )
    return Verdict(**fields)._replace(
        problems=tuple(fields["problems"]),
        met=tuple(fields["met"]),
        failures=tuple(failures),
        notes=tuple(fields.get("notes", ())),
    )


def check_early(task: ExamTask) -> None:
    """Store the verdict on a task of a running exam, as it is now. A check that fails is left to the end."""
    if task.run is None or (lab := lab_of(task.run)).drill is None:
        return
    session = DrillSession(task.run, lab, DrillSession(task.run, lab).current_files())
    try:
        snapshot = snapshot_of(task.run.cluster)
        with jobs.using(JobClient("background-check")):
            verdict = session.evaluate(read(io.BytesIO(snapshot))[1])
    except JobFailed, BadFile, Cluster.DoesNotExist:
        return
    failures = [[goal, stage, found and list(found), *rest] for goal, stage, found, *rest in verdict.failures]
    stored = {"digest": digest_of(session, snapshot), "verdict": verdict._asdict() | {"failures": failures}}
    with turn():
        ExamTask.objects.filter(pk=task.pk, outcome=Outcome.OPEN).update(early_check=stored)


def check_suspended(before: float) -> None:
    """Check each task whose cluster was suspended before a wall-clock time, once for each suspension."""
    running = ExamTask.objects.filter(outcome=Outcome.OPEN, exam__ended=None).select_related("run__cluster")
    due = running.filter(run__cluster__asleep__lt=before, run__cluster__asleep__gt=F("suspended"))
    while (task := due.order_by("run__cluster__asleep").first()) and task.run:
        with turn():
            unclaimed = ExamTask.objects.filter(pk=task.pk, suspended=task.suspended)
            is_claimed = unclaimed.update(suspended=task.run.cluster.asleep)
        if is_claimed:  # otherwise, another web process has it
            check_early(task)


def check_due() -> None:
    """Check the tasks that have been suspended for long enough, one at a time, so that the other cores stay free."""
    check_suspended(WallClock().wall() - EARLY_AFTER)
