"""The base class of control loops, which combines an API client, informers, a work queue and `reconcile`.

Reconciliation is level-triggered. Event handlers only enqueue a key. `reconcile(key)` reads the informers, compares the
desired state with the actual state, and writes the difference. For example, if a ReplicaSet specifies 5 Pods and has 3,
it creates 2, whichever event enqueued the key. It returns `DONE` or `again(seconds)`. If it raises an exception, the
key is retried with backoff.

A loop starts in two steps: `start` declares its watches, and `open` begins them, so a handler never runs before all
informers exist. If a handler raises an exception, the guard marks the event's object, and the loop continues. If a timer
does, only its own loop fails, and the engine restarts it. A loop can be rebuilt at any time, so keep in memory only
what you can recompute.

Upstream: controller-runtime `pkg/reconcile` and `pkg/controller`. Ours combines both in one class, and runs
reconciliations as coroutines instead of on worker goroutines.
"""

import random
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum
from math import inf
from typing import Any, ClassVar

from core.journal.events import Compared
from core.journal.events.base import JournalEvent
from core.kubernetes.client.agenda import Agenda
from core.kubernetes.client.calls import Client
from core.kubernetes.client.informer import Handler, Informers
from core.kubernetes.client.loopid import LoopId
from core.kubernetes.client.recorder import Recorder, Send
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.client.workqueue import Queue, WorkQueue
from core.lib.kube import unreadable
from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions
from core.lib.kube.objects import Key, Obj, controller_of
from core.lib.kube.requests import User


@dataclass(slots=True, frozen=True)
class Result:
    """The outcome of a reconciliation. The key is requeued in `after` seconds, unless that is None."""

    after: float | None = None
    note: str = ""  # what was done, for the journal and the diagram


DONE = Result()


def again(after: float, note: str = "") -> Result:
    """Return a result that requeues the key in `after` seconds, like `RequeueAfter` in controller-runtime."""
    return Result(after, note)


@dataclass(slots=True, frozen=True)
class Context:
    """The dependencies that the engine passes to a control loop. Loops on a node get a `runtime.NodeContext`.

    random      a generator that is seeded for this loop
    record      writes a journal event; detailed events are kept only while `is_watched()` is true
    starts      how often the simulated process has started
    is_driven   whether that process was already running, and another worker has only taken it over
    """

    agenda: Agenda[Reconciler]
    informers: Informers
    random: random.Random
    send: Send
    record: Callable[[JournalEvent], None]
    is_watched: Callable[[], bool]
    id: LoopId
    profile: str
    starts: int
    is_driven: bool
    options: ClusterOptions = field(default=NO_OPTIONS, kw_only=True)

    @property
    def node(self) -> str:
        """The node that the loop runs on; '' for the control plane."""
        return self.id.node


class Phase(StrEnum):
    """The lifecycle phase of a control loop: declaring its watches, running or stopped."""

    DECLARING = "declaring"
    RUNNING = "running"
    STOPPED = "stopped"


class Reconciler:
    """The base class of control loops. A subclass sets `name` and `user`, and implements `start` and `reconcile`."""

    name: ClassVar[str]
    """As on the diagram and in the journal: `deployment`, `scheduler`, `heartbeat`. Unique in its component."""
    user: User
    """Its identity at the API server; a class attribute, or set in __init__ by what runs on a node."""
    in_flight_max: ClassVar[int] = 64
    """The maximum number of concurrent reconciliations."""
    request_timeout: ClassVar[float] = inf  # virtual seconds

    def __init__(self, context: Context, queue: Queue | None = None) -> None:
        """Create the loop's API client, Event recorder and work queue. `queue` replaces the default `WorkQueue`."""
        self.context = context
        self.id = context.id
        self.target = context.id.target
        self.phase = Phase.DECLARING
        self.agenda = context.agenda
        self.informers = context.informers
        self.random = context.random
        self.client = Client(self.user)
        self.events = Recorder(self.component, self.user, context.agenda, context.send, context.node)
        self.queue = queue if queue is not None else WorkQueue(context.agenda, self)
        self.found: dict[str, tuple[Compared, ...]] = {}  # by key, until its reconcile has ended
        self._declared: list[Subscribe] = []
        self._subscriptions: list[Callable[[], None]] = []

    @property
    def component(self) -> str:
        """The source component of the loop's Events, by default `<name>-controller`."""
        return f"{self.name}-controller"

    def start(self) -> None:
        """Declare the loop's watches with `self.watch`. The engine calls this once, before any handler runs."""
        raise NotImplementedError

    def open(self) -> None:
        """Begin every watch that `start` declared, in that order; existing objects arrive as ADDED at once."""
        for subscribe in self._declared:
            self._subscriptions.append(subscribe())
        self._declared.clear()
        self.phase = Phase.RUNNING

    def stop(self) -> None:
        """Remove the loop's event handlers, because its component was killed or the loop has failed."""
        self.phase = Phase.STOPPED
        for unsubscribe in self._subscriptions:
            unsubscribe()
        self._subscriptions.clear()

    async def reconcile(self, key: str) -> Result | None:
        """Move the actual state of the object `key` toward its desired state. Returning None means `DONE`."""
        raise NotImplementedError

    def compare(self, key: str, *found: tuple[str, int, int]) -> None:
        """Record (label, actual, desired) counts from a reconciliation, for the controller's panel in the dashboard."""
        if self.context.is_watched():
            self.found[key] = tuple(Compared(*one) for one in found)

    @property
    def now(self) -> float:
        """Virtual time in seconds since the Unix epoch."""
        return self.agenda.now

    def enqueue(self, key: Key | str, cause: int = 0) -> None:
        """Add `key` to the work queue. `cause` is the revision of the change that triggered this."""
        self.queue.add_after(str(key), 0.0, cause)

    def watch(
        self, resource: str, handler: Handler | None = None, *, among: tuple[str, str] | None = None, **indexes: Any
    ) -> Any:
        """Watch `resource`, and return its informer. The default handler enqueues the key of the changed object.

        `among` is an index name and a value. It limits the handler to the objects with that value.
        """
        informer = self.informers(resource, **indexes)
        guarded = self._guarded(handler or self._enqueue_object)
        if among is None:
            self.listen(lambda: informer.add_event_handler(guarded))
        else:
            self.listen(lambda: informer.add_indexed_handler(*among, guarded))
        return informer

    def listen(self, subscribe: Subscribe) -> None:
        """Register an event subscription. It begins when the loop starts running, or immediately if it already runs."""
        if self.phase is Phase.RUNNING:
            self._subscriptions.append(subscribe())
        else:
            self._declared.append(subscribe)

    def enqueue_owner(self, kind: str) -> Callable[[WatchEvent], None]:
        """Return a handler that enqueues a changed object's old and new controlling owner, if its kind is `kind`."""

        def handler(event: WatchEvent) -> None:
            for obj in (event.object, event.old):
                owner = controller_of(obj) if obj else None
                if owner is not None and owner["kind"] == kind:
                    self.enqueue(Key(event.key.namespace, owner["name"]), event.revision)

        return handler

    def _enqueue_object(self, event: WatchEvent) -> None:
        self.enqueue(event.key, event.revision)

    def _guarded(self, handler: Handler) -> Handler:
        """Wrap an event handler so that an exception affects only the event's object."""

        def guarded(event: WatchEvent) -> None:
            if self.phase is Phase.STOPPED:
                return
            if self.informers.delivery is not None:
                self.informers.delivery.record((self.target,), event)
            try:
                handler(event)
            except Exception as error:
                self._handler_failed(error, event.object)

        return guarded

    def _handler_failed(self, error: Exception, obj: Obj) -> None:
        """An exception that passes through the guard fails only this loop. During startup, it propagates."""
        try:
            unreadable.report(error, obj)
        except Exception:
            if self.phase is Phase.DECLARING:
                raise
            self.agenda.crash(self, error)


Subscribe = Callable[[], Callable[[], None]]
"""A function that begins a subscription, and returns the function that cancels it."""


def by_controller_uid(obj: Obj) -> list[str]:
    """Index an object by the UID of its controlling owner."""
    owner = controller_of(obj)
    return [owner["uid"]] if owner else []


def by_namespace(obj: Obj) -> list[str]:
    """Index an object by its namespace, which is empty for a cluster-scoped object."""
    return [obj["metadata"].get("namespace", "")]
