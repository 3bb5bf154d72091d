"""A connection through kube-proxy itself, in its historical userspace mode: an extra hop, turns, and what dies with it."""

import random

import pytest

from core.kubernetes.proxy.services import service_ports
from core.kubernetes.proxy.userspace import proxy_ports, table_text
from core.linux.network.dump import parse
from core.linux.network.packet import send
from core.linux.network.rules import Packet
from core.linux.network.topology import Network, Node, Pod, Portal, WalkResult
from tests.support.builders import make_service, make_slice

pytestmark = pytest.mark.quick

VIP, CLIENT = "10.96.0.10", "10.244.1.9"
PODS = {"client": CLIENT, "web-1": "10.244.1.2", "web-2": "10.244.2.2", "web-3": "10.244.2.3"}
ENDPOINTS = ("10.244.1.2:8080", "10.244.2.2:8080", "10.244.2.3:8080")


def network(portal=None, *, paused=False):
    """`portal`: what the kube-proxy of each node passes connections on by; None: it does not run."""
    service = make_service().at(VIP).of_type("NodePort").port(80, nodePort=30080).obj()
    listens = proxy_ports(service_ports(service, [make_slice().port(8080).endpoint("10.244.1.2").obj()]))
    nodes = {}
    for number in (1, 2):
        address = f"192.0.2.{number}"
        tables = parse(table_text(listens, address))
        node = Node(f"node-{number}", address, f"10.244.{number}.0/24", tables)
        node.portals = dict.fromkeys(listens, portal) if portal else {}
        node.frozen = frozenset(listens) if paused else frozenset()
        nodes[node.name] = node
    pods = {
        address: Pod(name, address, f"node-{address.split('.')[2]}", lambda protocol, port: port == 8080)
        for name, address in PODS.items()
    }
    return Network(nodes, pods)


def connect(world, turn=0, source=CLIENT, destination=VIP, port=80, start=""):
    return send(world, Packet(source, destination, "tcp", 40000, port), random.Random(1), start=start, turn=turn)


def test_the_process_makes_a_second_connection_and_hides_the_client():
    walk = connect(network(Portal(ENDPOINTS[1:2])))
    assert walk.verdict is WalkResult.ANSWERED
    places = [hop.place for hop in walk.hops if hop.node == "node-1"]
    assert places.count("kube-proxy") == 2
    assert "nat OUTPUT" in places, "the second connection starts on the node"
    assert (walk.receiver, walk.seen.source) == ("web-2", "192.0.2.1")
    assert walk.hops[-1].packet == "10.96.0.10:80 → 10.244.1.9:40000"


def test_endpoints_get_connections_in_turn():
    world = network(Portal(ENDPOINTS))
    assert [connect(world, turn).receiver for turn in range(5)] == ["web-1", "web-2", "web-3", "web-1", "web-2"]


def test_a_client_may_stay_with_its_endpoint():
    world = network(Portal(ENDPOINTS, is_sticky=True))
    assert len({connect(world, turn).receiver for turn in range(5)}) == 1


def test_an_endpoint_that_takes_no_connection_is_passed_over():
    walk = connect(network(Portal(("10.244.2.77:8080", *ENDPOINTS))))
    assert (walk.verdict, walk.receiver) == (WalkResult.ANSWERED, "web-1")


def test_a_node_port_is_the_process_too():
    walk = connect(
        network(Portal(ENDPOINTS)), source="203.0.113.7", destination="192.0.2.2", port=30080, start="node-2"
    )
    assert walk.verdict is WalkResult.ANSWERED


@pytest.mark.parametrize(
    ("world", "verdict", "last"),
    [
        pytest.param(network(), WalkResult.REFUSED, "process", id="killed: the rules stay, and lead to nobody"),
        pytest.param(network(Portal(ENDPOINTS), paused=True), WalkResult.TIMEOUT, "process", id="paused"),
        pytest.param(network(Portal(())), WalkResult.CLOSED, "kube-proxy", id="no endpoints: taken, and closed"),
        pytest.param(network(Portal(("10.244.2.77:8080",))), WalkResult.CLOSED, "kube-proxy", id="dead endpoints only"),
    ],
)
def test_connection_ends_with_the_process_or_its_endpoints(world, verdict, last):
    walk = connect(world)
    assert (walk.verdict, walk.hops[-1].place) == (verdict, last)
