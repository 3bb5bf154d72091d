"""What one sees when one looks back is what was to be seen then."""

import random
from contextlib import suppress

import pytest

from core.lib.kube.errors import StoreTimeout
from core.models import Cluster
from core.simulator.faults import NothingToDo, UnknownTarget, act
from core.web.dashboard.feed import snapshot as feed
from core.web.dashboard.feed.snapshot import Picture, snapshot_then
from tests.support.builders import make_pod
from tests.support.soak import cases
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

ACTS = ("kill", "restart", "pause", "resume", "wipe", "partition", "heal", "replicate", "add", "remove", "terminate")
TARGETS = (
    "etcd-0",
    "etcd-1",
    "etcd-2",
    "etcd-3",
    "scheduler",
    "scheduler-2",
    "node/worker-1",
    "node/worker-2",
    "kubelet/worker-3",
)


def seen(world: World) -> Picture:
    """The picture by the world's own clock."""
    cluster = Cluster.objects.get(pk=world.cluster.pk)
    cluster.clock_base, cluster.paused = world.now, True
    return feed.picture(cluster, world.now, world.host.server.cache, lambda: feed.lineage_then(cluster), feed.status_of)


def do_something(world: World, draw: random.Random) -> None:
    """An act on the cluster, as a person would who tries everything; many are refused."""
    verb, target, peer = draw.choice(ACTS), draw.choice(TARGETS), draw.choice(("", *TARGETS))
    try:
        act(world.cluster, verb, target, peer, now=lambda cluster: world.now)
    except NothingToDo, UnknownTarget:
        with suppress(StoreTimeout):  # there may be no quorum
            world.create("pods", make_pod(f"p{draw.randrange(10**6)}").obj())


@pytest.mark.parametrize("seed", cases(1, 3))
def test_the_past_is_as_it_was(seed: int) -> None:
    world, draw = working_world(), random.Random(seed)
    told: list[tuple[float, Picture]] = []
    for _ in range(12):
        do_something(world, draw)
        world.run(draw.choice((0.3, 2, 15, 60)))
        told.append((world.now, seen(world)))
        world.clock.time += 0.01  # what comes now is later
    for time, then in told:
        found = snapshot_then(world.host.server, time)
        assert (len(found.pop("steps")), found.pop("noted")) == (2, False)
        assert found == then
