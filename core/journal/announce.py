"""Telling whoever listens that a cluster moved on.

An announcement is a hint and may be lost: everybody derives what is new from the database. The process's own listeners
are called right after the commit; the engine registers a publisher that wakes the roles and publishes on Redis, and
passes on (`heard`) what other processes published.
"""

import threading
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple, Protocol

from core.lib.kube.resources import resource_of_key
from core.models import Cluster
from core.models.store import store


class Announcement(NamedTuple):
    """Cluster `cluster_id` is at `revision` and journal entry `seq`; these resources changed, and maybe the topology. It may
    be `asleep`."""

    cluster_id: int
    revision: int
    seq: int
    resources: frozenset[str]
    topology: bool = False
    asleep: bool = False

    @property
    def is_deletion(self) -> bool:
        """Whether the cluster is gone: nothing that is there is at revision 0."""
        return self.topology and self.revision == 0

    @property
    def is_idle(self) -> bool:
        """Whether nobody needs anything of the cluster in memory: it is gone, or sleeps."""
        return self.is_deletion or self.asleep


class Change(Protocol):
    """A change of the store."""

    @property
    def key(self) -> str:
        """`/registry/pods/default/web`"""


class CommittedTransaction(Protocol):
    """What a critical section leaves behind; `core.kubernetes.etcd.Transaction` is one."""

    cluster: Cluster

    @property
    def changes(self) -> Sequence[Change]:
        """In the order they were written; none when the section only told something."""


Listener = Callable[[Announcement], None]
_listeners: dict[int | None, tuple[Listener, ...]] = {}  # by cluster ID; None: of all clusters
_subscribing = threading.RLock()
_publishers: list[Listener] = []


def on_announcement(listener: Listener, cluster_id: int | None = None) -> Callable[[], None]:
    """Call `listener` when a cluster moved on, by this process or another; the returned function takes it away again.

    It is called from any thread, must return at once and must not raise. With `cluster_id`, it hears only of that cluster.
    """

    def unsubscribe() -> None:
        with _subscribing:
            others = list(_listeners.pop(cluster_id))
            others.remove(listener)
            if others:
                _listeners[cluster_id] = tuple(others)

    with _subscribing:
        _listeners[cluster_id] = (*_listeners.get(cluster_id, ()), listener)
    return unsubscribe


def on_commit(publisher: Listener) -> Callable[[], None]:
    """Call `publisher` after each commit of this process only: to wake others."""
    _publishers.append(publisher)
    return lambda: _publishers.remove(publisher)


def announce(section: CommittedTransaction, *, topology: bool = False, also: frozenset[str] = frozenset()) -> None:
    """This process committed a section: tell the others, then everybody here. `topology`: members, components, wires or the
    clock changed. `also` counts as changed, besides the resources."""
    cluster = section.cluster
    touched = frozenset(resource_of_key(change.key).name for change in section.changes) | also
    is_asleep = cluster.asleep is not None
    announcement = Announcement(cluster.pk, cluster.revision, cluster.journal_seq, touched, topology, is_asleep)
    store.on_commit(partial(_publish, announcement))


def announce_creation(cluster: Cluster) -> None:
    """The cluster was created. Its first writes were announced before other processes could see it."""
    _publish(Announcement(cluster.pk, cluster.revision, cluster.journal_seq, frozenset(), topology=True))


def announce_end(cluster_id: int) -> None:
    """The cluster was deleted."""
    _publish(Announcement(cluster_id, 0, 0, frozenset(), topology=True))


def _publish(announcement: Announcement) -> None:
    for publisher in tuple(_publishers):
        publisher(announcement)
    notify_listeners(announcement)


def notify_listeners(announcement: Announcement) -> None:
    """Somebody committed, maybe another process: tell everybody here."""
    with _subscribing:
        listeners = _listeners.get(None, ()) + _listeners.get(announcement.cluster_id, ())
    for listener in listeners:
        listener(announcement)


# Released names.
Section = CommittedTransaction


def heard(said: Announcement) -> None:
    """Call `notify_listeners`. This is its released name and signature."""
    notify_listeners(said)
