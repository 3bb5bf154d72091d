"""Sends a simulated packet through the cluster's network, and reports its path. The cluster is not changed."""

import random
from collections.abc import Mapping
from dataclasses import dataclass, field

from core.analysis.readmodel import packet_ends
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, Part
from core.analysis.readmodel.network_state import network
from core.analysis.readmodel.packet_ends import End
from core.lib.kube.numbers import is_number
from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted, tr
from core.linux.kernel.interfaces import UDP
from core.linux.kernel.traces import DNS_PORT
from core.linux.network import injected_errors
from core.linux.network.addresses import CLUSTER_DNS
from core.linux.network.dns import NDOTS, answer, search_domains
from core.linux.network.objects import ListedObjects
from core.linux.network.packet import send
from core.linux.network.rules import Packet, Table
from core.linux.network.topology import Hop, Walk
from core.linux.programs.resolver import Config

FIRST_PORT = 32768  # of the ephemeral range a client's kernel draws from
CONNECTIONS = 28232  # ports of that range
PORT_MAX = 65535

NO_COREDNS = noted(
    "DNS resolves {asked} to {address}. Simulated: CoreDNS does not run here, so the answer is computed "
    "from the Service objects."
)
NOT_ASKED = noted(
    "The Service objects give {asked} the address {address}. Simulated: this walk does not ask the CoreDNS Pods; "
    "to test them, run nslookup in a Pod."
)
RESOLVER = "resolver"


@dataclass(frozen=True, slots=True)
class Sent:
    """The result of connection `number` from `sender` to `port` of `receiver`.

    `proxy` is the kube-proxy of the sender's node, and `tables` are that node's iptables. `wires` maps each link
    between nodes on the path to whether it is partitioned.
    """

    number: int
    sender: End
    receiver: End
    port: int
    walk: Walk
    lookup: Hop | None = None
    proxy: Part | None = None
    wires: Mapping[tuple[str, ...], bool] = field(default_factory=dict)
    tables: Mapping[str, Table] = field(default_factory=dict)

    @property
    def hops(self) -> list[Hop]:
        """The whole path, starting with the DNS lookup."""
        return [*([self.lookup] if self.lookup else ()), *self.walk.hops]


def parts_of(subject: str) -> tuple[str, str, str, str]:
    """Split the subject of a packet's panel, FROM,TO,PORT,NUMBER. Missing parts are empty."""
    sender, receiver, port, number = (*subject.split(",", 3), "", "", "")[:4]
    return sender, receiver, port, number


def read(view: ClusterView, sender: str, receiver: str, port: str, number: str) -> Sent:
    """Send the packet. An empty `sender` means any Pod, and an empty `port` the receiver's first.

    Raises NothingThere if an end (see `packet_ends.py`) does not exist or has no address.
    """
    connection = int(number) % CONNECTIONS if is_number(number) else 1
    of = packet_ends.sender(view, sender, connection)
    to = packet_ends.receiver(view, receiver, of)
    if port and not (is_number(port) and 0 < int(port) <= PORT_MAX):
        raise NothingThere(
            tr("{port!r} is not a valid port: enter a number from 1 to {most}", port=port, most=PORT_MAX)
        )
    target = int(port) if port else to.port
    first = Packet(of.address, to.address, source_port=FIRST_PORT + connection, port=target)
    draw = random.Random(f"{view.cluster.seed}:{to.address}:{connection}")
    wired = network(view)
    is_named = of.obj["kind"] == "Pod" and to.obj["kind"] == "Service" and receiver != to.address
    failed = injected_errors.failed_lookup(wired, first, of.node, draw) if is_named else None
    walk = failed or send(wired, first, draw, start=of.node, turn=connection)
    injected_errors.fail_request(wired, first, walk, draw)
    return Sent(
        number=connection,
        sender=of,
        receiver=to,
        port=target,
        walk=walk,
        lookup=lookup(of.obj, to.obj, has_dns_pods=view.cluster.is_kubeadm) if is_named and failed is None else None,
        proxy=view.parts.get(f"kube-proxy/{of.node}"),
        tables=home.tables if (home := wired.node(of.node)) else {},
        wires={tuple(sorted(wire)): frozenset(f"node/{end}" for end in wire) in view.cuts for wire in walk.wires},
    )


def dns_query(view: ClusterView, pod: End) -> Walk | None:
    """Send a packet from a Pod to the cluster's DNS. Return None if the Pod can have another name server."""
    if pod.obj["spec"].get("dnsPolicy") in ("Default", "None") or pod.obj["spec"].get("hostNetwork"):
        return None
    query = Packet(pod.address, CLUSTER_DNS, UDP, FIRST_PORT, DNS_PORT)
    return send(network(view), query, random.Random(view.cluster.seed), start=pod.node)


def lookup(sender: Obj, service: Obj, *, has_dns_pods: bool = False) -> Hop | None:
    """Resolve `NAME.NAMESPACE` as the sender's resolver would, and list the names that it tries."""
    asked = ".".join(reversed(key_of(service)))
    home = key_of(sender).namespace
    objects = ListedObjects(lambda resource: [service] if resource == "services" else [])
    names = Config(searches=search_domains(home), ndots=NDOTS).names_tried(asked)
    found = next((records for name in names if (records := answer(objects, "A", name).answers)), None)
    if found is None:
        return None
    tried = names[: names.index(found[0].name)]
    address = ", ".join(record.data for record in found)
    text = (NOT_ASKED if has_dns_pods else NO_COREDNS).format(address=address, asked=asked)
    misses = tuple(noted("{name}: no such name", name=name) for name in tried)
    return Hop(sender["spec"]["nodeName"], RESOLVER, text, found[0].name, misses, pod=str(key_of(sender)))
