"""Checks a lab step that has `run` or `request` goals. It passes if all its goals hold in the same check."""

import logging
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from core.lib.language import noted
from core.linux.kernel.inodes import Tree
from core.models import LabRun, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.jobs.protocol import JobCanceled, JobFailed, JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.clauses import CheckedGoal
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps.act import command_goals
from core.teaching.expressions.compiling import BadExpression
from core.teaching.expressions.mismatch import excerpt
from core.teaching.goals.command_tester import CLIENT, CLIENT_NAMESPACE, CommandTester, page_text
from core.teaching.goals.home_files import checked_files
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.policy import CLOSED
from core.teaching.runs.record_store import store_check_result, store_if
from core.teaching.runs.records import gains_of, record_of
from core.teaching.runs.result import lab_of
from core.teaching.runs.teacher_undo import without_instructor
from core.teaching.scripts import checks, jobs
from core.teaching.scripts.internal_errors import fails_on_internal_error, needing_every_object
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.terminal.workstation.task_files import decode_files, encode_files, learner_files

logger = logging.getLogger(__name__)

RecordFields = dict[str, Any]

ABOUT = "check"  # marks the checkpoint of an unfinished check
SETTLE = Script("", 1, (Exchange(1, "settle", [], []),))
WAIT_FOR_CLIENT = f"kubectl wait pod/{CLIENT} -n {CLIENT_NAMESPACE} --for=condition=Ready --timeout=60s"
OUTPUT = noted("The last check got this output: {verbatim}")
NO_OUTPUT = noted("The last check found that this goal was not met.")
STOPPED = noted("The last check stopped the command at the limit “{verbatim}”.")
NO_CLIENT = noted("The last check could not start the Pod that sends its requests.")


def request_check(session: LabSession) -> None:
    """Store and queue a check of the cluster as it is now, unless the step has one. Raises BadAnswer."""
    run, step = session.run, session.step
    if session.policy.is_closed(WallClock().wall()):
        raise BadAnswer(CLOSED)
    if session.can_check and not run.steps[step.id].get("check"):
        with suppress(BadExpression, JobFailed):  # the page reports it
            earned, files = _pass_fields(session), checked_files(learner_files(run), command_goals(step))
            saved = checkpoints.keep(run.cluster, SavedCheckpoint.Why.ASKED, ABOUT, found=take(run.cluster, past=0))
            check = {"checkpoint": saved.pk, "files": encode_files(files), "earned": earned}
            if not store_if(run, step.id, "check", {}, {"check": check, "verdict": [], "reasons": {}}):
                saved.delete()
            resume(run)


def resume(run: LabRun) -> None:
    """Queue the run's stored check, unless a process has it."""
    for step_id, record in run.steps.items():
        if record.get("check") and checks.position(run.pk) is None:
            finish = partial(_finish, run.pk, step_id, record["check"])
            checks.submit(run.pk, finish, requester=requester_of(run.cluster))


def resume_all() -> None:
    """Queue every check that a restart or a stalled job has lost."""
    for run in LabRun.objects.filter(cluster__checkpoints__about=ABOUT).select_related("cluster"):
        resume(run)


def check_now(session: LabSession, state: Checkpoint, home: Tree) -> None:
    """Check the current step in this process."""
    with suppress(BadExpression):  # the step's result reports it
        earned, goals = _pass_fields(session), command_goals(session.step)
        store_if(session.run, session.step.id, "check", {}, evaluate(state, goals, checked_files(home, goals), earned))


def _pass_fields(session: LabSession) -> RecordFields:
    """Return what a pass at this moment stores, or nothing if a CEL goal is not met. Raises BadExpression or JobFailed."""
    context = replace(session.cel_context(session.run.step, session.cluster_view), checked=None)
    with needing_every_object(session.skipped_objects()):
        result = session.step.judge(context, None)
    if result.standing != StepStatus.PASSED:
        return {}
    here, gains = session.here(), gains_of(session.run.steps[session.step.id]) or [[WallClock().wall(), 1.0]]
    work = session.with_work(record_of(session.run.steps[session.step.id])).work_changes
    return {"passed": here.time, "judged": asdict(here), "sent": context.sent, "gains": gains, "work_changes": work}


def _finish(run_id: int, step_id: str, check: dict[str, Any]) -> None:
    run = LabRun.objects.select_related("cluster").get(pk=run_id)
    saved = run.cluster.checkpoints.filter(pk=check["checkpoint"])
    if run.steps[step_id].get("check") != check and not saved.exists():
        return  # it has ended since the caller of `resume` read the run
    try:
        (goals,) = (command_goals(step) for step in lab_of(run).steps if step.id == step_id)
        state, _ = without_instructor(run, checkpoints.opened(saved.get()), jobs.call)
        files = decode_files(check["files"])
        result = jobs.with_retry(lambda: jobs.call(evaluate, state, goals, files, check["earned"]))
    except JobStalled, JobCanceled:
        raise  # `resume` queues it again
    except Exception:
        logger.exception("Cannot check a step of run %s", run_id)
        result = {"verdict": ["not evaluated"]}
    store_check_result(run, step_id, check["checkpoint"], result)
    with turn():
        saved.delete()


@fails_on_internal_error(is_pass=lambda result: all(is_met for is_met, _ in result["reasons"].values()))
def evaluate(state: Checkpoint, goals: list[CheckedGoal], files: Tree, earned: RecordFields) -> RecordFields:
    """Test the goals in a copy of the cluster once it has settled. The result includes `earned` if all are met."""
    with VirtualCluster.restore(state) as cluster:
        cluster.run(checkpoints.REST)  # the copy has no history that would show a recent deletion or fault
        cluster.play(SETTLE)
        cluster.reset_workstation(files)
        tester = CommandTester(cluster, "default", cluster.cluster.signing_key)
        problems = {goal.key: problem_of(tester, goal) for goal in goals}
    result: RecordFields = {"reasons": {key: [not problem, problem] for key, problem in problems.items()}}
    return result if any(problems.values()) else result | earned


def problem_of(tester: CommandTester, goal: CheckedGoal) -> str:
    """Return why a command goal is not met, or an empty string."""
    if goal.request and not goal.sender and (not tester.start_client() or tester.cluster.shell(WAIT_FOR_CLIENT).status):
        return NO_CLIENT
    if (wrong := tester.wrong_result(goal)) is None:
        return ""
    if limit := tester.cluster.workstation().limit:
        return STOPPED.format(verbatim=limit)
    output = excerpt(page_text(tester.values.hide(wrong.output)))
    return OUTPUT.format(verbatim=output) if output else NO_OUTPUT
