"""Prepares the current step of a run: its start for *Start over*, or its end for *Do it for me*.

The request is stored in the step's record, so it survives a restart. One transaction removes it and applies the job's
result, so a preparation happens completely and once, or not at all.
"""

import logging
from functools import partial
from pathlib import Path
from typing import Any

from django.db import transaction

from core.lib.language import noted, phrase
from core.models import Cluster, LabRun
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobCanceled, JobFailed, JobRefused, JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import folders
from core.teaching.exercise_format.steps import ActStep
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.policy import CLOSED, policy_of_cluster
from core.teaching.runs.prepared_state import PreparedState, apply_state, can_be_supplied
from core.teaching.runs.record_store import store_if
from core.teaching.runs.records import record_of
from core.teaching.runs.result import lab_of
from core.teaching.scripts import checks, jobs
from core.terminal.workstation.supplied_files import FilesRefused

logger = logging.getLogger(__name__)

FIELD = "preparation"
NOT_OFFERED = phrase("This lab cannot prepare the step for you.")
FAILED = noted("The lab could not prepare this step, so nothing has changed. Try again, or skip the step.")


def refusal(session: LabSession, *, completes: bool) -> str:
    """Return why the step cannot be prepared, or an empty string. A student can always return to a supplied step."""
    if not session.lab.prepares or session.is_read_only or (completes and not can_be_supplied(session.step)):
        return NOT_OFFERED
    if session.policy.is_closed(WallClock().wall()):
        return CLOSED
    is_return = not completes and session.run.steps[session.step.id].get("is_supplied")
    return NOT_OFFERED if session.policy.refuses_preparation and not is_return else ""


def can_stay_in_place(session: LabSession) -> bool:
    """Return whether *Do it for me* first tries the student's own cluster, which needs the work of all earlier steps."""
    steps, record = session.lab.steps[: session.run.step], session.record(session.step)
    if record is None or record.setup_error or record.is_supplied or not isinstance(session.step, ActStep):
        return False
    earlier = (session.record(step) for step in steps if can_be_supplied(step))
    has_work = all(each and each.has_work() and each.has_work(record.kept) for each in earlier)
    return has_work and any(isinstance(step, ActStep) for step in steps)


def request_preparation(session: LabSession, *, completes: bool) -> None:
    """Store and queue a preparation, unless the step has one. Raises BadAnswer."""
    store_request(session, completes=completes)
    resume(session)


def cancel(session: LabSession) -> None:
    """Withdraw the step's request, which also ends its job."""
    store_if(session.run, session.step.id, FIELD, _request_of(session), {FIELD: {}})


def resume(session: LabSession) -> None:
    """Queue the step's stored request, unless a process has it."""
    if _request_of(session) and checks.position(session.run.pk) is None:
        checks.submit(session.run.pk, partial(_finish_run, session.run.pk), kind="set-up")


def _request_of(session: LabSession) -> dict[str, Any]:
    return dict(session.run.steps[session.step.id].get(FIELD, {}))


def store_request(session: LabSession, *, completes: bool) -> None:
    """Store a request without queueing it. Raises BadAnswer."""
    if why := refusal(session, completes=completes):
        raise BadAnswer(why)
    session.judge()  # work that is already done earns its points
    request = {"time": WallClock().wall(), "completes": completes}
    store_if(session.run, session.step.id, FIELD, {}, {FIELD: request, "preparation_error": ""})


def _finish_run(run_id: int) -> None:
    run = LabRun.objects.select_related("cluster").get(pk=run_id)
    finish(LabSession(run, lab_of(run)))


def finish(session: LabSession) -> None:
    """Wait for the job of the step's request, and store its result or `Record.preparation_error`."""
    if not (request := _request_of(session)):
        return
    end = partial(store_if, session.run, session.step.id, FIELD, request)
    try:
        prepared = _run_job(session, request)
        session.refresh()
        session.lock_predictions()
        with turn(), transaction.atomic():
            session.policy = policy_of_cluster(session.run.cluster)
            if end({FIELD: {}}) and not refusal(session, completes=request["completes"]):
                apply_state(session, prepared)
    except JobCanceled:
        return
    except FilesRefused as error:
        end({FIELD: {}, "preparation_error": str(error)})
    except Exception:  # the details can quote the solution, so only the log has them
        logger.exception("Cannot prepare the step %r of the lab %s", session.step.id, session.lab.name)
        end({FIELD: {}, "preparation_error": FAILED})


def _run_job(session: LabSession, request: dict[str, Any]) -> PreparedState:
    from core.teaching.authoring.solutions import replay  # it imports the shell, which would delay the start

    run, step_id = session.run, session.step.id

    def is_wanted() -> bool:
        return any(row.steps[step_id].get(FIELD) == request for row in LabRun.objects.filter(pk=run.pk))

    def arguments() -> tuple[object, ...]:
        first, cluster = run.cluster.checkpoints.earliest("id"), Cluster.objects.get(pk=run.cluster_id)
        has_setup = first.about == session.lab.steps[0].id
        return _folder_of(run), checkpoints.opened(first), cluster, run.step, request["completes"], has_setup

    with jobs.using(JobClient("set-up", requester_of(run.cluster), is_wanted)):
        in_place = _replay_in_place(session) if request["completes"] and can_stay_in_place(session) else None
        return in_place or jobs.call_deferred(replay.replay, arguments)


def _replay_in_place(session: LabSession) -> PreparedState | None:
    """Return the student's own cluster with the task done, or None if the solution does not work there."""
    from core.teaching.authoring.solutions.replay import replay_task

    run = session.run
    earlier = {step.id: record_of(run.steps[step.id]) for step in session.lab.steps[: run.step] if step.id in run.steps}

    def arguments() -> tuple[object, ...]:
        start = run.cluster.checkpoints.get(pk=run.steps[session.step.id]["kept"])
        return _folder_of(run), checkpoints.opened(start), Cluster.objects.get(pk=run.cluster_id), run.step, earlier

    if not run.cluster.checkpoints.filter(pk=run.steps[session.step.id]["kept"]).exists():
        return None
    try:
        return jobs.call_deferred(replay_task, arguments)
    except JobCanceled, JobRefused, JobStalled:
        raise
    except JobFailed as error:
        logger.info("Cannot do the step %r in the cluster %s: %s", session.step.id, run.cluster.name, error)
        return None


def _folder_of(run: LabRun) -> Path:
    return next(each for each in folders(run.lab, run.edition) if lab_name(each) == run.lab).resolve()
