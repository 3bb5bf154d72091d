"""The network a packet walks, at one moment, and what is told of its walk."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from core.lib.impairments import Links
from core.lib.impairments.links import Active
from core.lib.kube.objects import key_of
from core.linux.network.addresses import gateway, is_loopback, is_within
from core.linux.network.objects import ListedObjects, Objects, services_by_address
from core.linux.network.policy import Decision, Peer
from core.linux.network.rules import Die, Packet, Table

PARTITIONED = "partitioned"


class WalkResult(StrEnum):
    """How a walk ended, as the sender sees it."""

    ANSWERED = "answered"
    REFUSED = "connection refused"
    UNREACHABLE = "no route to host"
    TIMEOUT = "timed out"
    CLOSED = "connection closed without an answer"
    NO_NAME = "could not resolve host"
    HTTP_ERROR = "503 Service Unavailable"


@dataclass(frozen=True, slots=True)
class Hop:
    """One place the packet passed. `rules` are the lines that matched there, `dice` what was thrown for them; `packet` is it
    afterwards; `pod` is the one in whose network namespace it is."""

    node: str  # empty outside the cluster
    place: str
    text: str
    packet: str
    rules: tuple[str, ...] = ()
    dice: tuple[Die, ...] = ()
    pod: str = ""


@dataclass(frozen=True, slots=True)
class Pod:
    """A pod's place in the network. `listens(protocol, port)` tells whether a process of it answers there."""

    name: str
    address: str
    node: str
    listens: Callable[[str, int], bool]


@dataclass(frozen=True, slots=True)
class Portal:
    """A port on which a kube-proxy in userspace mode takes connections, to pass them on to one of `endpoints` (`ip:port`).

    is_sticky   a client stays with the endpoint it had
    """

    endpoints: tuple[str, ...]
    is_sticky: bool = False


@dataclass(frozen=True, slots=True)
class Server:
    """A built-in server, which runs on no node. `ports` are (protocol, port); `peer` is what NetworkPolicies see of it."""

    name: str
    ports: frozenset[tuple[str, int]]
    peer: Peer
    answers_ping: bool = True


@dataclass(slots=True)
class Node:
    """A node's network: its address, its pods' range, the tables its kernel has, and what its kernel remembers.

    portals   by port, those of a kube-proxy in userspace mode, while its process lives
    frozen    ports of processes that are paused: the kernel takes connections for them, and they wait
    turns     by port of a portal, how many connections it has passed on
    loopback_ports   the TCP ports that are open only on its loopback interface
    host_port   returns the Pod address and port to which (address, protocol, port) is mapped
    """

    name: str
    address: str
    pod_cidr: str
    tables: Mapping[str, Table]
    is_up: bool = True
    recent: dict[str, dict[str, float]] = field(default_factory=dict)
    listens: Callable[[str, int], bool] = lambda protocol, port: False
    portals: Mapping[int, Portal] = field(default_factory=dict)
    frozen: frozenset[int] = frozenset()
    turns: dict[str, int] = field(default_factory=dict)
    host_port: Callable[[str, str, int], tuple[str, int] | None] = lambda address, protocol, port: None
    loopback_ports: frozenset[int] = frozenset()

    def owns(self, address: str) -> bool:
        """Whether an interface of the node itself has it: eth0, or the bridge of its pods."""
        return address == self.address or (bool(self.pod_cidr) and address == gateway(self.pod_cidr))


@dataclass(slots=True)
class Network:
    """All of it at one moment. `is_cut(a, b)` tells whether the wire between two nodes is broken."""

    nodes: Mapping[str, Node]
    pods: Mapping[str, Pod]  # by address
    is_cut: Callable[[str, str], bool] = lambda a, b: False
    now: float = 0.0
    objects: Objects = field(default_factory=lambda: ListedObjects(lambda resource: ()))
    servers: Mapping[str, Server] = field(default_factory=dict)  # by address
    links: Links = field(default_factory=Links)

    def node(self, name: str) -> Node | None:
        """Return the node with this name."""
        return self.nodes.get(name)

    def pod(self, address: str) -> Pod | None:
        """Return the Pod that has `address` and a network namespace of its own."""
        return self.pods.get(address)

    def server(self, address: str) -> Server | None:
        """Return the built-in server that has `address`."""
        return self.servers.get(address)

    def state_of(self, server: Server, node: Node) -> str:
        """Return the state of a built-in server as a node sees it: running, stopped, `PARTITIONED`, or else silent."""
        return "running"

    def peer(self, address: str) -> Peer:
        """Return what NetworkPolicies see at an address."""
        if (server := self.server(address)) is not None:
            return server.peer
        if (pod := self.pod(address)) is None:
            return Peer(address)
        namespace, _, name = pod.name.rpartition("/")
        deleted = {"metadata": {"namespace": namespace, "name": name}, "spec": {"containers": []}}
        return Peer(address, self.objects.get("pods", namespace, name) or deleted)

    def node_of(self, address: str) -> Node | None:
        """The node that has `address`, or in whose pod range it lies."""
        for node in self.nodes.values():
            if node.address == address or is_within(address, node.pod_cidr):
                return node
        return None

    def service_of(self, packet: Packet) -> str:
        """Return the Service that a packet addresses, by an IP address or a node port, as `namespace/name`."""
        found = self.objects.find("services", services_by_address, packet.destination)
        address = packet.source if is_loopback(packet.destination) else packet.destination
        if not found and (node := self.node_of(address)) and node.owns(address):
            found = self.objects.find("services", services_by_address, f":{packet.port}")
        return str(key_of(found[0])) if found and packet.protocol != "icmp" else ""

    def is_pod_of(self, node: Node, address: str) -> bool:
        """Whether a pod on `node` has `address`."""
        pod = self.pod(address)
        return pod is not None and pod.node == node.name


@dataclass(slots=True)
class Walk:
    """What happened. `receiver` is the pod or node that got the packet; `seen` the packet as it arrived; `wires` those
    between nodes that it took, or would have, by their ends. `aimed` is the packet after its last address
    translation, and `policies` are the NetworkPolicies that dropped it. `dice` are all its random choices, and `is_sticky`
    says that a rule for session affinity has noted the client. `portal` is the node and port of the userspace
    kube-proxy that took the connection. `faults` are the injected ones that it met, once for each direction.
    `decisions` are those of the NetworkPolicies that applied to it, by direction. `stop` is the `Stop` that ended it."""

    verdict: WalkResult = WalkResult.TIMEOUT
    hops: list[Hop] = field(default_factory=list)
    receiver: str = ""
    seen: Packet | None = None
    wires: list[frozenset[str]] = field(default_factory=list)
    aimed: Packet | None = None
    policies: tuple[str, ...] = ()
    dice: list[Die] = field(default_factory=list)
    is_sticky: bool = False
    portal: tuple[Node, int] | None = None
    faults: list[Active] = field(default_factory=list)
    decisions: dict[str, Decision] = field(default_factory=dict)
    stop: str = ""
    stop_detail: str = ""

    def matched(self) -> list[str]:
        """The lines of all rules that matched, in the order in which the packet met them."""
        return [rule for hop in self.hops for rule in hop.rules]
