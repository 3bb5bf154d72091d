"""Predictions whose experiment has not taken place. They get no verdict, and the page says why.

Nothing here is stored, so the verdict still comes if the student does the experiment later.
"""

from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from core.lib.language import phrase
from core.simulator.jobs.protocol import JobFailed
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.exercise_format.steps import ActStep, Predict
from core.teaching.expressions.compiling import BadExpression
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import counts_as_supplied, has_passed

NOT_TESTED = phrase("This experiment has not taken place in your cluster, so there is no result yet.")


@dataclass(frozen=True, slots=True)
class UntestedPrediction:
    """An answered prediction without a verdict. `instead` says what the student has done, or is `NOT_TESTED`."""

    question: Question
    given: Any
    instead: str


def experiment_of(lab: Lab, place: int) -> int:
    """Return the index of the step that tests the prediction at `place`: the next task, or else the next step."""
    later = range(place + 1, len(lab.steps))
    return next((index for index in later if isinstance(lab.steps[index], ActStep)), place + 1)


def untested_predictions(session: LabSession) -> list[UntestedPrediction]:
    """Return the predictions whose experiment the student has changed or just left. Call `session.facts()` first."""
    found = []
    for place, step in enumerate(session.lab.steps[: session.run.step + 1]):
        stored = session.run.steps.get(step.id, {})
        if not isinstance(step, Predict) or stored.get("given") is None or stored.get("truth"):
            continue
        steps_past = session.run.step - _end_of_experiment(session, place)
        if steps_past > 1:  # later steps change the cluster for other reasons
            continue
        instead = _deviation(session, place, step.question)
        if instead or steps_past > 0:
            found.append(UntestedPrediction(step.question, stored["given"], instead or NOT_TESTED))
    return found


def _end_of_experiment(session: LabSession, place: int) -> int:
    """A task that is done may only have prepared the experiment, which the task after it then completes."""
    index = experiment_of(session.lab, place)
    steps = session.lab.steps[index : index + 2]
    if len(steps) < 2 or not isinstance(steps[1], ActStep):
        return index
    stored = session.run.steps.get(steps[0].id, {})
    return index + 1 if has_passed(stored) or counts_as_supplied(stored) else index


def _deviation(session: LabSession, place: int, question: Question) -> str:
    if question.instead:
        with suppress(BadExpression, JobFailed):
            return question.deviation(session.cel_context(place, session.cluster_view))
    return ""
