"""Computes all ports on which NetworkPolicies let one peer connect to another. Pure.

`policy.decide` judges one packet with the same functions. Here each peer is matched against every policy once, which
gives its `Profile`, and a connection follows from two profiles. Peers with equal profiles are interchangeable.
"""

from collections.abc import Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished
from core.lib.kube.steps import StepLimit
from core.linux.network.objects import ListedObjects
from core.linux.network.policy import EGRESS, FIELDS, INGRESS, Peer, admits, isolates, port_ranges, rules_of
from core.linux.network.ports import ALL_PORTS, NO_PORTS, Ports

STEPS_MAX = 400_000  # comparisons of a peer with a rule


class PolicyRule(NamedTuple):
    """`policy` is `namespace/name`, and `peers` are the entries of `from` or `to`."""

    policy: str
    direction: str
    spec: Obj
    peers: list[Obj]

    @property
    def namespace(self) -> str:
        """The namespace of its policy."""
        return self.policy.partition("/")[0]

    @property
    def port_names(self) -> list[tuple[str, str]]:
        """The name and protocol of each named port."""
        named = [each for each in self.spec.get("ports") or () if isinstance(each.get("port"), str)]
        return [(each["port"], each.get("protocol", "TCP").lower()) for each in named]


class Isolation(NamedTuple):
    """The policies that isolate a Pod in one direction, and the indexes of their rules."""

    policies: tuple[str, ...] = ()
    rules: frozenset[int] = frozenset()


class Profile(NamedTuple):
    """What the policies see of a peer: the rules that admit it, and the ports of each rule if it is the target."""

    ingress: Isolation
    egress: Isolation
    admitted_by: frozenset[int]
    ports: tuple[Ports, ...]


class Side(NamedTuple):
    """The sender's egress or the receiver's ingress. `allowing` has the ports that each policy contributes."""

    ports: Ports
    isolating: tuple[str, ...]
    allowing: tuple[tuple[str, Ports], ...]


UNRESTRICTED = Side(ALL_PORTS, (), ())


class Connection(NamedTuple):
    """`ports` are those that both sides allow."""

    ports: Ports
    egress: Side
    ingress: Side


class Reachability:
    """A cluster's NetworkPolicies. Its methods raise TooComplex after STEPS_MAX steps in total."""

    def __init__(self, policies: Sequence[Obj], namespaces: Sequence[Obj]) -> None:
        self.policies = {key_of(each): each for each in policies}
        self.rules = policy_rules(policies)
        self._objects = ListedObjects(lambda resource: namespaces)
        self._fixed_ports = [None if rule.port_names else ports_of(rule.spec, Peer("")) for rule in self.rules]
        self._size = len(policies) + sum(1 + len(rule.peers) + len(rule.port_names) for rule in self.rules)
        self._steps = StepLimit(STEPS_MAX)

    def profile(self, peer: Peer) -> Profile:
        """Match a peer against every policy."""
        self._steps.count(self._size)
        admitted_by = frozenset(
            index for index, rule in enumerate(self.rules) if admits(self._objects, rule.peers, rule.namespace, peer)
        )
        ports = (fixed or ports_of(rule.spec, peer) for rule, fixed in zip(self.rules, self._fixed_ports, strict=True))
        return Profile(self._isolation(peer, INGRESS), self._isolation(peer, EGRESS), admitted_by, tuple(ports))

    def between(self, source: Profile, target: Profile) -> Connection:
        """Return the connection between two different peers. No policy applies from a node to its own Pods."""
        self._steps.count(1)
        egress = self._side(source.egress, target, target)
        ingress = self._side(target.ingress, source, target)
        return Connection(egress.ports & ingress.ports, egress, ingress)

    def _isolation(self, peer: Peer, direction: str) -> Isolation:
        if peer.pod is None:
            return Isolation()
        namespace = key_of(peer.pod).namespace
        nearby = [key for key in self.policies if key.namespace == namespace]
        names = {str(key) for key in nearby if isolates(self.policies[key], direction, peer.pod)}
        rules = (index for index, rule in enumerate(self.rules) if rule.direction == direction and rule.policy in names)
        return Isolation(tuple(sorted(names)), frozenset(rules))

    def _side(self, isolation: Isolation, other: Profile, target: Profile) -> Side:
        if not isolation.policies:
            return UNRESTRICTED
        total = NO_PORTS
        allowing: dict[str, Ports] = {}
        for index in sorted(isolation.rules & other.admitted_by):
            if ports := target.ports[index]:
                policy = self.rules[index].policy
                allowing[policy] = allowing.get(policy, NO_PORTS) | ports
                total |= ports
                self._steps.count(len(total.bounds))
        return Side(total, isolation.policies, tuple(allowing.items()))


def policy_rules(policies: Sequence[Obj]) -> list[PolicyRule]:
    """Return the rules of both directions."""
    return [
        PolicyRule(str(key_of(policy)), direction, rule, peers)
        for policy in policies
        for direction in FIELDS
        for rule, peers in rules_of(policy, direction)
    ]


def ports_of(rule: Obj, target: Peer) -> Ports:
    """Return the ports of a target that a rule allows."""
    return Ports.of(port_ranges(rule, target)) if rule.get("ports") else ALL_PORTS


def is_active(pod: Obj) -> bool:
    """Return whether a Pod has neither finished nor begun to terminate."""
    return not is_finished(pod) and not is_deleting(pod)


def peer_of(pod: Obj) -> Peer:
    """Return what policies see of a Pod. On the host's network, that is only its node's address."""
    address = (pod.get("status") or {}).get("podIP", "")
    return Peer(address, None if pod["spec"].get("hostNetwork") else pod)
