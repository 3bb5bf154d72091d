"""Tests the goals of a task without passing it: when it opens, after only waiting, and for a prediction."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Self

from core.analysis.readmodel.cluster_view import ClusterView
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.attribution.authors import has_acted
from core.teaching.authoring.solutions.player import Player
from core.teaching.exercise_format.clauses import Clause
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import ActStep
from core.teaching.exercise_format.steps.act import command_goals
from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import BadExpression
from core.teaching.goals.home_files import checked_files
from core.teaching.runs.goal_checks import evaluate
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.virtual_cluster import VirtualCluster

WAIT_MIN, WAIT_MAX = 60.0, 600.0  # virtual seconds; between them, a trial waits as long as the solution takes
SAMPLES = (0.1, 0.4, 1.0)  # parts of that time after which it tests the goals, which can hold only for a while
WAITS_OR_READS = re.compile(
    r"(run|settle|within|let|judge|facts|members|hint)\b|"
    r"(\$ )?(sleep|watch|curl|kubectl (get|describe|logs|events|top|wait|rollout status))\b"
)


@dataclass(frozen=True, slots=True)
class OpenedTask:
    """A task, with its cluster and the context of its goals at the time at which it opened."""

    task: ActStep
    state: Checkpoint
    context: CelContext
    is_met: bool

    @classmethod
    def of(cls, player: Player, task: ActStep) -> Self:
        """Test the task that the player has just opened."""
        state, context = player.cluster.state(), _context_of(player)
        files = context.home_files()
        context = replace(context, home_files=lambda: files)
        return cls(task, state, context, _is_met(task, context, player.cluster))

    def passes_by_waiting(self, player: Player, commands: Sequence[Exchange]) -> bool:
        """Return whether the task needs none of the changes that these commands have just made."""
        since = self.context.since
        only_reads = all(WAITS_OR_READS.match(each.command) for each in commands)
        if only_reads and not has_acted(player.session.run.cluster, since.revision, since.seq):
            return False
        seconds = min(max(player.cluster.now() - self.state.time, WAIT_MIN), WAIT_MAX)
        samples = SAMPLES[-1:] if command_goals(self.task) else SAMPLES  # each test of a command needs a copy
        with VirtualCluster.restore(self.state, is_watched=True) as copy:
            start = replace(self.context, since=mark(copy.look()))
            for _ in copy.steps(seconds * each for each in samples):
                view = ClusterView.for_judging(copy.cluster, copy.now())
                if _is_met(self.task, replace(start, view=view, sent={}), copy):
                    return True
        return False


def holds_after(player: Player, task: ActStep, goal: Clause) -> bool:
    """Return whether a goal holds at the end of the current task."""
    probe = replace(task, wants=(goal,), broken_references=True)
    return _is_met(probe, replace(_context_of(player), is_passed=False), player.cluster)


def _context_of(player: Player) -> CelContext:
    session = player.session
    return session.cel_context(session.run.step, session.cluster_view)


def _is_met(task: ActStep, context: CelContext, cluster: VirtualCluster) -> bool:
    try:
        if task.judge(replace(context, checked=None), None).standing != StepStatus.PASSED:
            return False
    except BadExpression:  # the solution then fails too, and reports it
        return False
    if not (goals := command_goals(task)):
        return True
    result = evaluate(cluster.state(), goals, checked_files(context.home_files(), goals), {})
    return all(is_met for is_met, _ in result["reasons"].values())
