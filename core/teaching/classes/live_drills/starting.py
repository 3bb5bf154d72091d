"""Gives each team of a live drill a paused copy of one cluster."""

import secrets
from collections.abc import Callable

from django.db import transaction

from core.journal.events import Continued
from core.lib.language import translate_noted
from core.models import Cluster, LiveDrill, Team
from core.models.live_drills import DOING_NOTHING
from core.models.turns import turn
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.history import forks
from core.teaching.drills import jobs
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.starting import create_run, drill_named, run_set_up, set_up_error
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import check_installed
from core.teaching.runs.class_images import with_class_configmaps
from core.web.common.errors import BadRequest


def create_clusters(live: LiveDrill) -> None:
    """Run the set-up once, and copy its result for each team. Raises BadRequest."""
    lab, broken = _set_up(live)
    copy_for_teams(live, broken.state.time, lambda name: create_run(lab, broken, name, live.edition).cluster)


def copy_for_teams(live: LiveDrill, began: float, create: Callable[[str], Cluster]) -> None:
    """Give each team and *Doing nothing* a cluster. `create` gets its name, and stores it in the state at `began`."""
    with turn():
        live.teams.get_or_create(number=DOING_NOTHING)
        live.began = began
        live.save(update_fields=["began"])
    for team in live.teams.all():
        with turn(), transaction.atomic():
            cluster = create(_cluster_name())
            _assign(team, cluster)
        forks.activate(cluster, Continued(live.kind, cluster.name))


def _set_up(live: LiveDrill) -> tuple[Lab, BrokenCluster]:
    try:
        lab = drill_named(live.exercise, live.seed, live.edition)
        check_installed(lab.requires, lab.name)
        return lab, run_set_up(with_class_configmaps(lab, live.course))
    except (BadCluster, UnknownLab) as error:
        raise BadRequest(translate_noted(str(error))) from None
    except jobs.JobFailed as error:
        raise BadRequest(set_up_error(live.exercise, error)) from None


def _cluster_name() -> str:
    """The name reveals neither the exercise nor the names of the other teams' clusters."""
    return f"live-{secrets.token_hex(6)}"


def _assign(team: Team, cluster: Cluster) -> None:
    cluster.guest = True
    cluster.owner = None
    cluster.paused = True
    cluster.save(update_fields=["guest", "owner", "paused"])
    team.cluster = cluster
    team.save(update_fields=["cluster"])
