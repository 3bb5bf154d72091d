"""The rules of kube-proxy's first mode, *userspace*: a historical exhibit. It was the default until Kubernetes 1.2 and was
removed in 1.26.

    pod ─► KUBE-PORTALS-CONTAINER ─► REDIRECT to a port of kube-proxy ═► kube-proxy takes the connection
                                                                        ═► and makes a second one, to an endpoint

Here kube-proxy is what its name says: it listens on a port of its own for each port of each Service, every byte passes
through the process, and the pod sees the node as its client. Endpoints get connections in turn (`LoadBalancerRR`), and one
that does not take the connection is passed over: `core/linux/network/packet.py` walks it. The rules only lead to the
process, so they never change with the endpoints, and are worth nothing without it.

As `pkg/proxy/userspace/proxier.go`. The real one takes any free port; here it follows from the Service's name. Left out:
`externalIPs`, whose rules tell bridges apart.
"""

import zlib
from collections.abc import Iterable, Mapping

from core.kubernetes.proxy.services import ServicePort

PORT_FIRST, PORTS = 32768, 28232  # the range from which a kernel gives a port to who does not ask for one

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
    """The ports that kube-proxy listens on, and for which port of which Service it does."""
    taken: dict[int, ServicePort] = {}
    for port in ports:
        number = zlib.crc32(f"{port.name}/{port.protocol}".encode())
        while PORT_FIRST + number % PORTS in taken:
            number += 1
        taken[PORT_FIRST + number % PORTS] = port
    return taken


def table_text(listens: Mapping[int, ServicePort], address: str) -> str:
    """Both tables in full. `listens` as `proxy_ports` answers it, `address` the node's own."""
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
    """What comes from a container is redirected to the interface it came in by, what the host sends to its own address:
    otherwise the answers would come from another one than was asked."""
    match = destination + _matching(port, number)
    return (
        f"-A KUBE-{chain}-CONTAINER {match} -j REDIRECT --to-ports {proxy.rpartition(':')[2]}",
        f"-A KUBE-{chain}-HOST {match} -j DNAT --to-destination {proxy}",
    )


def _matching(port: ServicePort, number: int) -> str:
    protocol = port.protocol
    return f'-p {protocol} -m comment --comment "{port.name}" -m {protocol} --dport {number}'
