"""What one process has in memory for one cluster: the API server, informers, timers and running components.

All of it is a cache of the database. It is discarded when another process takes over the cluster (`fence.py`) or a
component is killed. The host combines parts with one job each: running and failing loops (`units.py`, `failures.py`),
dropped watch events (`core.simulator.engine.injection.dropped_events`), data for the next transaction (`outbox.py`,
`core.simulator.engine.notes`, `core.simulator.engine.nodes.disks`), and Raft ticks (`raft_ticks.py`).
"""

from collections.abc import Callable, Collection, Mapping
from functools import partial
from math import inf
from time import perf_counter_ns

from django.conf import settings

from core.journal.events import Relisted
from core.kubernetes.apiserver.availability import handshake_error, rejecting_kubelets
from core.kubernetes.apiserver.http.signing import ClusterAuthority
from core.kubernetes.apiserver.load_balancer import running_servers
from core.kubernetes.apiserver.processing.evaluation import BackgroundEvaluation
from core.kubernetes.apiserver.processing.trace import zero_stopwatch
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Context, Delivery, Informers, LoopId, Reconciler
from core.kubernetes.cloud import CloudContext, Machines
from core.kubernetes.controllers import ManagerContext
from core.kubernetes.etcd import Transaction
from core.kubernetes.kubelet import PodWorkers
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.volumes import Volumes
from core.lib.kube.addons import CLOUD
from core.lib.kube.objects import Key
from core.lib.kube.storage import VOLUMES
from core.lib.kubeadm.certificates import shared_files
from core.lib.kubeadm.paths import CA
from core.linux.kernel.clock import SECOND
from core.models import Cluster, Component, Fault, Links, State, api_state, wire_of
from core.models.cluster import REPORT_EVERY
from core.models.store import store
from core.simulator.engine import pacing
from core.simulator.engine.clock import Clock, ManualClock, WallClock
from core.simulator.engine.components import NODE_LOCAL, LoopFactory, Unit, desired_units
from core.simulator.engine.history import checkpoints, retention
from core.simulator.engine.host_calls.registry import serve
from core.simulator.engine.injection import node_pressure, pod_kills
from core.simulator.engine.injection.chaos import ExperimentRunner
from core.simulator.engine.injection.chaos_mesh.controller import ChaosMeshController
from core.simulator.engine.injection.dropped_events import DroppedEvents
from core.simulator.engine.injection.node_drain import Drains
from core.simulator.engine.injection.pod_faults import PodFaults
from core.simulator.engine.injection.traffic import Traffic
from core.simulator.engine.loop.clock_changes import schedule_skip_end
from core.simulator.engine.loop.failures import Failures
from core.simulator.engine.loop.fence import Fence
from core.simulator.engine.loop.outbox import Outbox
from core.simulator.engine.loop.queues import Queues
from core.simulator.engine.loop.raft_ticks import RaftTicker
from core.simulator.engine.loop.restarts import restart_after_lost_lease
from core.simulator.engine.loop.slow_writes import SlowWrites
from core.simulator.engine.loop.transport import InProcess
from core.simulator.engine.loop.units import Units
from core.simulator.engine.nodes.account_files import AccountFiles
from core.simulator.engine.nodes.api_services import ApiServiceChecks
from core.simulator.engine.nodes.audit_log import AuditLog
from core.simulator.engine.nodes.control_plane import ControlPlane
from core.simulator.engine.nodes.control_plane_health import ControlPlaneHealth
from core.simulator.engine.nodes.deleted_volumes import delete_files, delete_missed_files
from core.simulator.engine.nodes.disks import Disks
from core.simulator.engine.nodes.kubelets import Kubelets
from core.simulator.engine.nodes.machines import machines_of
from core.simulator.engine.nodes.network import ClusterNetwork, InformedObjects
from core.simulator.engine.nodes.network_servers import ApiForPods
from core.simulator.engine.nodes.process_batches import ProcessBatches
from core.simulator.engine.nodes.provisioning import config_of, provision_new
from core.simulator.engine.nodes.request_counts import RequestCounts
from core.simulator.engine.nodes.systemd import Systemd
from core.simulator.engine.nodes.upgrades import Upgrades
from core.simulator.engine.nodes.usage_samples import UsageSamples
from core.simulator.engine.nodes.volume_contents import Contents
from core.simulator.engine.nodes.webhook_client import WebhookClient
from core.simulator.engine.notes import Notes
from core.simulator.engine.roles import ROLES, accepts_roles
from core.simulator.engine.streams.manager import Streams
from core.simulator.engine.streams.opening import Opener

RELIST_EVERY = 600.0  # virtual seconds
WORKER_BATCH = 150  # requests in one transaction; inline, the size stays, because it determines names and UIDs
WEBHOOK_BUDGET = 0.1  # wall seconds that processes may run at once for calls of webhooks
WINDOW = 2_000  # changes kept in memory: its informers, which alone read them, look after each batch
WINDOW_BYTES = 8 * 1024 * 1024  # of JSON in them; informers that miss some of a burst of huge objects list anew


class Host:
    """One cluster in this process. `owner` names the process in the fence."""

    roles = ROLES  # a released attribute

    @accepts_roles(2)
    def __init__(self, cluster_id: int, clock: Clock, owner: str) -> None:
        self.cluster_id = cluster_id
        self.clock = clock
        self.cluster = store.cluster(cluster_id)
        self.topology = -1
        self.links = Links()
        self._pod_kills: dict[int, float] = {}
        self.progress: float | None = None  # virtual time to report with the next transaction
        self.fence = Fence(cluster_id, owner, clock.wall())
        kubelets = Kubelets(cluster_id, clock.now)
        self.server = self._create_server(kubelets)
        if isinstance(clock, WallClock):
            self._configure_for_worker()
        self.transport = InProcess(self.server)
        self.informers = Informers(self.transport)
        self.agenda: Agenda[Reconciler] = Agenda(clock.now(self.cluster))
        self.outbox = Outbox(lambda wait: self.slow_writes.adopt(wait))
        self.notes = Notes(lambda: self._wants_detail(self.cluster))
        self.requests = RequestCounts(self.agenda, self._speed, InformedObjects(self.informers))
        self.disks = Disks(cluster_id)
        self.contents = Contents(cluster_id)
        self.volumes = Volumes(self.contents, self.disks, AccountFiles(cluster_id))
        self.api = ApiForPods(self.server, self.fence.check, lambda: self.cluster, clock.wall)
        self.network = self._create_network()
        self.tasks = Tasks(self.volumes, self.network, lambda node, pod: self._wake_kubelet(node, Key(*pod.split("/"))))
        self.batches = ProcessBatches(cluster_id, self.tasks)
        self.usage = UsageSamples(self.tasks, self.network.objects, self._speed)
        opener = Opener(self.tasks, self.server.cache, kubelets, self.network, self.now)
        self.streams = Streams(opener, lambda: self.transport.execute((), self.save), clock.wall)
        self.tasks.kernel.host = partial(serve, self)
        self.control_plane = ControlPlane(self.disks, self.tasks, self.now)
        self.network.api_tasks = self.control_plane.api_tasks
        self.audit_log = AuditLog(cluster_id, self.control_plane)
        self.health = ControlPlaneHealth(cluster_id, self.control_plane, self.agenda)
        upgrades = Upgrades(self.server.cache)
        self.systemd = Systemd(self.disks, self.tasks, self.agenda, self.now, self._follow_again, upgrades)
        self.machines = Machines()
        self.network.servers.is_accepting = self.tasks.kernel.load.is_accepting
        self.network.servers.tasks = self.tasks.kernel.tasks
        self.traffic = Traffic(cluster_id, self.informers, self.tasks.kernel, self.agenda, self.now)
        self.pod_faults = PodFaults(
            cluster_id, self.informers, self.tasks, self.agenda, self.transport.execute, clock.now
        )
        self.api_services = ApiServiceChecks(self.network, self.tasks.kernel, self.agenda, self.now, self.outbox.send)
        self.authority = ClusterAuthority(settings.DATA_DIR, cluster_id, clock.wall)
        self.lapses = DroppedEvents(cluster_id, self.informers, self.notes)
        self.failures = Failures(cluster_id)
        self.experiments = ExperimentRunner(self.server, self.agenda, clock.now)
        self.units = Units(self.agenda, self.failures, self._context)
        self.queues = Queues(self.agenda, self.units, self.notes)
        self.slow_writes: SlowWrites = SlowWrites(self.server, self.agenda, self.units, self.save)
        self.webhooks = self._connect_webhooks()
        self.store_time = RaftTicker(self.agenda, lambda: self.server.catch_up_store(self.save))
        self.refresh()
        self._schedule_upkeep()

    def _create_server(self, kubelets: Kubelets) -> ApiServer:
        return ApiServer(
            self.cluster_id,
            self.clock.now,
            stopwatch=perf_counter_ns if isinstance(self.clock, WallClock) else zero_stopwatch,
            watched=self._wants_detail,
            kubelets=kubelets,
            window=WINDOW,
            window_bytes=WINDOW_BYTES,
        )

    def _create_network(self) -> ClusterNetwork:
        network = ClusterNetwork(self.informers, self.disks, self._kernel_time, self.api.call, self.requests.count)
        network.servers.call_kubelet = lambda node, data: self.api.call_kubelet(node, data, self._kernel_time())
        network.api_costs = lambda: self.api.costs
        network.sources.has_dns_pods = self.cluster.is_kubeadm
        network.sources.without = self.cluster.missing_addons
        return network

    def _configure_for_worker(self) -> None:
        self.server.evaluation = BackgroundEvaluation(self.cluster_id, self.now)
        if not self.cluster.guest:  # the neighbors of a guest wait for its worker
            self.server.batch_max = WORKER_BATCH

    def _connect_webhooks(self) -> WebhookClient:
        """Let the API server call webhooks directly, because this host runs their Pods."""
        self.server.detach = self.slow_writes.adopt
        kernel, budget = self.tasks.kernel, inf if isinstance(self.clock, ManualClock) else WEBHOOK_BUDGET
        client = WebhookClient(self.server, kernel, self.network, self.agenda, self.now, self.save, budget)
        self.server.webhooks, self.api.kernel = client, kernel
        return client

    @property
    def has_webhook_news(self) -> bool:
        """Whether `refresh` has a webhook call to begin or to end."""
        return self.webhooks.has_news

    @property
    def has_undelivered_writes(self) -> bool:
        """Whether a timer or a process has written since the last `refresh`, so that no control loop has seen it."""
        return self.api.has_written or self.server.cache.revision > self.cluster.revision

    @property
    def has_clients(self) -> bool:
        """Whether a stream or a webhook call waits for the processes of containers."""
        return self.streams.are_open or self.webhooks.is_calling

    def _schedule_upkeep(self) -> None:
        """Start the timers and watches that belong to no component."""
        clock = self.clock
        self.agenda.every(RELIST_EVERY, self._relist)
        if not isinstance(clock, ManualClock):
            self.agenda.every(REPORT_EVERY, lambda: None)  # a cluster without any other timer has to report too
        self.informers(VOLUMES).add_event_handler(partial(delete_files, self.volumes, self.tasks, self.now))
        delete_missed_files(self.cluster_id, self.volumes, self.tasks, self.now())
        self.network.late_endpoints.follow(self.agenda, self.now, PROFILES[self.cluster.profile].ingress, self._speed)
        if isinstance(clock, WallClock):
            self.control_plane.on_change = checkpoints.after_changes(self.agenda, self.cluster_id)
        self.drains = Drains(self.informers, self.agenda, self.transport.execute, self.notes.record, self.cluster_id)
        ChaosMeshController(
            self.server, self.informers, self.agenda, self.transport.execute, self.outbox.send, self._follow_again
        )
        self.agenda.at(self.agenda.now, lambda: retention.repair_bootstrap(self.server))
        self.agenda.every(retention.EVERY, self._start_retention)
        retention.schedule_expiry(self.agenda, lambda: retention.expire_events(self.cluster, self.server, self.now()))
        if isinstance(clock, WallClock):  # not in steps, tests and predictions, whose pasts nobody goes back to
            checkpoints.follow(self.agenda, self.server.cache, self.now, checkpoints.stagger(self.cluster_id))

    def _start_retention(self) -> None:
        """With a manual clock, one slice can cover hours, so retention does not wait for its end."""
        if isinstance(self.clock, ManualClock):
            with store.outside_slice():
                self._run_retention()
        else:
            store.after_slice(self._run_retention)

    def _run_retention(self) -> None:
        retention.run_retention(self.cluster, self.server, self.now())

    def now(self) -> float:
        """The cluster's virtual time."""
        return self.clock.now(self.cluster)

    def is_report_due(self, progress: float) -> bool:
        """Whether to report `progress` (`pacing`). Never with a manual clock, which cannot run ahead of its driver."""
        return not isinstance(self.clock, ManualClock) and pacing.is_report_due(self.cluster, progress)

    def refresh(self) -> None:
        """Read the cluster's row; start and stop units as the components table says; catch the informers up."""
        self.cluster = store.cluster(self.cluster_id)
        self.api.has_written = False
        self.tasks.kernel.set_speed(self._speed())
        self.tasks.kernel.is_paused = self.cluster.paused
        self.server.cache.catch_up(self.cluster.revision)
        self.batches.catch_up(self.now(), self.cluster.limits.slice / 2)
        if self.cluster.topology != self.topology:
            self.topology = self.cluster.topology
            self._follow_topology()
            if isinstance(self.clock, WallClock):
                schedule_skip_end(self.agenda, lambda: self.cluster)
        self.audit_log.catch_up(self.server.configuration.of(self.cluster), self.now())
        self.slow_writes.catch_up()
        if self.units:
            self._deliver()
        self.webhooks.catch_up()

    def _deliver(self) -> None:
        """Tell the loops what has changed; and whoever watches, which processes were told."""
        delivery = Delivery(self.units.paused) if self.notes.is_watched() else None
        if self.informers.catch_up(delivery):
            self.traffic.update()
        self.lapses.catch_up(delivery)
        for told in delivery.journal_events() if delivery else ():
            self.notes.record(told)
        if not isinstance(self.clock, ManualClock):  # an inline host also serves watches and views of the past
            self.server.cache.forget(self.informers.revision)

    def has_unsaved(self) -> bool:
        """Whether something waits for a critical section although no reconcile asks for one."""
        written = self.disks.have_changed or self.contents.changed or self.requests.is_due(self.agenda.now)
        waits = any((self.outbox, self.notes.is_urgent, self.lapses, self.failures.changed, self.units.fresh, written))
        waits = waits or self.control_plane.is_due or bool(self.systemd.unsaved or self._pod_kills)
        return waits or bool(self.units.exited) or self.progress is not None

    def has_detail(self) -> bool:
        """Whether journal events for an open dashboard are unsaved. They can wait for the next transaction."""
        return bool(self.notes) or self.queues.have_moved

    def save(self, section: Transaction) -> None:
        """Write what waits, inside a critical section. Raises Fenced, and then nothing is written."""
        self.fence.check()
        if self.progress is not None:
            pacing.report(section.cluster, self.clock.wall(), self.progress)
            self.progress = None
        self.control_plane.save(section, self.topology)
        self.tasks.flush()
        self.usage.save(section, self.agenda.now, is_active=self.disks.have_changed)
        self.disks.save()
        self.contents.save()
        pod_kills.save(self._pod_kills)
        self.audit_log.save()
        self.queues.note()
        self.notes.save(section)
        self.requests.save(section, self.agenda.now)
        if self.lapses:
            self.lapses.save(section)
        if self.failures.changed:
            self.failures.save(section)
        if self.units.fresh:
            self.units.note_starts(self.cluster_id)
        if self.systemd.unsaved:
            self.systemd.save(section)
        while self.units.exited:
            restart_after_lost_lease(section, self.units.exited.pop(0))

    def _follow_again(self) -> None:
        self.api.has_written = True

    def _speed(self) -> float:
        return 0.0 if self.cluster.paused or isinstance(self.clock, ManualClock) else self.cluster.speed

    def _kernel_time(self) -> float:
        return self.tasks.kernel.now / SECOND

    def _wants_detail(self, cluster: Cluster) -> bool:
        return cluster.is_watched(self.clock.wall())

    def _relist(self) -> None:
        """Watching does not guarantee that nothing was missed, so everything is listed and told again now and then: from the
        store, for a cache of the API server may have missed it as well. Who cannot reach it now lists the next time."""
        if not self.transport.reachable:
            return
        self.server.cache.reread()
        self.server.group.clear_caches()
        found = self.informers.relist() + self.lapses.relist()
        for role in ROLES:
            self.notes.record(Relisted(role, self.informers.revision, found))
        self.informers.resync()

    def _follow_topology(self) -> None:
        components = {row.target: row for row in Component.objects.filter(cluster_id=self.cluster_id)}
        self.transport.reachable = api_state({target: row.state for target, row in components.items()}) == State.RUNNING
        self.machines.known = machines_of(components.values())
        self.contents.reread()
        self._power_off(components)
        if self.cluster.is_kubeadm:
            provision_new(self.cluster, self.volumes, self.contents.keys(), self.machines.known, self.now())
        self.disks.follow({row.node: row.pk for row in components.values() if row.kind == "node"})
        self.links = Fault.links(self.cluster_id)
        cut = Fault.cut_wires(self.cluster_id) | {wire_of(node) for node in self.links.unreachable_nodes()}
        rejecting = self._follow_certificate(components)
        self.systemd.follow(self.cluster, components, cut, has_api=self.transport.reachable)
        disconnected = cut | set(map(wire_of, rejecting))
        desired = desired_units(
            components.values(), disconnected, is_kubeadm=self.cluster.is_kubeadm, without=self.cluster.missing_addons
        )
        units = {unit.target: unit for unit in desired}
        self._wake_probers()
        self.network.follow({target: row.state for target, row in components.items()}, cut, self.links)
        self._power_on(components)
        self.control_plane.follow(self.cluster, components)
        if self.cluster.is_kubeadm:
            self.health.follow(components)
        for target in self.lapses.follow(units):
            self.units.let_go(target)
        self.units.follow(units)
        for node, disk in self.disks.items():
            disk.serving = _is_up(components.get(f"runtime/{node}")) and disk.settings.is_connected
        self.streams.check_connections(has_api_server=self.transport.reachable)
        self.store_time.go_on()
        self.experiments.follow()
        if not self._is_api_available():
            self.units.check_leases()
        self._deliver()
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

    def _follow_certificate(self, components: Mapping[str, Component]) -> Collection[str]:
        """Let new clients on the nodes verify the API's certificate. Return the nodes whose kubelets reject it."""
        if not self.cluster.is_kubeadm:
            return ()
        servers = running_servers(self.cluster_id)
        self.network.servers.node_authority = shared_files(config_of(self.cluster))[CA]
        self.network.servers.api_certificate_error = handshake_error(servers, self.now())
        self.systemd.handshake_errors = rejecting_kubelets(servers, components, self.now())
        return self.systemd.handshake_errors

    def _wake_probers(self) -> None:
        """A prober skips its checks while nothing in the Pod changes, so it has to learn of a fault from outside."""
        kernel = self.tasks.kernel
        for pod in list(kernel.pods.values()) if self.links else ():
            if self.links.faults_at(f"pod/{pod.name}"):
                kernel.enter(pod, self.now())
                kernel.wake_lazy(pod)

    def _power_off(self, components: Mapping[str, Component]) -> None:
        """End the processes of the nodes that were stopped, restarted or removed."""
        for node, disk in list(self.tasks.disks.items()):
            row = components.get(f"node/{node}")
            if row is None or row.pk != self.disks.machines.get(node):
                self.tasks.unload(node, self.now())
                self.volumes.forget_machine(disk)
            elif row.state == State.STOPPED or row.starts != disk.boot:
                self.tasks.unload(node, min(row.since, self.now()))

    def _power_on(self, components: Mapping[str, Component]) -> None:
        """Run the processes of every node that has power, whether or not its kubelet runs."""
        for row in components.values():
            if row.kind == "node" and row.state != State.STOPPED and row.node not in self.tasks.disks:
                disk = self.disks[row.node]
                disk.boot = row.starts
                self.tasks.load(disk)

    def _is_api_available(self) -> bool:
        return self.transport.reachable and self.server.passes_etcd_check()

    def _wake_kubelet(self, node: str, pod: Key) -> None:
        workers = self.units.loops.get(LoopId("kubelet", node, PodWorkers.name))
        if isinstance(workers, PodWorkers):
            workers.wake(str(pod))

    def _context(self, unit: Unit, factory: LoopFactory) -> Context:
        """What a loop of `unit` is given."""
        given: Callable[..., Context] = Context
        if unit.kind in NODE_LOCAL:
            disk = self.disks[unit.node]
            disk.boot = unit.boot
            given = partial(
                NodeContext,
                has_cloud=CLOUD not in self.cluster.missing_addons,
                disk=disk,
                volumes=self.volumes,
                tasks=self.tasks,
                in_userspace=unit.in_userspace,
            )
        elif unit.kind == "controller-manager":
            given = partial(ManagerContext, authority=self.authority)
        elif unit.kind == "cloud-controller-manager":
            given = partial(CloudContext, machines=self.machines)
        return given(
            agenda=self.agenda,
            informers=self.lapses.informers_of(unit.target),
            random=unit.random(self.cluster.seed, factory),
            send=self.outbox.send,
            record=self.notes.record,
            is_watched=self.notes.is_watched,
            id=unit.loop_id(factory),
            profile=self.cluster.profile,
            starts=unit.starts,
            is_driven=unit.is_driven,
        )


def _is_up(component: Component | None) -> bool:
    """Whether it runs; what has no row cannot be stopped."""
    return component is None or component.state == State.RUNNING
