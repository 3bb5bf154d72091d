"""The first layer of `Host`: a cluster's row and clock, its API server, and the clients of that server."""

from abc import ABC, abstractmethod
from time import perf_counter_ns

from core.kubernetes.apiserver.processing.evaluation import BackgroundEvaluation
from core.kubernetes.apiserver.processing.trace import zero_stopwatch
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Informers, Reconciler
from core.kubernetes.etcd import Transaction
from core.models import Cluster
from core.models.store import store
from core.simulator.engine.clock import Clock, ManualClock, WallClock
from core.simulator.engine.loop.fence import Fence
from core.simulator.engine.loop.outbox import Outbox
from core.simulator.engine.loop.transport import InProcess
from core.simulator.engine.loop.unreadable_events import UnreadableEvents
from core.simulator.engine.nodes.kubelets import Kubelets
from core.simulator.engine.notes import Notes

WORKER_BATCH = 150  # requests in one transaction; inline, the size stays, because it determines names and UIDs
WINDOW = 2_000  # changes in the watch cache; only the informers read them, after each batch
WINDOW_BYTES = 8 * 1024 * 1024  # of JSON in them; informers that miss some of a burst of huge objects relist


class ApiHost(ABC):
    """Claims a cluster for the process `owner`, and holds its API server, shared informers and timers."""

    def __init__(self, cluster_id: int, clock: Clock, owner: str) -> None:
        self.cluster_id = cluster_id
        self.clock = clock
        self.cluster = store.cluster(cluster_id)
        self.fence = Fence(cluster_id, owner, clock.wall())
        self._kubelets = Kubelets(cluster_id, clock.now)
        self.server = self._create_server()
        if isinstance(clock, WallClock):
            self._configure_for_worker()
        self.transport = InProcess(self.server)
        self.informers = Informers(self.transport)
        self.agenda: Agenda[Reconciler] = Agenda(clock.now(self.cluster))
        self.outbox = Outbox(lambda wait: self.server.detach(wait))
        self.unreadable_events = UnreadableEvents(self.agenda, self.outbox.send)
        self.notes = Notes(lambda: self._wants_detail(self.cluster))

    @abstractmethod
    def save(self, transaction: Transaction) -> None:
        """Write the host's unsaved state in `transaction`. Raises Fenced if another process has claimed the cluster."""

    def now(self) -> float:
        """Return the cluster's virtual time, in seconds since the Unix epoch."""
        return self.clock.now(self.cluster)

    def hide_earlier_logs(self) -> None:
        """Make the API server return only what containers log from now on. The check of a drill does this in a copy."""
        self._kubelets.logs_begin = self.now()

    def _create_server(self) -> ApiServer:
        return ApiServer(
            self.cluster_id,
            self.clock.now,
            stopwatch=perf_counter_ns if isinstance(self.clock, WallClock) else zero_stopwatch,
            watched=self._wants_detail,
            kubelets=self._kubelets,
            window=WINDOW,
            window_bytes=WINDOW_BYTES,
        )

    def _configure_for_worker(self) -> None:
        self.server.evaluation = BackgroundEvaluation(self.cluster_id, self.now)
        if not self.cluster.guest:  # the neighbors of a guest wait for its worker
            self.server.batch_max = WORKER_BATCH

    def _speed(self) -> float:
        return 0.0 if self.cluster.paused or isinstance(self.clock, ManualClock) else self.cluster.speed

    def _wants_detail(self, cluster: Cluster) -> bool:
        return cluster.is_watched(self.clock.wall())

    def _is_api_available(self) -> bool:
        return self.transport.reachable and self.server.passes_etcd_check()
