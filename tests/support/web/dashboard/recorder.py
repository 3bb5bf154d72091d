"""What a browser would be sent of a cluster that is driven inline: recordings for the tests of the page."""

import json
from math import inf
from typing import Any

from core.analysis.readmodel.hidden_components import hidden_in
from core.models import Cluster
from core.simulator.faults import act
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.gap_tracker import GapTracker
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.feed.reading import read_batch, status_at, status_of
from core.web.dashboard.feed.snapshot import snapshot
from tests.support.world import World

EVERY = 0.1  # wall seconds between two batches


class Recorder:
    """The feed of a world whose clock runs at `speed`, from the moment a browser opens its page."""

    def __init__(self, world: World, speed: float = 1.0) -> None:
        self.world, self.speed = world, speed
        self.server = world.host.server
        Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=world.now + 1e6)
        self.snapshot = snapshot(self.server)
        self.at, self.status = Position(*self.snapshot["at"]), self.snapshot["status"]
        self.gaps = GapTracker(self.server.cache)
        self.ms = 0
        self.batches: list[dict[str, Any]] = []

    def run(self, wall: float) -> None:
        """Let `wall` seconds pass, with a batch every EVERY seconds in which something happened."""
        for _ in range(round(wall / EVERY)):
            self.world.run(EVERY * self.speed)
            self.ms += round(EVERY * 1000)
            self.read()

    def read(self) -> None:
        """Take in what is new, as the feed's tail does."""
        made = read_batch(self.server, self.at) | {"now": self.world.now}
        self.at = Position(*made["at"])
        cluster = Cluster.objects.get(pk=self.world.cluster.pk)
        status = status_of(cluster)
        status["gaps"] = self.gaps.read(cluster, self.world.now, status, hidden_in(cluster.pk))
        if changed := {part: value for part, value in status.items() if value != self.status[part]}:
            self.status, made["status"], made["status_at"] = status, changed, list(status_at(cluster))
        if made["objects"] or made["journal"] or made.get("traffic") or "status" in made:
            self.batches.append({"ms": self.ms, "batch": made})

    def break_(self, verb: str, target: str, peer: str = "") -> None:
        act(self.world.cluster, verb, target, peer, now=lambda cluster: self.world.now)
        self.read()

    def kill_leader(self) -> None:
        """Wait for one, and end it."""
        while self.leader is None:
            self.run(EVERY)
        self.break_("kill", self.leader)

    @property
    def leader(self) -> str | None:
        """Who leads and lives."""
        etcd = self.status["etcd"]
        alive = {member["name"] for member in etcd["members"] if member["state"] == "running"}
        return etcd["leader"] if etcd["leader"] in alive else None

    def picture(self) -> dict[str, Any]:
        """How the cluster is: what the page must show in the end."""
        etcd = self.status["etcd"]
        members = [{key: one[key] for key in ("name", "role", "state", "term")} for one in etcd["members"]]
        picture = {key: etcd[key] for key in ("leader", "quorum", "say")}
        return picture | {"members": members, "faults": len(self.status["faults"]), "revision": self.at.revision}

    def to_json(self) -> str:
        return json.dumps({"snapshot": self.snapshot, "batches": self.batches}, separators=(",", ":"), sort_keys=True)


class UnpolledRecorder(Recorder):
    """Records what a `FeedReader` sends between two polls. `status` is the true one, which the page may not have got."""

    def __init__(self, world: World) -> None:
        super().__init__(world)
        self.reader = FeedReader(self.server, wall=lambda: 0.0)
        self.read()

    def read(self) -> None:
        if made := self.reader.read(slowdown=inf):  # the nodes' usage is polled in real time
            self.at = Position(*made["at"])
            self.batches.append({"ms": self.ms, "batch": made | {"now": self.world.now}})
        self.status = status_of(Cluster.objects.get(pk=self.world.cluster.pk))
