"""The functions behind `systemctl` and `journalctl`, for the kubelet and containerd of every node.

A unit's `Component` row runs exactly while the unit is active. A button changes the row, and `follow` then starts or stops
the unit. A command changes the unit, and `save` then writes the row. Either way, a start reads the node's files.
"""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial

from django.db.transaction import on_commit

from core.journal import announce
from core.journal.events import Before, ComponentChanged
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Transaction
from core.kubernetes.kubelet import problems
from core.kubernetes.kubelet.startup.credentials import ApiServer
from core.kubernetes.kubelet.startup.start import start_kubelet
from core.kubernetes.runtime.containerd import container_entries, start_containerd
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.nodefs import MANAGED_TOKEN, managed_authority
from core.kubernetes.runtime.records import Note
from core.kubernetes.runtime.systemd.journal import UnitJournal
from core.kubernetes.runtime.systemd.manager import EXITS, REFUSALS, Manager, Program
from core.kubernetes.runtime.systemd.records import (
    ACTIVE,
    CONTAINERD,
    KUBELET,
    MANAGED_ENDPOINT,
    UNITS,
    Journal,
    Settings,
    UnitStates,
)
from core.kubernetes.runtime.systemd.status import UnitStatus, files_of, status_of
from core.kubernetes.runtime.systemd.unit_files import LOADED, is_enabled, link_of, link_to, load_unit, starts_at_boot
from core.kubernetes.runtime.tasks import Tasks
from core.lib.kube.controlplane import API_ENDPOINT, address_of, is_control_plane
from core.lib.kube.wellknown import API_SERVER_PORT
from core.lib.kubeadm import paths
from core.models import Cluster, Component, State, wire_of
from core.simulator.engine.nodes.disks import Disks
from core.simulator.engine.nodes.upgrades import Upgrades

__all__ = ["UNITS", "Systemd"]

KINDS = {CONTAINERD: "runtime", KUBELET: "kubelet"}  # unit → the kind of its row, in the order in which they start
JOB_FAILED = (
    "Job for {unit}.service failed because the control process exited with error code.\n"
    'See "systemctl status {unit}.service" and "journalctl -xeu {unit}.service" for details.'
)


class Systemd:
    """The units of all nodes, in the process that drives them. `wake` makes the driver save and follow the rows."""

    def __init__(
        self,
        disks: Disks,
        tasks: Tasks,
        agenda: Agenda[Reconciler],
        now: Callable[[], float],
        wake: Callable[[], None],
        upgrades: Upgrades | None = None,
    ) -> None:
        self.upgrades = upgrades
        self.disks, self.tasks, self.agenda, self._now, self.wake = disks, tasks, agenda, now, wake
        self.unsaved: dict[str, tuple[str, int]] = {}  # by target, the state and the starts that its row had before
        self._rows: Mapping[str, Component] = {}
        self._server = ApiServer([MANAGED_ENDPOINT], lambda: [managed_authority()], MANAGED_TOKEN)
        # By node with a restart loop, the function that ends the watch of its files.
        self._watches: dict[str, Callable[[], None]] = {}
        self.handshake_errors: Mapping[str, str] = {}  # by node, why its kubelet rejects the API's certificate
        self._retries: set[tuple[str, str]] = set()

    def start(self, node: str, unit: str) -> str:
        """Start a unit unless it runs. Return systemctl's error, if any."""
        return "" if self._manager(node)[unit].active == ACTIVE else self.restart(node, unit, verb="start")

    def restart(self, node: str, unit: str, verb: str = "restart") -> str:
        """Start a unit again. Return systemctl's error. Only containerd tells systemd whether its start has worked."""
        manager = self._manager(node)
        if refusal := manager.start(unit, self._now()):
            return f"Failed to {verb} {unit}.service: {refusal}"
        self._update(manager, unit, is_new=True)
        self._retry_soon(node)
        return JOB_FAILED.format(unit=unit) if unit == CONTAINERD and manager[unit].active != ACTIVE else ""

    def stop(self, node: str, unit: str) -> str:
        """Stop a unit. Its containers keep running. Return systemctl's error, which is always empty."""
        manager = self._manager(node)
        if self.upgrades and unit == KUBELET and manager[unit].active == ACTIVE:
            self.upgrades.record_stop(manager.disk)
        manager.stop(unit, self._now())
        self._update(manager, unit)
        return ""

    def enable(self, node: str, unit: str) -> str:
        """Make a unit start at boot. Return systemctl's output."""
        files, link = self._files(node), link_of(unit)
        if (definition := load_unit(files, unit)).load != LOADED:
            return f"Failed to enable unit: {REFUSALS[definition.load].format(unit=unit)}\n"
        if is_enabled(files, unit):
            return ""
        try:
            files.write({link: link_to(definition.paths[0])}, self._now())
        except OSError as error:
            return f"Failed to enable unit: {error}\n"
        self.daemon_reload(node)
        return f"Created symlink '{link}' → '{definition.paths[0]}'.\n"

    def disable(self, node: str, unit: str) -> str:
        """Keep a unit from starting at boot. It does not stop. Return systemctl's output."""
        if not is_enabled(files := self._files(node), unit):
            return ""
        files.write({link_of(unit): None}, self._now())
        self.daemon_reload(node)
        return f"Removed '{link_of(unit)}'.\n"

    def daemon_reload(self, node: str) -> None:
        """Read the units' files and drop-ins again."""
        self._manager(node).reload()
        self._retry_soon(node)

    def status(self, node: str, unit: str) -> UnitStatus:
        """Return a unit's state."""
        log = [line for _, line in self.log(node, unit)]
        return status_of(node, unit, self._manager(node)[unit], self._files(node), log, self._now())

    def next_settings(self, node: str, unit: str) -> Settings | None:
        """Return the settings that a reload and a restart of a unit would give the node, or None if it would fail."""
        return self._manager(node).next_settings(unit, self._now())

    def cat(self, node: str, unit: str) -> str:
        """Return a unit's file and drop-ins."""
        return files_of(self._manager(node)[unit], self._files(node))

    def log(self, node: str, unit: str) -> list[tuple[float, str]]:
        """Return a unit's journal, oldest line first, each with its virtual time."""
        disk, state = self.disks[node], self._manager(node)[unit]
        of_pods = problems.pod_entries(disk, state.since) if state.active == ACTIVE else ()
        return UnitJournal(disk, unit).read(self._now(), list(of_pods if unit == KUBELET else container_entries(disk)))

    def follow(
        self, cluster: Cluster, rows: Mapping[str, Component], cut: Collection[frozenset[str]], *, has_api: bool
    ) -> None:
        """Carry out what buttons and reboots have done to `rows`. Then change `rows` to match the units."""
        for target, before in list(self.unsaved.items()):
            row, mine = rows.get(target), self._rows[target]
            if row is not None and (row.state, row.starts) == before:
                row.state, row.starts, row.since = mine.state, mine.starts, mine.since
            else:
                del self.unsaved[target]
        self._rows = rows
        machines = [row for row in rows.values() if row.kind == "node"]
        machines = [row for row in machines if all(f"{kind}/{row.node}" in rows for kind in KINDS.values())]
        first_starts: dict[tuple[object, ...], list[Note]] = {}
        if cluster.is_kubeadm:
            self._server = self._kubeadm_server([row.node for row in machines if is_control_plane(row.node)])
        for machine in machines:
            if machine.state != State.STOPPED:
                dial_error = problems.TIMEOUT if wire_of(machine.node) in cut else "" if has_api else problems.REFUSED
                self._start_new_node(machine, first_starts)
                self._follow_node(machine, dial_error)
            elif (disk := self.disks.get(machine.node)) is not None:
                for unit in UNITS:
                    UnitJournal(disk, unit).end_repeats(machine.since)

    def save(self, transaction: Transaction) -> None:
        """Write the changed rows. One that a button has changed in the meantime stays, and its unit follows it."""
        for target, (state, starts) in self.unsaved.items():
            row = self._rows[target]
            stored = Component.objects.filter(pk=row.pk, state=state, starts=starts)
            if (before := stored.values().first()) is not None:
                stored.update(state=row.state, starts=row.starts, since=row.since)
                transaction.record(Before("component", {target: dict(before)}))
                transaction.record(ComponentChanged(target, row.state))
        self.unsaved.clear()
        transaction.cluster.increment_topology()
        on_commit(partial(announce, transaction, topology=True))

    def _start_new_node(self, machine: Component, first_starts: dict[tuple[object, ...], list[Note]]) -> None:
        """New nodes with unchanged files all start alike. So read the files of one, and copy its records to the others."""
        disk = self.disks[machine.node]
        if disk.note(UnitStates) is not None or self._files(machine.node).has_changed:
            return
        key = (machine.starts, *((row.state, row.starts) for row in (self._row(machine.node, unit) for unit in KINDS)))
        if key not in first_starts:
            self._follow_node(machine, "")
            first_starts[key] = [each for each in disk.notes if isinstance(each, Journal | UnitStates)]
        for note in first_starts[key]:
            disk.notes.put(note)

    def _follow_node(self, machine: Component, dial_error: str) -> None:
        node, now = machine.node, self._now()
        manager, rows = self._manager(node), {unit: self._row(node, unit) for unit in KINDS}
        known = manager.disk.note(UnitStates)
        is_booting = known is not None and known.boot != machine.starts
        if known is None or is_booting:
            manager.boot(machine.starts, {unit: row.starts for unit, row in rows.items()}, now)
        for unit, row in rows.items():
            state, is_wanted = manager[unit], row.state != State.STOPPED
            if by_boot := is_booting and row.since <= machine.since:  # no button was used since the boot
                is_wanted = starts_at_boot(manager.files, unit)
            if is_wanted and (state.active != ACTIVE or state.starts != row.starts):
                manager.start(unit, now)
            elif not is_wanted and (state.active == ACTIVE or state.starts != row.starts):
                manager.stop(unit, now)
            self._update(manager, unit, is_new=by_boot and row.state == State.PAUSED)
        self._retry_soon(node)
        if manager[KUBELET].active == ACTIVE:
            has_runtime = manager[CONTAINERD].active == ACTIVE
            problems.log_connections(
                manager.disk,
                now,
                has_runtime=has_runtime,
                dial_error=dial_error,
                tls_error=self.handshake_errors.get(node, ""),
            )
        else:
            UnitJournal(manager.disk, KUBELET).end_repeats(now, keep=EXITS)

    def _update(self, manager: Manager, unit: str, *, is_new: bool = False) -> None:
        """Make a unit's row match its state. `is_new`: if it is active, it has a new process."""
        node = manager.disk.node
        row, is_active = self._row(node, unit), manager[unit].active == ACTIVE
        if is_active != (row.state != State.STOPPED) or (is_active and is_new):
            self.unsaved.setdefault(row.target, (row.state, row.starts))
            row.state, row.starts = (State.RUNNING, row.starts + 1) if is_active else (State.STOPPED, row.starts)
            row.since = self._now()
            self.wake()
        manager.put(unit, replace(manager[unit], starts=row.starts))

    def _retry_soon(self, node: str) -> None:
        """Something has changed, so the next start of a unit in a restart loop may succeed. Watch for more changes."""
        manager = self._manager(node)
        due = {unit: at for unit in UNITS if (at := manager.next_restart(unit, self._now())) is not None}
        if due and node not in self._watches:
            self._watches[node] = self._files(node).watch(partial(self._on_files, node))
        for unit, at in due.items():
            if (node, unit) not in self._retries:
                self._retries.add((node, unit))
                self.agenda.at(at, partial(self._retry, node, unit))

    def _on_files(self, node: str) -> None:
        if self._is_on(node):
            self._retry_soon(node)

    def _retry(self, node: str, unit: str) -> None:
        self._retries.discard((node, unit))
        if self._is_on(node):
            manager = self._manager(node)
            manager.retry(unit, self._now())
            self._update(manager, unit)

    def _is_on(self, node: str) -> bool:
        machine = self._rows.get(f"node/{node}")
        return machine is not None and machine.state != State.STOPPED and self.disks[node].note(UnitStates) is not None

    def _manager(self, node: str) -> Manager:
        disk, files = self.disks[node], self._files(node)

        def has_runtime() -> bool:
            return manager[CONTAINERD].active == ACTIVE

        programs: dict[str, Program] = {
            CONTAINERD: lambda arguments, now: start_containerd(files, disk.settings, arguments),
            KUBELET: lambda arguments, now: start_kubelet(
                node, files, disk.settings, arguments, self._server, now, has_runtime()
            ),
        }
        manager = Manager(disk, files, programs, self.upgrades.record_start if self.upgrades else None)
        return manager

    def _kubeadm_server(self, nodes: list[str]) -> ApiServer:
        addresses = [API_ENDPOINT, *(f"{address_of(node)}:{API_SERVER_PORT}" for node in nodes)]
        return ApiServer(addresses, lambda: [self._files(node).read(paths.CA) or "" for node in nodes])

    def _files(self, node: str) -> NodeFiles:
        return NodeFiles(self.tasks.volumes, node, self.tasks)

    def _row(self, node: str, unit: str) -> Component:
        return self._rows[f"{KINDS[unit]}/{node}"]
