"""Finds what keeps a component or one of its control loops from working.

The API has only the last report of a kubelet about its node and Pods. That report goes stale while the kubelet, its
machine, its link, the API server or etcd is unavailable.
"""

from dataclasses import dataclass
from enum import StrEnum

from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.analysis.readmodel.history import Objects
from core.journal.events import LeaseLost, QuorumChanged
from core.journal.terms import term
from core.kubernetes.client.leaderelection import LEASE_SECONDS, NAMESPACE
from core.kubernetes.controllers import REGISTRY
from core.kubernetes.kubelet.heartbeat import NodeHeartbeat
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX, SCHEDULER, kind_of
from core.lib.kube.holders import leader_of
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import Obj
from core.lib.kube.resources import LEASES
from core.lib.kube.times import is_timestamp, parse_timestamp
from core.lib.language import capitalized, marked, tr, translate_noted, trc
from core.lib.language.durations import span
from core.models import DISABLED, wire_of
from core.simulator.faults.controllers import loop_of
from core.simulator.faults.manual_roles import NAMES as ROLE_NAMES
from core.simulator.faults.target_kinds import ELECTING

APISERVER = "apiserver"
CUT, NO_QUORUM = "cut", "without quorum"  # states of a wire and of etcd, beside those of a process
TAKEN_OVER = "taken over"  # the state of a loop whose job a user does by hand
NO_LEASE = "without its Lease"  # the state of a process that runs, but has lost the leader election
LOSSES_MAX = 6  # one for each scheduler and controller manager of three control plane nodes
NAMES = {
    # kind of component → what it is called as the subject of a sentence
    "apiserver": marked("the API server"),
    "scheduler": marked("the scheduler"),
    "controller-manager": marked("the controller manager"),
    "cloud-controller-manager": marked("the cloud controller manager"),
    "cluster-autoscaler": marked("the cluster autoscaler"),
    "kubelet": marked("the kubelet on {node}"),
    "kube-proxy": marked("the kube-proxy on {node}"),
    "runtime": marked("the container runtime on {node}"),
    "node": marked("the node {node}"),
}
PANELS = {
    # process of the control plane → the address of its panel, where its name is not that
    "controller-manager": "controllers/",
    "cloud-controller-manager": "controllers/cloud-controller-manager",
    "cluster-autoscaler": "component/cluster-autoscaler",
}


class FailurePoint(StrEnum):
    """What is out of order, from the component outwards."""

    MACHINE = "machine"
    PROCESS = "process"
    LEASE = "lease"
    LOOP = "loop"
    MANUAL_ROLE = "manual role"
    WIRE = "wire"
    APISERVER = "API server"
    STORE = "store"


OUTSIDE = frozenset({FailurePoint.WIRE, FailurePoint.APISERVER, FailurePoint.STORE})
"""What leaves the component itself at work, but deaf and dumb."""


@dataclass(frozen=True, slots=True)
class Unavailability:
    """`name` has been `state` for `age` seconds, so a component cannot work. The age is None if it is unknown.

    `target` is its fault target, which is empty for the etcd cluster as a whole. A controller that a user has turned
    off in a manifest has the target of its process. `is_in_manifest` indicates whether a manifest holds that flag.
    """

    failure_point: FailurePoint
    name: str
    state: str
    age: float | None
    target: str = ""
    is_in_manifest: bool = False

    def __str__(self) -> str:
        """`the machine worker-1 has been stopped for 3 s`: a main clause, wherever it is put."""
        if self.failure_point == FailurePoint.MANUAL_ROLE:
            return tr("you have taken over {name}", name=self.name)
        others = {CUT: trc("state of a network link", "partitioned"), NO_QUORUM: tr("without quorum")}
        others[DISABLED] = trc("state of a controller", "disabled")
        others[NO_LEASE] = tr("without its Lease")
        state = others.get(self.state) or term(self.state)
        if self.age is None:
            return tr("{name} is {state}", name=self.name, state=state)
        return tr("{name} has been {state} for {span}", name=self.name, state=state, span=span(self.age))

    @property
    def sentence(self) -> str:
        """The same as the beginning of a sentence."""
        return capitalized(str(self))

    @property
    def subject(self) -> str:
        """The address of the panel that shows it."""
        return panel_of(self.target) if self.target else "etcd/"


def unavailability_of(view: ClusterView, target: str) -> Unavailability | None:
    """The first thing that keeps `target` (`scheduler`, `kubelet/worker-1`) from being heard; None when it is heard, or when
    there is no such component."""
    part = view.parts.get(target)
    if part is None:
        return None
    return _taken_over(view, part, part.kind) or _nearest(view, active_instance(view, part)) or outage(view)


def loop_unavailability(view: ClusterView, component: str, loop: str) -> Unavailability | None:
    """Return what keeps one control loop from working, or None if it works or an exercise hides the cause.

    `loop` is the loop's name in the journal, or its key in the controllers' `REGISTRY`.
    """
    part = view.parts.get(component)
    if part is None:
        return None
    if part.kind == "kubelet" and loop != NodeHeartbeat.name:
        runtime = view.parts.get(f"runtime/{part.node}", part)
        return _nearest(view, part) or _nearest(view, runtime) or outage(view)
    if taken := _taken_over(view, part, loop):
        return taken
    return unavailability_of(view, component) or lease_unavailability(view, component) or _disabled(view, part, loop)


def lease_unavailability(view: ClusterView, target: str) -> Unavailability | None:
    """Return the state of a scheduler or controller manager that runs, but does no work without its Lease."""
    part = view.parts.get(target)
    age = lost_lease_age(view, part.kind) if part and not view.hidden else None
    if part is None or age is None:
        return None
    return Unavailability(FailurePoint.LEASE, name_of(part), NO_LEASE, age - LEASE_SECONDS, part.target)


def lost_lease_age(view: ClusterView, kind: str) -> float | None:
    """Return the seconds since a Lease's last renewal, if its holder has lost it and no process has acquired it since."""
    age = expired_lease_age(view.objects, kind, view.now)
    if age is None:
        return None
    losses = view.journal(LeaseLost, most=LOSSES_MAX)
    return age if any(kind_of(past.event.target) == kind and past.age < age for past in losses) else None


def expired_lease_age(objects: Objects, kind: str, now: float) -> float | None:
    """Return the seconds since the last renewal of a leader's Lease, if it has expired."""
    lease = leader_lease(objects, kind) if kind in ELECTING else None
    renewed = ((lease or {}).get("spec") or {}).get("renewTime") or ""
    age = now - parse_timestamp(renewed) if is_timestamp(renewed) else 0.0
    return age if age > LEASE_SECONDS else None


def has_impaired_loops(view: ClusterView) -> bool:
    """Return whether any control loop may be unable to work. This is much cheaper than computing the gaps."""
    if view.manual_roles or view.cuts or outage(view) or disabled_by_faults(view):
        return True
    if any(not part.runs or part.disabled_loops for part in view.parts.values()):
        return True
    return any(lease_unavailability(view, kind) for kind in ELECTING)


def _taken_over(view: ClusterView, part: Part, loop: str) -> Unavailability | None:
    """The user does this work whatever the state of the process, but needs the API for it."""
    if not view.manual_roles or part.kind not in (CONTROLLER_MANAGER, SCHEDULER):
        return None
    name = SCHEDULER if part.kind == SCHEDULER else _loop_name(loop)
    role = next((each for each in view.manual_roles if each.value == name), None)
    if role is None:
        return None
    return outage(view) or Unavailability(
        FailurePoint.MANUAL_ROLE, translate_noted(ROLE_NAMES[role]), TAKEN_OVER, None, role.target
    )


def _loop_name(loop: str) -> str:
    return REGISTRY[loop].name if loop in REGISTRY else loop


def _disabled(view: ClusterView, part: Part, loop: str) -> Unavailability | None:
    """Only the flags of the controller manager that holds the Lease count."""
    if part.kind != CONTROLLER_MANAGER:
        return None
    name = _loop_name(loop)
    if by_fault := disabled_by_faults(view).get(CONTROLLER_PREFIX + name):
        return by_fault
    leader = view.parts.get(leader_of(part.kind, leader_lease(view.objects, part.kind)))
    acting = leader if leader is not None and leader.runs else active_instance(view, part)
    if name not in acting.disabled_loops:
        return None
    return _disabled_loop(view, name, acting.age, acting.target)


def disabled_by_faults(view: ClusterView) -> dict[str, Unavailability]:
    """Return the state of each controller that a fault has disabled, by its target."""
    ages = {row["target"]: view.now - row["since"] for row in view.status["faults"] if row["kind"] == DISABLED}
    return {target: _disabled_loop(view, loop_of(target), age, target) for target, age in ages.items()}


def _disabled_loop(view: ClusterView, loop: str, age: float, target: str) -> Unavailability:
    name, is_kubeadm = tr("the {loop} controller", loop=loop), view.status.get("layout") == "kubeadm"
    return Unavailability(FailurePoint.LOOP, name, DISABLED, age, target, is_in_manifest=is_kubeadm)


def leader_lease(objects: Objects, kind: str) -> Obj | None:
    """Return the Lease with which the processes of a kind elect their leader."""
    return objects.get(LEASES, NAMESPACE, f"kube-{kind}")


def active_instance(view: ClusterView, part: Part) -> Part:
    """The part itself; or, of a process that does not run, the standby that stands in for it.

    If no static Pod of its kind runs, it is the one that stopped last.
    """
    if part.runs or part.node:
        return part
    peers = [other for other in view.parts.values() if other.kind == part.kind]
    last_to_stop = min(peers, key=lambda other: other.age) if view.status.get("layout") == "kubeadm" else part
    return next((other for other in peers if other.runs), last_to_stop)


def unreachable_nodes(view: ClusterView) -> frozenset[str]:
    """The nodes whose kubelets cannot be heard, for reasons of their own: an outage concerns all, and `stale` reports it."""
    return frozenset(part.node for part in view.parts.values() if part.kind == "kubelet" and _nearest(view, part))


def _nearest(view: ClusterView, part: Part) -> Unavailability | None:
    """What is out of order at the component itself, or between it and the API server."""
    machine = view.parts.get(f"node/{part.node}")
    if machine is not None and not machine.runs:
        return Unavailability(
            FailurePoint.MACHINE, tr("the machine {node}", node=part.node), machine.state, machine.age, machine.target
        )
    if not part.runs:
        return Unavailability(FailurePoint.PROCESS, name_of(part), part.state, part.age, part.target)
    cut = view.cuts.get(wire_of(part.node))
    wire = tr("the network link between {node} and the API server", node=part.node)
    return None if cut is None else Unavailability(FailurePoint.WIRE, wire, CUT, cut, f"node/{part.node}")


def outage(view: ClusterView) -> Unavailability | None:
    """Why nothing that is reported can be kept: no API server runs, or etcd has no quorum."""
    api = view.parts.get(APISERVER)
    if api is not None and not (api := active_instance(view, api)).runs:
        return Unavailability(FailurePoint.APISERVER, name_of(api), api.state, api.age, api.target)
    if view.status["etcd"]["quorum"]:
        return None
    lost = view.journal(QuorumChanged, most=1, has=False)
    return Unavailability(FailurePoint.STORE, tr("the etcd cluster"), NO_QUORUM, lost[0].age if lost else None)


def name_of(part: Part) -> str:
    """`the kubelet of worker-1`"""
    return tr(NAMES[part.kind], node=part.node) if part.kind in NAMES else part.target


def panel_of(target: str) -> str:
    """The address of the panel of a process or a machine, named as a fault names it."""
    kind, slash, name = target.partition("/")
    if target.startswith("etcd-"):
        return f"member/{target}"
    if not slash:
        return PANELS.get(kind_of(target), f"{kind_of(target)}/")
    return {"node": target, "controller": target, "nodepool": f"object/{NODE_POOLS}/{name}"}.get(
        kind, f"component/{target}"
    )
