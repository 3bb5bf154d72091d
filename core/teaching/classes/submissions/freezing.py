"""Freezes the work on an assignment that is not an exam.

The verdicts, files and commands commit with the score. The cluster is copied after that commit, because its lock must be
taken before those of the run and the student. Until then, the submission is pending, and `closing.py` repeats the copy.
"""

from contextlib import suppress
from dataclasses import replace
from typing import Any

from django.db import transaction
from django.db.models.signals import post_save, pre_save
from django.dispatch import receiver

from core.linux.kernel.inodes import Tree
from core.models import ArchivedRun, AssignmentWork, Cluster, FrozenSubmission, LabRun, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import deleting
from core.simulator.engine.history.clusterfile import Header, write
from core.simulator.engine.history.clusterfile.layout import fields_of
from core.simulator.engine.lifecycle.checkpoint import PARTS, Checkpoint, Table
from core.teaching.classes.submissions.kept_values import keep_values
from core.teaching.classes.submissions.read_only import with_masked_answers
from core.teaching.drills.session import DrillSession, check_scored
from core.teaching.exams import early_checks
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps.act import ActStep
from core.teaching.expressions.compiling import BadExpression
from core.teaching.frozen_submissions.capture import add_home, capture
from core.teaching.frozen_submissions.reports import Findings, reports_of
from core.teaching.frozen_submissions.session import exercise_of
from core.teaching.game_days.session import best_of, outcome_of
from core.teaching.labs.feedback import with_reasons
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import has_passed
from core.terminal.workstation.task_files import decode_files, encode_files, student_files

Reason = FrozenSubmission.Reason


def freeze(work: AssignmentWork, reason: str, due: float | None = None) -> None:
    """Store the work as it is now, if the student has a cluster. Call it in a transaction that locks the student.

    `due` is the wall-clock time of the closing or collection, so that the review can tell that the copy is later.
    """
    if submission := _capture_current(work, reason):
        submission.time = due or submission.time
        submission.is_pending = True
        submission.save()
        transaction.on_commit(lambda: copy_cluster(submission.pk), robust=True)


def has_frozen_records(work: AssignmentWork) -> bool:
    """Return whether the latest submission has the answers and verdicts that the student's run has now."""
    frozen = work.frozen_submissions.values_list("source_id", "steps").last()
    current = LabRun.objects.filter(cluster__student=work).values_list("cluster", "steps").first()
    return frozen is not None and frozen == current


def freeze_passing_experiment(work: AssignmentWork) -> None:
    """Store the cluster that a game day's first passing run has measured. A rewind or a later design cannot replace it."""
    run = LabRun.objects.filter(cluster__student=work).first()
    if run is None or work.frozen_submissions.filter(reason=Reason.CHECK, source_id=run.cluster_id).exists():
        return
    best = best_of(list(run.experiments.all()))
    if best is None or (result := outcome_of(best)) is None or not result.is_met:
        return
    saved = SavedCheckpoint.objects.filter(pk=best.checkpoint, cluster=run.cluster_id).first()
    if saved and (submission := _capture_current(work, Reason.CHECK)):
        submission.cluster, submission.copied = saved.packed, submission.time
        submission.save()


def copy_cluster(submission_id: int) -> None:
    """Complete a pending submission. If its cluster was deleted, it stays without one."""
    row = FrozenSubmission.objects.filter(pk=submission_id, task=None, is_pending=True)
    if (submission := row.first()) is None:
        return
    fields: dict[str, Any] = {}
    with suppress(Cluster.DoesNotExist):
        cluster = Cluster.objects.get(pk=submission.source_id or 0)
        fields = {"cluster": early_checks.snapshot_of(cluster), "copied": WallClock().wall()}
        if (lab := exercise_of(submission)) and (findings := _open_goals(submission, lab, cluster)):
            fields["reports"] = reports_of(submission, lab, findings)
    with turn():
        row.update(is_pending=False, **fields)


def copy_pending(work: AssignmentWork) -> None:
    """Complete the student's submissions, before their cluster is deleted."""
    for submission_id in list(work.frozen_submissions.filter(is_pending=True).values_list("pk", flat=True)):
        copy_cluster(submission_id)


def _capture_current(work: AssignmentWork, reason: str) -> FrozenSubmission | None:
    if work.classroom.kind == "exam" or (cluster := Cluster.objects.filter(student=work).first()) is None:
        return None
    submission = capture(work, cluster, getattr(cluster, "run", None))
    submission.reason = reason
    add_home(submission, student_files(work))
    return submission


def _open_goals(submission: FrozenSubmission, lab: Lab, cluster: Cluster) -> Findings:
    """Return what the goals find in the steps that were opened but not passed. A lab stores only passes."""
    run = LabRun(cluster=cluster, steps=submission.steps, has_teacher_faults=submission.has_teacher_faults)
    session, findings = LabSession(run, lab, is_read_only=True), {}
    session.home_files = lambda: decode_files(submission.files)
    for position, step in enumerate(lab.steps):
        record = run.steps.get(step.id)
        if isinstance(step, ActStep) and record and not has_passed(record) and not record.get("is_supplied"):
            with suppress(BadExpression):
                context = session.cel_context(position, session.cluster_view)
                findings[step.id] = with_reasons(session, position, [clause.check(context) for clause in step.wants])
    return findings


def _file_of(state: Checkpoint) -> bytes:
    """A check's copy omits some tables, but a cluster file must have them all."""
    empty = {model: Table(tuple(fields_of(model)), ()) for model in PARTS}
    return write(replace(state, parts={**empty, **state.parts}), Header("task"))


@receiver(check_scored)
def _on_scored_check(session: DrillSession, state: Checkpoint, home: Tree, **_: Any) -> None:
    """The best check counts, so its input is what earned the grade."""
    if (work := AssignmentWork.owning(session.run.cluster_id)) is None or work.classroom.kind == "exam":
        return
    submission = capture(work, Cluster.read(session.run.cluster_id), session.run)
    add_home(submission, home)
    submission.files |= encode_files(session.expectations().files)
    submission.reason = Reason.CHECK
    submission.cluster, submission.copied = _file_of(state), submission.time
    submission.save()


@receiver(pre_save, sender=ArchivedRun)
def _mask_answers(instance: ArchivedRun, *, raw: bool, **_: Any) -> None:
    """Assistants read the answers after the cluster's Secrets are gone."""
    is_archiving = not raw and instance.pk is None and instance.source_id is not None
    if is_archiving and instance.student_id is not None:
        instance.steps = with_masked_answers(instance.steps, instance.source_id)


@receiver(post_save, sender=ArchivedRun)
def _on_archived_run(instance: ArchivedRun, *, created: bool, raw: bool, **_: Any) -> None:
    """Points outlive their cluster, so their verdicts must too. A copy of the cluster would defeat the deletion."""
    if raw or not created or (work := instance.student) is None or not work.points:
        return
    is_frozen = work.frozen_submissions.filter(points__gte=work.points).exists()
    if not is_frozen and (submission := _capture_current(work, Reason.DELETION)):
        submission.save()


@receiver(deleting)
def _on_deleting(cluster_id: int, **_: Any) -> None:
    keep_values(cluster_id)
