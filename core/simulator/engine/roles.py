"""Which components a role drives: the table from component rows to control loops.

Two roles: `control-plane` (controllers, scheduler, cloud) and `nodes` (kubelets and proxies). One process drives both
roles of a cluster.
"""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from math import inf
from random import Random

from core.kubernetes.client import LoopId, Reconciler
from core.kubernetes.client.leaderelection import LEASE_SECONDS, RETRY
from core.kubernetes.cloud import REGISTRY as CLOUD
from core.kubernetes.cloud import is_installed
from core.kubernetes.controllers import REGISTRY as CONTROLLERS
from core.kubernetes.kubelet import LOOPS as KUBELET
from core.kubernetes.proxy import LOOPS as PROXY
from core.kubernetes.scheduler import LOOPS as SCHEDULER
from core.lib.kube.controlplane import DISABLED_LOOPS, node_of
from core.models import Component, ProxyMode, State, wire_of
from core.simulator.faults import ELECTING

CONTROL_PLANE, NODES = "control-plane", "nodes"
ROLES = (CONTROL_PLANE, NODES)

LoopFactory = type[Reconciler]

LOOPS: dict[str, tuple[str, tuple[LoopFactory, ...]]] = {
    # component kind → the role that drives it, its control loops
    "controller-manager": (CONTROL_PLANE, tuple(CONTROLLERS.values())),
    "scheduler": (CONTROL_PLANE, SCHEDULER),
    "cloud-controller-manager": (CONTROL_PLANE, tuple(CLOUD.values())),
    "kubelet": (NODES, KUBELET),
    "kube-proxy": (NODES, PROXY),
}
NODE_LOCAL = frozenset({"kubelet", "kube-proxy"})


@dataclass(frozen=True, slots=True)
class Unit:
    """A component that runs: which start it is (a new number is a new process) and the loops it is made of.

    in_userspace   it is a kube-proxy in its historical mode
    is_driven      whether somebody drove this very start before: then nothing starts now, another of our processes goes on
    is_contested   whether there is a second process of the kind: then only one may work, the leader
    lost_lease     whether it replaces a process that lost its Lease, and has not led since
    since          virtual time at which it was started, paused or resumed
    machine        the control plane node whose static Pod it runs in, if it does
    steady_from    in a static Pod: virtual time from which all processes of its kind run undisturbed
    """

    role: str
    target: str
    kind: str
    node: str
    starts: int
    boot: int
    paused: bool
    is_driven: bool
    is_contested: bool
    loops: tuple[LoopFactory, ...]
    in_userspace: bool = False
    lost_lease: bool = False
    since: float = 0.0
    machine: str = ""
    steady_from: float = inf

    def random(self, seed: int, factory: LoopFactory) -> Random:
        """Return the random numbers of one of its loops, in a cluster with this seed."""
        return Random(f"{seed}:{self.target}:{self.starts}:{factory.__name__}")

    def loop_id(self, factory: LoopFactory) -> LoopId:
        """The name of one of its loops."""
        return LoopId(self.target.partition("/")[0], self.node, factory.name)


def units_of(
    role: str,
    components: Iterable[Component],
    cut: Collection[frozenset[str]] = (),
    *,
    is_kubeadm: bool = False,
    without: Collection[str] = (),
) -> list[Unit]:
    """The units of `role` that run (or are paused), given all components of the cluster.

    What lives on a node goes down with the node; a node's restart is a restart of everything on it. Where the wire between
    node and API server is `cut`, the node's components rest as if they were paused: containers run on, but nothing is heard
    from the node and it hears nothing. Simplified: a real kubelet would go on probing and restarting by what it knew last.
    """
    rows = list(components)
    nodes = {row.node: row for row in rows if row.kind == "node"}
    rivals = Counter(row.kind for row in rows if not row.node)
    units = []
    for row in rows:
        of_role, loops = LOOPS.get(row.kind, ("", ()))
        node = nodes.get(row.node)
        if of_role != role or row.state == State.STOPPED:
            continue
        if node is not None and node.state == State.STOPPED:
            continue
        if without and row.kind == "cloud-controller-manager":
            loops = tuple(loop for loop in loops if is_installed(loop, without))
        boot = node.starts if node is not None else 1
        is_cut_off = wire_of(row.node) in cut
        paused = is_cut_off or State.PAUSED in (row.state, node.state if node else "")
        starts = row.starts * 1_000_000 + boot
        is_driven = row.driven == starts
        in_userspace, is_contested = row.mode == ProxyMode.USERSPACE, rivals[row.kind] > 1
        lost_lease = (
            row.kind in ELECTING and row.starts > 1 and not row.driven
        )  # see `core.simulator.engine.loop.restarts`
        unit = Unit(
            role,
            row.target,
            row.kind,
            row.node,
            starts,
            boot,
            paused,
            is_driven,
            is_contested,
            loops,
            in_userspace=in_userspace,
            lost_lease=lost_lease,
            since=row.since,
        )
        if is_kubeadm and row.kind in ELECTING:
            unit = _in_static_pod(unit, [other for other in rows if other.kind == row.kind])
            if isinstance(disabled := row.settings.get(DISABLED_LOOPS), list):  # by `--controllers`
                unit = replace(unit, loops=tuple(loop for loop in loops if loop.name not in disabled))
        units.append(unit)
    return units


def _in_static_pod(unit: Unit, peers: list[Component]) -> Unit:
    """A real leader renews its Lease until it stops, so a standby counts from the time at which a peer stopped."""
    stopped = [peer.since for peer in peers if peer.state != State.RUNNING]
    restarted = max((peer.since for peer in peers if peer.starts > 1), default=-inf)
    steady_from = inf if stopped else restarted + LEASE_SECONDS + RETRY
    return replace(unit, machine=node_of(unit.target), since=max([unit.since, *stopped]), steady_from=steady_from)
