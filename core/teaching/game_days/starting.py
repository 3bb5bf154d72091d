"""Starts a game day, in a cluster whose application already serves requests."""

import secrets

from core.journal.events import Continued
from core.lib.kube.wellknown import ZONE
from core.models import LabRun
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.drills import jobs
from core.teaching.drills.setup import set_up
from core.teaching.drills.starting import DRAWN_MAX
from core.teaching.exercise_format.loading.loader import LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import check_installed
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.step import Experiment
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts.script import read_script
from core.web.dashboard import gallery


def first_state(lab: Lab, step: Experiment | Resilience, seed: int, start: float) -> Checkpoint:
    """Return the cluster with which a game day opens: its nodes have zones, and its clients run. Raises JobFailed."""
    lines = [f"> kubectl label nodes {' '.join(nodes)} {ZONE}={zone}" for zone, nodes in step.zones.items()]
    if isinstance(step, Experiment):
        lines += [f"> kubectl get service {tier.name} -n {tier.namespace}" for tier in step.tiers]
        lines.append(f"> load service/{step.tiers[0]} {max(round(step.objective.rates[0]), 1)}")
    return jobs.call(set_up, lab.beginning, read_script(LESSON, "\n".join(lines)), seed, start).state


def start_game_day(lab: Lab, seed: int | None = None, cluster_name: str = "", edition: str = "") -> LabRun:
    """Start a run, by default with a random seed. Do not call it in a transaction. Raises BadCluster or JobFailed."""
    assert lab.experiment is not None, "the lab is a game day"
    check_installed(lab.requires, lab.name)
    seed = 1 + secrets.randbelow(DRAWN_MAX) if seed is None else seed
    state = first_state(lab, lab.experiment, seed, WallClock().wall() // 60 * 60 - jobs.LEAD)
    cluster = forks.begin(state, gallery.free_name(cluster_name or lab.name), Continued("game-day", lab.name))
    run = LabRun.objects.create(cluster=cluster, lab=lab.name, edition=edition, moved=WallClock().wall())
    return LabSession(run, lab).run
