"""Finds the shape of a work item, as the diagram draws its subject."""

from typing import NamedTuple

from core.analysis.by_hand.model import WorkItem
from core.analysis.by_hand.plans import short_name
from core.analysis.gaps import Gap
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.pods.podstate import is_active
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import node_of, requests_of
from core.web.dashboard.marks.pods import color_class, name_of, pods_of, replica_of

ICONS = {"node": "server", "service": "split", "object": "copy"}
SLOTS_MAX = 10
MISSING = "missing"


class PodShape(NamedTuple):
    """A Pod's hexagon. `cpu` is its request in millicores, and `memory` in bytes."""

    workload: str
    state: str
    cpu: int = 0
    memory: int = 0


class Shape(NamedTuple):
    """A Pod's hexagon, or else an icon.

    name     with `suffix`, the short name that the diagram gives it, such as `web` and `x2k9d`
    color    the CSS class of the workload's color
    percent  a waiting Pod's larger request, as a share of the largest node
    slots    for a ReplicaSet, the state of each Pod, and `missing` for each one that it lacks
    """

    name: str
    suffix: str = ""
    color: str = "workload-none"
    pod: PodShape | None = None
    icon: str = ""
    percent: int | None = None
    slots: tuple[str, ...] = ()


def largest_node(view: ClusterView) -> dict[str, int]:
    """Return the most CPU and memory that any node has."""
    capacities = [view.capacity(key_of(node).name) for node in view.objects.all("nodes")]
    return {name: max((each[name] for each in capacities), default=0) for name in ("cpu", "memory")}


def shape_of(view: ClusterView, item: WorkItem, capacity: dict[str, int]) -> Shape:
    """Return the shape of an item. `capacity` is the full length of a request's bar."""
    kind, _, key = item.subject.partition("/")
    namespace, _, name = key.partition("/")
    if kind == "pod" and (pod := view.objects.get("pods", namespace, name)):
        return _pod_shape(view, pod, capacity)
    if kind == "pod":  # it is deleted, but an EndpointSlice still lists it
        prefix, _, suffix = item.title.rpartition("-")
        return Shape(prefix or suffix, suffix if prefix else "", pod=PodShape(name, "ended"))
    if kind == "object" and (replica_set := view.objects.get(*key.split("/"))):
        return _replica_set_shape(view, replica_set, item)
    return Shape(item.title, icon=ICONS.get(kind, "box"))


def _replica_set_shape(view: ClusterView, replica_set: Obj, item: WorkItem) -> Shape:
    namespace, name = key_of(replica_set)
    owner = (controller_of(replica_set) or {}).get("name", name)
    workload = owner if name.startswith(f"{owner}-") else name
    suffix = name.removeprefix(workload).removeprefix("-")
    slots = _slots(view, replica_set, item.gap) if item.gap else ()
    title = short_name(f"{namespace}/{workload}")
    return Shape(title, suffix, color_class(owner), icon=ICONS["object"], slots=slots)


def _pod_shape(view: ClusterView, pod: Obj, capacity: dict[str, int]) -> Shape:
    workload, suffix = name_of(pod)
    requests = requests_of(pod)
    state = replica_of(view, pod).state
    hexagon = PodShape(workload, state, requests.get("cpu", 0), requests.get("memory", 0))
    shares = [requests.get(name, 0) / most for name, most in capacity.items() if most]
    percent = None if node_of(pod) else min(100, round(100 * max(shares, default=0)))
    title = short_name(f"{key_of(pod).namespace}/{workload}")
    return Shape(title, suffix, color_class(workload), hexagon, percent=percent)


def _slots(view: ClusterView, replica_set: Obj, gap: Gap) -> tuple[str, ...]:
    if max(gap.desired, gap.actual) > SLOTS_MAX:
        return ()
    pods = list(filter(is_active, pods_of(view, replica_set)))[: gap.actual]
    states = sorted((replica_of(view, pod).state for pod in pods), key=lambda state: state != "ready")
    return (*states, *[MISSING] * (gap.desired - gap.actual))
