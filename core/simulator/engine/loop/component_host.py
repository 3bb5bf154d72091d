"""The layer of `Host` that runs the controllers, the scheduler, the kubelets and kube-proxy."""

from collections.abc import Callable
from functools import partial

from django.conf import settings
from django.utils.module_loading import import_string

from core.journal.events import Relisted
from core.kubernetes.client import Context, LoopId
from core.kubernetes.cloud import CloudContext
from core.kubernetes.controllers import ManagerContext
from core.kubernetes.kubelet import PodWorkers
from core.kubernetes.runtime import NodeContext
from core.lib.kube.addons import CLOUD
from core.lib.kube.objects import Key
from core.simulator.engine.clock import Clock
from core.simulator.engine.components import NODE_LOCAL, LoopFactory, Unit
from core.simulator.engine.injection.dropped_events import DroppedEvents
from core.simulator.engine.loop.failures import Failures
from core.simulator.engine.loop.node_host import NodeHost
from core.simulator.engine.loop.queues import Queues
from core.simulator.engine.loop.slow_writes import SlowWrites
from core.simulator.engine.loop.units import Units


class ComponentHost(NodeHost):
    """Holds the running control loops of a cluster, and gives each loop its informers and other dependencies."""

    def __init__(self, cluster_id: int, clock: Clock, owner: str) -> None:
        super().__init__(cluster_id, clock, owner)
        self.authority = import_string(settings.CLUSTER_AUTHORITY)(settings.DATA_DIR, cluster_id, clock.wall)
        self.lapses = DroppedEvents(cluster_id, self.informers, self.notes)
        self.failures = Failures(cluster_id)
        self.units = Units(self.agenda, self.failures, self._context)
        self.queues = Queues(self.agenda, self.units, self.notes)
        self.slow_writes = SlowWrites(self.server, self.agenda, self.units, self.save)
        self.server.detach = self.slow_writes.adopt

    def relist(self) -> None:
        """Relist and resync all informers, in case a watch has missed an event.

        The API server first reloads its watch cache, which may have missed the same event. If the API server is
        unreachable, this relist is skipped.
        """
        if not self.transport.reachable:
            return
        self.server.cache.reread()
        self.server.group.clear_caches()
        found = self.informers.relist() + self.lapses.relist()
        self.notes.record(Relisted("worker", self.informers.revision, found))
        self.resync()

    def resync(self) -> None:
        """Send every cached object to the event handlers again. The tests observe this, to find missing wake-ups."""
        self.informers.resync()

    def _wake_kubelet(self, node: str, pod: Key) -> None:
        workers = self.units.loops.get(LoopId("kubelet", node, PodWorkers.name))
        if isinstance(workers, PodWorkers):
            workers.wake(str(pod))

    def _context(self, unit: Unit, factory: LoopFactory) -> Context:
        """Build the dependencies of one control loop: its informers, timers, random numbers and event recording."""
        context_class: Callable[..., Context] = Context
        if unit.kind in NODE_LOCAL:
            disk = self.disks[unit.node]
            disk.boot = unit.boot
            context_class = partial(
                NodeContext,
                has_cloud=CLOUD not in self.cluster.missing_addons,
                disk=disk,
                volumes=self.volumes,
                tasks=self.tasks,
                in_userspace=unit.in_userspace,
            )
        elif unit.kind == "controller-manager":
            context_class = partial(
                ManagerContext, authority=self.authority, terminated_pods_max=unit.terminated_pods_max
            )
        elif unit.kind == "cloud-controller-manager":
            context_class = partial(CloudContext, machines=self.machines)
        return context_class(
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
            options=self.cluster.options,
        )
