"""Queues the frozen submissions of an exam for another check, after an upload or an upgrade has changed their tasks."""

from django.db import transaction

from core.lib.language import marked, tr
from core.models import Assignment, ExamTask, FrozenSubmission
from core.models.submissions import kept_submission
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.exams import ending
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.web.common.errors import BadRequest

STILL_GRADING = marked("the exam is still being graded; try again when it has its result")


def queue(assignment: Assignment) -> bool:
    """Queue the changed tasks in the caller's transaction, and return whether there are any. Raises BadRequest.

    A task without a frozen submission keeps its result.
    """
    changed = outdated_tasks(assignment, assignment.edition)
    if any(task.outcome in ending.UNDECIDED for task in changed):
        raise BadRequest(tr(STILL_GRADING))
    for task, digest in changed.items():
        _add_pending_copy(kept_submission(task) or task.frozen_submissions.latest("pk"), assignment.edition, digest)
        task.outcome = ExamTask.Outcome.WAITING
        task.stored_points, task.kept_submission = None, None
        task.kept_points = int(task.is_diagnosed)  # no check judges a diagnosis again
        task.save(update_fields=["outcome", "stored_points", "kept_points", "kept_submission"])
        if task.run and (lab := lab_of(task.run)).drill:
            DrillSession(task.run, lab).withdraw_verdict()
    transaction.on_commit(ending.wake)
    return bool(changed)


def outdated_tasks(assignment: Assignment, edition: str) -> dict[ExamTask, str]:
    """Return the tasks that other files have judged, each with the digest of its exercise in the edition."""
    ended = list(ExamTask.objects.filter(exam__student__classroom=assignment).exclude(exam__ended=None).defer("state"))
    digests = {name: _digest_of(name, edition) for name in {task.drill for task in ended}}
    return {task: digests[task.drill] for task in ended if _is_outdated(task, digests[task.drill])}


def _digest_of(name: str, edition: str) -> str:
    try:
        return lab_named(name, edition=edition).edition
    except UnknownLab:
        return ""


def _is_outdated(task: ExamTask, digest: str) -> bool:
    judged_by = task.frozen_submissions.values_list("exercise_digest", flat=True).last()
    return bool(digest) and judged_by not in (None, digest)


def _add_pending_copy(submission: FrozenSubmission, edition: str, digest: str) -> None:
    submission.pk = None
    submission.reason = FrozenSubmission.Reason.REGRADE
    submission.edition = edition
    submission.exercise_digest = digest
    submission.is_pending = True
    submission.save(force_insert=True)
