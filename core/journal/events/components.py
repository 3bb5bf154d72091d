"""Journal events of the controllers, the scheduler and the container runtime."""

from dataclasses import dataclass
from typing import Any, NamedTuple

from core.journal.events.base import JournalEvent, each


class Compared(NamedTuple):
    """Something that a control loop counts, with its observed and desired number."""

    what: str
    observed: int
    desired: int


@dataclass(frozen=True, slots=True)
class Reconciled(JournalEvent):
    """A control loop reconciled a key, and it wrote something, observed a change, or failed and retries in
    `retry_after` virtual seconds. `cause` is the newest revision that triggered it, and `user` the identity that it
    wrote with. Each row of `found` holds what it counted, the observed number and the desired number. `requeued` is
    true if the loop had already handled `cause` for this key, so that a timer or the loop itself started this one."""

    kind = "reconcile"
    fine = True
    author = "target"
    kept = frozenset({"user", "found", "requeued"})
    target: str
    loop: str
    key: str
    writes: int = 0
    note: str = ""
    cause: int = 0
    retry_after: float | None = None
    user: str = ""
    found: tuple[Compared, ...] = each(Compared._make)
    requeued: bool | None = None


class Depth(NamedTuple):
    """The number of keys in a work queue that are waiting, being processed, and delayed."""

    loop: str
    waiting: int
    working: int
    resting: int


class QueuedKey(NamedTuple):
    """A key in a work queue. A delayed key returns at `due`, either after `failures` consecutive failures or because
    the loop requeued it."""

    loop: str
    place: str
    key: str
    due: float = 0.0
    failures: int = 0


@dataclass(frozen=True, slots=True)
class QueuesChanged(JournalEvent):
    """The work queues of a controller manager changed. `depths` has the lengths of the queues that are not empty, and
    `keys` the first keys in each state."""

    kind = "reconcile.queues"
    fine = True
    author = "target"
    server_only = True
    target: str
    depths: tuple[Depth, ...] = each(Depth._make)
    keys: tuple[QueuedKey, ...] = each(QueuedKey._make)


@dataclass(frozen=True, slots=True)
class LoopChanged(JournalEvent):
    """A control loop failed (`fails`) or recovered. `key` is the object that it failed on. If the worker cannot run
    the cluster at all, the entry has no `loop`, and its `target` is `worker`.
    """

    kind = "loop"
    author = "target"
    target: str
    loop: str
    fails: bool
    error: str = ""
    key: str = ""


class Considered(NamedTuple):
    """A node in one scheduling cycle: its total score, if nodes were scored, and the reason why it was filtered out."""

    name: str
    total: float | None
    reason: str


@dataclass(frozen=True, slots=True)
class Decided(JournalEvent):
    """The scheduler made a decision for a Pod; the binding follows separately. Each row of `nodes` holds a name, a
    total score and the reason why the node was filtered out, with the winner first. `scores` has the raw, normalized
    and weighted scores by node and plugin. `equals` is the number of nodes tied for the best score, which win in turn.
    If no node fits, the scheduler may preempt `victims` on the nominated node `promised`. `cause` is the revision that
    triggered the attempt. To replay the decision, `heard` gives the last revision that the scheduler had seen, and
    `start` and `turn` its rotation counters. `is_placed` is set if the `placement` of a link chose the node."""

    kind = "schedule"
    kept = frozenset({"scores", "cause", "heard", "start", "turn", "is_placed"})
    pod: str
    winner: str = ""
    message: str = ""
    nodes: tuple[Considered, ...] = each(Considered._make)
    scores: dict[str, dict[str, Any]] | None = None
    equals: int = 0
    promised: str = ""
    victims: tuple[str, ...] = each(str)
    cause: int = 0
    heard: int = 0
    start: int = 0
    turn: int = 0
    is_placed: bool | None = None


@dataclass(frozen=True, slots=True)
class BackedOff(JournalEvent):
    """An unscheduled Pod entered the back-off queue after `attempts` attempts. The scheduler does not retry it before
    the virtual time `until`."""

    kind = "schedule.backoff"
    fine = True
    pod: str
    until: float
    attempts: int


@dataclass(frozen=True, slots=True)
class RuntimeCalled(JournalEvent):
    """A container runtime handled a call from the kubelet. A call that does not finish at once gives its duration in
    virtual seconds (`took`). The kubelet was syncing the Pod `key` because of the revision `cause`."""

    kind = "runtime"
    fine = True
    author = "node"
    kept = frozenset({"key", "cause", "took"})
    node: str
    call: str
    subject: str
    detail: str = ""
    key: str = ""
    cause: int = 0
    took: float = 0.0
