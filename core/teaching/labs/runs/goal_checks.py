"""Checks a lab step that has `run` or `request` goals. It passes if all its goals hold when the check is requested."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from django.db import transaction

from core.lib.language import noted
from core.linux.kernel.inodes import Tree
from core.models import LabRun
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.requesters import requester_of
from core.teaching.labs.answer_types import BadAnswer
from core.teaching.labs.clauses import CheckedGoal
from core.teaching.labs.command_tester import CLIENT, CLIENT_NAMESPACE, CommandTester
from core.teaching.labs.expressions import BadExpression
from core.teaching.labs.home_files import checked_files
from core.teaching.labs.mismatch import excerpt
from core.teaching.labs.model.step import StepStatus
from core.teaching.labs.records import gains_of
from core.teaching.labs.runner import checks, jobs
from core.teaching.labs.runner.virtual_cluster import VirtualCluster, state_of
from core.teaching.labs.runs.lab_run import LabSession
from core.teaching.labs.runs.policy import CLOSED
from core.teaching.labs.steps.act import command_goals
from core.teaching.labs.teacher_undo import without_instructor
from core.terminal.workstation.task_files import learner_files

WAIT_FOR_CLIENT = f"kubectl wait pod/{CLIENT} -n {CLIENT_NAMESPACE} --for=condition=Ready --timeout=60s"
OUTPUT = noted("The last check got this output: {verbatim}")
NO_OUTPUT = noted("The last check found that this goal was not met.")
STOPPED = noted("The last check stopped the command at the limit “{verbatim}”.")
NO_CLIENT = noted("The last check could not start the Pod that sends its requests.")


def request_check(session: LabSession) -> None:
    """Queue a check of the cluster as it is now, unless the run has one. Raises BadAnswer."""
    run = session.run
    if session.policy.is_closed(WallClock().wall()):
        raise BadAnswer(CLOSED)
    if session.can_check and checks.position(run.pk) is None:
        with suppress(BadExpression):  # the page reports it
            check = StepCheck(session, state_of(run.cluster), learner_files(run))
            check.store(verdict=["not evaluated"], reasons={})  # this stays if the job or the server dies
            checks.submit(run.pk, partial(jobs.with_retry, check.finish), requester=requester_of(run.cluster))


class StepCheck:
    """A check of the current step. It evaluates the CEL goals at once, and so can raise BadExpression."""

    def __init__(self, session: LabSession, state: Checkpoint, home: Tree) -> None:
        self.run, self.step, self.state, self.home = session.run, session.step, state, home
        self.context = replace(session.cel_context(self.run.step, session.cluster_view), checked=None)
        self.can_pass = self.step.judge(self.context, None).standing == StepStatus.PASSED
        here, gains = session.here(), gains_of(self.run.steps[self.step.id]) or [[WallClock().wall(), 1.0]]
        self.pass_fields = {"passed": here.time, "judged": asdict(here), "sent": self.context.sent, "gains": gains}

    def finish(self, call: Callable[..., Any] = jobs.call) -> None:
        """Test the other goals on a copy, and store the result. Raises JobFailed."""
        goals = command_goals(self.step)
        state, _ = without_instructor(self.run, self.state, call)
        problems = call(find_problems, state, goals, checked_files(self.home, goals))
        earned = self.pass_fields if self.can_pass and not any(problems.values()) else {}
        self.store(verdict=[], reasons={key: [not each, each] for key, each in problems.items()}, **earned)

    def store(self, **fields: Any) -> None:
        """Update the step's record, unless the learner has started over or deleted the run."""
        with suppress(LabRun.DoesNotExist), turn(), transaction.atomic():
            row = LabRun.objects.select_for_update().get(pk=self.run.pk)
            if row.steps[self.step.id]["began"] == asdict(self.context.since):
                row.steps[self.step.id] |= fields
                row.save(update_fields=["steps"])


def find_problems(state: Checkpoint, goals: list[CheckedGoal], files: Tree) -> dict[str, str]:
    """Return why each goal is not met in a copy of the cluster, by its key. A goal that is met has an empty string."""
    with VirtualCluster.restore(state) as cluster:
        cluster.reset_workstation(files)
        tester = CommandTester(cluster, "default", cluster.cluster.signing_key)
        return {goal.key: _problem(tester, goal) for goal in goals}


def _problem(tester: CommandTester, goal: CheckedGoal) -> str:
    if goal.request and not goal.sender and (not tester.start_client() or tester.cluster.shell(WAIT_FOR_CLIENT).status):
        return NO_CLIENT
    if (wrong := tester.wrong_result(goal)) is None:
        return ""
    if limit := tester.cluster.workstation().limit:
        return STOPPED.format(verbatim=limit)
    output = excerpt(tester.values.hide(wrong.output))
    return OUTPUT.format(verbatim=output) if output else NO_OUTPUT
