"""Finds the shape of a work item, as the diagram draws its subject."""

from typing import NamedTuple

from core.analysis.by_hand.model import WorkItem
from core.analysis.gaps import Gap
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import node_of, requests_of
from core.web.dashboard.marks.pods import color_class, name_of, replica_of

ICONS = {"node": "server", "service": "split", "object": "copy"}
SLOTS_MAX = 10


class PodShape(NamedTuple):
    """A Pod's hexagon. `cpu` is its request in millicores, and `memory` in bytes."""

    workload: str
    state: str
    cpu: int = 0
    memory: int = 0


class Shape(NamedTuple):
    """A Pod's hexagon, or else an icon.

    color    the CSS class of the workload's color
    percent  a waiting Pod's larger request, as a share of the largest node
    slots    for a ReplicaSet, `exists`, `missing` or `surplus` for each Pod
    """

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
    if kind == "pod":
        pod = view.objects.get("pods", namespace, name)
        return _pod_shape(view, pod, capacity) if pod else Shape(pod=PodShape(name, "ended"))
    if kind == "object" and (replica_set := view.objects.get(*key.split("/"))):
        return _replica_set_shape(replica_set, item.gap)
    return Shape(icon=ICONS.get(kind, "box"))


def _replica_set_shape(replica_set: Obj, gap: Gap | None) -> Shape:
    owner = controller_of(replica_set) or replica_set["metadata"]
    slots = _slots(gap.desired, gap.actual) if gap else ()
    return Shape(color_class(owner["name"]), icon=ICONS["object"], slots=slots)


def _pod_shape(view: ClusterView, pod: Obj, capacity: dict[str, int]) -> Shape:
    workload, _ = name_of(pod)
    requests = requests_of(pod)
    cpu, memory = requests.get("cpu", 0), requests.get("memory", 0)
    shape = PodShape(workload, replica_of(view, pod).state, cpu, memory)
    if node_of(pod):
        return Shape(color_class(workload), shape)
    shares = [requests.get(name, 0) / most for name, most in capacity.items() if most]
    percent = min(100, round(100 * max(shares, default=0)))
    return Shape(color_class(workload), shape, percent=percent)


def _slots(desired: int, actual: int) -> tuple[str, ...]:
    if max(desired, actual) > SLOTS_MAX:
        return ()
    existing = ("exists",) * min(desired, actual)
    return existing + ("missing",) * (desired - actual) + ("surplus",) * (actual - desired)
