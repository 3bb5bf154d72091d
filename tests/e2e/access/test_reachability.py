"""The computed ports agree with real packets, and the possible Pods represent all Pods."""

from itertools import permutations, product
from random import Random

import pytest

from core.lib.kube.steps import TooComplex
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.packet import send
from core.linux.network.policy import Peer
from core.linux.network.ports import PROTOCOLS, Ports
from core.linux.network.possible_peers import address_ranges, future_namespaces, possible_pods
from core.linux.network.reachability import Reachability
from core.linux.network.rules import Packet
from core.linux.network.topology import Network, Node, Pod, Server, WalkResult
from tests.support.builders import make_pod
from tests.support.soak import cases

PORTS = list(product(PROTOCOLS, (1, 79, 80, 81, 90, 91, 8080, 65535)))
OUTSIDE = "192.0.2.80"
PORT_ENTRIES = ({}, {"port": 80}, {"port": "http"}, {"port": 80, "endPort": 90}, {"port": 91, "endPort": 65535})
BLOCKS = (
    {"cidr": "0.0.0.0/0", "except": ["10.244.1.0/24"]},
    {"cidr": "192.0.2.0/24", "except": ["192.0.2.128/25"]},
    {"cidr": "10.244.2.0/24"},
    {"cidr": "::/0"},
)


def namespace(name, labels):
    return {"metadata": {"name": name, "labels": {NAMESPACE_NAME: name, **labels}}}


NAMESPACES = [namespace("a", {"team": "a"}), namespace("b", {})]


def selector(random, keys):
    expressions = []
    for key in random.choices(keys, k=random.randrange(3)):
        operator = random.choice(["In", "NotIn", "Exists", "DoesNotExist"])
        values = random.sample("abc", 2) if operator.endswith("In") else []
        expressions.append({"key": key, "operator": operator, "values": values})
    return random.choice([{"matchExpressions": expressions}, {"matchLabels": {keys[0]: random.choice("ab")}}])


def rule(random, field):
    pods = {"podSelector": selector(random, ["app", "tier"])}
    namespaces = {"namespaceSelector": selector(random, [NAMESPACE_NAME, "team", "stage"])}
    peers = [pods, namespaces, pods | namespaces, {"ipBlock": random.choice(BLOCKS)}]
    ports = [each | {"protocol": random.choice(PROTOCOLS).upper()} for each in PORT_ENTRIES]
    return {field: random.sample(peers, random.randrange(3)), "ports": random.sample(ports, random.randrange(4))}


def policy(random, number):
    spec = {
        "podSelector": selector(random, ["app", "tier"]),
        "policyTypes": random.sample(["Ingress", "Egress"], random.randint(1, 2)),
        "ingress": [rule(random, "from") for _ in range(random.randrange(3))],
        "egress": [rule(random, "to") for _ in range(random.randrange(3))],
    }
    return {"metadata": {"namespace": random.choice("ab"), "name": f"policy-{number}"}, "spec": spec}


def labels(random, keys):
    return {key: random.choice("abcd") for key in keys if random.random() < 0.7}


def pod_peer(random, number, home):
    pod = make_pod(f"pod-{number}", home).port(random.choice([80, 8080]), name="http").obj()
    pod["metadata"]["labels"] = labels(random, ["app", "tier"])
    return Peer(f"10.244.{random.randint(1, 3)}.{number + 2}", pod)


def network_of(policies, peers):
    lists = {POLICIES: policies, "namespaces": NAMESPACES, "pods": [each.pod for each in peers]}
    nodes = {name: Node(name, f"172.18.0.1{name}", f"10.244.{name}.0/24", {}) for name in "123"}
    pods = {
        address: Pod("{namespace}/{name}".format(**pod["metadata"]), address, address.split(".")[2], lambda *_: True)
        for address, pod in peers
    }
    servers = {OUTSIDE: Server("outside", frozenset(PORTS), Peer(OUTSIDE))}
    return Network(nodes, pods, objects=ListedObjects(lambda resource: lists.get(resource, ())), servers=servers)


@pytest.mark.parametrize("seed", cases(15, 300))
def test_a_packet_arrives_exactly_on_the_computed_ports(seed):
    random = Random(seed)
    policies = [policy(random, number) for number in range(6)]
    peers = [pod_peer(random, number, random.choice("ab")) for number in range(4)]
    network, reachability = network_of(policies, peers), Reachability(policies, NAMESPACES)
    for source, target in (*permutations(peers, 2), *product(peers, [Peer(OUTSIDE)])):
        connection = reachability.between(reachability.profile(source), reachability.profile(target))
        for protocol, port in PORTS:
            walk = send(network, Packet(source.address, target.address, protocol, 40000, port), random)
            assert (walk.verdict is WalkResult.ANSWERED) == ((protocol, port) in connection.ports)
            blocking = [side.isolating for side in connection[1:] if (protocol, port) not in side.ports]
            assert walk.policies == next(iter(blocking), ())


@pytest.mark.parametrize("seed", cases(15, 300))
def test_every_pod_and_address_behaves_like_one_of_the_examples(seed):
    random = Random(seed)
    policies = [policy(random, number) for number in range(4)]
    namespaces = [*NAMESPACES, *future_namespaces(policies, NAMESPACES)]
    created = [namespace(name, labels(random, ["stage"])) for name in "cde"]
    reachability = Reachability(policies, [*namespaces, *created])
    examples = [*possible_pods(policies, namespaces, []), *(Peer(str(each.first)) for each in address_ranges(policies))]
    known = {reachability.profile(each)._replace(ports=()) for each in examples}
    for number in range(100):
        for peer in (pod_peer(random, number, random.choice("abcde")), Peer(f"192.0.{number % 4}.{2 * number}")):
            assert reachability.profile(peer)._replace(ports=()) in known


def test_ports_behave_like_sets():
    random = Random(1)
    for _ in range(200):
        ranges = [(random.choice(PROTOCOLS), *sorted(random.choices(range(1, 12), k=2))) for _ in range(8)]
        one, other = Ports.of(ranges[:4]), Ports.of(ranges[4:])
        first, second = (
            {(name, port, port) for name, low, high in part for port in range(low, high + 1)}
            for part in (ranges[:4], ranges[4:])
        )
        assert one | other == Ports.of(first | second)
        assert one & other == Ports.of(first & second)
        assert one - other == Ports.of(first - second)


def test_too_many_combinations_of_labels_are_refused():
    peers = [{"podSelector": {"matchLabels": {f"key-{number}": "a"}}} for number in range(60)]
    wide = {"metadata": {"namespace": "a", "name": "wide"}, "spec": {"ingress": [{"from": peers}]}}
    with pytest.raises(TooComplex):
        possible_pods([wide], NAMESPACES, [])
