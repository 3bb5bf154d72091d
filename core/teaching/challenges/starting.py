"""Puts a cluster at the start of a challenge, runs its clock, and ends the challenge.

One job builds the first state and runs the copy, so no challenge starts without the counts to
compare with. If the job fails, nothing changes. Do not call these functions in a transaction.
"""

import secrets
from collections.abc import Collection

from django.db.transaction import atomic

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import marked
from core.models import ChallengeRun, Cluster
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.injection import dispatch
from core.simulator.engine.loop import clock_changes, control
from core.teaching.challenges.catalog import Challenge
from core.teaching.challenges.progress import end_of
from core.teaching.challenges.simulation import Simulation, simulate
from core.teaching.scripts import jobs
from core.web.dashboard.gallery import free_name

SEED_MAX = 9999
NOT_STARTED = marked("the challenge could not start: {why}")


def random_seed() -> int:
    """Return a seed that is short enough to tell someone."""
    return 1 + secrets.randbelow(SEED_MAX)


def create_challenge(challenge: Challenge, seed: int, cluster_name: str = "") -> ChallengeRun:
    """Create a cluster that waits at the start of a challenge. Raises BadCluster or JobFailed."""
    simulation = run_simulation(challenge, seed)
    name = free_name(cluster_name or challenge.name)
    cluster = forks.begin(simulation.state, name, Continued("challenge", challenge.name))
    run = store_run(cluster, challenge, seed, simulation)
    stop_at_end(run)
    return run


def start_challenge(
    cluster: Cluster,
    challenge: Challenge,
    seed: int,
    *,
    by: str = "",
) -> ChallengeRun:
    """Replace a cluster's state with the paused start of a challenge. Raises JobFailed."""
    simulation = run_simulation(challenge, seed)
    with turn(), atomic():
        forks.reset(cluster, simulation.state, by=by)
        run = store_run(cluster, challenge, seed, simulation)
    stop_at_end(run)
    return run


def set_roles(cluster: Cluster, roles: Collection[ManualRole], *, by: str = "") -> None:
    """Take over these roles, and hand back the others."""
    taken = ClusterView.of(cluster).manual_roles
    for role in ManualRole:
        if (role in roles) != (role in taken):
            dispatch.do(cluster, "take-over" if role in roles else "hand-back", role.target, by=by)


def stop_at_end(run: ChallengeRun) -> None:
    """Have the clock pause when the time is up. A skip removes this stop, so call it again then."""
    clock_changes.stop_at(run.cluster, end_of(run), pauses=True)


def resume(run: ChallengeRun, *, by: str = "") -> None:
    """Run the clock, up to the end of the challenge."""
    stop_at_end(run)
    control.resume(run.cluster, by=by, keeps_stop=True)


def explore(cluster: Cluster, *, by: str = "") -> None:
    """Hand back every role, and run the clock without a stop."""
    set_roles(cluster, (), by=by)
    clock_changes.stop_at(cluster, None)
    control.resume(cluster, by=by)


def run_simulation(challenge: Challenge, seed: int) -> Simulation:
    """Simulate a challenge in a job. Raises JobFailed."""
    return jobs.call(simulate, challenge, seed, WallClock().wall())


def store_run(
    cluster: Cluster,
    challenge: Challenge,
    seed: int,
    simulation: Simulation,
) -> ChallengeRun:
    """Store the run of a cluster that has the state of the simulation."""
    fields = {
        "challenge": challenge.name,
        "seed": seed,
        "began": simulation.state.time,
        "experiment": simulation.experiment,
        "kubernetes": simulation.kubernetes.by_outcome,
    }
    with turn():
        return ChallengeRun.objects.update_or_create(cluster=cluster, defaults=fields)[0]
