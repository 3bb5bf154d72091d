"""Somebody who looks at a desk after every single write. A page asks at a moment that chance picks, and what it is told of a
guess is kept for good: so there must be no moment at which that is false."""

from collections import defaultdict
from typing import Any

import pytest

from core.simulator.engine.loop.drive import Driver
from core.teaching.exercise_format.steps import ActStep, Predict
from core.teaching.runs.untested import experiment_of
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import TESTED_BY_THE_LAB


class Onlooker:
    """`truths`: name of a question → all that was said to it during the step in which it came to light.

    `reports`: the entries of `instead` that have held while a prediction had no verdict, or while a task was open.
    """

    def __init__(self, desk: words.Desk, monkeypatch: pytest.MonkeyPatch) -> None:
        self.desk = desk
        self.truths: dict[str, set[str]] = defaultdict(set)
        self.reports: set[str] = set()
        self._steps: dict[str, int] = {}
        execute = Driver._execute

        def execute_and_look(*args: Any, **options: Any) -> None:
            execute(*args, **options)
            self.look()

        monkeypatch.setattr(Driver, "_execute", execute_and_look)

    def execute(self, said: list[str], given: str) -> str:
        """A command of the script."""
        answer = words.execute(self.desk, said, given)
        self.look()
        return answer

    def look(self) -> None:
        if self.desk.player is None:
            return
        sitting = self.desk.at
        here = sitting.run.step
        if sitting.record(sitting.step) is None:  # its set-up is running, on a copy
            return
        if isinstance(task := sitting.step, ActStep) and task.instead:
            context = sitting.cel_context(here, sitting.cluster_view)
            if (text := task.deviation(context)) and task.judge(context, None).standing != "passed":
                self.reports.add(text)
        for place, step in enumerate(sitting.lab.steps[: here + 1]):
            is_open = isinstance(step, Predict) and self._steps.get(step.question.name, here) == here
            if is_open and (truth := step.question.known(sitting.cel_context(place, sitting.cluster_view))):
                self._steps[step.question.name] = here
                self.truths[step.question.name].add(step.question.answer.tell(truth.value))
            elif is_open and step.question.name not in self._steps:
                self.reports.add(step.question.deviation(sitting.cel_context(place, sitting.cluster_view)))

    def problems(self) -> list[str]:
        """Return what must not happen in a solution: a report of another action, or a verdict outside its experiment."""
        lab = self.desk.lab
        found = sorted(self.reports - {""})
        for place, step in enumerate(lab.steps):
            if isinstance(step, Predict) and (lab.name, step.id) not in TESTED_BY_THE_LAB:
                steps_past = self._steps.get(step.question.name, -1) - experiment_of(lab, place)
                found += [] if steps_past in (0, 1) else [f"“{step.title}” gets no verdict from its experiment"]
        return found
