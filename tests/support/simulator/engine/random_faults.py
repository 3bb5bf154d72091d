"""Injects random faults into a cluster, and counts its writes."""

import random
from collections import Counter

from core.lib.kube.errors import ApiError
from core.models import Revision
from core.simulator.engine.injection.node_drain import drain
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import VERBS, NothingToDo, act, targets
from core.simulator.faults.burdens import RESOURCES
from core.simulator.faults.verbs import CONTROLLER_VERBS
from tests.support.world import World

MACHINES = ("add", "promote", "remove", "terminate")
NODES_MIN = 3


def break_something(world: World, draw: random.Random) -> str:
    """One random fault, or a crash of the process that drives: everything in its memory is gone."""
    kind = draw.choice(["fault", "fault", "fault", "crash", "write", "machine", "shortage", "drain"])
    if kind == "crash":
        world.host = Host(world.cluster.pk, world.clock, f"owner-{draw.random()}")
        world.driver = Driver(world.host)
        return "crash"
    if kind == "write":
        try:
            replicas = draw.randrange(1, 20)
            world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
        except ApiError as error:
            return f"write refused: {error.message}"
        return f"scale to {replicas}"
    if kind == "drain":
        try:
            return drain(world.host.server, draw.choice(names(world, "node/")).removeprefix("node/"))
        except ApiError as error:
            return f"drain refused: {error.message}"
    if kind == "shortage":
        return do(world, "exhaust", draw.choice(names(world, "node/")), draw.choice(RESOURCES))
    if kind == "machine":
        return do(world, *come_or_go(world, draw))
    verbs = [verb for verb in VERBS if verb not in (*MACHINES, *CONTROLLER_VERBS)]
    target, verb = draw.choice(targets(world.cluster)), draw.choice(verbs)
    peer = ""
    if verb in ("partition", "heal"):
        peer = "apiserver" if target.startswith("node/") else draw.choice(names(world, "etcd-"))
    return do(world, verb, target, peer)


def do(world: World, verb: str, target: str, peer: str = "") -> str:
    """What was done; nothing if it was refused."""
    try:
        act(world.cluster, verb, target, peer, by="test", now=world.clock.now)
    except NothingToDo:
        return ""
    return f"{verb} {target} {peer}".strip()


def names(world: World, prefix: str) -> list[str]:
    return [target for target in targets(world.cluster) if target.startswith(prefix)]


def come_or_go(world: World, draw: random.Random) -> tuple[str, str]:
    """A member or a node that joins or leaves; some nodes stay, since the pods want to run somewhere."""
    members, nodes = names(world, "etcd-"), names(world, "node/")
    wishes = [
        ("add", f"etcd-{draw.randrange(9)}"),
        ("add", f"node/worker-{draw.randrange(1, 9)}"),
        ("promote", draw.choice(members)),
        ("promote", members[-1]),  # the newest, who may be a learner
        ("remove", draw.choice(members)),
        ("terminate", draw.choice(nodes)),
    ]
    return draw.choice(wishes if len(nodes) > NODES_MIN else wishes[:-1])


def writes_since(world: World, revision: int) -> Counter[str]:
    """How often each key was written since, but for Leases and for Events that are said again."""
    rows = Revision.objects.filter(cluster=world.cluster, revision__gt=revision).exclude(key="")
    return Counter(
        key
        for key in rows.values_list("key", flat=True)
        if not key.startswith(("/registry/leases", "/registry/events"))
    )
