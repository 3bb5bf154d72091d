"""Finds the writes that only a periodic resync has caused. `resync_plugin.py` fails a test that has one.

On a cluster without faults, a watch event or a timer must start all work. Work that waits for the resync reveals a
missing wake-up. The detector only observes, so a cluster behaves as it does in production. It does nothing until a
host's first resync.
"""

from collections.abc import Coroutine, Generator, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from types import coroutine
from typing import Any
from unittest.mock import patch

from core.journal.events import Intervened
from core.journal.reading import newest
from core.kubernetes.client import Call, LoopId, Reconciler, Result, WorkQueue
from core.kubernetes.scheduler.queue import SchedulingQueue, SubQueue
from core.lib.kube.errors import Expired
from core.lib.kube.requests import Request
from core.models import Component, Fault, State
from core.simulator.engine.loop.component_host import ComponentHost
from core.simulator.engine.loop.drive import describe

LONGEST_PERIOD = 90.0
"""A timer that is due within these seconds owns its key's work, and a resync only does that work early.

This exempts the loops that poll by design. The slowest is the kubelet, whose sync period is 60 to 90 seconds. A
later timer, such as a Job's deadline, is no substitute for a wake-up.
"""


@dataclass(frozen=True)
class MissingWakeUp:
    """A write that only a resync has caused."""

    loop: LoopId
    key: str
    write: str

    def __str__(self) -> str:
        return f"{self.loop} needed a resync to reconcile {self.key!r}, and then sent: {self.write}"


_found: list[MissingWakeUp] = []


def take_missing_wake_ups() -> list[MissingWakeUp]:
    """Return the findings since the last call. They no longer fail the test."""
    found = _found.copy()
    _found.clear()
    return found


class LoopObserver:
    """Tracks which keys of a control loop only a resync has enqueued, and reports the writes for those keys."""

    def __init__(self, host: ComponentHost, loop: Reconciler) -> None:
        self.host = host
        self.loop = loop
        self.resynced: set[str] = set()
        self._reconcile = loop.reconcile
        loop.reconcile = self.reconcile

    def before_resync(self) -> None:
        raise NotImplementedError

    def after_resync(self) -> None:
        raise NotImplementedError

    def counts(self, request: Request) -> bool:
        return not request.is_read

    def reconcile(self, key: str) -> Coroutine[Any, Any, Result | None]:
        reconciliation = self._reconcile(key)
        return self._observe(key, reconciliation) if key in self.resynced else reconciliation

    @coroutine
    def _observe(self, key: str, reconciliation: Coroutine[Call, Any, Any]) -> Generator[Call, Any, Result | None]:
        """Pass the reconciliation's requests and responses through, and check each batch of requests."""
        responses = None
        try:
            while True:
                call = reconciliation.send(responses)
                revision = self.host.server.cache.revision
                responses = yield call
                self._check(key, call, revision)
        except StopIteration as stop:
            return stop.value
        finally:
            self.resynced.discard(key)
            reconciliation.close()

    def _check(self, key: str, call: Call, revision: int) -> None:
        if key not in self.resynced:
            return
        writes = [request for request in call.requests if self.counts(request) and self._has_changed(request, revision)]
        if writes and not has_had_fault(self.host.cluster_id):
            _found.append(MissingWakeUp(self.loop.id, key, ", ".join(map(describe, writes))))

    def _has_changed(self, request: Request, revision: int) -> bool:
        """Return whether a write has changed its object after `revision`. A refused or empty write has not."""
        try:
            events = self.host.server.cache.since(revision)
        except Expired:
            return False
        return any(
            (event.actor, event.resource) == (request.user.name, request.resource)
            and request.namespace in ("", event.key.namespace)
            and request.name in ("", event.key.name)
            for event in events
        )


class WorkQueueObserver(LoopObserver):
    """Observes a loop whose event handlers add keys to a `WorkQueue`."""

    def __init__(self, host: ComponentHost, loop: Reconciler) -> None:
        super().__init__(host, loop)
        self._pending: set[str] | None = None  # during a resync: the keys that would be reconciled without it
        self._add_after = loop.queue.add_after
        loop.queue.add_after = self.add_after

    def before_resync(self) -> None:
        queue = self.loop.queue.snapshot(most=1_000_000)
        soon = self.loop.now + LONGEST_PERIOD
        timed = [delayed.key for delayed in queue.resting if delayed.failures or delayed.due <= soon]
        self._pending = {*queue.waiting, *queue.working, *timed}

    def after_resync(self) -> None:
        self._pending = None

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        is_by_resync_alone = self._pending is not None and key not in self._pending
        if is_by_resync_alone and delay <= LONGEST_PERIOD:
            self.resynced.add(key)
        elif self._pending is None:
            self.resynced.discard(key)
        self._add_after(key, delay, cause)


class SchedulerObserver(LoopObserver):
    """Observes the scheduler, in which a resync can retry the unschedulable Pods."""

    def before_resync(self) -> None:
        self._unschedulable = self._keys_in(SubQueue.UNSCHEDULABLE)

    def after_resync(self) -> None:
        self.resynced |= self._unschedulable & self._keys_in(SubQueue.ACTIVE)

    def counts(self, request: Request) -> bool:
        """As in Kubernetes, the message of an unschedulable Pod may be outdated until the next attempt."""
        return super().counts(request) and request.subresource != "status"

    def _keys_in(self, where: SubQueue) -> set[str]:
        return {key for key, queued in self.loop.queue.pods.items() if queued.where is where}


OBSERVERS = {WorkQueue: WorkQueueObserver, SchedulingQueue: SchedulerObserver}


def observer_of(host: ComponentHost, loop: Reconciler) -> LoopObserver:
    if "resync_observer" not in vars(loop):
        loop.resync_observer = OBSERVERS[type(loop.queue)](host, loop)
    return loop.resync_observer


def has_had_fault(cluster_id: int) -> bool:
    """The rows are for a copy of a cluster, which can lack the journal."""
    faults = Fault.objects.filter(cluster_id=cluster_id)
    broken = Component.objects.filter(cluster_id=cluster_id).exclude(state=State.RUNNING)
    return bool(newest(cluster_id, [Intervened], 1)) or faults.exists() or broken.exists()


@contextmanager
def observing_resyncs() -> Iterator[None]:
    """Collect the missing wake-ups of every `Host` in this process."""
    resync = ComponentHost.resync

    def observed_resync(host: ComponentHost) -> None:
        observers = [observer_of(host, loop) for loop in host.units.loops.values()]
        for observer in observers:
            observer.before_resync()
        resync(host)
        for observer in observers:
            observer.after_resync()

    with patch.object(ComponentHost, "resync", observed_resync):
        yield
