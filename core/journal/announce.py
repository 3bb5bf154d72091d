"""Notifies listeners in this process and in others that a cluster has committed a change.

An announcement is a hint and can be lost, so listeners read the changes from the database. Those in this process are
called right after the commit. `core.simulator.processes` registers a publisher that wakes the worker and publishes on
Redis, and passes the announcements of other processes to `notify_listeners`.
"""

import threading
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple, Protocol

from core.lib.kube.resources import resource_of_key
from core.models import Cluster
from core.models.store import store


class Announcement(NamedTuple):
    """A notification that a cluster has reached `revision` and journal entry `seq`, with changes to `resources`.

    `topology` is whether etcd members, components, faults or the clock changed, and `asleep` whether the cluster is
    suspended.
    """

    cluster_id: int
    revision: int
    seq: int
    resources: frozenset[str]
    topology: bool = False
    asleep: bool = False

    @property
    def is_deletion(self) -> bool:
        """Whether this announces the deletion of the cluster. No existing cluster is at revision 0."""
        return self.topology and self.revision == 0

    @property
    def is_idle(self) -> bool:
        """Whether the cluster was deleted or suspended, so that a process can drop its caches of it."""
        return self.is_deletion or self.asleep


class Change(Protocol):
    """A committed write to one etcd key."""

    @property
    def key(self) -> str:
        """The etcd key that was written, such as `/registry/pods/default/web`."""


class CommittedTransaction(Protocol):
    """The parts of an etcd `Transaction` that `announce` reads: the cluster's row and the committed writes."""

    cluster: Cluster

    @property
    def changes(self) -> Sequence[Change]:
        """The transaction's writes to etcd, in order. Empty if it only recorded journal events."""


Listener = Callable[[Announcement], None]
_listeners: dict[int | None, tuple[Listener, ...]] = {}  # by cluster ID; None: of all clusters
_subscribing = threading.RLock()
_publishers: list[Listener] = []


def on_announcement(listener: Listener, cluster_id: int | None = None) -> Callable[[], None]:
    """Call `listener` after each commit of any process, and return a function that unsubscribes it.

    Any thread can call it, so it must return at once and must not raise. `cluster_id` limits it to one cluster.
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
    """Call `publisher` after each commit of this process, to notify the others. Return a function that unsubscribes it."""
    _publishers.append(publisher)
    return lambda: _publishers.remove(publisher)


def announce(section: CommittedTransaction, *, topology: bool = False, also: frozenset[str] = frozenset()) -> None:
    """Notify the other processes, and then this one's listeners, of the transaction `section` once it is committed.

    Set `topology` if etcd members, components, links or the clock changed. `also` adds to the names of changed
    resources.
    """
    cluster = section.cluster
    touched = frozenset(resource_of_key(change.key).name for change in section.changes) | also
    is_asleep = cluster.asleep is not None
    announcement = Announcement(cluster.pk, cluster.revision, cluster.journal_seq, touched, topology, is_asleep)
    store.on_commit(partial(_publish, announcement))


def announce_creation(cluster: Cluster) -> None:
    """Notify all processes of a new cluster. Its first writes were announced before they could see it."""
    _publish(Announcement(cluster.pk, cluster.revision, cluster.journal_seq, frozenset(), topology=True))


def announce_end(cluster_id: int) -> None:
    """Notify all processes that a cluster was deleted."""
    _publish(Announcement(cluster_id, 0, 0, frozenset(), topology=True))


def _publish(announcement: Announcement) -> None:
    for publisher in tuple(_publishers):
        publisher(announcement)
    notify_listeners(announcement)


def notify_listeners(announcement: Announcement) -> None:
    """Pass the announcement of a commit, from any process, to the listeners in this process."""
    with _subscribing:
        listeners = _listeners.get(None, ()) + _listeners.get(announcement.cluster_id, ())
    for listener in listeners:
        listener(announcement)
