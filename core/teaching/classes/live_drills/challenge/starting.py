"""Simulates a challenge once, and gives each team a paused copy of its first state."""

from core.lib.language import tr, translate_noted
from core.models import Cluster, LiveDrill
from core.models.turns import turn
from core.simulator.engine.history.credentials import put_with_own_credentials
from core.simulator.jobs.protocol import JobFailed
from core.teaching.challenges.catalog import challenge_named
from core.teaching.challenges.starting import NOT_STARTED, run_simulation, store_run
from core.teaching.classes.live_drills.challenge.scenario import Scenario, store_scenario
from core.teaching.classes.live_drills.starting import copy_for_teams
from core.web.common.errors import BadRequest


def create_challenge_clusters(live: LiveDrill) -> None:
    """Create the clusters, with all roles taken over, also in that of *Doing nothing*. Raises BadRequest."""
    challenge = challenge_named(live.exercise)
    try:
        simulation = run_simulation(challenge, live.seed)
    except JobFailed as error:
        raise BadRequest(tr(NOT_STARTED, why=translate_noted(str(error)))) from None
    counts = dict(simulation.kubernetes.by_outcome)
    with turn():
        scenario = Scenario(challenge.service, challenge.seconds, simulation.experiment, counts, simulation.writes)
        store_scenario(live, scenario)

    def create(name: str) -> Cluster:
        cluster = put_with_own_credentials(simulation.state, name)
        cluster.clock_stop, cluster.pauses_at_stop = simulation.state.time + challenge.seconds, True
        cluster.save(update_fields=["clock_stop", "pauses_at_stop"])
        store_run(cluster, challenge, live.seed, simulation)
        return cluster

    copy_for_teams(live, simulation.state.time, create)
