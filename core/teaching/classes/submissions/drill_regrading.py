"""Checks the frozen submissions of an assigned drill or task again, after an instructor has asked for a regrade.

The request marks the submissions, and the periodic job queues their checks. A student's new verdicts commit together with
the score, so a crash only repeats the checks.
"""

import io
import logging
from functools import partial
from typing import Any

from django.dispatch import receiver

from core.models import Assignment, AssignmentWork, DrillEvent, FrozenSubmission, GradeChange, LabRun
from core.simulator.engine.history.clusterfile import BadFile, read
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.teaching.classes.grading import scores
from core.teaching.classes.grading.grade_history import Reason, locked, logging_regrade
from core.teaching.drills.results import result_of
from core.teaching.drills.session import check_starting
from core.teaching.drills.steps import Repair
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.frozen_submissions.capture import add_verdict
from core.teaching.frozen_submissions.reports import reports_of
from core.teaching.frozen_submissions.session import FrozenSession, exercise_of
from core.teaching.runs.records import share_of
from core.teaching.scripts import checks

logger = logging.getLogger(__name__)

Attempt = list[FrozenSubmission]  # those of one cluster, oldest first
Json = dict[str, Any]
Occasion = FrozenSubmission.Reason
POINT_FIELDS = ("passed", "earned", "maximum", "gains")
RESULT_FIELDS = (*POINT_FIELDS, "verdict", "met", "failures", "reasons", "notes")
LARGE_FIELDS = ("cluster", "packed_files", "timelines", "reports")


def outdated(assignment: Assignment, lab: Lab) -> list[int]:
    """Return the IDs of the submissions of each attempt that another version of the drill has judged."""

    def is_outdated(submission: FrozenSubmission) -> bool:
        if submission.awaits_regrade:
            return submission.edition != assignment.edition
        return submission.exercise_digest != lab.edition

    attempts = [each for each in _attempts(student__classroom=assignment) if not _lacks_its_check(each[0])]
    return [submission.pk for attempt in attempts if any(map(is_outdated, attempt)) for submission in attempt]


def mark(submission_ids: list[int], edition: str, request: GradeChange) -> None:
    """Store the request, in the caller's transaction."""
    FrozenSubmission.objects.filter(pk__in=submission_ids).update(edition=edition, regrade=request, awaits_regrade=True)


def queue_checks() -> None:
    """Queue the marked submissions, apart from the checks that students ask for."""
    for student_id in set(FrozenSubmission.objects.filter(awaits_regrade=True).values_list("student", flat=True)):
        checks.submit(-student_id, partial(_regrade, student_id), kind="background-check")


@receiver(check_starting)
def _before_check(run: LabRun, **_: Any) -> None:
    """A check counts only if it beats the earlier ones, so those need their new verdicts first."""
    if work := AssignmentWork.owning(run.cluster_id):
        _regrade(work.pk)


def _attempts(**filters: object) -> list[Attempt]:
    by_cluster: dict[int | None, Attempt] = {}
    for submission in FrozenSubmission.objects.filter(**filters).defer(*LARGE_FIELDS):
        if Repair.kind in submission.steps:
            by_cluster.setdefault(submission.source_id, []).append(submission)
    return list(by_cluster.values())


def _lacks_its_check(first: FrozenSubmission) -> bool:
    """Return whether the attempt earned points in a release that did not freeze checks."""
    return first.reason != Occasion.CHECK and first.regrade_id is None and share_of(first.steps[Repair.kind]) > 0


def _regrade(student_id: int) -> None:
    waiting = FrozenSubmission.objects.filter(student=student_id, awaits_regrade=True)
    requests = list(waiting.values_list("pk", "regrade"))
    if not (attempts := _attempts(student=student_id, awaits_regrade=True)):
        return
    try:
        verdicts = {attempt[0].source_id: _verdicts(attempt) for attempt in attempts}
    except JobStalled:  # the periodic job tries again
        return
    work = AssignmentWork.objects.get(pk=student_id)
    with locked(work.classroom):
        if requests == list(waiting.values_list("pk", "regrade")):  # otherwise, a later regrade replaces this one
            _store(work, verdicts, attempts[-1][0].regrade)
            waiting.update(awaits_regrade=False)


def _verdicts(attempt: Attempt) -> dict[int, Verdict] | None:
    """Return the verdicts by submission, or None if one cannot be evaluated. Raises JobStalled."""
    if (lab := exercise_of(attempt[0])) is None or lab.drill is None:
        return None
    try:
        return {
            each.pk: FrozenSession(each, lab).evaluate(read(io.BytesIO(each.cluster))[1])
            for each in attempt
            if _can_earn_points(each, attempt) and each.cluster
        }
    except JobStalled:
        raise
    except (BadFile, JobFailed) as error:
        logger.warning("Cannot regrade %s: %s", attempt[0], error)
        return None


def _can_earn_points(submission: FrozenSubmission, attempt: Attempt) -> bool:
    """A hand-in counts too, because a check that a faulty goal refused has left no submission."""
    if submission.reason == Occasion.CHECK:
        return True
    if submission.reason == Occasion.CLOSING and any(
        each.reason in (Occasion.HAND_IN, Occasion.COLLECTION) for each in attempt
    ):
        return False
    result = result_of(LabRun(steps=submission.steps))
    return not (result.has_debrief or result.is_abandoned or submission.is_late_copy)


def _store(
    work: AssignmentWork, verdicts: dict[int | None, dict[int, Verdict] | None], request: GradeChange | None
) -> None:
    run = LabRun.objects.select_for_update().filter(cluster=work.cluster_id or 0).first()
    reason = Reason(request.author, request.note) if request else Reason("")
    with locked(work), logging_regrade(work, reason):
        for attempt in _attempts(student=work):
            source_id = attempt[0].source_id
            if (found := verdicts.get(source_id)) is None or (lab := exercise_of(attempt[0])) is None:
                continue
            best = _update_submissions(attempt, lab, found)
            if best and run and run.cluster_id == source_id:
                _update_run(run, best)
            for archived in work.archived_runs.filter(source_id=source_id):
                archived.steps[Repair.kind] |= best
                archived.save(update_fields=["steps"])
        failed = [source_id for source_id, found in verdicts.items() if found is None]
        work.frozen_submissions.filter(source_id__in=failed).update(exercise_digest="")  # keeps `needs_review` set
        work.needs_review = bool(failed)
        scores.recompute(work, work.maximum or 0)


def _update_submissions(attempt: Attempt, lab: Lab, verdicts: dict[int, Verdict]) -> Json:
    """Give each submission its verdict and the most points up to it. Return the best result."""
    best: Json = {}
    for submission in attempt:
        record = submission.steps[Repair.kind]
        if verdict := verdicts.get(submission.pk):
            if record.get("maximum") and verdict.stage:  # the goals may have new weights
                record["maximum"] = verdict.maximum
            add_verdict(submission, lab, verdict)
        has_own_result = verdict is not None or submission.reason == Occasion.CHECK
        if has_own_result and (not best or share_of(record) > share_of(best)):
            record["gains"] = [*best.get("gains", ()), [_time_of(submission), share_of(record)]]
            best = {name: record[name] for name in RESULT_FIELDS if name in record}
        record |= {name: value for name, value in best.items() if name in POINT_FIELDS or not has_own_result}
        submission.exercise_digest, submission.reports = lab.edition, reports_of(submission, lab)
        submission.save(update_fields=["steps", "exercise_digest", "reports"])
    return best


def _update_run(run: LabRun, result: Json) -> None:
    """A pass keeps its time. A new one gets the time of the run's last command."""
    record, passed = run.steps[Repair.kind], None
    recovery = DrillEvent.Kind.RECOVERY
    if result["passed"] is None:
        run.events.filter(kind=recovery).delete()
    else:
        last = run.events.filter(kind=DrillEvent.Kind.COMMAND).values().last() or record["began"]
        position = {"time": last["time"], "revision": last["revision"]}
        passed = run.events.get_or_create(kind=recovery, defaults=position)[0].time
    record |= result | {"passed": passed}
    LabRun.objects.filter(pk=run.pk).update(steps=run.steps)  # `save` would score it as new work


def _time_of(submission: FrozenSubmission) -> float:
    """Return when its points count: at the student's last check, or 0 if that is unknown."""
    return float(submission.steps[Repair.kind].get("answered", 0))
