"""The points of a lab run, from its stored records. A skipped step earns nothing, and a pass is never lost."""

from collections.abc import Mapping
from typing import Any

from core.models import LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Step, Write
from core.teaching.runs.records import gains_of, has_passed


def maximum_of(lab: Lab) -> float:
    """Return the points of a run that passes every step."""
    return total([step.points for step in lab.steps])


def points_of(run: LabRun, lab: Lab) -> float:
    """Return the points that the run has earned."""
    return total([step_points(step, run.steps.get(step.id, {})) for step in lab.steps])


def step_points(step: Step, record: Mapping[str, Any]) -> float:
    """Return the points of one step. A prediction passes with any answer, because a wrong guess teaches as much."""
    if isinstance(step, Write) and record.get("awarded") is not None:
        return min(float(record["awarded"]), step.points)
    if record.get("maximum") and not has_passed(record):
        return round(step.points * min(float(record["earned"] / record["maximum"]), 1), 2)
    return step.points if has_passed(record) and not awaits_grading(step, record) else 0


def awaits_grading(step: Step, record: Mapping[str, Any]) -> bool:
    """Return whether the step has an answer that only an instructor can grade, and none has."""
    is_manual = isinstance(step, Write) and not step.accepted and step.points > 0
    return is_manual and record.get("given") is not None and record.get("awarded") is None


def total(points: list[float]) -> float:
    """Add points without the rounding errors of floats."""
    return round(sum(points), 2)


def scale_of(lab: Lab) -> dict[str, float]:
    """Return the points of each step that has any, by step id."""
    return {step.id: step.points for step in lab.steps if step.points}


def points_on_scale(run: LabRun, lab: Lab, scale: Mapping[str, float]) -> float:
    """Return the run's points on a pinned scale. Without one, the lab's own points count."""
    if not scale:
        return points_of(run, lab)
    steps = {step.id: step for step in lab.steps if step.points}
    return total([_rescaled(steps.get(key), run.steps.get(key, {}), points) for key, points in scale.items()])


def point_history(run: LabRun, lab: Lab, scale: Mapping[str, float]) -> list[list[float]]:
    """Return the wall-clock time of each gain, with the run's points at that time."""
    history = []
    for time in sorted({time for record in run.steps.values() for time, _ in gains_of(record)}):
        steps = {key: _record_at(record, time) for key, record in run.steps.items()}
        history.append([time, points_on_scale(LabRun(steps=steps), lab, scale)])
    return history


def _record_at(record: Mapping[str, Any], time: float) -> Mapping[str, Any]:
    gains = gains_of(record)
    shares = [share for gained, share in gains if gained <= time]
    return record if len(shares) == len(gains) else {"earned": max(shares, default=0), "maximum": 1}


def _rescaled(step: Step | None, record: Mapping[str, Any], points: float) -> float:
    """A pass counts even if the lab no longer has the step."""
    if step is None:
        return points if has_passed(record) else 0
    return points * step_points(step, record) / step.points
