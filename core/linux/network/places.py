"""The places that a packet passes, and what is told of each: the packet as it left, and the rules that matched."""

import random
import re
from collections.abc import Iterable
from typing import Any

from core.lib.impairments import APISERVER, IMPAIRMENTS, Links
from core.lib.impairments.links import Active, combined
from core.lib.kube.stops import Stop
from core.lib.language import noted
from core.linux.network.addresses import gateway
from core.linux.network.policy import EGRESS, INGRESS, decide
from core.linux.network.rules import DROP, REJECT, Kernel, Outcome, Packet, Table, evaluate
from core.linux.network.servers import API
from core.linux.network.stops import impairment_detail, ports_detail
from core.linux.network.topology import PARTITIONED, Hop, Network, Node, Pod, Server, Walk, WalkResult

CUT = noted("dropped: the network link to {node} is partitioned")
DOWN = noted("dropped: {node} is down")
OUTSIDE = noted("the external network")
NO_LISTENER = noted("{receiver}: no process is listening on port {port}")
RECEIVED = noted("{receiver} receives the packet from {source}")
RETURNS = noted("the response returns along the same path")
POLICY_DECISIONS = {
    (EGRESS, True): noted("an egress rule of the NetworkPolicy {verbatim} allows the connection"),
    (INGRESS, True): noted("an ingress rule of the NetworkPolicy {verbatim} allows the connection"),
    (EGRESS, False): noted("dropped: the sender is isolated by {verbatim}, and no egress rule allows the connection"),
    (INGRESS, False): noted(
        "dropped: the receiver is isolated by {verbatim}, and no ingress rule allows the connection"
    ),
}
FAULT = "fault"  # the place of a hop at an injected fault
DELAYED = noted("held back by {fault} on {place}")
SURVIVES = noted("this packet gets through despite {fault} on {place}")
LOST = noted("dropped because of {fault} on {place}")
NO_RULES = Table()
WITHOUT_ENDPOINTS = re.compile(r'"([^\s:"]+)\S* has no (local )?endpoints"')  # the comment of a rule of kube-proxy


class Places:
    """Those of one walk; `result` is what it came to. `draw` decides what rules leave to chance.

    Without `is_traced`, the result has no hops, and the caller decides by its `faults` whether a packet is lost.
    """

    def __init__(self, network: Network, draw: random.Random, is_traced: bool) -> None:
        self.is_traced = is_traced
        self.network = network
        self.draw = draw
        self.result = Walk()

    def stop(self, verdict: WalkResult, stop: Stop, detail: str = "") -> WalkResult:
        """Record what ends the walk, and return its verdict."""
        self.result.stop, self.result.stop_detail = stop, detail
        return verdict

    def leave_pod(self, pod: Pod, node: Node, packet: Packet) -> None:
        """From a pod's network namespace into its node's."""
        self.hop(
            node.name,
            "pod eth0",
            noted(
                "{pod} sends the packet; its default gateway is {gateway}", pod=pod.name, gateway=gateway(node.pod_cidr)
            ),
            packet,
            pod=pod.name,
        )
        self.hop(node.name, "veth", noted("leaves the Pod's network namespace and enters the node's"), packet)
        self.hop(node.name, "cni0", noted("the bridge that connects all Pods on the node and is their gateway"), packet)

    def cross(self, origin: Node, target: Node, packet: Packet) -> WalkResult | None:
        """Over the wire between two nodes, if it is whole and somebody is there."""
        self.result.wires.append(frozenset((origin.name, target.name)))
        if not target.is_up or self.network.is_cut(origin.name, target.name):
            self.hop(origin.name, "wire", (CUT if target.is_up else DOWN).format(node=target.name), packet)
            if target.is_up:
                return self.stop(WalkResult.TIMEOUT, Stop.PARTITION, f"node/{origin.name} node/{target.name}")
            return self.stop(WalkResult.TIMEOUT, Stop.NODE_DOWN, target.name)
        faults = self.network.links.faults_between(f"node/{origin.name}", f"node/{target.name}")
        if verdict := self.impair(origin, faults, packet):
            return verdict
        self.hop(
            target.name,
            "eth0",
            noted("crosses the network from {origin} to {target}", origin=origin.name, target=target.name),
            packet,
        )
        return None

    def impair(self, node: Node, faults: Iterable[Active], packet: Packet) -> WalkResult | None:
        """Pass the injected faults of a link, a Pod or a Service. Return None unless one of them drops the packet."""
        for fault in faults:
            link = combined([fault])
            if fault.kind not in IMPAIRMENTS or not (link.is_cut or link.loss or link.delay or link.duplicates):
                continue
            self.result.faults.append(fault)
            is_lost = link.is_cut or link.loss >= 1 or (self.is_traced and self.happens(link.loss))
            self.hop(
                node.name, FAULT, fault_text(LOST if is_lost else DELAYED if link.delay else SURVIVES, fault), packet
            )
            if is_lost:
                return self.stop(WalkResult.TIMEOUT, Stop.IMPAIRMENT, impairment_detail([fault]))
        return None

    def happens(self, probability: float) -> bool:
        """Draw whether something happens to this packet."""
        return bool(probability) and self.draw.random() < probability

    def filtered(self, node: Node, chain: str, packet: Packet) -> WalkResult | None:
        """Through a chain of the node's filter table; None: it may pass."""
        outcome = self.traverse(node, "filter", chain, packet)
        if outcome.verdict not in (DROP, REJECT):
            return None
        verdict = WalkResult.TIMEOUT if outcome.verdict == DROP else WalkResult.REFUSED
        rule = outcome.matched[-1].text if outcome.matched else f"-P {chain} {outcome.verdict}"
        if (comment := WITHOUT_ENDPOINTS.search(rule)) is None:
            return self.stop(verdict, Stop.FIREWALL, rule)
        if comment[2]:
            return self.stop(verdict, Stop.NO_LOCAL_ENDPOINTS, node.name)
        return self.stop(verdict, Stop.NO_ENDPOINTS, comment[1])

    def apply_policies(self, node: Node, direction: str, packet: Packet) -> WalkResult | None:
        """Apply the NetworkPolicies of the sender (EGRESS) or of the receiver (INGRESS). Return None if they allow it."""
        network = self.network
        ends = network.peer(packet.source), network.peer(packet.destination)
        decision = decide(network.objects, direction, *ends, packet.protocol, packet.port)
        if decision.policies:
            self.result.decisions[direction] = decision
            text = POLICY_DECISIONS[direction, decision.is_allowed].format(verbatim=", ".join(decision.policies))
            self.hop(node.name, "NetworkPolicy", text, packet)
        if decision.is_allowed:
            return None
        self.result.policies = decision.policies
        return self.stop(WalkResult.TIMEOUT, Stop.POLICY)

    def reach_server(self, node: Node, server: Server, packet: Packet) -> WalkResult:
        """Go from a node to one of the cluster's built-in servers, and back."""
        state, is_ping = self.network.state_of(server, node), packet.protocol == "icmp"
        if verdict := self.apply_policies(node, INGRESS, packet):
            return verdict
        is_open = server.answers_ping if is_ping else (packet.protocol, packet.port) in server.ports
        links = self.network.links if server is API else Links()
        if verdict := self.impair(node, links.api_faults(node.name), packet):
            return verdict
        if state not in ("running", "stopped") or not (is_open or server.answers_ping):
            self.hop(node.name, "wire", noted("dropped: {server} does not respond", server=server.name), packet)
            return self.stop(WalkResult.TIMEOUT, *_stop_at_server(node, server, state, packet))
        self.result.receiver, self.result.seen = server.name, packet
        if not is_open or (state == "stopped" and not is_ping):
            self.hop("", OUTSIDE, NO_LISTENER.format(receiver=server.name, port=packet.port), packet)
            return self.stop(WalkResult.REFUSED, *_stop_at_server(node, server, state, packet))
        self.hop("", OUTSIDE, RECEIVED.format(receiver=server.name, source=packet.source), packet)
        if verdict := self.impair(node, links.api_faults(node.name, toward_node=True), packet.answer()):
            return verdict
        self.hop(node.name, "eth0", RETURNS, packet.answer())
        return WalkResult.ANSWERED

    def traverse(self, node: Node, table: str, chain: str, packet: Packet) -> Outcome:
        """Through a chain of the node's tables."""
        addresses = {node.address}
        if node.pod_cidr:
            addresses.add(gateway(node.pod_cidr))
        incoming = gateway(node.pod_cidr) if self.network.is_pod_of(node, packet.source) else node.address
        kernel = Kernel(frozenset(addresses), self.draw, self.network.now, node.recent, incoming)
        outcome = evaluate(node.tables.get(table, NO_RULES), chain, packet, kernel)
        self.result.dice += kernel.dice
        self.result.is_sticky |= kernel.has_noted
        if self.is_traced:
            rules, dice = tuple(rule.text for rule in outcome.matched), tuple(kernel.dice)
            self.hop(node.name, f"{table} {chain}", _describe_outcome(outcome), outcome.packet, rules=rules, dice=dice)
        return outcome

    def hop(self, node: str, place: str, text: str, packet: Packet, **more: Any) -> None:
        """Tell one place; `node` is empty outside the cluster, `more` what else a `Hop` can say."""
        if self.is_traced:
            self.result.hops.append(Hop(node, place, text, str(packet), **more))


def _stop_at_server(node: Node, server: Server, state: str, packet: Packet) -> tuple[Stop, str]:
    """Return why a built-in server does not serve a packet. Only the API server can be down."""
    if state == PARTITIONED:
        return Stop.PARTITION, f"node/{node.name} {APISERVER}"
    if state != "running":
        return Stop.API_SERVER_DOWN, ""
    if packet.protocol == "icmp":
        return Stop.SERVICE_PING, f"kube-system/{server.name}"
    return Stop.CLOSED_BUILTIN_PORT, ports_detail(server)


def fault_text(message: str, fault: Active) -> str:
    """Return `message` with the `{fault}` and the `{place}` of an impairment."""
    impairment = IMPAIRMENTS[fault.kind]
    return message.format(fault=impairment.describe(fault.amount), place=impairment.place(fault.target, fault.peer))


def route(node: Node, target: Node | None, destination: str) -> str:
    """The line of the node's routing table that applies."""
    if target is None:
        return noted(
            "only the default route matches {destination}, so the packet leaves the cluster", destination=destination
        )
    if target is node:
        return noted("{cidr} is this node's Pod CIDR: routed to cni0", cidr=node.pod_cidr)
    if target.address == destination:
        return noted("{destination} is on the local network: dev eth0", destination=destination)
    return f"{target.pod_cidr} via {target.address} dev eth0"


def _describe_outcome(outcome: Outcome) -> str:
    deciding = [rule for rule in outcome.matched if rule.target in ("DNAT", "REDIRECT", "MASQUERADE", DROP, REJECT)]
    if not deciding:
        return noted("no rule changes the packet")
    rule = deciding[-1]
    return f"{rule.chain}: {' '.join((rule.target, *rule.options))}"
