"""What a question sees: one cluster at one time. The read model's `ClusterView` is one, of the present or of the past."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Protocol, TypeVar

from core.journal.events.base import JournalEvent
from core.journal.traffic import RecentTraffic
from core.kubernetes.runtime import Disk
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry

Told = TypeVar("Told", bound=JournalEvent)
Event = TypeVar("Event", covariant=True)


class Objects(Protocol):
    """The cluster's objects, shared: read only."""

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """One, if it is there."""

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """All of a resource, or those of one namespace."""


class Past(Protocol[Event]):
    """Something that happened `age` seconds ago, and its number in the journal."""

    @property
    def seq(self) -> int:
        """Of the entry."""

    @property
    def age(self) -> float:
        """Seconds."""

    @property
    def event(self) -> Event:
        """What it was."""


class Journal(Protocol):
    """Where it is written what happened."""

    def __call__(self, *kinds: type[Told], most: int, **fields: Any) -> Sequence[Past[Told]]:
        """The newest happenings of these kinds with these values in their fields, newest first."""


class Part(Protocol):
    """A process or a machine, named as a fault names it."""

    @property
    def target(self) -> str:
        """`kubelet/worker-1`."""

    @property
    def kind(self) -> str:
        """`kubelet`."""

    @property
    def node(self) -> str:
        """Empty for the control plane."""

    @property
    def state(self) -> str:
        """One of `core.models.State`."""

    @property
    def age(self) -> float:
        """For how many seconds it has been in that state."""

    @property
    def runs(self) -> bool:
        """Whether it is neither stopped nor paused."""


class Version(Protocol):
    """One stored version of an object."""

    @property
    def obj(self) -> Obj | None:
        """The object, or None for its deletion."""

    @property
    def actor(self) -> str:
        """The user that wrote it."""

    @property
    def age(self) -> float:
        """Seconds since the write."""


class View(Protocol):
    """All that questions are answered from."""

    @property
    def now(self) -> float:
        """The cluster's own time."""

    @property
    def status(self) -> Mapping[str, Any]:
        """Clock, etcd, components, faults and failures, as `core.simulator.engine.lifecycle.status` tells them."""

    @property
    def objects(self) -> Objects:
        """What the API server knows."""

    @property
    def registry(self) -> Registry:
        """The built-in and custom resources."""

    @property
    def journal(self) -> Journal:
        """What happened besides."""

    @property
    def disk(self) -> Callable[[str], Disk]:
        """What a node has, of which the API server knows nothing."""

    @property
    def is_past(self) -> bool:
        """Whether this is a view of the past, which has no node disks."""

    @property
    def parts(self) -> Mapping[str, Part]:
        """Every process and machine, by its target."""

    @property
    def cuts(self) -> Mapping[frozenset[str], float]:
        """The ends of each cut wire, and for how many seconds it has been cut."""

    @property
    def recent_traffic(self) -> RecentTraffic:
        """The requests of the last seconds."""

    def versions(self, resource: str, namespace: str, name: str) -> Sequence[Version]:
        """Return the recent versions of an object, newest first."""

    def age(self, stamp: str | None) -> float | None:
        """Return the seconds since an API timestamp."""
