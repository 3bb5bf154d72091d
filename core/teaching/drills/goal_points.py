"""Splits the points of a task into lines that add up to them: one for each goal, and one for each adjustment. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, pairwise
from typing import NamedTuple, Self

from core.lib.language import marked
from core.models import ExamTask

DEDUCTION = marked("Deduction for a problem outside the goals")
EARLIER_CHECK = marked("Kept from an earlier check")
TOO_LATE = marked("Met after the points were final")
CHANGED_GOALS = marked("The points of the goals have changed since the start")
NOT_CHECKED = marked("The task could not be checked")
CORRECTION = marked("Correction by the instructor")
DROPPED = marked("This task was dropped")
ROUNDING = 0.015  # a score that was rounded twice can be off by a hundredth


class GoalPoints(NamedTuple):
    """What one goal has earned."""

    earned: float
    maximum: float


@dataclass(frozen=True, slots=True)
class Score:
    """`adjustments` has `marked` labels, with the points that they add to those of the goals."""

    goals: tuple[GoalPoints, ...]
    maximum: float
    adjustments: tuple[tuple[str, float], ...] = ()

    @property
    def earned(self) -> float:
        """The sum of all lines."""
        lines = [goal.earned for goal in self.goals] + [points for _, points in self.adjustments]
        return abs(round(sum(lines), 2))  # never -0

    def adjusted(self, earned: float, label: str) -> Self:
        """Return the score with a line that brings it to `earned`, if it needs one."""
        difference = round(earned - self.earned, 2)
        return replace(self, adjustments=(*self.adjustments, (label, difference))) if difference else self


class CheckedGoals(NamedTuple):
    """The points that the author gave each goal, and whether the last check found it met."""

    weights: Sequence[int]
    met: Sequence[bool]
    has_passed: bool

    def score(self, maximum: float, earned: float | None = None, label: str = "") -> Score:
        """Return the lines on the scale of `maximum`. `earned` is what counts, if that may not be the last check."""
        total = sum(self.weights)
        reached = sum(weight for weight, is_met in zip(self.weights, self.met, strict=True) if is_met)
        counted = reached if self.has_passed else min(reached, total - 1)
        checked = round(maximum * (counted / total), 2)
        if earned is not None and 0 < counted < total and abs(earned - checked) < ROUNDING:
            checked = earned
        goals = self._goals(checked if counted == reached else maximum, maximum)
        score = Score(goals, maximum).adjusted(checked, DEDUCTION)
        if earned is None:
            return score
        return score.adjusted(earned, label or (EARLIER_CHECK if earned > checked else TOO_LATE))

    def exam_score(self, task: ExamTask) -> Score:
        """Return the lines of an exam's task, with an instructor's corrections."""
        if task.outcome in (ExamTask.Outcome.OPEN, ExamTask.Outcome.WAITING):
            return self.score(task.maximum)
        is_unchecked = task.outcome in (ExamTask.Outcome.BROKEN, ExamTask.Outcome.UNKNOWN)
        score = self.score(task.maximum, task.checked_points, NOT_CHECKED if is_unchecked else "")
        if task.is_dropped:
            return score.adjusted(task.maximum, DROPPED)
        return score if task.awarded is None else score.adjusted(task.awarded, CORRECTION)

    def _goals(self, reached: float, maximum: float) -> tuple[GoalPoints, ...]:
        """The goals that are met share `reached`, and the others share the rest."""
        goals = list(zip(self.weights, self.met, strict=True))
        earned = _shares(reached, [weight if is_met else 0 for weight, is_met in goals])
        lost = _shares(maximum - reached, [0 if is_met else weight for weight, is_met in goals])
        return tuple(GoalPoints(each, each + rest) for each, rest in zip(earned, lost, strict=True))


def _shares(points: float, weights: list[int]) -> list[float]:
    """Split points into hundredths that add up to them."""
    bounds = [round(100 * points * each / (sum(weights) or 1)) for each in accumulate(weights, initial=0)]
    return [(end - start) / 100 for start, end in pairwise(bounds)]
