"""Makes the components of the `kubeadm` layout run exactly while their containers serve.

A component's program declares that it serves (`serve`), and the node's disk records which container did. `save` starts and
stops the `Component` and `EtcdMember` rows to match, in the transaction that saves the containers. It works in the other
direction too: if something else stops a row, such as a fault or a lost Lease, its container ends, and the kubelet decides
what happens next.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from django.db.transaction import on_commit

from core.journal import announce
from core.kubernetes.apiserver.admission.switching import follow_flags
from core.kubernetes.apiserver.availability import serving_settings
from core.kubernetes.etcd import Transaction
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.records import Server, Servers
from core.kubernetes.runtime.tasks import Tasks
from core.lib.kube.controlplane import (
    ADMISSION,
    APISERVER,
    CONFIGURATION,
    CONTROLLER_MANAGER,
    KUBE_PROXY,
    STATIC_PODS,
    is_control_plane,
    target_on,
)
from core.lib.kubeadm import paths
from core.linux.kernel.processes import end_task
from core.linux.kernel.task import Task
from core.models import Cluster, Component, State
from core.simulator.engine.nodes import manifest_faults
from core.simulator.engine.nodes.disks import Disks
from core.simulator.faults import controllers, static_pods

FAILED = 1  # the exit code of a process that has lost its Lease or was removed from etcd
NOT_HERE = "cluster-viz runs {name} only on the control plane nodes of a cluster with the kubeadm layout"
NO_PROXY = "cluster-viz runs kube-proxy only in the host network of a cluster with the kubeadm layout"
RUNS_ALREADY = "another {name} is already running on this node"
SERVERS_DIFFER = (
    "the API servers have different flags or files. The simulator applies those of the first running one to every "
    "request; a real load balancer would spread the requests over all of them"
)


class ControlPlane:
    """The control plane nodes of one cluster, in the process that drives its nodes."""

    def __init__(self, disks: Disks, tasks: Tasks, now: Callable[[], float]) -> None:
        self.disks, self.tasks, self.now = disks, tasks, now
        self.on_change: Callable[[], None] = lambda: None
        self._nodes: dict[str, tuple[str, ...]] = {}  # the kinds that can run on each
        self._serving: list[str] = []  # container IDs, as of the last `save`
        self._edits_left: dict[str, dict[str, bool]] = {}  # by node, until `save` stores them
        self._is_stale = False

    def serve(
        self, node: str, container: str, kind: str, *, serving: bool = True, settings: Mapping[str, Any] | None = None
    ) -> str:
        """Record whether a container serves as the `kind` of its node. Return why it cannot, or an empty string."""
        name = STATIC_PODS.get(kind, kind)
        if kind not in self._nodes.get(node, ()):
            return NO_PROXY if kind == KUBE_PROXY else NOT_HERE.format(name=name)
        before = self.server(node, kind)
        if before is not None and before.container != container:
            return RUNS_ALREADY.format(name=name)
        is_started = before is not None and before.is_started and serving
        given = dict(settings) if settings is not None else before.settings if before is not None else {}
        if (server := Server(container, serving, is_started, given)) != before:
            self._put(node, kind, server)
            self._is_stale = True
        return ""

    def server(self, node: str, kind: str) -> Server | None:
        """Return what the running container of this kind on `node` has declared, if there is one."""
        server = self._note(node).by_kind.get(kind)
        return server if server is not None and server.container in self.tasks.kernel.tasks else None

    def api_tasks(self) -> list[Task]:
        """Return the containers that serve the API."""
        servers = (self.server(node, APISERVER) for node, kinds in self._nodes.items() if APISERVER in kinds)
        return [self.tasks.kernel.tasks[each.container] for each in servers if each is not None and each.is_serving]

    @property
    def is_due(self) -> bool:
        """Whether `save` may have a row to change."""
        return self._is_stale or any(container not in self.tasks.kernel.tasks for container in self._serving)

    def follow(self, cluster: Cluster, components: Mapping[str, Component]) -> None:
        """Carry out what faults and other processes have done to the rows. Call it after the nodes are powered on."""
        if not cluster.is_kubeadm:
            return
        machines = [row for row in components.values() if row.kind == "node"]
        states = dict(cluster.members.values_list("name", "state"))
        states |= {name: row.state for name, row in components.items()}
        self._nodes = {
            row.node: (*STATIC_PODS, KUBE_PROXY) if is_control_plane(row.node) else (KUBE_PROXY,) for row in machines
        }
        self._is_stale, self._edits_left = True, {}
        for machine in machines:
            killed = static_pods.killed_on(machine)
            self._move_manifests(machine.node, killed)
            self._edit_manifest(machine)
            edited = (CONTROLLER_MANAGER,) if controllers.edits_on(machine) else ()
            for kind in self._nodes[machine.node]:
                server = self.server(machine.node, kind)
                state = states.get(target_on(kind, machine.node), State.STOPPED)
                if server is not None and server.is_started and state == State.STOPPED:
                    self._end(machine.node, server, is_killed=kind in killed or kind in edited)

    def save(self, transaction: Transaction, topology: int) -> None:
        """Start and stop the rows, unless they have changed since `follow` saw the number `topology`."""
        if not self.is_due or transaction.cluster.topology != topology:
            return
        components = transaction.cluster.components.filter(kind__in=("node", KUBE_PROXY, *STATIC_PODS))
        rows = {row.target: row for row in components}
        while self._edits_left:
            node, edits = self._edits_left.popitem()
            controllers.set_edits(transaction, rows[f"node/{node}"], edits)
        changes = [self._save_one(transaction, rows, node, kind) for node, kind in self._slots()]
        servers = (self.server(node, kind) for node, kind in self._slots())
        self._serving, self._is_stale = [each.container for each in servers if each is not None], False
        if any(changes):
            if isinstance(choices := (serving_settings(transaction.cluster) or {}).get(ADMISSION), dict):
                follow_flags(transaction, choices)
            transaction.cluster.increment_topology()
            on_commit(partial(announce, transaction, topology=True))
            self.on_change()
            self._warn_of_differences()

    def _warn_of_differences(self) -> None:
        servers = [found for node in self._nodes if (found := self.server(node, APISERVER)) and found.is_serving]
        settings = [(each.settings.get(CONFIGURATION), each.settings.get(ADMISSION)) for each in servers]
        if any(each != settings[0] for each in settings):
            for each in servers:
                self.tasks.kernel.warn(self.tasks.kernel.tasks[each.container], SERVERS_DIFFER)

    def _save_one(self, transaction: Transaction, rows: Mapping[str, Component], node: str, kind: str) -> bool:
        """Return whether a row has changed."""
        machine, target, server = rows[f"node/{node}"], target_on(kind, node), self.server(node, kind)
        if server is None or not server.is_serving:
            is_changed = static_pods.configure(transaction, rows.get(target), server.settings if server else {})
            return static_pods.stop(transaction, target, rows.get(target)) or is_changed
        if server.is_started:
            return static_pods.configure(transaction, rows.get(target), server.settings)
        if not manifest_faults.admit(transaction, self._files(node), machine, kind, server):
            return static_pods.killed_on(machine) != self._note(node).moved  # then `follow` has a manifest to move
        self._put(node, kind, replace(server, is_started=True))
        if kind in (moved := self._note(node).moved):  # a user has put the manifest back by hand
            static_pods.mark_killed(transaction, machine, kind, is_killed=False)
            self.disks[node].notes.put(replace(self._note(node), moved=[each for each in moved if each != kind]))
        static_pods.start(transaction, target, rows.get(target), State(machine.state), server.settings)
        return True

    def _edit_manifest(self, machine: Component) -> None:
        if controllers.edits_on(machine):
            self._edits_left[machine.node] = manifest_faults.make_edits(self._files(machine.node), machine, self.now())

    def _files(self, node: str) -> NodeFiles:
        return NodeFiles(self.tasks.volumes, node, self.tasks)

    def _move_manifests(self, node: str, killed: list[str]) -> None:
        note = self._note(node)
        if note.moved == killed:
            return
        files = self._files(node)
        for kind, name in STATIC_PODS.items():
            active, aside = paths.manifest(name), static_pods.moved_manifest(kind)
            if kind in killed and kind not in note.moved:
                self._move(files, active, aside)
            elif kind in note.moved and kind not in killed and files.stat(active) is None:
                self._move(files, aside, active)
        self.disks[node].notes.put(replace(note, moved=killed))

    def _move(self, files: NodeFiles, source: str, destination: str) -> None:
        if (text := files.read(source)) is not None:
            with suppress(OSError):  # a user has put something else in the way
                files.write({source: None, destination: text}, self.now())

    def _end(self, node: str, server: Server, *, is_killed: bool) -> None:
        container = self.disks[node].containers.records[server.container]
        if is_killed:
            self.tasks.kill(container, self.now())
        elif (task := self.tasks.running(container, self.now())) is not None:
            end_task(self.tasks.kernel, task, FAILED)

    def _slots(self) -> Iterator[tuple[str, str]]:
        return ((node, kind) for node, kinds in self._nodes.items() for kind in kinds)

    def _note(self, node: str) -> Servers:
        return self.disks[node].note(Servers) or Servers({}, [])

    def _put(self, node: str, kind: str, server: Server) -> None:
        note = self._note(node)
        self.disks[node].notes.put(replace(note, by_kind=note.by_kind | {kind: server}))
