"""The objectives that the built-in game days keep in an assignment of 0.1.0."""

from dataclasses import replace

from core.lib.kube.leniencies import GAME_DAY_OBJECTIVES
from core.models import LabRun
from core.teaching.game_days.step import Experiment

PERCENTS = {"losing-a-node": 85.0, "losing-a-zone": 75.0, "bad-rollout": 99.5}


def experiment_of(run: LabRun, step: Experiment) -> Experiment:
    """Return the step with the objective that applies to the run."""
    if run.lab not in PERCENTS or not run.cluster.allows(GAME_DAY_OBJECTIVES):
        return step
    return replace(step, objective=replace(step.objective, percent=PERCENTS[run.lab], cpu_millis=0))
