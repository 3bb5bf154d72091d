"""The walk of a packet, from a pod to a pod, by what each node's kernel really has in its tables.

    pod eth0 ─ veth ─ cni0 ─ PREROUTING ─ routing ─ FORWARD ─ POSTROUTING ─ eth0 ~~ wire ~~ eth0 ─ … ─ cni0 ─ veth ─ pod eth0
                                 │ nat: a virtual IP becomes an endpoint        │ nat: marked packets get the node's address

There is nothing behind a virtual IP: no host has it, no interface answers for it. It exists only as the rule that
rewrites it on the node the packet starts from, and conntrack remembers the rewriting to undo it on the way back.

Simplified: one packet each way stands for a connection; ARP, MTU and TTL play no part; nodes reach each other's pods by
routes (as with kindnet or flannel's host-gw), without tunnels; the pod network is 10.244.0.0/16.
"""

import random
import zlib
from dataclasses import dataclass

from core.lib.impairments.kinds.dns_random import RANDOM_PREFIX
from core.lib.impairments.links import Active
from core.lib.kube.objects import key_of
from core.lib.kube.stops import Stop
from core.lib.language import noted
from core.linux.kernel.interfaces import TCP
from core.linux.network.addresses import gateway, is_in_cluster, is_loopback
from core.linux.network.objects import services_by_address
from core.linux.network.places import NO_LISTENER, OUTSIDE, RECEIVED, RETURNS, Places, route
from core.linux.network.policy import EGRESS, INGRESS
from core.linux.network.rules import Packet
from core.linux.network.topology import Network, Node, Pod, Portal, Walk, WalkResult

PROXY = "kube-proxy"
KUBELET_PORT = 10250
IN_POD = noted(
    "the containers of {name} share a network namespace and its loopback interface, so no Service rule applies"
)
IN_NODE = noted(
    "the processes of {name} share a network namespace and its loopback interface, so no Service rule applies"
)
TRIES = 4  # endpoints that a userspace kube-proxy dials for one connection
REWRITINGS_MAX = 8  # of one packet, from node to node; in life its time to live ends a circle


@dataclass(frozen=True, slots=True)
class Connection:
    """What conntrack of a node remembers of a packet that it rewrote: how it was before."""

    node: Node
    before: Packet


def send(
    network: Network, packet: Packet, draw: random.Random, *, start: str = "", turn: int = 0, is_traced: bool = True
) -> Walk:
    """Send `packet` and its answer. It starts in the pod that has its source address, or on the node named `start`.

    With `start` and a source that is not the node's own, the packet comes from outside and enters by the node's eth0.
    A kube-proxy in userspace mode skips `turn` endpoints. Without `is_traced`, the walk has no hops.
    """
    return _Walker(network, draw, turn, is_traced).walk(packet, start)


class _Walker(Places):
    def __init__(self, network: Network, draw: random.Random, turn: int, is_traced: bool) -> None:
        super().__init__(network, draw, is_traced)
        self.turn = turn
        self.tracked: list[Connection] = []
        self.answer: Packet | None = None  # what the receiver sends back over the network
        self.passed: list[tuple[Node, list[Active]]] = []  # the faults of Pods and Services for the response

    def walk(self, packet: Packet, start: str) -> Walk:
        verdict = self._forth(packet, start)
        if verdict is None and self.answer is not None:
            verdict = self._back(self.answer)
        if verdict in (None, WalkResult.ANSWERED) and self.passed:
            verdict = self._impair_response(packet.answer())
        self.result.verdict = verdict or WalkResult.ANSWERED
        return self.result

    # There.

    def _forth(self, packet: Packet, start: str) -> WalkResult | None:
        """None: it was received, and is answered."""
        pod = self.network.pod(packet.source)
        node = self.network.node(pod.node if pod else start)
        if node is None or not node.is_up:
            return self.stop(WalkResult.TIMEOUT, Stop.NODE_DOWN, node.name if node else start)
        if pod is not None and (is_loopback(packet.destination) or packet.destination == pod.address):
            return self._stay(pod, node, packet)
        if pod is not None:
            self.leave_pod(pod, node, packet)
            return self._pass(node, f"pod/{pod.name}", packet, is_sender=True) or self._enter(
                node, packet, "PREROUTING"
            )
        if node.owns(packet.source):
            self.hop(
                node.name,
                "process",
                noted("a process on the node sends the packet, so it starts at the OUTPUT chain"),
                packet,
            )
            return self._enter(node, packet, "OUTPUT")
        self.hop(node.name, "eth0", noted("arrives from outside the cluster"), packet)
        return self._enter(node, packet, "PREROUTING")

    def _enter(self, node: Node, packet: Packet, place: str) -> WalkResult | None:
        """Enter the first node's tables, past the faults of the Service that the packet addresses."""
        service = self.network.service_of(packet) if self.network.links else ""
        return self._pass(node, f"service/{service}", packet) or self._through(node, packet, place)

    def _pass(self, node: Node, target: str, packet: Packet, *, is_sender: bool = False) -> WalkResult | None:
        """A Pod's faults match the addresses inside its network namespace, where a cluster IP is not translated."""
        if not self.network.links.faults_at(target):
            return None
        remote = f"{packet.destination}:{packet.port}" if is_sender else f"{packet.source}:{packet.source_port}"
        sent, received = self.network.links.faults_with(target, remote)
        self.passed.append((node, received if is_sender else sent))
        return self.impair(node, sent if is_sender else received, packet)

    def _impair_response(self, packet: Packet) -> WalkResult | None:
        """The response passes the same Pods and Services as the request."""
        passed, self.passed = self.passed, []
        return next(filter(None, (self.impair(node, faults, packet) for node, faults in reversed(passed))), None)

    def _stay(self, home: Pod | Node, node: Node, packet: Packet) -> WalkResult | None:
        """To itself: it never leaves the network namespace, which all containers of a pod share."""
        packet = packet._replace(source=packet.destination)
        self.hop(node.name, "lo", (IN_POD if isinstance(home, Pod) else IN_NODE).format(name=home.name), packet)
        self.result.receiver, self.result.seen = home.name, packet
        is_loopback_port = isinstance(home, Node) and packet.protocol == TCP and packet.port in home.loopback_ports
        if not (is_loopback_port or home.listens(packet.protocol, packet.port)):
            self.hop(node.name, "lo", NO_LISTENER.format(receiver=home.name, port=packet.port), packet)
            return self.stop(WalkResult.REFUSED, Stop.CLOSED_LOCALHOST)
        self.hop(node.name, "lo", RETURNS, packet.answer())
        return None

    def _through(self, node: Node, packet: Packet, place: str) -> WalkResult | None:
        """Past a node's nat table, which may give it another destination, and on from there."""
        if len(self.tracked) > REWRITINGS_MAX:
            self.hop(node.name, "routing", noted("dropped: the packet loops until its TTL expires"), packet)
            return self.stop(WalkResult.TIMEOUT, Stop.LOOP)
        there = self.traverse(node, "nat", place, packet).packet
        is_local = node.owns(there.destination) or is_loopback(there.destination)
        if is_local and (mapped := node.host_port(there.destination, there.protocol, there.port)):
            there = there._replace(destination=mapped[0], port=mapped[1])
            self.hop(node.name, f"nat {place}", noted("the CNI plugin maps this host port to a Pod"), there)
        self.result.aimed = there
        if is_loopback(there.destination):
            return self._stay(node, node, there)
        if (there.destination, there.port) != (packet.destination, packet.port):
            remembered = f"{packet.destination}:{packet.port} → {there.destination}:{there.port}"
            self.hop(node.name, "conntrack", noted("tracks the connection {verbatim}", verbatim=remembered), there)
        if node.owns(there.destination):
            self._track(node, packet, there)
            self.hop(
                node.name,
                "routing",
                noted("the address belongs to the node, so the packet goes to a local process"),
                there,
            )
            return self.filtered(node, "INPUT", there) or self._arrive_at_node(node, there)
        return self._forward(node, packet, there, "OUTPUT" if place == "OUTPUT" else "FORWARD")

    def _forward(self, node: Node, before: Packet, packet: Packet, chain: str) -> WalkResult | None:
        """Out of the node, or over its bridge to one of its pods."""
        target = self.network.node_of(packet.destination)
        self.hop(node.name, "routing", route(node, target, packet.destination), packet)
        verdict = self.filtered(node, chain, packet)
        if verdict is None and self.network.is_pod_of(node, packet.source):
            verdict = self.apply_policies(node, EGRESS, packet)
        if verdict is None and target is node and not node.owns(packet.source):
            verdict = self.apply_policies(node, INGRESS, packet)
        if verdict is not None:
            return verdict
        left = self.traverse(node, "nat", "POSTROUTING", packet)
        packet = left.packet._replace(mark=0)  # a kernel's own note: it is not in the packet
        if left.rewrites_source or self._masquerades(node, target, before, packet):
            packet = packet._replace(source=gateway(node.pod_cidr) if target is node else node.address)
            self.hop(
                node.name,
                "conntrack",
                noted(
                    "SNAT rewrites the source to {source}, so that the response returns through this node",
                    source=packet.source,
                ),
                packet,
            )
        self._track(node, before, packet)
        if (server := self.network.server(packet.destination)) is not None:
            return self.reach_server(node, server, packet)
        if target is None:
            return self._leave_cluster(packet)
        if target is node:
            return self._deliver(node, packet)
        return self.cross(node, target, packet) or self._through(target, packet, "PREROUTING")

    def _leave_cluster(self, packet: Packet) -> WalkResult:
        """No rule has rewritten the destination, and no machine has it."""
        for service in self.network.objects.find("services", services_by_address, packet.destination):
            stop = Stop.SERVICE_PING if packet.protocol == "icmp" else Stop.NO_SERVICE_RULE
            verdict = WalkResult.TIMEOUT if is_in_cluster(packet.destination) else WalkResult.UNREACHABLE
            return self.stop(verdict, stop, str(key_of(service)))
        if packet.destination.startswith(RANDOM_PREFIX):
            return self.stop(WalkResult.TIMEOUT, Stop.RANDOM_ADDRESS)
        if is_in_cluster(packet.destination):
            return self.stop(WalkResult.TIMEOUT, Stop.UNKNOWN_ADDRESS)
        return self.stop(WalkResult.UNREACHABLE, Stop.NO_INTERNET)

    def _masquerades(self, node: Node, target: Node | None, before: Packet, packet: Packet) -> bool:
        """As in kind, the CNI plugin masquerades a Pod's packet to another node, and one to a host port at localhost."""
        is_for_other_node = target is not None and target is not node and target.address == packet.destination
        applies = is_loopback(before.destination) or (is_for_other_node and self.network.is_pod_of(node, packet.source))
        if applies:
            self.hop(node.name, "nat POSTROUTING", noted("the CNI plugin masquerades the packet"), packet)
        return applies

    def _track(self, node: Node, before: Packet, packet: Packet) -> None:
        if packet._replace(mark=0) != before._replace(mark=0):
            self.tracked.append(Connection(node, before))

    def _deliver(self, node: Node, packet: Packet) -> WalkResult | None:
        pod = self.network.pod(packet.destination)
        if pod is None:
            self.hop(
                node.name,
                "cni0",
                noted("no Pod on this node has the address {destination}", destination=packet.destination),
                packet,
            )
            return self.stop(WalkResult.UNREACHABLE, Stop.UNUSED_POD_ADDRESS)
        self.hop(
            node.name,
            "cni0",
            noted(
                "the bridge forwards packets for {destination} to the veth of {pod}",
                destination=packet.destination,
                pod=pod.name,
            ),
            packet,
        )
        return self._pass(node, f"pod/{pod.name}", packet) or self._receive(pod, node, "pod eth0", packet)

    def _arrive_at_node(self, node: Node, packet: Packet) -> WalkResult | None:
        if packet.port in node.frozen:
            self.hop(
                node.name,
                "process",
                noted("paused: the kernel accepts the connection, but the process does not read from it"),
                packet,
            )
            daemon = "kubelet" if packet.port == KUBELET_PORT else PROXY
            return self.stop(WalkResult.TIMEOUT, Stop.PAUSED_DAEMON, f"{daemon}/{node.name}")
        portal = node.portals.get(packet.port)
        if portal is not None:
            return self._relay(node, portal, packet)
        return self._receive(node, node, "process", packet)

    def _receive(self, receiver: Pod | Node, node: Node, place: str, packet: Packet) -> WalkResult | None:
        self.result.receiver, self.result.seen = receiver.name, packet._replace(mark=0)
        pod = receiver.name if isinstance(receiver, Pod) else ""
        if not receiver.listens(packet.protocol, packet.port):
            self.hop(node.name, place, NO_LISTENER.format(receiver=receiver.name, port=packet.port), packet, pod=pod)
            if pod:
                return self.stop(WalkResult.REFUSED, Stop.CLOSED_PORT)
            return self.stop(WalkResult.REFUSED, Stop.CLOSED_NODE_PORT, node.name)
        self.hop(node.name, place, RECEIVED.format(receiver=receiver.name, source=packet.source), packet, pod=pod)
        self.answer = packet.answer()
        return None

    def _relay(self, node: Node, portal: Portal, packet: Packet) -> WalkResult | None:
        """kube-proxy in userspace mode takes the connection, and makes one of its own to the endpoint whose turn it is."""
        self.hop(
            node.name,
            PROXY,
            noted("accepts the connection and opens a second one to an endpoint (userspace mode)"),
            packet,
        )
        count = len(portal.endpoints)
        passed = node.turns.get(str(packet.port), 0)
        self.result.portal = node, packet.port
        first = zlib.crc32(packet.source.encode()) if portal.is_sticky else self.turn + passed
        stop, detail = Stop.NO_ENDPOINTS, ""
        for number in range(min(count, TRIES)):
            address, _, port = portal.endpoints[(first + number) % count].partition(":")
            target = self.network.node_of(address)
            source = gateway(node.pod_cidr) if target is node else node.address
            own = Packet(source, address, packet.protocol, packet.source_port, int(port))
            second = _Walker(self.network, self.draw, 0, self.is_traced).walk(own, node.name)
            self.result.hops += second.hops
            self.result.wires += second.wires
            self.result.faults += second.faults
            self.result.decisions = second.decisions
            if second.verdict is WalkResult.ANSWERED:
                self.result.receiver, self.result.seen = second.receiver, second.seen
                self.hop(
                    node.name,
                    PROXY,
                    noted("copies the response from the second connection to the first"),
                    packet.answer(),
                )
                self.answer = packet.answer()
                return None
            stop, detail = Stop(second.stop), second.stop_detail
            self.hop(
                node.name,
                PROXY,
                noted("{verdict}: trying the next endpoint, if there is one", verdict=second.verdict),
                own,
            )
        self.hop(
            node.name, PROXY, noted("closes the client's connection because no endpoint accepts a connection"), packet
        )
        return self.stop(WalkResult.CLOSED, stop, detail)

    # And back.

    def _back(self, packet: Packet) -> WalkResult | None:
        """The answer takes the way back by itself; conntrack undoes on each node what was done there."""
        node = self.network.node_of(packet.source)
        assert node is not None
        for connection in reversed(self.tracked):
            origin = connection.node
            if origin is not node:
                verdict = self.cross(node, origin, packet)
                if verdict is not None:
                    return verdict
            packet = connection.before.answer()
            self.hop(
                origin.name,
                "conntrack",
                noted("reverses the NAT, so the response comes from {source}", source=packet.source),
                packet,
            )
            node = origin
        home = self.network.node_of(packet.destination)
        if home is None:
            self.hop("", OUTSIDE, noted("the client receives the response"), packet)
            return None
        if home is not node:
            verdict = self.cross(node, home, packet)
            if verdict is not None:
                return verdict
        if verdict := self._impair_response(packet):
            return verdict
        pod = self.network.pod(packet.destination)
        place, name = ("pod eth0", pod.name) if pod else ("process", "")
        self.hop(home.name, place, noted("{home} receives the response", home=name or home.name), packet, pod=name)
        return None
