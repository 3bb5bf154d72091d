"""Compares each node's rules with those that its kube-proxy would write now.

Both sets of rules are text, which one function splits by Service. Past rules are not recorded, so the past has no such gap.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from core.analysis.gaps.availability import unavailability_of
from core.analysis.gaps.endpoints import listed_backend
from core.analysis.gaps.inventory import SLICES, Inventory
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, OldPort, Reason
from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.kubernetes.proxy import iptables, userspace
from core.kubernetes.proxy.kubeproxy import NO_PORTALS, KubeProxy
from core.kubernetes.proxy.services import ServicePort, service_of_slice, service_ports
from core.kubernetes.runtime.records import Portals, Rules
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.kube.grouping import group_by
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished
from core.lib.kube.services import selector_of, selects
from core.models import ProxyMode, State

NODES_MAX = 12  # whose rules are read; a larger cluster has only the nodes whose kube-proxy cannot work
SERVICE = re.compile(r'--comment "([a-z0-9-]+/[a-z0-9-]+)[ :"]')
ENDPOINT = re.compile(r"^-A KUBE-SEP-.* --to-destination ([\d.]+:\d+)")
SERVICE_PORT = re.compile(r' -p (\w+) -m comment --comment "[^":]+:?([^"]*)"')  # its protocol and its name
TARGET_PORT = re.compile(r"KUBE-SEP-\w+|(?<=\d):\d+(?=\"|$)")  # the name of an endpoint's chain is a hash of its port
PROXY_PORT = re.compile(r" --to-ports (\d+)$")
ENTRY = re.compile(r"(?: -d (\S+))? -p (\w+) .* --dport (\d+) -j (?!REJECT|DROP|ACCEPT)")  # address, protocol and port


class ServiceRules(NamedTuple):
    """One Service's rules on a node, and the IP addresses and ports of the endpoints to which they lead."""

    lines: frozenset[str] = frozenset()
    targets: frozenset[tuple[str, OldPort]] = frozenset()

    @property
    def addresses(self) -> frozenset[str]:
        """The IP addresses of the endpoints."""
        return frozenset(address for address, _ in self.targets)

    @property
    def entries(self) -> set[tuple[str, ...]]:
        """The addresses, protocols and ports that are forwarded. A node port has no address."""
        return {found.groups("") for line in self.lines if (found := ENTRY.search(line))}

    @property
    def drops(self) -> set[str]:
        """The rules that reject or drop connections."""
        return {line for line in self.lines if line.endswith((iptables.REJECT, iptables.DROP))}


Table = Mapping[str, ServiceRules]
NO_RULES = ServiceRules()


def rule_gaps(view: ClusterView, inventory: Inventory, memo: Memo) -> Iterator[Gap]:
    """Yield a gap for each Service and node whose rules are out of date."""
    proxies = _proxies_to_read(view)
    if not proxies:
        return
    disks = view.proxy_notes([proxy.node for proxy in proxies])
    slices = group_by(inventory.all(SLICES), service_of_slice)
    keys = {str(key_of(service)): service for service in inventory.all("services")}
    ports = {key: memo.call(key, _ports, service, slices.get(key, [])) for key, service in keys.items()}
    for proxy in proxies:
        rules, portals = disks[proxy.node].note(Rules), disks[proxy.node].note(Portals) or NO_PORTALS
        text = rules.text if rules and rules.boot == disks[proxy.node].boot else ""
        actual = memo.call(text, split_by_service, text, portals.endpoints)
        desired = _desired_table(view, proxy, ports, memo)
        for key in sorted(desired.keys() | actual.keys()):
            if desired.get(key) != actual.get(key):
                pair = desired.get(key, NO_RULES), actual.get(key, NO_RULES)
                yield _gap(inventory, proxy, key, slices.get(key, []), *pair)


def _proxies_to_read(view: ClusterView) -> list[Part]:
    """A machine that is off has no kernel, and one that has not joined the cluster needs no rules."""
    proxies = [
        part
        for part in view.parts.values()
        if part.kind == KUBE_PROXY and view.parts[f"node/{part.node}"].state != State.STOPPED
        if view.objects.get("nodes", "", part.node)
    ]
    if len(proxies) > NODES_MAX:
        proxies = [part for part in proxies if unavailability_of(view, part.target)]
    return proxies[:NODES_MAX]


def _ports(service: Obj, slices: list[Obj]) -> list[ServicePort]:
    return list(service_ports(service, slices))


def _desired_table(view: ClusterView, proxy: Part, ports: Mapping[str, list[ServicePort]], memo: Memo) -> Table:
    if proxy.mode == ProxyMode.USERSPACE:
        address = address_of(view.objects.get("nodes", "", proxy.node) or {})
        return memo.call(proxy.node, _userspace_table, ports, address)
    cidr, table = view.cluster.options.cluster_cidr, dict[str, ServiceRules]()
    for key, own in ports.items():
        node = proxy.node if any(port.depends_on_node for port in own) else ""
        table |= memo.call((key, node), _iptables_table, own, node, cidr)
    return table


def _iptables_table(ports: Iterable[ServicePort], node: str, cidr: str) -> Table:
    return split_by_service(iptables.table_text(iptables.rules_of(port, node, cidr) for port in ports), {})


def _userspace_table(ports: Mapping[str, list[ServicePort]], address: str) -> Table:
    listens = userspace.proxy_ports(port for own in ports.values() for port in own)
    return split_by_service(userspace.table_text(listens, address), userspace.endpoints_by_port(listens))


def split_by_service(text: str, portals: Mapping[str, list[str]]) -> Table:
    """Split a node's rules by the Service in their comments. `portals` has the endpoints of a userspace kube-proxy."""
    lines: dict[str, set[str]] = {}
    endpoints: dict[str, set[tuple[str, OldPort]]] = {}
    for line in text.splitlines():
        if not (service := SERVICE.search(line)):
            continue
        own, targets = lines.setdefault(service[1], set()), endpoints.setdefault(service[1], set())
        own.add(line)
        if endpoint := ENDPOINT.search(line):
            targets.add(_target(line, endpoint[1]))
        elif portals and (port := PROXY_PORT.search(line)):
            behind = portals.get(port[1], ())
            own.update(f"{port[1]} {each}" for each in behind)
            targets.update(_target(line, each) for each in behind)
    return {key: ServiceRules(frozenset(own), frozenset(endpoints[key])) for key, own in lines.items()}


def _target(rule: str, endpoint: str) -> tuple[str, OldPort]:
    """Return the address and the port of an endpoint `ip:port` to which a rule leads."""
    address, _, number = endpoint.partition(":")
    found = SERVICE_PORT.search(rule)
    protocol, name = found.groups() if found else ("", "")
    return address, OldPort(name, protocol.upper(), int(number))


def _old_ports(desired: ServiceRules, actual: ServiceRules) -> tuple[OldPort, ...]:
    """Return the ports in the rules of the endpoints that must get another port."""
    changed = {(address, port.name, port.protocol) for address, port in desired.targets - actual.targets}
    outdated = actual.targets - desired.targets
    return tuple(sorted({port for address, port in outdated if (address, port.name, port.protocol) in changed}))


def _without_target_ports(rules: ServiceRules) -> set[str]:
    return {TARGET_PORT.sub("", line) for line in rules.lines}


def _gap(
    inventory: Inventory, proxy: Part, key: str, slices: list[Obj], desired: ServiceRules, actual: ServiceRules
) -> Gap:
    namespace, _, name = key.partition("/")
    service = inventory.objects.get("services", namespace, name)
    missing, stale = desired.addresses - actual.addresses, actual.addresses - desired.addresses
    holders = _pods_with(inventory, stale, service) if stale else {}
    listed = (listed_backend(entry, each) for entry in slices for each in entry.get("endpoints") or ())
    names = {address: str(key_of(pod)) for address, pod in holders.items()} | {
        each.address: each.name for each in listed
    }
    old_ports = _old_ports(desired, actual)
    if service is None:
        reason = Reason.OWNER_DELETED
    elif not actual.lines:
        reason = Reason.ABSENT
    elif stale:
        are_deleted = selector_of(service) and all(map(is_deleting, holders.values()))
        reason = Reason.DELETED_POD if are_deleted else Reason.STALE_POD
    elif missing:
        reason = Reason.COUNT
    elif old_ports and _without_target_ports(desired) == _without_target_ports(actual):
        reason = Reason.TARGET_PORTS
    else:
        reason = Reason.SETTINGS
    return Gap(
        kind=GapKind.RULES,
        loop=KubeProxy.name,
        component=proxy.target,
        node=proxy.node,
        resource="services",
        key=key,
        desired=len(desired.addresses),
        actual=len(actual.addresses),
        missing=tuple(sorted(names.get(address, address) for address in missing)),
        stale=tuple(sorted(names.get(address, address) for address in stale)),
        old_ports=old_ports,
        lacks_port=bool(desired.entries - actual.entries or actual.drops - desired.drops),
        reason=reason,
    )


def _pods_with(inventory: Inventory, addresses: frozenset[str], service: Obj | None) -> dict[str, Obj]:
    """Return the Pods that have these addresses now.

    A finished Pod still reports an address that another can have, and all Pods on a node's network report the node's.
    """
    pods = (pod for pod in inventory.all("pods") if (pod.get("status") or {}).get("podIP") in addresses)
    owners = (pod for pod in pods if not pod["spec"].get("hostNetwork") or (service and selects(service, pod)))
    return {pod["status"]["podIP"]: pod for pod in sorted(owners, key=is_finished, reverse=True)}
