"""A node's local disk and kernel: shelves of records (`records.py`) that survive the death of any process.

The engine fills a disk before the node's components start, and writes what changed in the same transaction as the API
requests that go with it. Sandboxes and containers are found by the pod they belong to without a look at those of others.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol, TypeVar

from core.kubernetes.runtime.built.registry import EMPTY_REGISTRY, Registry
from core.kubernetes.runtime.machine import counts_of
from core.kubernetes.runtime.records import Container, LogChunk, Note, Sandbox, Starvation, StoredImage
from core.kubernetes.runtime.systemd.records import DEFAULT_SETTINGS, Settings
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.wellknown import NODE_RESOLV_CONF


class Record(Protocol):
    """Anything that can lie on a shelf."""

    @property
    def key(self) -> str:
        """Its own among those of its kind."""


class OfPod(Record, Protocol):
    """A record that belongs to a pod."""

    @property
    def pod(self) -> str:
        """`namespace/name`."""


P = TypeVar("P", bound=OfPod)
N = TypeVar("N", bound=Note)
LOGS = "logs"
Changes = dict[tuple[str, str], Any]
"""(shelf, key) → the record that was put, or None for one that was deleted."""


class Shelf[R: Record]:
    """The records of one kind, in the order in which they came."""

    __slots__ = ("changed", "name", "records")

    def __init__(self, name: str, changed: Changes) -> None:
        self.name = name
        self.changed = changed
        self.records: dict[str, R] = {}

    def __iter__(self) -> Iterator[R]:
        return iter(list(self.records.values()))

    def __len__(self) -> int:
        return len(self.records)

    def fill(self, records: Iterable[R]) -> None:
        """Take in what was saved before."""
        self.records.update((record.key, record) for record in records)

    def get(self, key: str) -> R | None:
        """The record of this key, if there is one."""
        return self.records.get(key)

    def put(self, record: R) -> R:
        """Lay a record down, in the place of the one with its key; answers it."""
        self.records[record.key] = self.changed[self.name, record.key] = record
        return record

    def delete(self, record: R) -> None:
        """Take a record away; it may be gone already."""
        if self.records.pop(record.key, None) is not None:
            self.changed[self.name, record.key] = None


class PodShelf(Shelf[P]):
    """Records that belong to pods."""

    __slots__ = ("_keys",)

    def __init__(self, name: str, changed: Changes) -> None:
        super().__init__(name, changed)
        self._keys: dict[str, list[str]] = {}  # by pod, the oldest first

    def fill(self, records: Iterable[P]) -> None:
        """Take in what was saved before."""
        for record in records:
            self._file(record)
            self.records[record.key] = record

    def of_pod(self, pod: str) -> list[P]:
        """The records of the pod `namespace/name`, the oldest first."""
        return [self.records[key] for key in self._keys.get(pod, ())]

    def put(self, record: P) -> P:
        """Lay a record down, in the place of the one with its key; answers it."""
        self._file(record)
        return super().put(record)

    def delete(self, record: P) -> None:
        """Take a record away; it may be gone already."""
        if record.key in self.records:
            keys = self._keys[record.pod]
            keys.remove(record.key)
            if not keys:
                del self._keys[record.pod]
        super().delete(record)

    def _file(self, record: P) -> None:
        if record.key not in self.records:
            self._keys.setdefault(record.pod, []).append(record.key)


@dataclass(slots=True)
class Disk:
    """What one node keeps. `boot` counts the node's boots: a process recorded under another boot is dead.

    serving   whether the container runtime's daemon runs; while it does not, containers go on but nobody can be told to
              start or stop one
    has_cni   whether the runtime has a CNI configuration, as the kubelet last saw
    resolv_conf  the text of the file in the kubelet's `resolvConf`, as it last saw; None if the file is missing
    changed   what was put or deleted since it was saved last
    read_log_chunks   returns a container's saved chunks by key; logs are not kept in memory
    read_component_log   returns the lines that a control plane container's work has logged since a time, with their times
    registry  has the cluster's built images, and the files of their layers
    options   returns the cluster's optional settings
    filter_log   returns what the reader of this disk may see of a log's text
    """

    node: str
    boot: int = 1
    serving: bool = True
    has_cni: bool = True
    resolv_conf: str | None = NODE_RESOLV_CONF
    changed: Changes = field(default_factory=dict)
    read_log_chunks: Callable[[str], dict[str, LogChunk]] = lambda container_id: {}
    read_component_log: Callable[[Container, float], list[tuple[float, str]]] = lambda container, since: []
    registry: Registry = EMPTY_REGISTRY
    options: Callable[[], ClusterOptions] = ClusterOptions
    filter_log: Callable[[Container, str], str] = lambda container, text: text
    sandboxes: PodShelf[Sandbox] = field(init=False)
    containers: PodShelf[Container] = field(init=False)
    images: Shelf[StoredImage] = field(init=False)
    notes: Shelf[Note] = field(init=False)

    def __post_init__(self) -> None:
        self.sandboxes = PodShelf("sandboxes", self.changed)
        self.containers = PodShelf("containers", self.changed)
        self.images = Shelf("images", self.changed)
        self.notes = Shelf("notes", self.changed)

    def note(self, kind: type[N]) -> N | None:
        """What the kernel or a daemon keeps of this kind."""
        found = self.notes.get(kind.key)
        return found if isinstance(found, kind) else None

    @property
    def settings(self) -> Settings:
        """What the kubelet and containerd started with."""
        return self.note(Settings) or DEFAULT_SETTINGS

    @property
    def starvation(self) -> Starvation:
        """The exhaustion that the kubelet last observed."""
        return self.note(Starvation) or Starvation({})

    @property
    def capacity(self) -> Mapping[str, int]:
        """The machine's capacity in millicores and bytes."""
        return counts_of(self.node, self.settings.size)

    def put_log_chunk(self, key: str, chunk: LogChunk | None) -> None:
        """Store a chunk of a log, or delete it."""
        self.changed[LOGS, key] = chunk

    def log_chunks(self, container_id: str) -> dict[str, LogChunk]:
        """Return a container's chunks by key, including those that are not saved yet."""
        prefix = LogChunk.key_of(container_id, "")
        unsaved = {
            key: chunk for (shelf, key), chunk in self.changed.items() if shelf == LOGS and key.startswith(prefix)
        }
        return {
            key: chunk for key, chunk in (self.read_log_chunks(container_id) | unsaved).items() if chunk is not None
        }

    def take_changes(self) -> Changes:
        """What was put (a record) or deleted (None) since the last call."""
        taken = dict(self.changed)
        self.changed.clear()
        return taken
