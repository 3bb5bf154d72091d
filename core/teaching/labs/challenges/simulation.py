"""Builds the first state of a challenge, and lets Kubernetes play a copy. Use it in a job."""

from typing import NamedTuple

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import key_of
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.labs.challenges.catalog import Challenge
from core.teaching.labs.challenges.counts import Counts, read_counts
from core.teaching.labs.challenges.scenario import resolve
from core.teaching.labs.drills.setup import NODES_READY, create_objects
from core.teaching.labs.runner.virtual_cluster import VirtualCluster

ALIGNMENT = 600  # seconds; periodic timers follow the clock, and would change the counts of a seed


class Simulation(NamedTuple):
    """A challenge for one seed.

    state        the player's cluster: paused, with all roles taken, before the first event
    experiment   the text of that chaos experiment
    kubernetes   the counts of the copy
    """

    state: Checkpoint
    experiment: str
    kubernetes: Counts


def simulate(challenge: Challenge, seed: int, now: float) -> Simulation:
    """Simulate a cluster that starts shortly before the time `now`. Raises ScriptFailed."""
    start = (now // ALIGNMENT - 1) * ALIGNMENT
    with VirtualCluster.create(challenge.beginning, seed, start) as cluster:
        cluster.run(NODES_READY)
        create_objects(cluster, challenge.beginning)
        pods = cluster.all("pods", challenge.service.partition("/")[0])
        nodes_by_pod = {str(key_of(pod)): pod["spec"]["nodeName"] for pod in pods}
        experiment = resolve(challenge.experiment, seed, nodes_by_pod)
        cluster.start_experiment(experiment)
        untouched = cluster.state()
        for role in ManualRole:
            cluster.act("take-over", role.target)
        cluster.cluster.paused = True
        cluster.cluster.save(update_fields=["paused"])
        state = cluster.state()
    return Simulation(state, experiment, _run_copy(challenge, untouched))


def _run_copy(challenge: Challenge, state: Checkpoint) -> Counts:
    with VirtualCluster.restore(state) as copy:
        copy.run(challenge.seconds)
        return read_counts(copy.cluster.pk, challenge, state.time)
