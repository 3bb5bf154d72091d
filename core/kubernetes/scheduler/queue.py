"""The scheduling queue, which holds pending Pods and decides which one the scheduler tries next.

    gated ──gate gone──► active ──get──► a cycle ──no node──► unschedulable ──event──► backoff ──due──► active
                            ▲                └──binding failed──► backoff                  └─already due─►─┘

- *active*: ready, by priority, then by age (the QueueSort plugin's key).
- *backoff*: waiting out 1 s, doubling to 10 s with each attempt of the Pod that failed.
- *unschedulable*: no node fits; waiting for an event that may help (`events.py`), and for at most five minutes.
- *gated*: `spec.schedulingGates` not empty; not tried at all.

Upstream: `pkg/scheduler/backend/queue`. Ours implements the client's `Queue`, so the engine treats it like any work
queue. It does not track events for in-flight Pods, because nothing else runs during a scheduling cycle.
"""

import heapq
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from core.kubernetes.client import Agenda
from core.kubernetes.scheduler.events import ClusterEvent, Interest
from core.kubernetes.scheduler.framework import Status
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube import unreadable
from core.lib.kube.backoff import backoff

BACKOFF_BASE = 1.0  # seconds: podInitialBackoffSeconds
BACKOFF_MAX = 10.0  # podMaxBackoffSeconds
UNSCHEDULABLE_MAX = 300.0  # podMaxInUnschedulablePodsDuration


class SubQueue(StrEnum):
    """The part of the scheduling queue that holds a Pod."""

    ACTIVE = "active"
    BACKOFF = "backoff"
    UNSCHEDULABLE = "unschedulable"
    GATED = "gated"
    IN_FLIGHT = "in flight"


@dataclass(slots=True)
class QueuedPod:
    """A pending Pod with its queue state. `since` is when it was first enqueued, and a retry does not reset it."""

    info: PodInfo
    since: float
    cause: int
    where: SubQueue = SubQueue.ACTIVE
    attempts: int = 0
    retry_at: float = 0.0  # end of its backoff
    rejected_by: frozenset[str] = frozenset()
    ticket: int = 0  # of its newest entry in the heap or the agenda; older ones are void


@dataclass(slots=True)
class SchedulingQueue:
    """The priority queue of the pending Pods of the scheduler `owner`.

    `sort_key` and `gate` run the QueueSort and PreEnqueue plugins, and `interests` has each plugin's registered events.
    `on_rest` is called with each Pod that enters backoff, and the time at which the backoff ends.
    """

    agenda: Agenda[Any]
    owner: Any
    sort_key: Callable[[PodInfo, float], tuple[float, ...]]
    gate: Callable[[PodInfo], Status | None]
    interests: dict[str, tuple[Interest, ...]]
    on_rest: Callable[[QueuedPod, float], object] = lambda queued, until: None
    pods: dict[str, QueuedPod] = field(default_factory=dict)
    _active: list[tuple[tuple[float, ...], int, str]] = field(default_factory=list)
    _unschedulable: dict[str, QueuedPod] = field(default_factory=dict)
    _processing: set[str] = field(default_factory=set)
    _ready: int = 0
    _tickets: int = 0

    # The `Queue` interface, which the engine calls.

    def get(self) -> tuple[str, int] | None:
        """Pop the first active Pod, and return its key and the revision that enqueued it, or None if there is none."""
        while self._active:
            _, ticket, key = heapq.heappop(self._active)
            queued = self.pods.get(key)
            if queued is None or queued.ticket != ticket:
                continue
            self._leave(queued)
            self._processing.add(key)
            queued.where = SubQueue.IN_FLIGHT
            queued.attempts += 1
            return key, queued.cause
        return None

    def done(self, key: str) -> None:
        """Mark a Pod's scheduling attempt as finished, and requeue the Pod if it was activated in the meantime."""
        self._processing.discard(key)
        queued = self.pods.get(key)
        if queued is not None and queued.where is SubQueue.ACTIVE and not queued.ticket:
            self._push(queued)  # it became active again while its last cycle was still writing

    def forget(self, key: str) -> None:
        """Do nothing. Unlike in a work queue, a Pod's backoff is not reset until it leaves the queue."""

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        """Move a queued Pod to the backoff queue for `delay` seconds."""
        queued = self.pods.get(key)
        if queued is not None:
            self._move_to_backoff(queued, delay)

    def add_rate_limited(self, key: str, cause: int = 0) -> float:
        """Move an in-flight Pod to the backoff queue after an error. Return the delay, or 0 if it is not in flight."""
        queued = self.pods.get(key)
        if queued is None or queued.where is not SubQueue.IN_FLIGHT:
            return 0.0
        return self.back_off(queued)

    def has_ready(self) -> bool:
        """Return whether the active queue contains a Pod."""
        return self._ready > 0

    def __len__(self) -> int:
        return self._ready

    # The methods that the scheduler calls.

    def add(self, info: PodInfo, cause: int) -> None:
        """Add a new pending Pod to the active queue, unless a PreEnqueue plugin gates it."""
        queued = self.pods[info.key] = QueuedPod(info, self.agenda.now, cause)
        self._admit(queued)

    def update(self, info: PodInfo, event: ClusterEvent, cause: int) -> None:
        """Update a queued Pod, and requeue it if the change may have made it schedulable."""
        queued = self.pods[info.key]
        queued.info, queued.cause = info, cause
        match queued.where:
            case SubQueue.ACTIVE:
                self._activate(queued)  # its priority may have changed, and with it its place
            case SubQueue.GATED:
                self._admit(queued)
            case SubQueue.UNSCHEDULABLE if event.action and self._should_requeue(queued, event):
                self._requeue(queued)

    def remove(self, key: str) -> None:
        """Remove a Pod that was bound or deleted from the queue."""
        queued = self.pods.pop(key, None)
        if queued is not None:
            self._leave(queued)

    def back_off(self, queued: QueuedPod) -> float:
        """Move a Pod to the backoff queue, and return the delay in seconds."""
        delay = self._backoff(queued)
        queued.retry_at = self.agenda.now + delay
        self._move_to_backoff(queued, delay)
        return delay

    def add_unschedulable(self, queued: QueuedPod, rejected_by: frozenset[str]) -> None:
        """Keep a Pod as unschedulable until an event that matters to a plugin in `rejected_by`, or for five minutes."""
        self._leave(queued)
        queued.where, queued.rejected_by = SubQueue.UNSCHEDULABLE, rejected_by
        queued.retry_at = self.agenda.now + self._backoff(queued)
        self._unschedulable[queued.info.key] = queued
        self._at(queued, self.agenda.now + UNSCHEDULABLE_MAX, SubQueue.UNSCHEDULABLE)

    def move(self, event: ClusterEvent) -> list[str]:
        """Move the unschedulable Pods that `event` may help to the active or backoff queue, and return their keys."""
        if not self._unschedulable:
            return []
        helped = [queued for queued in self._unschedulable.values() if self._should_requeue(queued, event)]
        for queued in helped:
            self._requeue(queued)
        return [queued.info.key for queued in helped]

    # Moves between the subqueues.

    def _should_requeue(self, queued: QueuedPod, event: ClusterEvent) -> bool:
        if not queued.rejected_by:
            return True  # no plugin rejected it, so any event may help
        try:
            return any(
                interest.concerns(queued.info, event)
                for plugin in queued.rejected_by
                for interest in self.interests.get(plugin, ())
            )
        except Exception as error:
            unreadable.raise_unless_guarded(error)
            return True  # the next cycle finds the object at fault

    def _admit(self, queued: QueuedPod) -> None:
        if self.gate(queued.info) is not None:
            self._leave(queued)
            queued.where = SubQueue.GATED
        else:
            self._activate(queued)

    def _requeue(self, queued: QueuedPod) -> None:
        delay = queued.retry_at - self.agenda.now
        if delay > 0:
            self._move_to_backoff(queued, delay)
        else:
            self._activate(queued)

    def _activate(self, queued: QueuedPod) -> None:
        self._leave(queued)
        queued.where = SubQueue.ACTIVE
        if queued.info.key not in self._processing:
            self._push(queued)

    def _push(self, queued: QueuedPod) -> None:
        self._ready += 1
        queued.ticket = self._ticket()
        heapq.heappush(self._active, (self.sort_key(queued.info, queued.since), queued.ticket, queued.info.key))
        self.agenda.mark_ready(self.owner)

    def _move_to_backoff(self, queued: QueuedPod, delay: float) -> None:
        self._leave(queued)
        queued.where = SubQueue.BACKOFF
        self._at(queued, self.agenda.now + delay, SubQueue.BACKOFF)
        self.on_rest(queued, self.agenda.now + delay)

    def _leave(self, queued: QueuedPod) -> None:
        """Remove a Pod from its current subqueue, and invalidate its heap entry and its timer."""
        if queued.where is SubQueue.ACTIVE and queued.ticket:
            self._ready -= 1
        self._unschedulable.pop(queued.info.key, None)
        queued.ticket = 0

    def _at(self, queued: QueuedPod, due: float, where: SubQueue) -> None:
        ticket = queued.ticket = self._ticket()

        def fire() -> None:
            if queued.ticket == ticket and queued.where is where and self.pods.get(queued.info.key) is queued:
                self._activate(queued)

        self.agenda.at(due, fire, self.owner)

    def _backoff(self, queued: QueuedPod) -> float:
        return backoff(BACKOFF_BASE, BACKOFF_MAX, queued.attempts)

    def _ticket(self) -> int:
        self._tickets += 1
        return self._tickets
