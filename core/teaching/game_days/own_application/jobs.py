"""Measures an application in a job, whose CPU time counts against the learner's share."""

from collections.abc import Callable

from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import LOCAL, Requester
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.application_result import ApplicationResult


def measure_application(
    state: Checkpoint,
    first: Checkpoint,
    lab: Lab,
    requester: Requester = LOCAL,
    is_wanted: Callable[[], bool] = lambda: True,
) -> ApplicationResult:
    """Wait for the result while it is wanted. The game day started with `first`. Raises JobFailed."""
    client = JobClient("game-day-report", requester, is_wanted)
    results: list[ApplicationResult] = list(client.results(lambda: (state, first, lab.beginning, lab.experiment)))
    return results[0]
