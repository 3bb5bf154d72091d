"""The lab steps that a learner answered wrongly or had supplied, and what each of them is about."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from core.models import LabRun
from core.teaching.exercise_format.answer_types import Choice, key_of
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import CHALLENGE, Step
from core.teaching.exercise_format.steps.explain import Explain
from core.teaching.exercise_format.steps.observe import Observe
from core.teaching.exercise_format.steps.predict import Predict
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.first_try import was_wrong
from core.teaching.topics.topics import Subject, subjects_of


class KnownQuestion(NamedTuple):
    """A multiple-choice question that needs no cluster, and the key of its correct choice."""

    step: Predict | Observe
    choices: Mapping[str, str]
    correct: str


@dataclass(frozen=True, slots=True)
class Mistake:
    """A step of a run, in the run's edition of the lab."""

    run: LabRun
    lab: Lab
    step: Step
    was_supplied: bool

    @property
    def subjects(self) -> list[Subject]:
        """What `topics.yaml` says that the step teaches, or else the task that it asks about."""
        taught = subjects_of(self.lab.name)
        own = [each for each in taught if self.step.id == each.step or self.step.title.startswith(CHALLENGE)]
        of_task = [each for each in taught if each.step == self._task_of(self.step).id]
        if isinstance(self.step, Observe):  # it can turn to something new, so it must also name the subject
            text = f"{self.step.heading} {self.step.question.ask}".lower()
            of_task = [each for each in of_task if any(term.lower() in text for term in each.terms)]
        return own or of_task

    @property
    def keys(self) -> list[str]:
        """Two mistakes are about the same thing if they share one of these."""
        return [each.name for each in self.subjects] or [f"{self.lab.name}/{self._task_of(self.step).id}"]

    @property
    def question(self) -> KnownQuestion | None:
        """The step's own question, or one about its task, if it can be asked again."""
        steps = [each for each in self.lab.steps if each is self.step or self._task_of(each) is self.step]
        return next(filter(None, map(self._known_question, steps)), None)

    def _task_of(self, step: Step) -> Step:
        """A prediction is about the step after it, and an observation about the step before it."""
        place = self.lab.steps.index(step) + isinstance(step, Predict) - isinstance(step, Observe)
        neighbors = self.lab.steps[place : place + 1]
        return next((each for each in neighbors if not isinstance(each, Predict | Observe)), step)

    def _known_question(self, step: Step) -> KnownQuestion | None:
        """A prediction stores its result. An observation needs a literal `truth`, and no command to look it up."""
        if not isinstance(step, Predict | Observe) or not isinstance(step.question.answer, Choice):
            return None
        if isinstance(step, Observe) and re.search("```|kubectl", "".join((step.text, *step.hints))):
            return None
        stored = self.run.steps.get(step.id, {}).get("truth")
        literal = step.question.truth.text.strip("'\"") if step.question.truth else ""
        correct = key_of(stored["value"]) if stored else literal
        choices = step.question.answer.choices
        return KnownQuestion(step, choices, correct) if correct in choices else None


def mistakes_in(attempt: Attempt) -> Iterator[Mistake]:
    """Yield the mistakes in a run of a lab, in the order of its steps."""
    if (lab := attempt.lab) is None:
        return
    for step in lab.steps:
        record = attempt.run.steps.get(step.id, {})
        if record.get("was_supplied") and not isinstance(step, Explain | Predict):
            yield Mistake(attempt.run, lab, step, was_supplied=True)
        elif isinstance(step, Predict | Observe) and was_wrong(step, record):
            yield Mistake(attempt.run, lab, step, was_supplied=False)
