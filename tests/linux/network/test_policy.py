import pytest

from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import EGRESS, INGRESS, Decision, Peer, decide
from tests.support.builders import make_pod

pytestmark = pytest.mark.quick

WEB = Peer("10.244.1.2", make_pod("web").label("app", "web").port(8080, name="http").obj())
FRIEND = Peer("10.244.2.2", make_pod("friend").label("role", "friend").obj())
STRANGER = Peer("10.244.2.3", make_pod("stranger").obj())
ABROAD = Peer("10.244.3.2", make_pod("friend", "other").label("role", "friend").obj())
OUTSIDE = Peer("192.0.2.1")
PEERS = (FRIEND, STRANGER, ABROAD, OUTSIDE)
FRIENDS, TEAM = (
    {"podSelector": {"matchLabels": {"role": "friend"}}},
    {"namespaceSelector": {"matchLabels": {"team": "b"}}},
)


def objects(*specs):
    policies = [
        {
            "metadata": {"namespace": "default", "name": f"p{number}"},
            "spec": {"podSelector": {"matchLabels": {"app": "web"}}, "policyTypes": [INGRESS]} | spec,
        }
        for number, spec in enumerate(specs)
    ]
    lists = {POLICIES: policies, "namespaces": [{"metadata": {"name": "other", "labels": {"team": "b"}}}]}
    return ListedObjects(lambda resource: lists.get(resource, ()))


@pytest.mark.parametrize(
    ("entries", "allowed"),
    [
        ([], PEERS),
        ([FRIENDS], (FRIEND,)),
        ([{"podSelector": {}}], (FRIEND, STRANGER)),
        ([{"namespaceSelector": {}}], (FRIEND, STRANGER, ABROAD)),
        ([FRIENDS | TEAM], (ABROAD,)),
        ([FRIENDS, TEAM], (FRIEND, ABROAD)),
        ([{"ipBlock": {"cidr": "0.0.0.0/0", "except": ["10.244.2.0/24"]}}], (ABROAD, OUTSIDE)),
        ([{"ipBlock": {"cidr": "::/0"}}], ()),
    ],
)
def test_peers_in_both_directions(entries, allowed):
    both = objects({"policyTypes": [INGRESS, EGRESS], "ingress": [{"from": entries}], "egress": [{"to": entries}]})
    assert tuple(each for each in PEERS if decide(both, INGRESS, each, WEB, "tcp", 80).is_allowed) == allowed
    assert tuple(each for each in PEERS if decide(both, EGRESS, WEB, each, "tcp", 80).is_allowed) == allowed


@pytest.mark.parametrize(
    ("entry", "allowed"),
    [
        ({"port": 80}, ["tcp 80"]),
        ({"port": "http"}, ["tcp 8080"]),
        ({"port": 80, "endPort": 90}, ["tcp 80", "tcp 90"]),
        ({"protocol": "UDP"}, ["udp 80"]),
    ],
)
def test_ports(entry, allowed):
    found = objects({"ingress": [{"ports": [entry]}]})
    tried = [("tcp", 80), ("tcp", 90), ("tcp", 8080), ("udp", 80), ("icmp", 0)]
    assert [f"{a} {b}" for a, b in tried if decide(found, INGRESS, FRIEND, WEB, a, b).is_allowed] == allowed


def test_policies_add_up_and_isolate_only_the_pods_and_directions_that_they_select():
    found = objects({}, {"ingress": [{"from": [FRIENDS]}]})
    assert decide(found, INGRESS, FRIEND, WEB, "tcp", 80) == Decision(True, ("default/p1",))
    assert decide(found, INGRESS, STRANGER, WEB, "tcp", 80) == Decision(False, ("default/p0", "default/p1"))
    for direction, source, target in ((EGRESS, WEB, STRANGER), (INGRESS, WEB, STRANGER), (INGRESS, WEB, WEB)):
        assert decide(found, direction, source, target, "tcp", 80) == Decision(True)
