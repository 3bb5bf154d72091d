"""What the proof of a stored exercise finds."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import Broken

PROBLEM_MAX = 1000  # characters; a problem can quote the output of a command
EXIT_STATUS_HINT = re.compile(r"\n *If you expect this failure, .*")  # following it would only hide the failure


class Failure(NamedTuple):
    """`problem` starts with a file and a line, if it has them. `step` is empty if the exercise cannot be proven."""

    problem: str
    step: str = ""
    title: str = ""
    is_waived: bool = False
    is_broken: bool = False  # the step no longer loads

    @classmethod
    def of(cls, step: Step, problem: object, *, is_waived: bool) -> Failure:
        """Return the failure of a step."""
        return cls(EXIT_STATUS_HINT.sub("", str(problem))[:PROBLEM_MAX], step.id, step.title, is_waived)


class Outcome(NamedTuple):
    """The result of a proof. It has passed if there are no failures."""

    failures: tuple[Failure, ...] = ()
    can_start: bool = True


def with_broken_steps(outcome: Outcome, steps: Iterable[Step]) -> Outcome:
    """Return the outcome with each step that no longer loads, in place of its other failures."""
    broken = {
        step.id: Failure.of(step, step.problem, is_waived=False)._replace(is_broken=True)
        for step in steps
        if isinstance(step, Broken)
    }
    others = (failure for failure in outcome.failures if failure.step not in broken)
    return outcome._replace(failures=(*broken.values(), *others))


def unproven(reason: object) -> Outcome:
    """Return the outcome for an exercise that cannot be played."""
    return Outcome((Failure(EXIT_STATUS_HINT.sub("", str(reason))[:PROBLEM_MAX]),))


def impossible(steps: Iterable[Step], problem: object, *, can_start: bool = True) -> Outcome:
    """Return the outcome that waives each of these steps that has points."""
    failures = tuple(Failure.of(step, problem, is_waived=True) for step in steps if step.points)
    return Outcome(failures or unproven(problem).failures, can_start)
