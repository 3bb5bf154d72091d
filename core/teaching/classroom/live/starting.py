"""Gives each team of a live drill a paused copy of one cluster."""

from django.db import transaction

from core.journal.events import Continued
from core.models import Cluster, LiveDrill, Team
from core.models.live_drills import DOING_NOTHING
from core.models.turns import turn
from core.simulator.engine.history import forks
from core.teaching.labs.drills import jobs
from core.teaching.labs.drills.drill_lab import DrillLab
from core.teaching.labs.drills.starting import create_run, drill_named


def create_clusters(live: LiveDrill) -> None:
    """Run the set-up once, and copy its result for each team that has no cluster. Raises JobFailed."""
    lab = drill_named(live.exercise, live.seed, live.edition)
    broken = jobs.set_up(DrillLab(lab))
    with turn():
        live.teams.get_or_create(number=DOING_NOTHING)
        live.began = broken.state.time
        live.save(update_fields=["began"])
    for team in live.teams.filter(cluster=None):
        with turn(), transaction.atomic():
            run = create_run(lab, broken, f"live-{live.pk}-team-{team.number}", live.edition)
            _assign(team, run.cluster)
        forks.activate(run.cluster, Continued("drill", run.cluster.name))


def _assign(team: Team, cluster: Cluster) -> None:
    cluster.guest = True
    cluster.owner = None
    cluster.paused = True
    cluster.save(update_fields=["guest", "owner", "paused"])
    team.cluster = cluster
    team.save(update_fields=["cluster"])
