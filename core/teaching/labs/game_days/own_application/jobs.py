"""Measures an application in a child of the report server, where its CPU time counts against the learner's share."""

from collections.abc import Callable

from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.labs.game_days.application_result import ApplicationResult
from core.teaching.labs.model.lab import Lab
from core.teaching.labs.runner.jobs import JobFailed
from core.web.reports import client
from core.web.reports.client import JobError, Requester

MEASURE = "core.teaching.labs.game_days.own_application.measuring.measure"  # a web process does not import it
LOCAL = Requester("local", is_limited=False)


def measure_application(
    state: Checkpoint,
    first: Checkpoint,
    lab: Lab,
    requester: Requester = LOCAL,
    is_wanted: Callable[[], bool] = lambda: True,
) -> ApplicationResult:
    """Wait for the result while it is wanted. The game day started with `first`. Raises JobFailed."""
    result: ApplicationResult
    try:
        (result,) = client.results(requester, (MEASURE, state, first, lab.beginning, lab.experiment), is_wanted)
    except JobError as error:
        raise JobFailed(str(error)) from None
    return result
