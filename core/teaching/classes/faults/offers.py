"""Lists the faults whose targets exist in a class's clusters. Those that affect users most come first."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from math import ceil

import orjson
from django.db.models import QuerySet

from core.lib.kube import controlplane
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import is_ready
from core.lib.kube.rates import RATE_MAX, peak_rate
from core.lib.kube.users import users_of
from core.lib.language import tr, trn
from core.models import LOAD, Cluster, ClusterObject, Fault
from core.teaching.classes.faults.choices import COMPONENT, KINDS, NODE, SERVICE, FaultChoice

CLUSTERS_MAX = 8  # that are read
TARGETS_MAX = 12  # of each kind of fault
LOAD_FACTORS = (10, 50)  # times the rate of a Service's users; some applications withstand the smaller load
RATE_WITHOUT_USERS = 20  # requests per second
CONTROL_PLANE = (controlplane.APISERVER, controlplane.SCHEDULER, controlplane.CONTROLLER_MANAGER)


@dataclass(frozen=True, slots=True)
class Target:
    """A node, a Service or a component.

    pods        the number of ready application Pods on it or behind it
    rate        the requests per second of a Service's users
    has_load    whether the exercise already sends load to it
    """

    name: str
    pods: int = 0
    rate: float = 0.0
    has_load: bool = False


@dataclass(frozen=True, slots=True)
class Offer:
    """An option of the list."""

    value: str
    label: str


def offers_in(clusters: QuerySet[Cluster], *, is_live: bool) -> list[tuple[str, list[Offer]]]:
    """Return the heading and the options of each kind of fault that has a target."""
    by_name = defaultdict(list)
    for cluster in clusters[:CLUSTERS_MAX]:
        for target in _targets(cluster):
            by_name[target.name].append(target)
    targets = sorted(map(_merged, by_name.values()), key=lambda target: (-target.rate, -target.pods))
    groups = []
    for (verb, target_type), kind in KINDS.items():
        candidates = (target for target in targets if FaultChoice(verb, target.name).target_type == target_type)
        offered = (target for target in candidates if _is_offered(verb, target, is_live=is_live))
        if offers := [_offer(choice, target) for target in offered for choice in _choices(verb, target)]:
            groups.append((tr(kind.group), offers[:TARGETS_MAX]))
    return groups


def _merged(versions: list[Target]) -> Target:
    """Return one target for its versions in several clusters. The first of a live drill is *Doing nothing*."""
    return replace(versions[0], pods=ceil(sum(version.pods for version in versions) / len(versions)))


def _is_offered(verb: str, target: Target, *, is_live: bool) -> bool:
    """The board of a live drill counts load as requests of users, and does not show the control plane."""
    if verb == LOAD:
        return not target.has_load and (bool(target.rate) or not is_live)
    return not is_live or FaultChoice(verb, target.name).target_type != COMPONENT


def _choices(verb: str, target: Target) -> list[FaultChoice]:
    if verb != LOAD:
        return [FaultChoice(verb, target.name)]
    rates = {min(RATE_MAX, ceil(factor * (target.rate or RATE_WITHOUT_USERS))) for factor in LOAD_FACTORS}
    return [FaultChoice(verb, target.name, rate) for rate in sorted(rates)]


def _offer(choice: FaultChoice, target: Target) -> Offer:
    if choice.target_type == COMPONENT:
        return Offer(choice.value, choice.title)
    if target.rate:
        note = tr("users send {rate}/s", rate=round(target.rate))
    else:
        note = trn("{count} application Pod", "{count} application Pods", target.pods)
    return Offer(choice.value, f"{choice.title} ({note})")


def _targets(cluster: Cluster) -> Iterator[Target]:
    pods = [pod for pod in _application_objects(cluster, "pods") if is_ready(pod)]
    on_node = Counter(pod["spec"].get("nodeName") for pod in pods)
    for component in cluster.components.order_by("pk"):
        if component.kind == NODE and not controlplane.is_control_plane(component.node):
            yield Target(component.target, on_node[component.node])
        elif component.kind in CONTROL_PLANE and not cluster.is_kubeadm:  # a kubelet would restart it at once
            yield Target(component.target)
    if not cluster.is_kubeadm:
        yield from map(Target, cluster.members.order_by("node_id").values_list("name", flat=True))
    yield from _services(cluster, pods)


def _services(cluster: Cluster, pods: list[Obj]) -> Iterator[Target]:
    services = [service for service in _application_objects(cluster, "services") if service["spec"].get("selector")]
    names = Counter(service["metadata"]["name"] for service in services)
    loaded = {fault.target for fault in Fault.active(cluster.pk, LOAD)}
    for service in services:
        namespace, name = service["metadata"]["namespace"], service["metadata"]["name"]
        selector = service["spec"]["selector"].items()
        selected = [
            pod for pod in pods if pod["metadata"]["namespace"] == namespace and selector <= labels_of(pod).items()
        ]
        path = name if names[name] == 1 else f"{namespace}/{name}"
        rate = sum(peak_rate(users.stages) for users in users_of(service))
        yield Target(f"{SERVICE}/{path}", len(selected), rate, f"{SERVICE}/{namespace}/{name}" in loaded)


def _application_objects(cluster: Cluster, resource: str) -> list[Obj]:
    from core.analysis.resilience.baseline.live import ADD_ON_NAMESPACES  # it would delay the start of a web process

    rows = ClusterObject.objects.filter(cluster=cluster, resource=resource).exclude(namespace__in=ADD_ON_NAMESPACES)
    return [orjson.loads(value) for value in rows.order_by("key").values_list("value", flat=True)]
