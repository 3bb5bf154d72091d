"""Generates the rules of kube-proxy's userspace mode, the default until Kubernetes 1.2, which was removed in 1.26.

    Pod ─► KUBE-PORTALS-CONTAINER ─► REDIRECT to a port of kube-proxy ═► kube-proxy takes the connection
                                                                        ═► and makes a second one, to an endpoint

Here kube-proxy is what its name says: it listens on a port of its own for each port of each Service, every byte passes
through the process, and the Pod sees the node as its client. Endpoints get connections in turn (`LoadBalancerRR`), and one
that does not take the connection is passed over: `core/linux/network/packet.py` walks it. The rules only lead to the
process, so they never change with the endpoints, and are worth nothing without it.

Upstream: `pkg/proxy/userspace/proxier.go` in Kubernetes 1.25. Ours derives each listening port from the Service's name
instead of taking any free one, and omits `externalIPs`.
"""

import zlib
from collections.abc import Iterable, Mapping

from core.kubernetes.proxy.services import ServicePort

PORT_FIRST, PORTS = 32768, 28232  # the kernel's ephemeral port range

HEAD = """*filter
:INPUT ACCEPT [0:0]
:FORWARD ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
:KUBE-NODEPORT-NON-LOCAL - [0:0]
-A INPUT -m comment --comment "Ensure that non-local NodePort traffic can flow" -j KUBE-NODEPORT-NON-LOCAL
""".splitlines()

HEAD_NAT = """*nat
:PREROUTING ACCEPT [0:0]
:INPUT ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
:POSTROUTING ACCEPT [0:0]
:KUBE-NODEPORT-CONTAINER - [0:0]
:KUBE-NODEPORT-HOST - [0:0]
:KUBE-PORTALS-CONTAINER - [0:0]
:KUBE-PORTALS-HOST - [0:0]
""".splitlines()

FIRST = '-A {hook} -m comment --comment "handle ClusterIPs; NOTE: this must be before the NodePort rules" -j {chain}'
LAST = (
    "-A {hook} -m addrtype --dst-type LOCAL "
    '-m comment --comment "handle service NodePorts; NOTE: this must be the last rule in the chain" -j {chain}'
)
HOOKS = (
    FIRST.format(hook="PREROUTING", chain="KUBE-PORTALS-CONTAINER"),
    LAST.format(hook="PREROUTING", chain="KUBE-NODEPORT-CONTAINER"),
    FIRST.format(hook="OUTPUT", chain="KUBE-PORTALS-HOST"),
    LAST.format(hook="OUTPUT", chain="KUBE-NODEPORT-HOST"),
)


def proxy_ports(ports: Iterable[ServicePort]) -> dict[int, ServicePort]:
    """Assign a listening port of kube-proxy to each Service port, and return the Service ports by that number."""
    taken: dict[int, ServicePort] = {}
    for port in ports:
        number = zlib.crc32(f"{port.name}/{port.protocol}".encode())
        while PORT_FIRST + number % PORTS in taken:
            number += 1
        taken[PORT_FIRST + number % PORTS] = port
    return taken


def endpoints_by_port(listens: Mapping[int, ServicePort]) -> dict[str, list[str]]:
    """Return the `ip:port` of the endpoints behind each port that kube-proxy listens on."""
    return {str(number): [endpoint.address for endpoint in port.usable()] for number, port in listens.items()}


def table_text(listens: Mapping[int, ServicePort], address: str) -> str:
    """Return the filter and nat tables that redirect each Service port to kube-proxy at the node's `address`."""
    open_ports: list[str] = []
    portals: list[str] = []
    for number, port in listens.items():
        for destination in (port.cluster_ip, *port.load_balancer_ips):
            portals += _portal_rules("PORTALS", f"-d {destination}/32 ", port, port.port, f"{address}:{number}")
        if port.node_port:
            portals += _portal_rules("NODEPORT", "", port, port.node_port, f"{address}:{number}")
            open_ports.append(f"-A KUBE-NODEPORT-NON-LOCAL {_matching(port, number)} -m state --state NEW -j ACCEPT")
    return "\n".join([*HEAD, *open_ports, "COMMIT", *HEAD_NAT, *HOOKS, *portals, "COMMIT", ""])


def _portal_rules(chain: str, destination: str, port: ServicePort, number: int, proxy: str) -> tuple[str, str]:
    """Return the two rules that send a port's traffic to kube-proxy: REDIRECT for containers, and DNAT for the host.

    With REDIRECT, the host would get replies from a different address than the one that it connected to.
    """
    match = destination + _matching(port, number)
    return (
        f"-A KUBE-{chain}-CONTAINER {match} -j REDIRECT --to-ports {proxy.rpartition(':')[2]}",
        f"-A KUBE-{chain}-HOST {match} -j DNAT --to-destination {proxy}",
    )


def _matching(port: ServicePort, number: int) -> str:
    protocol = port.protocol
    return f'-p {protocol} -m comment --comment "{port.name}" -m {protocol} --dport {number}'
