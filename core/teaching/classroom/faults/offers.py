"""Lists the faults whose targets exist in a class's clusters. Those that affect users most come first."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

import orjson
from django.db.models import QuerySet

from core.analysis.resilience.baseline.live import ADD_ON_NAMESPACES
from core.lib.kube import controlplane
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import is_ready
from core.lib.kube.users import users_of
from core.lib.language import tr, trn
from core.models import Cluster, ClusterObject
from core.teaching.classroom.faults.choices import COMPONENT, KINDS, NODE, SERVICE, FaultChoice

CLUSTERS_MAX = 8  # that are read
TARGETS_MAX = 12  # of each kind of fault
CONTROL_PLANE = (controlplane.APISERVER, controlplane.SCHEDULER, controlplane.CONTROLLER_MANAGER)


@dataclass(frozen=True, slots=True)
class Target:
    """`pods` is the number of ready application Pods on a node or behind a Service."""

    name: str
    pods: int = 0
    has_users: bool = False


@dataclass(frozen=True, slots=True)
class Offer:
    """An option of the list."""

    value: str
    label: str


def offers_in(clusters: QuerySet[Cluster], *, has_control_plane: bool) -> list[tuple[str, list[Offer]]]:
    """Return the heading and the options of each kind of fault that has a target."""
    targets = _ranked([target for cluster in clusters[:CLUSTERS_MAX] for target in _targets(cluster)])
    groups = []
    for (verb, target_type), kind in KINDS.items():
        choices = ((FaultChoice(verb, target.name), target) for target in targets)
        offers = [_offer(choice, target) for choice, target in choices if choice.target_type == target_type]
        if offers and (has_control_plane or target_type != COMPONENT):
            groups.append((tr(kind.group), offers[:TARGETS_MAX]))
    return groups


def _ranked(targets: list[Target]) -> list[Target]:
    """Merge the targets of several clusters."""
    pods: Counter[str] = Counter()
    for target in targets:
        pods[target.name] += target.pods
    clusters = Counter(target.name for target in targets)
    with_users = {target.name for target in targets if target.has_users}
    names = sorted(clusters, key=lambda name: (name not in with_users, -pods[name]))
    return [Target(name, -(-pods[name] // clusters[name]), name in with_users) for name in names]


def _offer(choice: FaultChoice, target: Target) -> Offer:
    if choice.target_type == COMPONENT:
        return Offer(choice.value, choice.title)
    if target.has_users:
        note = tr("users call it")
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
    for service in services:
        namespace, name = service["metadata"]["namespace"], service["metadata"]["name"]
        selector = service["spec"]["selector"].items()
        selected = [
            pod for pod in pods if pod["metadata"]["namespace"] == namespace and selector <= labels_of(pod).items()
        ]
        path = name if names[name] == 1 else f"{namespace}/{name}"
        yield Target(f"{SERVICE}/{path}", len(selected), bool(users_of(service)))


def _application_objects(cluster: Cluster, resource: str) -> list[Obj]:
    rows = ClusterObject.objects.filter(cluster=cluster, resource=resource).exclude(namespace__in=ADD_ON_NAMESPACES)
    return [orjson.loads(value) for value in rows.order_by("key").values_list("value", flat=True)]
