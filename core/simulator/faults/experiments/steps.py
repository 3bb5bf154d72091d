"""Turns the actions of an experiment into timed steps. The experiment's row stores the remaining steps as JSON."""

from random import Random
from typing import Any, NamedTuple

from core.journal.effects import started_by, undo_of
from core.journal.fault_verbs import fault_verb
from core.lib.language import tr, trc
from core.simulator.faults.experiments.parsing import API_VERBS, ChaosStep, Plan, Range
from core.simulator.faults.experiments.selectors import SELECTORS, Candidates, Selection, describe_target

ROUND = "round"
CHAOS_MESH = "chaos-mesh"
"""Starts or ends a run of a Chaos Mesh object. The step's `line` is the index of that object in the file."""


class Step(NamedTuple):
    """A verb that is due at the virtual time `at`. The verb `round` starts the next round.

    `line` is the line of its action, and `turn` is the index of its round. Rows store the fields in this order.
    """

    at: float
    verb: str
    target: str = ""
    peer: str = ""
    line: int = 0
    turn: int = 0
    ends: bool = False  # it ends the action's fault
    is_instructors: bool = False  # an instructor started the experiment in a student's cluster

    def __str__(self) -> str:
        if self.verb == ROUND:
            return tr("round {number} starts", number=self.turn + 1)
        if self.verb == CHAOS_MESH:
            return tr("{title} ends", title=self.target) if self.ends else tr("{title} starts", title=self.target)
        action = tr(API_VERBS.get(self.verb) or fault_verb(self.verb).to_do, target=describe_target(self.target))
        return trc("step of a chaos experiment", "{act} {peer}", act=action, peer=self.peer) if self.peer else action


def steps_of(agenda: list[Any]) -> list[Step]:
    """Return the steps that a row has stored."""
    return [Step(*each) for each in agenda]


def steps_of_round(plan: Plan, turn: int, now: float) -> list[Step]:
    """Return the steps of a round that starts now, earliest first. Each action is included with its probability."""
    steps = [
        Step(now + _random_time(action.at, generator), action.verb, action.target, action.peer, action.line, turn)
        for action in plan.acts
        if (generator := _generator(plan, action, turn)).random() < action.likely
    ]
    if turn + 1 < plan.rounds:
        steps.append(Step(now + plan.every, ROUND, turn=turn + 1))
    return sorted(steps)


def targets(plan: Plan, step: Step, field: Candidates) -> list[str]:
    """Return the targets that a step names or selects."""
    if step.target not in SELECTORS:
        return [step.target]
    return SELECTORS[step.target](Selection(field, Random(f"{plan.seed}:{step.line}"), step.turn))


def recovery_step(plan: Plan, step: Step, target: str, now: float) -> Step | None:
    """Return the step that ends the fault of `step`, or None if its action has no duration."""
    action = next((action for action in plan.acts if action.line == step.line), None)
    if step.ends or action is None or action.lasts is None:
        return None
    duration = _random_time(action.lasts, _generator(plan, action, step.turn + plan.rounds))
    effect = started_by(step.verb, target, step.peer)
    if effect is None or (undo := undo_of(effect)) is None:
        return None
    return Step(now + duration, *undo, step.line, step.turn, ends=True)


def _generator(plan: Plan, action: ChaosStep, turn: int) -> Random:
    """The generator depends only on the seed, the round and the line, so a restart does not change a result."""
    return Random(f"{plan.seed}:{turn}:{action.line}")


def _random_time(bounds: Range, generator: Random) -> float:
    return round(generator.uniform(*bounds), 1)
