"""Relates submissions to the grade: which of them earned it, and what they earn after an instructor's change."""

from collections.abc import Sequence
from typing import Any

from core.models import AssignmentWork, FrozenSubmission, LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.frozen_submissions.reports import step_score
from core.teaching.runs.points import points_on_scale
from core.teaching.runs.records import has_passed

Reason = FrozenSubmission.Reason


def earning(submissions: Sequence[FrozenSubmission], points: float) -> list[FrozenSubmission]:
    """Return the submission that first reached the points, after the check that it owes some of them to.

    A closing counts only if nothing was handed in, and then the last one does, because an extension reopens the work.
    """
    equal = [each for each in submissions if each.points == points]
    if not equal:
        return []
    best = next((each for each in equal if each.reason != Reason.CLOSING), equal[-1])
    earlier = [each for each in submissions if each.source_id == best.source_id and each.pk < best.pk]
    checks = [each for each in earlier if each.reason == Reason.CHECK]
    return [best] if best.reason == Reason.CHECK else [*checks[-1:], best]


def rescore(work: AssignmentWork, lab: Lab) -> None:
    """Apply the assignment's scale and the points for written answers. It judges nothing."""
    runs = [*work.archived_runs.values_list("steps", flat=True)]
    runs += LabRun.objects.filter(cluster__student=work).values_list("steps", flat=True)
    for submission in work.frozen_submissions.defer("cluster", "packed_files", "timelines"):
        for steps in runs:
            _copy_awards(steps, submission.steps)
        submission.points = points_on_scale(LabRun(steps=submission.steps), lab, work.classroom.scale)
        for report in submission.reports.values():
            for verdict in report["verdicts"]:
                verdict.update(step_score(submission, lab, verdict["step"]))
                verdict["met"] = has_passed(submission.steps.get(verdict["step"], {}))
        submission.save(update_fields=["steps", "points", "reports"])


def _copy_awards(steps: dict[str, Any], frozen: dict[str, Any]) -> None:
    for step_id in steps.keys() & frozen.keys():
        if all(steps[step_id].get(name) == frozen[step_id].get(name) for name in ("given", "answered")):
            frozen[step_id]["awarded"] = steps[step_id].get("awarded")
