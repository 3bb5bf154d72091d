"""Stores each student's score, and hands work in.

A student's actions only add to the history of the points, so they never lower the points by any date.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from math import inf
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.db.models.signals import post_save
from django.dispatch import receiver

from core.models import ArchivedRun, Assignment, AssignmentWork, Exam, LabRun
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigned_exams import exam_scores
from core.teaching.classes.grading import grade_history
from core.teaching.classes.grading.grades import (
    Attempt,
    Submission,
    Work,
    adjusted_by_attempt,
    best_of,
    history_of,
    regraded_history,
    rescaled,
    rises,
)
from core.teaching.classes.student_work import step_checks
from core.teaching.classes.submissions import freezing
from core.teaching.classes.submissions.freezing import Reason
from core.teaching.classes.submissions.points import rescore
from core.teaching.exams import ending
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.activities import Score, activities, score_changed
from core.teaching.runs.points import point_history, points_on_scale
from core.teaching.runs.policy import policy_of
from core.teaching.runs.waivers import steps_waived

FIELDS = (
    "points",
    "maximum",
    "scored",
    "reported_seconds",
    "submissions",
    "needs_review",
    "point_history",
    "used_extension",
)
DOUBLE_CLICK = 10.0  # wall seconds
UNSCORED_FIELDS = frozenset({"fog", "step", "moved"})  # of a lab run


def record(work: AssignmentWork) -> None:
    """Store the current score. A finished run is handed in, as of the student's last activity."""
    if score := _score_of(work):
        _store(work, score, is_handed_in=score.is_finished)


def hand_in(work: AssignmentWork, *, now: float, reason: str = Reason.HAND_IN) -> None:
    """End the run if its kind can end, and hand in its best score at the wall-clock time `now`."""
    if reason == Reason.HAND_IN:
        step_checks.check_work(work)
    activities()[work.classroom.kind].finish(work)
    stored = Score(work.points, work.maximum or 0, work.reported_seconds, needs_review=work.needs_review)
    _store(work, _score_of(work) or stored, is_handed_in=True, now=now, reason=reason)


def collect(assignment: Assignment) -> None:
    """Hand in the work of every student who has started, as of their last point, so that collecting makes nobody late."""
    ending.end_all(Exam.objects.filter(student__classroom=assignment))
    if assignment.kind != "exam":  # its timer resumes an interrupted ending
        assignment.collecting_since = WallClock().wall()
        with turn():
            assignment.save(update_fields=["collecting_since"])
    resume_collection(assignment)


def resume_collection(assignment: Assignment) -> None:
    """Hand in the work that a collection has not reached. The periodic job calls it after a crash or a full disk."""
    for work in assignment.students.exclude(joined=None).select_related("cluster"):
        hand_in(work, now=work.scored or work.joined or 0, reason=Reason.COLLECTION)
    with turn():
        unfinished = Assignment.objects.filter(pk=assignment.pk, collecting_since=assignment.collecting_since)
        unfinished.update(collecting_since=None)


def is_finished_and_frozen(work: AssignmentWork) -> bool:
    """Return whether another submission would add nothing to the grade's record."""
    score = _score_of(work)
    return score is not None and score.is_finished and freezing.has_frozen_records(work)


@contextmanager
def regrading(work: AssignmentWork, answered: float) -> Iterator[None]:
    """Wrap an instructor's change to the points of an answer, which the student gave at the wall-clock time `answered`.

    Unlike the student's own changes, it can lower the grade, and it applies to work that is already handed in.
    """
    with turn(), transaction.atomic():
        row, before = AssignmentWork.objects.select_for_update().get(pk=work.pk), _attempts(work)
        frozen = list(work.frozen_submissions.values_list("pk", flat=True))
        yield
        after = _attempts(work)
        change = best_of(after) - best_of(before)
        row.points = round(row.points + change, 2)
        row.submissions = adjusted_by_attempt(row.submissions, answered, before, after)
        row.scored = max(row.scored, answered) if change > 0 else row.scored
        _replace_history(row, after)
        row.save(update_fields=FIELDS)  # replaces what `_on_saved_run` has stored in the meantime
        work.frozen_submissions.exclude(pk__in=frozen).delete()  # likewise
        _rescore_frozen(row)


def recompute(work: AssignmentWork, maximum: float) -> None:
    """Replace the score of a locked row with that of its best attempt in the assignment's edition, even if it is lower."""
    attempts = _attempts(work)
    if score := _score_of(work):
        maximum = score.maximum
    points = regraded_points(work, attempts, maximum)
    work.submissions = rescaled(work.submissions, work.points, points)
    work.points, work.maximum = points, maximum
    _replace_history(work, attempts)
    work.save(update_fields=FIELDS)
    _rescore_frozen(work)


def regraded_points(work: AssignmentWork, attempts: list[Attempt], maximum: float) -> float:
    """Return the points after a regrade. Without an attempt, the stored points stand, up to the maximum."""
    return best_of(attempts) if attempts else min(work.points, maximum)


def attempts_of(
    archived: Iterable[ArchivedRun], live: Iterable[LabRun], lab: Lab, scale: Mapping[str, float]
) -> list[Attempt]:
    """Return what a student's runs earn in `lab`."""
    runs = [*((each.as_run(), each.ended) for each in archived), *((run, inf) for run in live)]
    return [
        Attempt(points_on_scale(run, lab, scale), _last_answered(run), ended, point_history(run, lab, scale))
        for run, ended in runs
    ]


def _replace_history(work: AssignmentWork, attempts: list[Attempt]) -> None:
    """Work that is entirely from an earlier release has no history, and follows its hand-ins."""
    if work.point_history or any(time for attempt in attempts for time, _ in attempt.history):
        work.point_history = regraded_history(Work.of(work), attempts)


def _rescore_frozen(work: AssignmentWork) -> None:
    """If the grade now rests on an answer from after the last submission, freeze that answer too."""
    assignment, frozen = work.classroom, work.frozen_submissions
    if not frozen.exists() or (lab := activities()[assignment.kind].assigned_lab(assignment)) is None:
        return
    rescore(work, lab)
    is_handed_in = any(each["points"] == work.points for each in work.submissions)
    if is_handed_in and not frozen.filter(points__gte=work.points).exists():
        freezing.freeze(work, Reason.REGRADE)


def _attempts(work: AssignmentWork) -> list[Attempt]:
    """Return the student's runs of a lab, oldest first."""
    assignment = work.classroom
    if (lab := activities()[assignment.kind].assigned_lab(assignment)) is None:
        return []
    live = LabRun.objects.filter(cluster__student=work)
    return attempts_of(work.archived_runs.order_by("pk"), live, lab, assignment.scale)


def _last_answered(run: LabRun) -> float:
    return max((record.get("answered") or 0.0 for record in run.steps.values()), default=0.0)


def _score_of(work: AssignmentWork) -> Score | None:
    try:
        return activities()[work.classroom.kind].score(work)
    except UnknownLab:  # the stored score stands
        return None


def _store(
    work: AssignmentWork, score: Score, *, is_handed_in: bool, now: float | None = None, reason: str = ""
) -> None:
    with turn(), transaction.atomic():
        row = AssignmentWork.objects.select_for_update().filter(pk=work.pk).first()
        if row is None:
            return
        before = [getattr(row, name) for name in FIELDS]
        is_first_score, has_risen, hand_ins = row.maximum is None, score.points > row.points, len(row.submissions)
        history = [*history_of(Work.of(row)), *(pair for pair in score.history if pair[0])]
        if has_risen:
            row.points, row.scored = score.points, row.seen if row.maximum is None else WallClock().wall()
            history.append([row.scored, row.points])
        has_new_points = all(earlier["points"] < row.points for earlier in row.submissions)
        if work.classroom.kind != "exam" and (row.point_history or has_new_points):
            row.point_history = rises(history)
        row.maximum, row.reported_seconds = max(score.maximum, row.points), score.seconds
        row.needs_review = score.needs_review
        if is_handed_in and has_new_points:
            seconds = row.active_seconds if score.seconds is None else score.seconds
            submission = Submission(score.ended or now or max(row.scored, row.seen), row.points, seconds)
            row.submissions = [*row.submissions, asdict(submission)]
        if reason or len(row.submissions) > hand_ins:
            row.used_extension = row.extension
        if before != [getattr(row, name) for name in FIELDS]:
            row.save(update_fields=FIELDS)
        if reason or not is_first_score:  # a first score with points is that of an earlier release
            _freeze(work, reason, has_risen=has_risen, is_new_hand_in=len(row.submissions) > hand_ins)
    for name in FIELDS:
        setattr(work, name, getattr(row, name))


def _freeze(work: AssignmentWork, reason: str, *, has_risen: bool, is_new_hand_in: bool) -> None:
    """Freeze the work in the transaction that makes its score count. `reason` is empty unless a person hands it in."""
    assignment = work.classroom
    if assignment.kind == "exam":
        return
    if has_risen and assignment.kind == "game-day":
        freezing.freeze_passing_experiment(work)
    if reason and policy_of(work).is_closed(WallClock().wall()):
        return  # the closing freezes the work, and later changes must not replace that
    if reason:
        if (is_new_hand_in or not _is_repeated(work, reason)) and not is_finished_and_frozen(work):
            freezing.freeze(work, reason, assignment.collecting_since if reason == Reason.COLLECTION else None)
    elif (is_new_hand_in or (has_risen and assignment.closed is not None)) and not freezing.has_frozen_records(work):
        freezing.freeze(work, Reason.HAND_IN)


def _is_repeated(work: AssignmentWork, reason: str) -> bool:
    earlier = work.frozen_submissions.filter(reason=reason, attempt=work.attempt)
    if reason == Reason.COLLECTION:
        since = (work.classroom.collecting_since or 0) - DOUBLE_CLICK
        earlier = earlier.filter(Q(time__gte=since) | Q(copied__gte=since))
    return earlier.exists()


@receiver(post_save, sender=LabRun)
def _on_saved_run(instance: LabRun, update_fields: Collection[str] | None, **_: Any) -> None:
    """The score commits in the same transaction as the step that earned it. That of an exam does not depend on runs."""
    if update_fields is not None and UNSCORED_FIELDS.issuperset(update_fields):
        return
    if (work := AssignmentWork.owning(instance.cluster_id)) and work.classroom.kind != "exam":
        record(work)


@receiver(score_changed)
def _on_changed_score(sender: object, student: AssignmentWork, exam_id: int | None = None, **_: Any) -> None:
    if sender is Exam:
        exam_scores.record_result(student, exam_id)
    else:
        record(student)


@receiver(steps_waived)
def _on_waiver(student: AssignmentWork, **_: Any) -> None:
    """`_on_saved_run` has stored the new score."""
    with grade_history.logging_regrade(student, grade_history.Reason("", grade_history.WAIVED)):
        student.refresh_from_db()
