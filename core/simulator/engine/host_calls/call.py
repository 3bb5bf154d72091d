"""What the handler of a host call learns about its caller, and what it can use."""

from dataclasses import dataclass
from typing import Protocol

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Informers
from core.kubernetes.etcd import Transaction
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.volumes import Volumes
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import HostCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.models import Cluster
from core.models.store import store
from core.simulator import faults
from core.simulator.engine.clock import Clock
from core.simulator.engine.nodes.control_plane import ControlPlane
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.nodes.network_servers import ApiForPods
from core.simulator.engine.nodes.systemd import Systemd
from core.simulator.engine.notes import Notes
from core.simulator.engine.streams.manager import Streams


class Fence(Protocol):
    """Keeps a driver from writing after another has taken over (`core.simulator.engine.loop.fence`)."""

    def check(self) -> None:
        """Call it inside a transaction. Raises Fenced."""


class Engine(Protocol):
    """The parts of `core.simulator.engine.loop.host.Host` that handlers use."""

    cluster: Cluster
    clock: Clock
    server: ApiServer
    informers: Informers
    control_plane: ControlPlane
    api: ApiForPods
    network: ClusterNetwork
    notes: Notes
    systemd: Systemd
    streams: Streams
    tasks: Tasks
    volumes: Volumes

    @property
    def fence(self) -> Fence:
        """The fence of this driver."""

    def save(self, transaction: Transaction) -> None:
        """Write what waits, inside a transaction. Raises Fenced."""


@dataclass(frozen=True, slots=True)
class Call:
    """One host call of `process`."""

    engine: Engine
    task: Task
    process: Process

    @property
    def node(self) -> str:
        """The name of the caller's node."""
        return self.task.pod.node

    @property
    def disk(self) -> Disk:
        """The disk of the caller's node."""
        return self.engine.tasks.disks[self.node]

    @property
    def container(self) -> Container | None:
        """The caller's container, or None for a process of the node itself."""
        return self.disk.containers.get(self.task.id)

    @property
    def files(self) -> FileSystem:
        """The files as the caller sees them, with its permissions."""
        return self.task.files_of(self.process, self.engine.tasks.kernel.now)

    @property
    def is_on_node(self) -> bool:
        """Whether the caller's root directory is the node's, as after `ssh` or `chroot /host`."""
        return self.task.overlay_at(self.process.root).spec.root is not None

    @property
    def is_privileged(self) -> bool:
        """Whether the caller is root on the node. Such a process can write the files that decide what the node runs."""
        return self.is_on_node and self.process.uid == 0 and not self.files.overlay.spec.read_only

    @property
    def now(self) -> float:
        """The virtual time of the call."""
        return self.engine.tasks.kernel.now / SECOND

    def changed(self) -> None:
        """Have the driver read the cluster again. Call this after a transaction of your own."""
        self.engine.api.has_written = True

    def act(self, verb: str, target: str, peer: str = "") -> str:
        """Apply a verb of `core.simulator.faults`, as its button does, and return its message. Raises HostCallError."""
        self.changed()
        try:
            cluster = store.cluster(self.engine.cluster.pk)
            return faults.act(cluster, verb, target, peer, by=f"root@{self.node}", now=self.engine.clock.now).message
        except (faults.NothingToDo, faults.UnknownTarget) as error:
            raise HostCallError(str(error)) from None
