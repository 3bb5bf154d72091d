"""Builds the network that a packet walks, from the API objects and from what is on the nodes' disks.

The engine routes connections with it, and *Send a packet* shows it. Nodes and Pods are built when a packet reaches them,
so the cost of a walk does not depend on the size of the cluster.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass, field
from functools import partial

from core.kubernetes.kubelet import serving
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Balancing, Portals, Rules, Sandbox
from core.lib.impairments import Links
from core.lib.kube.addons import INGRESS
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj
from core.lib.kube.pods import host_ports, pod_cidr, serving_containers
from core.linux.kernel.interfaces import ICMP, TCP
from core.linux.kernel.state import Listener
from core.linux.kernel.task import ANY_ADDRESS
from core.linux.network.addresses import ranges_of
from core.linux.network.dump import parse
from core.linux.network.gateway import server_at
from core.linux.network.objects import Objects, nodes_by_address
from core.linux.network.servers import API, builtin_servers
from core.linux.network.topology import PARTITIONED, Network, Node, Pod, Portal, Server
from core.models import State, api_state, wire_of

DAEMONS = {"kubelet": serving.PORT, "kube-proxy": 10256}
"""The TCP ports of a node's own processes. kube-proxy's is for health checks."""
KUBELET_HEALTH_PORT = 10248  # on the loopback interface only
NODE_NETWORKS = ("172.18.", "172.19.")


@dataclass(slots=True)
class Sources:
    """`states`: of the components, by target. `cuts`: the partitioned links. `disk` returns a disk with its `boot` set."""

    objects: Objects
    disk: Callable[[str], Disk]
    states: Mapping[str, str]
    cuts: Collection[frozenset[str]]
    links: Links = field(default_factory=Links)
    has_dns_pods: bool = False
    without: Collection[str] = ()  # the add-ons that the cluster lacks

    def is_up(self, node: str) -> bool:
        """Return whether a node's machine runs."""
        return self.states.get(f"node/{node}") == State.RUNNING

    def is_cut(self, one: str, other: str) -> bool:
        """Return whether the link between two nodes is partitioned."""
        return bool(self.cuts) and frozenset((f"node/{one}", f"node/{other}")) in self.cuts


class ClusterTopology(Network):
    """The cluster's network at the time `now`. Make a new one after anything has changed.

    With `copies_affinity`, a packet does not change which endpoint its client stays with.
    """

    def __init__(self, sources: Sources, now: float, *, copies_affinity: bool = False) -> None:
        servers = builtin_servers(has_dns=not sources.has_dns_pods, has_ingress=INGRESS not in sources.without)
        super().__init__({}, {}, sources.is_cut, now, sources.objects, servers, sources.links)
        self.sources = sources
        self._copies_affinity = copies_affinity
        self._nodes: dict[str, Node | None] = {}
        self._owners: dict[str, Node | None] = {}
        self._pods: dict[str, Pod | None] = {}

    def server(self, address: str) -> Server | None:
        """Return the built-in server or the Gateway's proxy that has `address`."""
        return self.servers.get(address) or server_at(self.objects, address)

    def node(self, name: str) -> Node | None:
        """Return the node with this name. A machine is on the network before it has a Node object."""
        if name not in self._nodes:
            found = self.objects.get("nodes", "", name)
            exists = found is not None or f"node/{name}" in self.sources.states
            self._nodes[name] = self._build_node(name, found) if exists else None
        return self._nodes[name]

    def node_of(self, address: str) -> Node | None:
        """Return the node that has `address`, or in whose Pod CIDR it lies."""
        if address not in self._owners:
            self._owners[address] = None if address in self.servers else self._find_owner(address)
        return self._owners[address]

    def pod(self, address: str) -> Pod | None:
        """Return the Pod that has `address` and a network namespace of its own."""
        if address not in self._pods:
            node, self._pods[address] = self.node_of(address), None
            if node is not None and address != node.address:
                for sandbox in self._sandboxes(node.name, address):
                    listens = partial(self._listens, node.name, sandbox)
                    self._pods[address] = Pod(sandbox.pod, address, node.name, listens)
        return self._pods[address]

    def visited(self) -> list[Node]:
        """Return the nodes that walks have needed so far."""
        return [node for node in self._nodes.values() if node is not None]

    def state_of(self, server: Server, node: Node) -> str:
        """Return the state of a built-in server as a node sees it: running, stopped, `PARTITIONED`, or else silent."""
        if server.name != API.name:
            return State.RUNNING
        is_cut = wire_of(node.name) in self.sources.cuts
        return PARTITIONED if is_cut else api_state(self.sources.states)

    def sandbox_at(self, address: str, protocol: str, port: int) -> Sandbox | None:
        """Return the sandbox that has `address`. Of those in a node's own network, return the one that listens."""
        if (node := self.node_of(address)) is None:
            return None
        if not node.owns(address):
            return next(self._sandboxes(node.name, address), None)
        guests = self._sandboxes(node.name, node.address)
        return next((each for each in guests if self._listens(node.name, each, protocol, port)), None)

    def _find_owner(self, address: str) -> Node | None:
        for key in ranges_of(address):
            for found in self.objects.find("nodes", nodes_by_address, key):
                return self.node(found["metadata"]["name"])
        if not address.startswith(NODE_NETWORKS):
            return None
        machines = (target.removeprefix("node/") for target in self.sources.states if target.startswith("node/"))
        return next((self.node(name) for name in machines if internal_ip(name) == address), None)

    def _build_node(self, name: str, found: Obj | None) -> Node:
        sources, address = self.sources, address_of(found) if found else ""
        if not address and f"node/{name}" in sources.states:  # a new Node has no addresses in its status
            address = internal_ip(name)
        node = Node(name, address, pod_cidr(found), {}, sources.is_up(name))
        if f"node/{name}" not in sources.states:
            return node
        disk = sources.disk(name)
        rules, portals, balancing = disk.note(Rules), disk.note(Portals), disk.note(Balancing)
        if rules is not None and rules.boot == disk.boot:
            node.tables = parse(rules.text)
        if balancing is not None and balancing.boot == disk.boot:
            node.recent = deepcopy(balancing.recent) if self._copies_affinity else balancing.recent
            node.turns = balancing.turns
        states = {port: sources.states.get(f"{kind}/{name}", State.STOPPED) for kind, port in DAEMONS.items()}
        if portals is not None and (proxy := states[DAEMONS["kube-proxy"]]) != State.STOPPED:
            node.portals = {
                int(port): Portal(tuple(endpoints), port in portals.sticky)
                for port, endpoints in portals.endpoints.items()
            }
            states |= dict.fromkeys(node.portals, proxy)
        node.frozen = frozenset(port for port, state in states.items() if state == State.PAUSED)
        if states[DAEMONS["kubelet"]] == State.RUNNING:
            node.loopback_ports = frozenset({KUBELET_HEALTH_PORT})
        node.listens = partial(self._node_listens, node.address, states)
        node.host_port = partial(self._host_port, name)
        return node

    def _sandboxes(self, node: str, address: str = "") -> Iterator[Sandbox]:
        if f"node/{node}" in self.sources.states:
            disk = self.sources.disk(node)
            for each in disk.sandboxes.records.values():
                if (each.ip == address or not address) and each.stopped_at is None and each.boot == disk.boot:
                    yield each

    def _listens(self, node: str, sandbox: Sandbox, protocol: str, port: int) -> bool:
        return protocol == ICMP or any(
            each.protocol == protocol and each.accepts(port) and each.address in (ANY_ADDRESS, sandbox.ip)
            for each in listeners_of(self.sources.disk(node), sandbox.pod)
        )

    def _node_listens(self, address: str, daemons: Mapping[int, str], protocol: str, port: int) -> bool:
        if protocol == ICMP or (protocol == TCP and daemons.get(port) == State.RUNNING):
            return True
        return self.sandbox_at(address, protocol, port) is not None

    def _host_port(self, node: str, address: str, protocol: str, port: int) -> tuple[str, int] | None:
        for sandbox in self._sandboxes(node):
            pod = self.objects.get("pods", *sandbox.pod.split("/"))
            if pod is None or pod["spec"].get("hostNetwork"):
                continue
            declared = (each for one in serving_containers(pod["spec"]) for each in one.get("ports") or ())
            mapped = (each for each in declared if each.get("hostPort"))
            for (bound, *wanted), entry in zip(host_ports(pod["spec"]), mapped, strict=True):
                if wanted == [protocol.upper(), port] and bound in (ANY_ADDRESS, address):
                    return sandbox.ip, entry["containerPort"]
        return None


def listeners_of(disk: Disk, pod: str) -> Iterator[Listener]:
    """Yield the listening sockets of the Pod `namespace/name`."""
    for container in disk.containers.of_pod(pod):
        is_running = container.exits_at is None and container.boot == disk.boot
        if is_running and container.task is not None and not container.task.refusal:
            yield from container.task.listeners
