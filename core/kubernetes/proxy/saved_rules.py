"""Reads back from a node's rules where each Service's cluster IP leads. It is the inverse of `iptables` and `userspace`."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from core.kubernetes.proxy.iptables import NO_ENDPOINTS, NO_LOCAL_ENDPOINTS

CLUSTER_IP = re.compile(
    r"^-A KUBE-(?:SERVICES|PORTALS-CONTAINER) -d (?P<ip>\S+)/32 -p (?P<protocol>\w+) -m comment "
    rf'--comment "(?P<name>[^ "]+)(?: cluster IP| {NO_ENDPOINTS}| {NO_LOCAL_ENDPOINTS})?" '
    r"-m \w+ --dport (?P<port>\d+) -j (?P<target>\S+)(?: --to-ports (?P<proxy_port>\d+))?",
    re.MULTILINE,
)
CHOICE = re.compile(r'^-A (KUBE-SV[CL]-\w+) -m comment --comment "\S+ -> (\S+)"( -m recent)?', re.MULTILINE)


class SavedPort(NamedTuple):
    """The rules for one port of a Service. Each of the `endpoints`, as `ip:port`, is equally likely.

    target       the chain that picks an endpoint, or `REJECT`, `DROP` or `REDIRECT`
    proxy_port   where a kube-proxy in userspace mode listens; the endpoints are then those in its memory
    """

    name: str
    protocol: str
    cluster_ip: str
    port: int
    target: str
    endpoints: Sequence[str]
    has_affinity: bool = False
    proxy_port: str = ""

    @property
    def service(self) -> str:
        """The Service's `namespace/name`."""
        return self.name.partition(":")[0]


def saved_ports(text: str, portals: Mapping[str, Sequence[str]]) -> Iterator[SavedPort]:
    """Yield the Service ports in the output of `iptables-save`. `portals` has the endpoints behind each proxy port."""
    chains: defaultdict[str, list[str]] = defaultdict(list)
    with_affinity, seen = set(), set()
    for chain, address, is_affinity in CHOICE.findall(text):
        if is_affinity:
            with_affinity.add(chain)
        else:
            chains[chain].append(address)
    for rule in CLUSTER_IP.finditer(text):
        name, protocol, target, proxy_port = rule["name"], rule["protocol"], rule["target"], rule["proxy_port"] or ""
        if (name, protocol) in seen:  # in userspace mode, a load balancer's address has the same kind of rule
            continue
        seen.add((name, protocol))
        endpoints = portals.get(proxy_port, ()) if proxy_port else chains[target]
        yield SavedPort(
            name, protocol, rule["ip"], int(rule["port"]), target, endpoints, target in with_affinity, proxy_port
        )
