"""Decides whether NetworkPolicies allow a connection.

A Pod is isolated in one direction if a policy of that type selects it. An isolated Pod takes part only in connections
that a rule of one of those policies allows. Policies apply to the first packet, after a Service's address was translated.

An unreadable policy allows nothing. If it is unclear which Pods it selects, it isolates its whole namespace.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import containers_of
from core.lib.kube.selectors import matches
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.linux.network.addresses import is_within
from core.linux.network.objects import POLICIES, Objects, by_namespace
from core.linux.network.ports import PORT_MAX

INGRESS, EGRESS = "Ingress", "Egress"
FIELDS = {INGRESS: ("ingress", "from"), EGRESS: ("egress", "to")}


class Peer(NamedTuple):
    """One end of a connection. `pod` is None for a node and for an address outside the cluster."""

    address: str
    pod: Obj | None = None


class Decision(NamedTuple):
    """`policies`, as `namespace/name`, holds the one that allows the connection, or else all that isolate the Pod."""

    is_allowed: bool
    policies: tuple[str, ...] = ()


def decide(objects: Objects, direction: str, source: Peer, target: Peer, protocol: str, port: int) -> Decision:
    """Apply the INGRESS policies of the target, or the EGRESS policies of the source."""
    own, other = (target, source) if direction == INGRESS else (source, target)
    if own.pod is None or source.address == target.address:
        return Decision(True)
    namespace = key_of(own.pod).namespace
    unindexed = map(key_of, objects.find(POLICIES, by_namespace, unreadable.UNINDEXED))
    isolating = [str(key) for key in unindexed if key.namespace == namespace]
    for policy in objects.find(POLICIES, by_namespace, namespace):
        try:
            if not isolates(policy, direction, own.pod):
                continue
            for rule, peers in rules_of(policy, direction):
                if _allows_port(rule, target, protocol, port) and admits(objects, peers, namespace, other):
                    return Decision(True, (str(key_of(policy)),))
        except Exception as error:
            unreadable.report(error, policy)
        isolating.append(str(key_of(policy)))
    return Decision(not isolating, tuple(isolating))


class NearMiss(NamedTuple):
    """A rule by its `number`, or -1 for a policy without rules, and the conditions that a dropped connection meets."""

    policy: Obj
    number: int
    has_pod: bool
    has_peer: bool = False
    has_port: bool = False


def nearest_rule(objects: Objects, direction: str, source: Peer, target: Peer, protocol: str, port: int) -> NearMiss:
    """Return the rule that comes closest to allowing a connection that `decide` drops."""
    own, other = (target, source) if direction == INGRESS else (source, target)
    assert own.pod is not None
    namespace, misses = key_of(own.pod).namespace, []
    for policy in objects.find(POLICIES, by_namespace, namespace):
        if has_pod := isolates(policy, direction, own.pod):
            misses.append(NearMiss(policy, -1, has_pod))
        elif any(isolates(policy, direction, pod) for pod in objects.find("pods", by_namespace, namespace)):
            continue  # it is meant for other Pods
        for number, (rule, peers) in enumerate(rules_of(policy, direction)):
            met = admits(objects, peers, namespace, other), _allows_port(rule, target, protocol, port)
            if has_pod or all(met):
                misses.append(NearMiss(policy, number, has_pod, *met))
    misses.sort(key=lambda each: not each.policy["spec"].get("podSelector"))  # a specific policy wins a tie
    return max(misses, key=lambda each: (each.has_peer + each.has_port, each.number >= 0))


def label_keys(policy: Obj, direction: str) -> set[str]:
    """Return the labels of Pods and namespaces that a policy reads."""
    entries = [policy["spec"], *(entry for _, peers in rules_of(policy, direction) for entry in peers)]
    selectors = [entry.get(name) or {} for entry in entries for name in ("podSelector", "namespaceSelector")]
    keys = {key for each in selectors for key in each.get("matchLabels") or ()}
    return keys | {term["key"] for each in selectors for term in each.get("matchExpressions") or ()}


def isolates(policy: Obj, direction: str, pod: Obj) -> bool:
    """Return whether a policy isolates a Pod of its own namespace."""
    return direction in ((policy.get("spec") or {}).get("policyTypes") or ()) and selects_pod(policy, pod)


def selects_pod(policy: Obj, pod: Obj) -> bool:
    """Return whether a policy's `podSelector` matches a Pod of its own namespace."""
    return matches((policy.get("spec") or {}).get("podSelector") or {}, labels_of(pod))


def rules_of(policy: Obj, direction: str) -> Iterator[tuple[Obj, list[Obj]]]:
    """Yield each rule of one direction with its `from` or `to` entries."""
    rules, peers = FIELDS[direction]
    for rule in (policy.get("spec") or {}).get(rules) or ():
        yield rule, rule.get(peers) or []


def admits(objects: Objects, entries: list[Obj], namespace: str, peer: Peer) -> bool:
    """Return whether the `from` or `to` entries of a rule in `namespace` include a peer."""
    return not entries or any(_selects(objects, each, namespace, peer) for each in entries)


def _selects(objects: Objects, entry: Obj, namespace: str, peer: Peer) -> bool:
    if block := entry.get("ipBlock"):
        excepted = any(is_within(peer.address, each) for each in block.get("except") or ())
        return is_within(peer.address, block["cidr"]) and not excepted
    if peer.pod is None or not matches(entry.get("podSelector") or {}, labels_of(peer.pod)):
        return False
    home = key_of(peer.pod).namespace
    if entry.get("namespaceSelector") is None:
        return home == namespace
    return matches(entry["namespaceSelector"], namespace_labels(objects, home))


def namespace_labels(objects: Objects, name: str) -> Mapping[str, str]:
    """Return a namespace's labels. The namespace of the simulated ingress controller need not exist."""
    found = objects.get("namespaces", "", name)
    return labels_of(found) if found is not None else {NAMESPACE_NAME: name}


def _allows_port(rule: Obj, target: Peer, protocol: str, port: int) -> bool:
    ranges = port_ranges(rule, target)
    return not rule.get("ports") or any(each == protocol and first <= port <= last for each, first, last in ranges)


def port_ranges(rule: Obj, target: Peer) -> Iterator[tuple[str, int, int]]:
    """Yield the protocol, first port and last port of each entry in a rule's `ports`. The target resolves names."""
    for entry in rule.get("ports") or ():
        protocol, port = entry.get("protocol", "TCP").lower(), entry.get("port")
        if port is None:
            yield protocol, 0, PORT_MAX
        elif isinstance(port, str):
            numbers = [number for name, each, number in named_ports(target) if (name, each) == (port, protocol)]
            yield from ((protocol, number, number) for number in numbers)
        else:
            yield protocol, port, entry.get("endPort") or port


def named_ports(peer: Peer) -> Iterator[tuple[str, str, int]]:
    """Yield the name, protocol and number of each port that a Pod declares."""
    for container in containers_of(peer.pod["spec"]) if peer.pod is not None else ():
        for each in container.get("ports") or ():
            yield each.get("name", ""), each.get("protocol", "TCP").lower(), each["containerPort"]
