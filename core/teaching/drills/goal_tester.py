"""Tests one goal at one time, in a copy of the cluster."""

from contextlib import suppress
from functools import partial
from typing import NamedTuple

from core.teaching.drills.goals import Criteria, Goal
from core.teaching.drills.mount_paths import NormalizedMountsContext
from core.teaching.drills.reasons import error_in, why_no_pod, why_not_rolled_out, wrong_response
from core.teaching.drills.script import Script
from core.teaching.exercise_format.access.comparison import access_difference
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.expressions.mismatch import Mismatch, excerpt, output_mismatch
from core.teaching.goals.command_tester import CommandTester, page_text
from core.teaching.goals.home_files import checked_files
from core.teaching.goals.observations import missing_object, observation
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster


class Finding(NamedTuple):
    """What an unmet condition found: a `noted` sentence for the learner, and the compared values for the author."""

    reason: str = ""
    mismatch: Mismatch | None = None


class GoalTester(CommandTester):
    """It replaces the workstation of `cluster` with one that has only the files that the goals name."""

    def __init__(
        self,
        cluster: VirtualCluster,
        criteria: Criteria,
        namespace: str,
        secret: str = "",
        *,
        access: AccessState | None = None,
    ) -> None:
        super().__init__(cluster, namespace, secret)
        self.access, self.criteria = access, criteria
        self.since = mark(cluster.look()) if any(goal.that for goal in criteria.conditions) else None
        self.files = checked_files(cluster.home_files(), criteria.conditions)
        cluster.reset_workstation(self.files)

    def test(self, goal: Goal) -> tuple[bool, Finding]:
        """Return whether one condition of a goal holds, and otherwise what it found."""
        if goal.that:
            return self._ask(goal.that)
        if goal.access:
            assert self.access is not None, "a check always provides it"
            difference = access_difference(goal.access, self.access)
            return not difference, Finding(difference)
        self._isolate_goal()
        return self._play(goal, goal.script) if goal.script else self._run(goal)

    def _isolate_goal(self) -> None:
        """A goal of a task must not see what another has written. The goals of a drill can share files in /tmp."""
        if self.criteria.has_partial_credit:
            self.cluster.reset_workstation(self.files)

    def _play(self, goal: Goal, script: Script) -> tuple[bool, Finding]:
        try:
            self.cluster.play(self.values.fill_script(script))
        except ScriptFailed as error:
            return False, self._reason(goal, error.output)
        return True, Finding()

    def _ask(self, expression: Expression) -> tuple[bool, Finding]:
        assert self.since is not None, "it is set if a goal has an expression"
        context_type = CelContext if self.criteria.changes is None else NormalizedMountsContext
        context = context_type(self.cluster.look(), self.since)
        with suppress(NotYet):
            if context.ask(expression) is True:
                return True, Finding()
        if (found := context.explain(expression)) is None:
            return False, Finding()
        is_task = self.criteria.has_partial_credit  # in a drill, the state of an object would give away the diagnosis
        return False, Finding(
            observation(found, self.cluster.all) if is_task else missing_object(found), found.mismatch
        )

    def _run(self, goal: Goal) -> tuple[bool, Finding]:
        if (wrong := self.wrong_result(goal)) is None:
            return True, Finding()
        if goal.request and not wrong.status:
            shows, url = (self.values.hide(self.values.fill(each)) for each in (goal.shows, goal.request))
            response = self.values.hide(wrong.output)
            reason = wrong_response(url, excerpt(page_text(response)))
            return False, Finding(reason, output_mismatch(response, shows, url))
        return False, self._reason(goal, wrong.output)

    def _reason(self, goal: Goal, output: str) -> Finding:
        """In a drill, the state of a workload would give away the diagnosis."""
        objects = partial(self.cluster.all, namespace=self.namespace)
        commands, reason = f"{goal.sender} {self.values.fill(goal.commands)}", error_in(output)
        if self.criteria.has_partial_credit:
            reason = why_no_pod(output, commands, objects) or reason or why_not_rolled_out(commands, objects)
        return Finding(self.values.hide(reason or ""))
