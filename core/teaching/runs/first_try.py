"""How many of a lab's questions a learner got right at once. Points do not show this: they allow guesses and retries."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from core.models import LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Diagnose, Predict, Step, Write
from core.teaching.exercise_format.steps.order import Arrange
from core.teaching.runs.records import has_passed


class FirstTry(NamedTuple):
    """`correct` of `total` questions, and the number of hints in the whole lab."""

    correct: int
    total: int
    hints: int


def first_try_of(run: LabRun, lab: Lab) -> FirstTry:
    """Count the questions that the learner has reached. A skipped one is not correct, and a prediction is no test."""
    reached = [(step, run.steps[step.id]) for step in lab.steps if step.id in run.steps]
    tests = [(step, record) for step, record in reached if not isinstance(step, Predict)]
    results = [was_correct(step, record) for step, record in tests if _has_known_answer(step, record)]
    return FirstTry(sum(results), len(results), sum(record.get("hints", 0) for _, record in reached))


def was_wrong(step: Step, record: Mapping[str, Any]) -> bool:
    """Return whether the learner has answered a question, and was not correct on the first try."""
    answer = record.get("given" if isinstance(step, Predict) else "first")
    return answer is not None and _has_known_answer(step, record) and not was_correct(step, record)


def _has_known_answer(step: Step, record: Mapping[str, Any]) -> bool:
    if isinstance(step, Predict):
        return bool(record.get("truth"))
    if isinstance(step, Write):
        return bool(step.accepted)
    return isinstance(step, Diagnose) or hasattr(step, "question")


def was_correct(step: Step, record: Mapping[str, Any]) -> bool:
    """Return whether the first try was correct. A prediction must have its outcome."""
    given = record.get("given")
    if isinstance(step, Predict):  # it gives no feedback until it is locked, so changing it is not a second try
        return given is not None and step.question.answer.is_met(given, record["truth"]["value"])
    if not has_passed(record):
        return False
    can_judge_first = _has_known_answer(step, record) and record.get("first") is not None
    if isinstance(step, Arrange | Write) and can_judge_first:  # a regrade can change their answer key
        return step.accepts(record["first"])
    if record.get("was_first_correct") is not None:
        return bool(record["was_first_correct"])
    if record.get("draw"):
        return False
    if record.get("tries", 0) <= 1:
        return True
    passing = given if record.get("passing_answer") is None else record["passing_answer"]
    return record.get("passed") is not None and record.get("first") == passing
