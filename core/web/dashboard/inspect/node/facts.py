"""A node is two things: a machine, and an object that records what was last heard of it. Either may be missing."""

import itertools
import re
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, Part
from core.analysis.readmodel.history import path_of
from core.analysis.why.node import heartbeat
from core.kubernetes.kubelet.stats import NodeStats, node_stats
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.node_addresses import ordinal
from core.lib.kube.nodes import pressures, readiness, status_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import held_by, is_finished
from core.lib.kube.quantities import Amounts, increase, milli, whole
from core.lib.language import marked, tr
from core.models import SHORTAGE
from core.simulator.engine.injection.node_drain import Drain, losses
from core.web.dashboard.inspect.node.conditions import NO_TURNS, VERSIONS, Turns, turns
from core.web.dashboard.inspect.node.plans import NO_PLANS, Plans, plans
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.silence import APISERVER, Unavailability, unavailability_of, unreachable_nodes

NOT_REGISTERED = marked("not registered")


@dataclass(frozen=True, slots=True)
class Condition:
    """One of the object's conditions; `age` since it last turned."""

    type: str
    status: str
    reason: str
    message: str
    age: float | None


@dataclass(frozen=True, slots=True)
class Capacity:
    """What the node's pods ask for of one resource, in millicores, bytes or pieces, how much there is of it, and how much is
    used, if that is known."""

    name: str
    asked: int | None
    room: int
    used: float | None = None


@dataclass(frozen=True, slots=True)
class Node:
    """
    machine      None: the object is all there is
    ready        status of its condition Ready; empty before the kubelet's first word
    status       its STATUS as kubectl has it
    pressures    what it complains of
    beat         seconds since its kubelet last renewed its Lease; None: it never did
    silence      why its kubelet is not heard, if so
    cuts         the other ends of its wires that are cut
    turns        its conditions over time
    plans        what its kubelet does next for its pods
    taken        of what something outside of pods takes so much that the node is short of it
    neighbours   the machines of the other nodes
    newcomer     the name of the next node
    drain        what somebody wants who drains it, and who stays for now
    needs_force  a drain would delete Pods without a controller, or emptyDir data
    """

    name: str
    machine: Part | None
    ready: str = ""
    status: str = NOT_REGISTERED
    pressures: tuple[str, ...] = ()
    beat: float | None = None
    silence: Unavailability | None = None
    cuts: tuple[str, ...] = ()
    neighbours: tuple[str, ...] = ()
    parts: tuple[Part, ...] = ()
    conditions: tuple[Condition, ...] = ()
    turns: Turns = NO_TURNS
    plans: Plans = NO_PLANS
    capacities: tuple[Capacity, ...] = ()
    taken: tuple[str, ...] = ()
    taints: tuple[str, ...] = ()
    pods: tuple[Brief, ...] = ()
    pod_range: str = ""
    version: str = ""
    newcomer: str = ""
    drain: Drain | None = None
    needs_force: bool = False


def find_node(view: ClusterView, name: str) -> Obj | None:
    """Return the Node, or None if only its machine exists. Raises NothingThere if neither does."""
    obj = view.objects.get("nodes", "", name)
    if obj is None and f"node/{name}" not in view.parts:
        raise NothingThere(tr("node {name} was not found", name=name))
    return obj


def read(view: ClusterView, name: str) -> Node:
    """Raises NothingThere when there is neither a machine nor an object of that name."""
    machine, obj = view.parts.get(f"node/{name}"), find_node(view, name)
    pods = [pod for pod in view.objects.all("pods") if pod["spec"].get("nodeName") == name]
    found, unheard, silence = (
        obj or {"metadata": {}},
        unreachable_nodes(view),
        unavailability_of(view, f"kubelet/{name}"),
    )
    disk = view.disk(name) if machine and machine.runs and not view.is_past else None
    use = node_stats(disk, view.volumes(disk), view.now) if disk else None
    return Node(
        name=name,
        machine=machine,
        ready=readiness(found),
        status=registered(obj),
        pressures=tuple(pressures(found)),
        beat=heartbeat(view, name),
        silence=silence,
        cuts=cuts(view, name),
        neighbours=tuple(part.target for part in view.parts.values() if part.kind == "node" and part.node != name),
        parts=tuple(part for part in view.parts.values() if part.node == name and part.kind != "node"),
        conditions=conditions(view, found),
        turns=turns(view.history.versions(path_of("nodes", "", name), VERSIONS)),
        plans=plans(view, pods) if silence is None and not view.is_past else NO_PLANS,
        capacities=capacities(found, pods, use) if obj else (),
        taken=taken(view, name),
        taints=tuple(map(written, (found.get("spec") or {}).get("taints") or ())),
        pods=tuple(brief(pod, unheard) for pod in pods),
        pod_range=(found.get("spec") or {}).get("podCIDR", ""),
        version=(found.get("status") or {}).get("nodeInfo", {}).get("kubeletVersion", ""),
        newcomer=newcomer(view),
        drain=Drain.of(found),
        needs_force=bool(losses(pods)),
    )


def newcomer(view: ClusterView) -> str:
    """The name of the next node: after the highest number, also of Nodes whose machine is gone."""
    names = [part.node for part in view.parts.values()]
    names += [key_of(node).name for node in view.objects.all("nodes")]
    numbers = [int(found[1]) for name in names if not is_control_plane(name) and (found := re.search(r"-(\d+)$", name))]
    taken = {ordinal(name) for name in names if not is_control_plane(name)}
    return next(f"worker-{number}" for number in itertools.count(max(numbers, default=0) + 1) if number not in taken)


def registered(obj: Obj | None) -> str:
    """The STATUS of a machine's object, which its kubelet has to make first."""
    return status_of(obj) if obj else tr(NOT_REGISTERED)


def cuts(view: ClusterView, name: str) -> tuple[str, ...]:
    """Whom the machine is cut off from: the API server first."""
    target = f"node/{name}"
    ends = [end for pair in view.cuts if target in pair for end in pair if end != target]
    return tuple(sorted(ends, key=lambda end: (end != APISERVER, end)))


def conditions(view: ClusterView, obj: Obj) -> tuple[Condition, ...]:
    """As the kubelet reported them, or the node controller in its place."""
    return tuple(
        Condition(
            entry["type"],
            entry["status"],
            entry.get("reason", ""),
            entry.get("message", ""),
            view.age(entry.get("lastTransitionTime")),
        )
        for entry in (obj.get("status") or {}).get("conditions") or ()
    )


def taken(view: ClusterView, name: str) -> tuple[str, ...]:
    """What somebody wanted the node to run short of."""
    rows = view.status["faults"]
    return tuple(row["peer"] for row in rows if (row["kind"], row["target"]) == (SHORTAGE, f"node/{name}"))


def capacities(obj: Obj, pods: list[Obj], use: NodeStats | None) -> tuple[Capacity, ...]:
    """Requests against what there is for pods, summed as `kubectl describe node` does, and what is used."""
    room = (obj.get("status") or {}).get("allocatable") or {}
    asked: Amounts = {}
    for pod in pods:
        increase(asked, held_by(pod))
    cpu, memory = milli(asked.get("cpu", 0)), whole(asked.get("memory", 0))
    return (
        Capacity("cpu", cpu, milli(room.get("cpu", 0)), use.cpu_millis if use else None),
        Capacity("memory", memory, whole(room.get("memory", 0)), use.memory.used if use else None),
        *([Capacity("disk", None, use.disk.capacity, use.disk.used)] if use else ()),
        *([Capacity("processes", None, use.processes.capacity, use.processes.used)] if use else ()),
        Capacity("pods", None, whole(room.get("pods", 0)), sum(not is_finished(pod) for pod in pods)),
    )


def written(taint: Obj) -> str:
    """`key=value:effect`, as kubectl writes a taint."""
    return f"{taint['key']}{'=' + taint['value'] if taint.get('value') else ''}:{taint['effect']}"
