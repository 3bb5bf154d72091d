"""Plays the challenge through its views, on a cluster that has no workers."""

from functools import cache
from unittest.mock import patch

from core.models import ChallengeRun, Cluster
from core.simulator.engine.clock import ManualClock
from core.teaching.challenges import starting
from core.teaching.challenges.catalog import DEFAULT, challenge_named
from core.teaching.challenges.progress import progress_of
from tests.support.world import World

ALL_ROLES = ["replicaset", "scheduler", "endpoint-slice", "node"]
SEED = 3


@cache
def _simulation():
    return starting.run_simulation(challenge_named(DEFAULT), SEED)


def shared_simulation():
    """Return a context in which a new game starts from the cached simulation of `SEED`."""
    return patch.object(starting, "run_simulation", return_value=_simulation())


class Game:
    """The wall clock must stand still. Only `run` moves the cluster's clock."""

    def __init__(self, client, url):
        self.client, self.url = client, url
        self.name = url.split("/")[2]

    @property
    def cluster(self):
        return Cluster.objects.get(name=self.name)

    @property
    def row(self):
        return ChallengeRun.objects.get(cluster__name=self.name)

    @property
    def progress(self):
        return progress_of(self.row)

    def post(self, action, **fields):
        fields = {"do": action, **fields}
        return self.client.post(f"{self.url}do", fields, headers={"HX-Request": "true"})

    def start(self, roles=ALL_ROLES):
        return self.post("start", role=roles).text

    def panel(self, query=""):
        return " ".join(self.client.get(f"{self.url}panel{query}").text.split())

    def run(self, seconds):
        """Do what a worker does: run until the clock's stop, and pause there."""
        world, cluster = World.__new__(World), self.cluster
        until = min(cluster.clock_base + seconds, cluster.clock_stop or float("inf"))
        world._live_in(cluster, ManualClock(cluster.clock_base))
        world.run(until - cluster.clock_base)
        world.host.transport.execute((), world.host.save)
        is_paused = cluster.paused or until == cluster.clock_stop
        Cluster.objects.filter(name=self.name).update(paused=is_paused, clock_base=until)
