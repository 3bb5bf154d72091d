"""Builds the first state of a challenge, and lets Kubernetes play a copy. Use it in a job."""

from typing import NamedTuple

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import key_of
from core.lib.kube.requests import component, service_account
from core.linux.network.objects import SLICES
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.challenges.catalog import Challenge
from core.teaching.challenges.counts import Counts, read_counts
from core.teaching.challenges.reasons import read_failures, with_failures
from core.teaching.challenges.scenario import resolve
from core.teaching.drills.setup import NODES_READY, create_objects
from core.teaching.scripts.virtual_cluster import VirtualCluster

ALIGNMENT = 600  # seconds; periodic timers follow the clock, and would change the counts of a seed
LOOPS = {
    ManualRole.REPLICA_SET: (service_account("kube-system", "replicaset-controller"), "pods"),
    ManualRole.SCHEDULER: (component("kube-scheduler"), "pods"),
    ManualRole.ENDPOINT_SLICE: (service_account("kube-system", "endpointslice-controller"), SLICES),
    ManualRole.NODE_LIFECYCLE: (service_account("kube-system", "node-controller"), "nodes"),
}
"""The user of each real loop, and the resource that it writes. Evictions have the user of the nodes' loop too."""


class Simulation(NamedTuple):
    """A challenge for one seed.

    state        the player's cluster: paused, with all roles taken, before the first event
    experiment   the text of that chaos experiment
    kubernetes   the counts of the copy
    writes       for each role, the seconds in which its real loop wrote on the copy
    """

    state: Checkpoint
    experiment: str
    kubernetes: Counts
    writes: dict[str, list[int]]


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
    return Simulation(state, experiment, *_run_copy(challenge, untouched))


def _run_copy(challenge: Challenge, state: Checkpoint) -> tuple[Counts, dict[str, list[int]]]:
    with VirtualCluster.restore(state) as copy:
        copy.run(challenge.seconds)
        counts = read_counts(copy.cluster.pk, challenge, state.time)
        failures = read_failures(copy.cluster.pk, challenge, state.time, counts)
        return with_failures(counts, failures), _writes_of_loops(copy.cluster, state.time)


def _writes_of_loops(cluster: Cluster, began: float) -> dict[str, list[int]]:
    writes = {}
    for role, (user, resource) in LOOPS.items():
        revisions = cluster.revisions.filter(time__gt=began, actor=user.name, resource=resource)
        writes[role.value] = sorted({int(time - began) for time in revisions.values_list("time", flat=True)})
    return writes
