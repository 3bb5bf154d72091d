"""A packet through a whole cluster: Deployment, scheduler, kubelets, endpoints, kube-proxies, then the wire."""

import random
from dataclasses import replace

import pytest

from core.linux.network.packet import send
from core.linux.network.rules import Packet
from core.linux.network.topology import WalkResult
from core.simulator.engine.nodes.topology import ClusterTopology
from tests.support.builders import make_service
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


def deployment(name, replicas):
    labels = {"app": name}
    container = {"name": "web", "image": "nginx:1.27", "ports": [{"containerPort": 80}]}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
        },
    }


@pytest.fixture
@played_once
def world():
    world = World(workers=3)
    world.run(10)
    world.create("services", make_service().selects(app="web").at("10.96.7.7").port(80).obj())
    for name, replicas in (("web", 3), ("client", 1)):
        world.create("deployments.apps", deployment(name, replicas))
    world.run(30)
    return world


def network(world, **more):
    world.run()
    return ClusterTopology(replace(world.host.network.sources, **more), world.now)


def client_packet(world):
    (client,) = [pod for pod in world.all("pods") if pod["metadata"]["labels"]["app"] == "client"]
    return Packet(client["status"]["podIP"], "10.96.7.7", "tcp", 40000, 80)


def test_packets_reach_every_replica_of_a_deployment(world):
    draw, here, packet = random.Random(1), network(world), client_packet(world)
    walks = [send(here, packet, draw) for _ in range(60)]
    assert {walk.verdict for walk in walks} == {WalkResult.ANSWERED}
    replicas = {
        f"default/{pod['metadata']['name']}" for pod in world.all("pods") if pod["metadata"]["labels"]["app"] == "web"
    }
    assert {walk.receiver for walk in walks} == replicas
    assert {walk.seen.source for walk in walks} == {packet.source}


def test_cut_wires_lose_packets_to_other_nodes_only(world):
    draw, packet = random.Random(1), client_packet(world)
    here = network(world, cuts={frozenset((f"node/worker-{a}", f"node/worker-{b}")) for a, b in ("12", "13", "23")})
    verdicts = {send(here, packet, draw).verdict for _ in range(60)}
    assert verdicts == {WalkResult.ANSWERED, WalkResult.TIMEOUT}


def test_a_walk_names_the_places_and_rules_it_passed(world):
    walk = send(network(world), client_packet(world), random.Random(1))
    assert (walk.verdict, walk.hops[0].place) == (WalkResult.ANSWERED, "pod eth0")
    assert any("DNAT" in rule for hop in walk.hops for rule in hop.rules)
