"""The incident that the tests of History and of recordings share."""

from core.models import Cluster
from core.simulator.faults import act
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World, played_once

PASSWORD, TOKEN, HOST_PATH = "correct-horse", "token-1234", "/srv/private"
MARKUP = "</script><img src=x onerror=alert(1)>"
ROLLOUT, KILL, ELECTION, END = 60, 100, 110, 470  # seconds on the clock


def inject(world: World, *words: str) -> None:
    act(world.cluster, *words, by="ada", now=lambda cluster: world.now)


@played_once
def _played() -> World:
    world = working_world()
    world.create("secrets", {"metadata": {"name": "db", "namespace": "default"}, "stringData": {"password": "old"}})
    world.patch("secrets", "default", "db", {"stringData": {"password": PASSWORD}})
    template = world.get("deployments.apps", "default", "web")["spec"]["template"]
    template["spec"]["containers"][0]["env"] = [{"name": "TOKEN", "value": TOKEN}, {"name": MARKUP[:9], "value": "x"}]
    template["spec"]["volumes"] = [{"name": "host", "hostPath": {"path": HOST_PATH}}]
    world.patch("deployments.apps", "default", "web", {"spec": {"template": template}})
    event = {
        "metadata": {"name": "leak", "namespace": "default"},
        "involvedObject": {"kind": "Service", "namespace": "default", "name": "web"},
        "type": "Warning",
        "reason": MARKUP,
        "message": f"{PASSWORD} {TOKEN} {HOST_PATH}",
    }
    world.create("events", event)
    world.run(KILL - ROLLOUT)
    inject(world, "load", "service/default/web", "10")
    inject(world, "kill", "node/worker-2")
    world.run(ELECTION - KILL)
    for member in ("etcd-0", "etcd-1", "etcd-2"):
        inject(world, "kill", member)
        world.run(5)
        inject(world, "restart", member)
        world.run(5)
    world.run(30)
    inject(world, "unload", "service/default/web")
    world.run(END - ELECTION - 60)
    return world


def incident() -> World:
    """Return a paused cluster after a rollout, the loss of a node under load, and a restart of each etcd member."""
    world = _played()
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    world.cluster.refresh_from_db()
    return world
