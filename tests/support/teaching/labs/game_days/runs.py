"""Plays a game day through its views."""

from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.teaching.scripts import checks
from tests.support.world import World


class Learner:
    def __init__(self, client, url):
        self.client, self.url = client, url
        self.name = url.split("/")[2]
        Cluster.objects.update(paused=True)
        self.do("on")

    @property
    def cluster(self):
        return Cluster.objects.get(name=self.name)

    def do(self, action, answer=""):
        return self.client.post(f"{self.url}do/{action}", {"answer": answer}, headers={"HX-Request": "true"}).text

    def column(self):
        checks.wait(self.cluster.run.pk)
        return self.client.get(f"{self.url}step").text

    def world(self):
        """Take over the cluster, which has no workers in this test."""
        world, cluster = World.__new__(World), self.cluster
        world._live_in(cluster, ManualClock(cluster.clock_base))
        return world

    def run(self, world, seconds):
        world.run(seconds)
        Cluster.objects.filter(name=self.name).update(paused=True, clock_base=world.clock.time)

    def harden(self):
        world = self.world()
        for name in ("web", "api"):
            world.patch("deployments.apps", "default", name, {"spec": {"replicas": 4}})
        assert "does not have all of its Pods ready" in self.do("start-experiment")
        self.run(world, 15)
