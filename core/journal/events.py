"""Everything that can happen in a cluster, a frozen dataclass each: the one place that says what a happening is.

Whoever does something records it: `record(RoleChanged(…))`. The journal keeps it, `sentences.py` tells it to a learner, the
picture shows it. `make docs` writes docs/journal.md and the names the page uses from these classes.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

from core.journal.happening import Happening, each

# -- etcd ---------------------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class RaftMessage(Happening):
    """A member sent a Raft message with so many `entries`, those after `index`; it was `lost` when a cut wire or a stopped
    receiver swallowed it."""

    kind = "raft.message"
    fine = True
    author = "from_"
    type: str
    from_: str
    to: str
    term: int
    index: int = 0
    log_term: int = 0
    entries: int = 0
    commit: int = 0
    reject: bool = False
    lost: bool = False


@dataclass(frozen=True, slots=True)
class RoleChanged(Happening):
    """A member changed its role, or whom it follows."""

    kind = "raft.role"
    author = "member"
    member: str
    role: str
    term: int
    leader: str | None = None


@dataclass(frozen=True, slots=True)
class VoteCast(Happening):
    """A member granted or refused its vote; `pre`: it only said how it would vote."""

    kind = "raft.vote"
    author = "member"
    member: str
    candidate: str
    term: int
    granted: bool
    pre: bool = False


class Waited(NamedTuple):
    """After how many virtual seconds without a leader a member stood for election, or would have."""

    member: str
    seconds: float


@dataclass(frozen=True, slots=True)
class Elected(Happening):
    """A member won an election by the votes of these `voters`, of `total` that have one. `waits` says why it was this one:
    how long it had waited for a leader, then how long those would have that began to wait with it; `silence` is for how many
    virtual seconds they had heard none."""

    kind = "raft.election"
    author = "member"
    member: str
    term: int
    total: int
    voters: tuple[str, ...] = each(str)
    waits: tuple[Waited, ...] = each(Waited._make)
    silence: float = 0.0


@dataclass(frozen=True, slots=True)
class Committed(Happening):
    """A member learned how far the log is committed."""

    kind = "raft.commit"
    fine = True
    author = "member"
    member: str
    commit: int
    term: int


@dataclass(frozen=True, slots=True)
class QuorumChanged(Happening):
    """The group lost or regained its quorum: how many are `alive`, who of them does not count, how many are `needed`."""

    kind = "etcd.quorum"
    has: bool
    alive: int
    needed: int
    but: str = ""


# -- The API server -----------------------------------------------------------------------------------------------------


class Line(NamedTuple):
    """What one stage of a request's way said; `who`: the plugin, rule or user it was said by or about."""

    stage: str
    verdict: str
    who: str = ""
    micros: int = 0


@dataclass(frozen=True, slots=True)
class RequestAnswered(Happening):
    """The API server answered, or lets wait: then it says for what (`waits`) and for how many wall seconds at most
    (`patience`), and the answer names that entry (`of`) and the virtual seconds since (`waited`). A line of `stages` is
    stage, verdict, who said so, µs of CPU; `refused` is the stage that refused, `revision` the newest that was written,
    `cause` the one that the author was handling. What came from outside names the program that sent it, its `client`."""

    kind = "request"
    fine = True
    author = "actor"
    actor: str
    verb: str
    resource: str
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    code: int = 0
    message: str = ""
    stages: tuple[Line, ...] = each(Line._make)
    refused: str = ""
    micros: int = 0
    revision: int = 0
    cause: int = 0
    waits: str | None = None
    patience: float | None = None
    of: int | None = None
    waited: float | None = None
    client: str | None = None


@dataclass(frozen=True, slots=True)
class WatchDelivered(Happening):
    """Watches told these `watchers`, and nobody else, of the change of `resource` that made `revision`; and of earlier ones
    that concern the same, `also`. Of very many processes `on_nodes` only the number is told; `clients` are users who watch
    from outside, as by `kubectl get -w`."""

    kind = "watch"
    fine = True
    kept = frozenset({"also"})
    revision: int
    resource: str
    watchers: tuple[str, ...] = each(str)
    on_nodes: int = 0
    clients: tuple[str, ...] = each(str)
    also: tuple[int, ...] = each(int)


@dataclass(frozen=True, slots=True)
class Relisted(Happening):
    """The processes that `role` drives listed all that they watch anew, as of `revision`: `found` objects were not as they
    had them."""

    kind = "relist"
    author = "role"
    role: str
    revision: int
    found: int


@dataclass(frozen=True, slots=True)
class EventLost(Happening):
    """The watch of `target` lost the change that made `revision`. Its copy of the object is that of revision `known`, or it
    has none (0)."""

    kind = "watch.lost"
    author = "target"
    target: str
    resource: str
    key: str
    revision: int
    known: int


@dataclass(frozen=True, slots=True)
class CopyMended(Happening):
    """`target` knows the object as it is again, of which it had missed a change: `by` a later change, or a list."""

    kind = "watch.mended"
    author = "target"
    target: str
    resource: str
    key: str
    by: str


# -- Components ---------------------------------------------------------------------------------------------------------


class Compared(NamedTuple):
    """What a control loop counted, how many there were, and how many there are to be."""

    what: str
    observed: int
    desired: int


@dataclass(frozen=True, slots=True)
class Reconciled(Happening):
    """A control loop handled a key and did something, found something else than the last time, or failed and tries again
    after some virtual seconds; `cause` is the newest revision that woke it. What it wrote it wrote as `user`; a row of
    `found` is what it counted, how many there were, and how many there are to be."""

    kind = "reconcile"
    fine = True
    author = "target"
    kept = frozenset({"user", "found"})
    target: str
    loop: str
    key: str
    writes: int = 0
    note: str = ""
    cause: int = 0
    retry_after: float | None = None
    user: str = ""
    found: tuple[Compared, ...] = each(Compared._make)


class Depth(NamedTuple):
    """How many keys a control loop's queue has: that wait their turn, that are in hand, that come back later."""

    loop: str
    waiting: int
    working: int
    resting: int


class Standing(NamedTuple):
    """A key in a control loop's queue. One that is resting comes back at `due`, after so many `failures` in a row, or
    because the loop asked for it."""

    loop: str
    place: str
    key: str
    due: float = 0.0
    failures: int = 0


@dataclass(frozen=True, slots=True)
class QueuesStood(Happening):
    """How the queues of a controller manager stood when something of them had changed: their `depths`, those that are empty
    left out, and the first `keys` in each place."""

    kind = "reconcile.queues"
    fine = True
    author = "target"
    untold = True
    target: str
    depths: tuple[Depth, ...] = each(Depth._make)
    keys: tuple[Standing, ...] = each(Standing._make)


@dataclass(frozen=True, slots=True)
class LoopTurned(Happening):
    """A control loop, or a whole role, fails or runs again; `key` is what it failed on."""

    kind = "loop"
    author = "target"
    target: str
    loop: str
    fails: bool
    error: str = ""
    key: str = ""


class Considered(NamedTuple):
    """A node as the scheduler saw it for one pod: its score, if there was anything to compare, and what rules it out."""

    name: str
    total: float | None
    reason: str


@dataclass(frozen=True, slots=True)
class Decided(Happening):
    """The scheduler decided on a pod, which binds nothing yet. A row of `nodes` is name, total score, what rules it out, the
    winner first; `scores` are raw, normalised and weighted, by node and plugin. Among `equals`, so many with the best total,
    it was the winner's turn. Where none fits, `victims` may be evicted from the node `promised`, to make room. `cause`
    is the revision that made it look. It can be made again: it had `heard` of all up to that revision, and those before it
    had left `start` and `turn`."""

    kind = "schedule"
    kept = frozenset({"scores", "cause", "heard", "start", "turn"})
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


@dataclass(frozen=True, slots=True)
class BackedOff(Happening):
    """A pod without a node went into the back-off queue after its `attempts`: it is not tried before `until`, in virtual
    seconds."""

    kind = "schedule.backoff"
    fine = True
    pod: str
    until: float
    attempts: int


@dataclass(frozen=True, slots=True)
class RuntimeCalled(Happening):
    """A container runtime did what a kubelet asked of it, or began: then it `took` so many virtual seconds more. The kubelet
    was handling the pod `key`, because of the revision `cause`."""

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


# -- The world around ---------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Intervened(Happening):
    """Somebody broke or healed something."""

    kind = "fault"
    author = "by"
    verb: str
    target: str
    peer: str = ""
    by: str = ""
    message: str = ""


@dataclass(frozen=True, slots=True)
class ComponentTurned(Happening):
    """A component or a member was started, stopped, paused or resumed."""

    kind = "component"
    author = "target"
    target: str
    state: str


@dataclass(frozen=True, slots=True)
class LeaseLost(Happening):
    """A controller manager or scheduler could not renew its Lease, exited, and was restarted."""

    kind = "lease.lost"
    author = "target"
    target: str


@dataclass(frozen=True, slots=True)
class ProgrammeTurned(Happening):
    """A chaos programme began, or is over."""

    kind = "programme"
    author = "by"
    title: str
    runs: bool
    by: str = ""


@dataclass(frozen=True, slots=True)
class DrainTurned(Happening):
    """A drain of `node` is begun, held up, done or given up (`how`). Held up: these `pods` are not to go yet, and `why`."""

    kind = "drain"
    author = "by"
    node: str
    how: str
    by: str = ""
    pods: tuple[str, ...] = each(str)
    why: str = ""


@dataclass(frozen=True, slots=True)
class AdmissionSwitched(Happening):
    """Somebody switched an admission plugin on or off."""

    kind = "admission"
    author = "by"
    plugin: str
    on: bool
    by: str = ""


@dataclass(frozen=True, slots=True)
class ClockSet(Happening):
    """The clock was paused, resumed or stepped, or its speed was set; or the cluster fell `asleep` for nobody was there, or
    woke. Of a step: what `target` `did`, which objects it `wrote`, and what comes `then`."""

    kind = "clock"
    author = "by"
    paused: bool
    speed: float
    by: str = ""
    stepped: bool = False
    target: str = ""
    did: str = ""
    then: str = ""
    wrote: tuple[str, ...] = each(str)
    asleep: bool | None = None


@dataclass(frozen=True, slots=True)
class Continued(Happening):
    """From here on the cluster goes on anew: it was put back to this moment (`how` is `reset`), parted from the cluster `of`
    (`fork`), or was opened from a file of it (`file`). What lay on the nodes' disks may be older, by so many virtual seconds
    (`disks`; less than 0: it is lost), and then what containers did since is done again."""

    kind = "continued"
    author = "by"
    how: str
    of: str
    by: str = ""
    disks: float = 0.0


@dataclass(frozen=True, slots=True)
class Before(Happening):
    """Rows of a `table` changed: by their names, what they were before, or nothing for those that are new. Nobody is told of
    it: by these notes the past is worked out from the present."""

    kind = "before"
    untold = True
    table: str
    rows: dict[str, dict[str, Any] | None]


@dataclass(frozen=True, slots=True)
class Dropped(Happening):
    """So many happenings of a kind were not journaled, or not told in a batch."""

    kind = "dropped"
    fine = True
    of: str
    count: int


# -- What the objects themselves tell: never journaled, for their revisions have it ---------------------------------------


@dataclass(frozen=True, slots=True)
class Bound(Happening):
    """The binding of a pod to a node was stored."""

    kind = "bound"
    pod: str
    node: str


@dataclass(frozen=True, slots=True)
class Written(Happening):
    """Somebody outside the control plane created, changed or deleted an object."""

    kind = "write"
    author = "actor"
    actor: str
    did: str
    kind_: str
    resource: str
    name: str


@dataclass(frozen=True, slots=True)
class Reported(Happening):
    """A Kubernetes Event about an object was written; `gist` is what it comes to in a few words, nothing when another entry
    tells it."""

    kind = "event"
    author = "actor"
    kept = frozenset({"message"})
    actor: str
    warn: bool
    reason: str
    message: str
    gist: str
    resource: str
    kind_: str
    namespace: str
    name: str


JOURNALED: tuple[type[Happening], ...] = (
    RaftMessage, RoleChanged, VoteCast, Elected, Committed, QuorumChanged,
    RequestAnswered, WatchDelivered, Relisted, EventLost, CopyMended,
    Reconciled, QueuesStood, LoopTurned, LeaseLost, Decided, BackedOff, RuntimeCalled,
    Intervened, ComponentTurned, ProgrammeTurned, DrainTurned, AdmissionSwitched, ClockSet, Continued, Before, Dropped,
)  # fmt: skip
"""In the journal, numbered by it."""

DERIVED: tuple[type[Happening], ...] = (Bound, Written, Reported)
"""Told of changes of objects, numbered by their revisions."""

KINDS = {event.kind: event for event in JOURNALED}

UNTOLD = [event.kind for event in JOURNALED if event.untold]
"""What no page is told of."""
