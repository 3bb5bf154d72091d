"""Keeps one process's in-memory copy of a cluster in sync with the database.

All of it is a cache, which the process discards when another one claims the cluster (`fence.py`). `Host` has three
layers of base classes, with one job each:

- `api_host.py`: the cluster's row, the API server, the informers and the timers
- `node_host.py`: the disks, network and containers of the nodes
- `component_host.py`: the running control loops
"""

from collections.abc import Mapping
from functools import partial

from core.kubernetes.client import Delivery
from core.kubernetes.etcd import Transaction
from core.kubernetes.runtime.latencies import PROFILES
from core.lib.kube import unreadable
from core.lib.kube.objects import Key
from core.lib.kube.storage import VOLUMES
from core.models import Component, Fault, State, api_state, wire_of
from core.models.store import store
from core.simulator.engine import pacing
from core.simulator.engine.clock import Clock, ManualClock, WallClock
from core.simulator.engine.components import desired_units
from core.simulator.engine.injection import node_pressure, pod_kills
from core.simulator.engine.injection.chaos import ExperimentRunner
from core.simulator.engine.injection.chaos_mesh.controller import ChaosMeshController
from core.simulator.engine.injection.node_drain import Drains
from core.simulator.engine.injection.pod_faults import PodFaults
from core.simulator.engine.injection.traffic import Traffic
from core.simulator.engine.loop import maintenance
from core.simulator.engine.loop.clock_changes import schedule_pause_at_stop, schedule_skip_end
from core.simulator.engine.loop.component_host import ComponentHost
from core.simulator.engine.loop.raft_ticks import RaftTicker
from core.simulator.engine.loop.restarts import restart_after_lost_lease
from core.simulator.engine.nodes.deleted_volumes import delete_files, delete_missed_files
from core.simulator.engine.nodes.machines import store_requested


class Host(ComponentHost):
    """One running cluster in the memory of the process `owner`. `refresh` reads changes, and `save` writes them."""

    def __init__(self, cluster_id: int, clock: Clock, owner: str) -> None:
        super().__init__(cluster_id, clock, owner)
        self.topology = -1
        self.progress: float | None = None  # virtual time to report with the next transaction
        self._pod_kills: dict[int, float] = {}
        self.traffic = Traffic(cluster_id, self.informers, self.tasks.kernel, self.agenda, self.now)
        self.pod_faults = PodFaults(
            cluster_id, self.informers, self.tasks, self.agenda, self.transport.execute, clock.now
        )
        self.experiments = ExperimentRunner(self.server, self.agenda, clock.now)
        self.store_time = RaftTicker(self.agenda, lambda: self.server.catch_up_store(self.save))
        with unreadable.marking(self.unreadable_events.record):
            self.refresh()
            maintenance.schedule_resync(self)
            self._start_watches()
        maintenance.schedule_history(self)

    @property
    def has_undelivered_writes(self) -> bool:
        """Whether a timer or a process has written since the last `refresh`, so that no control loop has seen it."""
        return self.api.has_written or self.server.cache.revision > self.cluster.revision

    def _start_watches(self) -> None:
        """Start the watches that belong to no component: for deleted volumes, Ingress endpoints, drains and Chaos Mesh."""
        self.informers(VOLUMES).add_event_handler(partial(delete_files, self.volumes, self.tasks, self.now))
        delete_missed_files(self.cluster_id, self.volumes, self.tasks, self.now())
        self.network.late_endpoints.follow(self.agenda, self.now, PROFILES[self.cluster.profile].ingress, self._speed)
        self.drains = Drains(self.informers, self.agenda, self.transport.execute, self.notes.record, self.cluster_id)
        ChaosMeshController(
            self.server, self.informers, self.agenda, self.transport.execute, self.outbox.send, self._request_refresh
        )

    def is_report_due(self, progress: float) -> bool:
        """Return whether storing `progress`, the virtual time up to which all work is done, would raise the clock's limit.

        A manual clock needs no such reports, because it cannot run ahead of its driver.
        """
        return not isinstance(self.clock, ManualClock) and pacing.is_report_due(self.cluster, progress)

    def refresh(self) -> None:
        """Reload the cluster's row, start and stop components to match the database, and update the informers."""
        if self.machines.requested:  # not in `save`: no kubelet may run until `_sync_topology`
            self.transport.execute((), self._save_machines)
        self.cluster = store.cluster(self.cluster_id)
        self.api.has_written = False
        self.experiments.has_acted = False
        self.tasks.kernel.set_speed(self._speed())
        self.tasks.kernel.is_paused = self.cluster.paused
        self.server.cache.catch_up(self.cluster.revision)
        self.batches.catch_up(self.now(), self.cluster.limits.slice / 2)
        if self.cluster.topology != self.topology:
            self.topology = self.cluster.topology
            self._sync_topology()
            if isinstance(self.clock, WallClock):
                schedule_skip_end(self.agenda, lambda: self.cluster)
                schedule_pause_at_stop(self.agenda, lambda: self.cluster)
        self.audit_log.catch_up(self.server.configuration.of(self.cluster), self.now())
        self.slow_writes.catch_up()
        if self.units:
            self._deliver()
        self.webhooks.catch_up()

    def _deliver(self) -> None:
        """Deliver new watch events to the control loops. While a dashboard is open, journal which components got them."""
        delivery = Delivery(self.units.paused) if self.notes.is_watched() else None
        if self.informers.catch_up(delivery):
            self.traffic.update()
        self.lapses.catch_up(delivery)
        for event in delivery.journal_events() if delivery else ():
            self.notes.record(event)
        if not isinstance(self.clock, ManualClock):  # an inline host also serves watches and views of the past
            self.server.cache.forget(self.informers.revision)

    def has_unsaved(self) -> bool:
        """Return whether the host has state that needs a transaction now, even without an API request."""
        written = self.disks.have_changed or self.contents.changed or self.requests.is_due(self.agenda.now)
        waits = any((self.outbox, self.notes.is_urgent, self.lapses, self.failures.changed, self.units.fresh, written))
        waits = waits or self.control_plane.is_due or bool(self.systemd.unsaved or self._pod_kills)
        return waits or bool(self.units.exited or self.machines.requested) or self.progress is not None

    def has_detail(self) -> bool:
        """Whether journal events for an open dashboard are unsaved. They can wait for the next transaction."""
        return bool(self.notes) or self.queues.have_moved

    def save(self, transaction: Transaction) -> None:
        """Write the host's unsaved state in `transaction`. Raises Fenced if another process has claimed the cluster."""
        self.fence.check()
        if self.progress is not None:
            pacing.report(transaction.cluster, self.clock.wall(), self.progress)
            self.progress = None
        self.control_plane.save(transaction, self.topology)
        self.tasks.flush()
        self.usage.save(transaction, self.agenda.now, is_active=self.disks.have_changed)
        self.disks.save()
        self.contents.save()
        pod_kills.save(self._pod_kills)
        self.audit_log.save()
        self.queues.record()
        self.notes.save(transaction)
        self.requests.save(transaction, self.agenda.now)
        if self.lapses:
            self.lapses.save(transaction)
        if self.failures.changed:
            self.failures.save(transaction)
        if self.units.fresh:
            self.units.save_starts(self.cluster_id)
        if self.systemd.unsaved:
            self.systemd.save(transaction)
        while self.units.exited:
            restart_after_lost_lease(transaction, self.units.exited.pop(0))

    def _save_machines(self, transaction: Transaction) -> None:
        self.save(transaction)
        store_requested(self.machines, transaction)

    def _sync_topology(self) -> None:
        """Apply the stored components and faults: power nodes on and off, cut links, and start or stop control loops."""
        components = {row.target: row for row in Component.objects.filter(cluster_id=self.cluster_id)}
        self.transport.reachable = api_state({target: row.state for target, row in components.items()}) == State.RUNNING
        self._sync_machines(components)
        self.links = Fault.links(self.cluster_id)
        cut = Fault.cut_wires(self.cluster_id) | {wire_of(node) for node in self.links.unreachable_nodes()}
        rejecting = self._sync_certificate(components)
        self.systemd.follow(self.cluster, components, cut, has_api=self.transport.reachable)
        disconnected = cut | set(map(wire_of, rejecting))
        desired = desired_units(
            components.values(), disconnected, is_kubeadm=self.cluster.is_kubeadm, without=self.cluster.missing_addons
        )
        units = {unit.target: unit for unit in desired}
        self._sync_nodes(components, cut)
        for target in self.lapses.follow(units):
            self.units.unload(target)
        self.units.sync(units)
        for node, disk in self.disks.items():
            disk.serving = _is_up(components.get(f"runtime/{node}")) and disk.settings.is_connected
        self.streams.check_connections(has_api_server=self.transport.reachable)
        self.store_time.advance()
        self.experiments.follow()
        if not self._is_api_available():
            self.units.check_leases()
        self._deliver()
        self._apply_faults(components)

    def _apply_faults(self, components: Mapping[str, Component]) -> None:
        """Apply the stored faults that act inside nodes: load, Pod faults, pressure and kills. Recheck the APIServices."""
        self.traffic.follow()
        self.pod_faults.follow(self.links, self.now(), has_api=self.transport.reachable)
        self.api_services.follow()
        running = {node: disk for node, disk in self.disks.items() if _is_up(components.get(f"node/{node}"))}
        node_pressure.carry_out(
            self.cluster_id,
            self.now(),
            self.disks,
            self.volumes,
            lambda node: self._wake_kubelet(node, Key("", node)),
        )
        pod_kills.carry_out(
            self.cluster_id, self.now(), self.informers, running, self.tasks, self.notes.record, self._pod_kills
        )


def _is_up(component: Component | None) -> bool:
    """Return whether a component is running. One without a row cannot be stopped, so it counts as running."""
    return component is None or component.state == State.RUNNING
