"""Who can reach whom: the ports that NetworkPolicies allow between workloads, built-in servers and other addresses."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube import addons
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import key_of
from core.lib.kube.pods import workload_of
from core.lib.language import marked, tr
from core.linux.network.objects import POLICIES
from core.linux.network.policy import EGRESS, INGRESS, Peer
from core.linux.network.ports import ALL_PORTS, Ports
from core.linux.network.possible_peers import address_ranges
from core.linux.network.reachability import Connection, Profile, Reachability, Side, is_active, peer_of
from core.linux.network.servers import builtin_servers
from core.web.dashboard.marks.pods import name_of
from core.web.dashboard.matrices.model import (
    ALL,
    LISTED_MAX,
    NONE,
    SOME,
    Cell,
    Filters,
    Heading,
    Link,
    Matrix,
    Reason,
    build_matrix,
    listed,
)

NOT_ISOLATED = {
    EGRESS: marked("Egress: no policy isolates the sender."),
    INGRESS: marked("Ingress: no policy isolates the receiver."),
}
BLOCKED = {
    EGRESS: marked("Egress: the sender is isolated, and no rule allows this receiver."),
    INGRESS: marked("Ingress: the receiver is isolated, and no rule allows this sender."),
}


class _Group(NamedTuple):
    """The Pods or addresses of one row and column."""

    profile: Profile
    is_one_pod: bool = False


def connection_matrix(view: ClusterView, filters: Filters) -> Matrix:
    """Raises TooComplex."""
    reachability = Reachability(view.objects.all(POLICIES), view.objects.all("namespaces"))
    peers = dict([*_workloads(view, reachability), *_addresses(view, reachability)])
    itself = Cell(ALL, _text(ALL_PORTS), "", (Reason(tr("A Pod can always reach itself.")),))
    reasons_of = cache(lambda direction, side: tuple(_reasons(direction, side)))
    cell_of = cache(partial(_cell, reasons_of))

    def between(source: _Group, target: _Group) -> Cell:
        if source is target and source.is_one_pod:
            return itself
        return cell_of(reachability.between(source.profile, target.profile))

    return build_matrix(peers, peers, between, filters)


def _workloads(view: ClusterView, reachability: Reachability) -> Iterator[tuple[Heading, _Group]]:
    """If the policies treat the Pods of a workload differently, each Pod gets a heading."""
    workloads: dict[Heading, dict[str, Profile]] = defaultdict(dict)
    for peer in pod_peers(view):
        if peer.pod is not None:
            kind, namespace, name = workload_of(peer.pod).split("/", 2)
            heading = Heading(name, namespace, kind, name_of(peer.pod)[0])
            workloads[heading][key_of(peer.pod).name] = reachability.profile(peer)
    for heading in sorted(workloads, key=lambda each: (each.detail == "kube-system", each.detail, each.name)):
        first, *others = workloads[heading].values()
        if all(each == first for each in others):
            yield heading, _Group(first, is_one_pod=not others)
        else:
            for name, profile in workloads[heading].items():
                yield Heading(name, heading.detail, "Pod", heading.workload), _Group(profile, is_one_pod=True)


def pod_peers(view: ClusterView) -> list[Peer]:
    """Return the running Pods and the built-in servers."""
    has_ingress = addons.INGRESS not in view.cluster.missing_addons and bool(view.objects.all(INGRESSES))
    servers = builtin_servers(has_dns=not view.cluster.is_kubeadm, has_ingress=has_ingress)
    pods = map(peer_of, filter(is_active, view.objects.all("pods")))
    return [*(each for each in pods if each.address), *(each.peer for each in servers.values())]


def _addresses(view: ClusterView, reachability: Reachability) -> Iterator[tuple[Heading, _Group]]:
    ranges: dict[Profile, list[str]] = defaultdict(list)
    for each in address_ranges(list(reachability.policies.values()), view.cluster.options.cluster_cidr):
        if not each.is_for_pods:
            ranges[reachability.profile(Peer(str(each.first)))].append(str(each))
    rest, *blocks = ranges
    for profile in blocks:
        yield Heading(listed(ranges[profile]), "ipBlock", "users"), _Group(profile)
    yield Heading(tr("Outside"), tr("other addresses"), "users"), _Group(rest)


def _cell(reasons_of: Callable[[str, Side], tuple[Reason, ...]], connection: Connection) -> Cell:
    ports, egress, ingress = connection
    blocking = [name for side in (egress, ingress) if not side.ports for name in side.isolating]
    deciding = blocking or [name for name, _ in (*egress.allowing, *ingress.allowing)]
    cause = listed(name.partition("/")[2] for name in deciding)
    reasons = reasons_of(EGRESS, egress) + reasons_of(INGRESS, ingress)
    if not ports:
        return Cell(NONE, tr("blocked"), cause, reasons)
    return Cell(ALL if ports == ALL_PORTS else SOME, _text(ports), cause, reasons)


def _reasons(direction: str, side: Side) -> Iterator[Reason]:
    if not side.isolating:
        yield Reason(tr(NOT_ISOLATED[direction]))
    elif not side.allowing:
        yield Reason(tr(BLOCKED[direction]), tuple(map(_link, side.isolating[:LISTED_MAX])))
    for name, ports in side.allowing[:LISTED_MAX]:
        yield Reason(tr("{direction}: a rule allows {ports}.", direction=direction, ports=_text(ports)), (_link(name),))


def _text(ports: Ports) -> str:
    return tr("all ports") if ports == ALL_PORTS else listed(str(ports).split(", "))


def _link(name: str) -> Link:
    return Link.to("NetworkPolicy", POLICIES, name)
