"""Builds the trace of a write: the tree of everything that it caused, from the recorded causes.

Each write of a control loop names the revision that the loop was handling (`Revision.cause`). So do the journal events
for work without a write, such as a scheduling decision or a call of the container runtime. `tree` joins them, without
any I/O. If no dashboard was open, the fine-grained events are missing, and a span has no steps.

A span is one action of one component. It is ready when its cause exists and the component has finished its earlier
actions for that cause. All times are virtual.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from core.journal.events import Decided, RaftMessage, Reconciled, RequestAnswered, RuntimeCalled, WatchDelivered
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry

ACKNOWLEDGED = "MsgAppResp"
READ = (RaftMessage, RequestAnswered, WatchDelivered, Reconciled, Decided, RuntimeCalled)
"""The kinds that are joined."""


class Change(NamedTuple):
    """One revision of an object in etcd, without the object's contents.

    `name` has the form `default/web`. `version` counts the writes since the object was created, and is 0 for a
    deletion. `log_index` and `term` identify the Raft log entry.
    """

    revision: int
    cause: int
    time: float
    actor: str
    resource: str
    name: str
    version: int
    log_index: int
    term: int


@dataclass(frozen=True, slots=True)
class Round:
    """The Raft replication of one write: the leader, the log index, and the followers that acknowledged it in time."""

    leader: str
    index: int
    followers: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Steps:
    """The journal events that show the path of one write. Each is None if it was not recorded.

    work      the reconciliation that sent it
    decision  the scheduler's decision, if the write binds a Pod
    request   its stages in the API server
    round     its replication in etcd
    delivery  its delivery to the watchers
    """

    work: Reconciled | None = None
    decision: Decided | None = None
    request: RequestAnswered | None = None
    round: Round | None = None
    delivery: WatchDelivered | None = None

    def __bool__(self) -> bool:
        return self.request is not None


UNSEEN = Steps()
"""The steps of a write that happened while no dashboard was open."""

Activity = Change | Reconciled | Decided | RuntimeCalled


@dataclass(frozen=True, slots=True)
class Span:
    """One action of one component in the trace of a write, with the actions that it caused.

    id      unique in the tree, and the same each time the trace is read
    what    the change that it made, or its journal event
    since   the virtual time from which it could have started
    begun   when it started
    end     when it ended
    steps   the path of the write, if it is one
    after   the spans that it caused, in order of time
    """

    id: str
    what: Activity
    since: float
    begun: float
    end: float
    steps: Steps = UNSEEN
    after: tuple[Span, ...] = ()

    def every(self) -> Iterator[Span]:
        """Yield this span and all its descendants, depth first, each before the spans that it caused."""
        left = [self]
        while left:
            one = left.pop()
            yield one
            left.extend(reversed(one.after))


def consequences(root: int, changes: Iterable[Change]) -> list[Change]:
    """Return the change at revision `root`, and all changes that it caused, also indirectly. `changes` are oldest first."""
    found, known = [], {root}
    for change in changes:
        if change.revision == root or change.cause in known:
            known.add(change.revision)
            found.append(change)
    return found


def tree(changes: Sequence[Change], entries: Iterable[Entry[Any]]) -> Span:
    """Build the trace of a write, and return its root span.

    `changes` is the result of `consequences`, and `entries` is the journal from the first of them on, oldest first.
    """
    journal = _Journal(changes, entries)
    after: dict[int, list[Span]] = defaultdict(list)
    for span in journal.unwritten({change.revision: change.time for change in changes}):
        after[span.what.cause].append(span)
    for change in reversed(changes):  # a cause is always older than what follows from it
        steps, end, took = journal.steps_of(change)
        children = tuple(_in_sequence(change, after.pop(change.revision, [])))
        span = Span(f"r{change.revision}", change, end - took, end - took, end, steps, children)
        if change is changes[0]:
            return span
        after[change.cause].append(span)
    raise ValueError("there is no change to begin with")


def _in_sequence(cause: Change, spans: list[Span]) -> Iterable[Span]:
    """Yield the spans that one change caused, in order. Each counts as ready only when its actor's previous span has
    ended.
    """
    free: dict[str, float] = {}
    for span in sorted(spans, key=lambda one: (one.begun, _order(one))):
        author = _author(span.what)
        since = min(span.begun, max(free.get(author, cause.time), cause.time))
        free[author] = max(span.end, free.get(author, cause.time))
        yield Span(span.id, span.what, since, span.begun, span.end, span.steps, span.after)


def _order(span: Span) -> tuple[bool, int]:
    """Return the sort key for spans that start at the same time: a runtime call precedes the write that reports it."""
    return isinstance(span.what, Change), int(span.id[1:])


def _author(what: Activity) -> str:
    """Return a key for the actor of an activity, such as a kubelet's Pod worker. An actor does one thing at a time."""
    match what:
        case Change():
            return f"{what.actor} {what.name}"
        case RuntimeCalled():
            return f"system:node:{what.node} {what.key}"
        case Decided():
            return what.pod
    return what.target


class _Journal:
    """An index of journal entries, for finding those that belong to a write."""

    def __init__(self, changes: Sequence[Change], entries: Iterable[Entry[Any]]) -> None:
        of: dict[type[JournalEvent], list[Entry[Any]]] = defaultdict(list)
        for entry in entries:
            of[type(entry.event)].append(entry)
        self.others = of[Reconciled] + of[Decided] + of[RuntimeCalled]
        self.deliveries = {
            revision: entry.event
            for entry in of[WatchDelivered]
            for revision in (entry.event.revision, *entry.event.also)
        }
        self.requests = _by(of[RequestAnswered], lambda event: (event.actor, event.cause) if event.revision else None)
        self.works = _by(of[Reconciled], lambda event: (event.user, event.cause) if event.writes else None)
        self.decisions = _by(of[Decided], lambda event: (event.pod, event.cause))
        self.acknowledged = _acknowledged(changes, of[RaftMessage])

    def steps_of(self, change: Change) -> tuple[Steps, float, float]:
        """Return the journal events of a write, the time at which it was stored, and how long its sender waited."""
        requests = self.requests.get((change.actor, change.cause), [])
        # A request may write more than one thing, and names the newest.
        request = next((one for one in requests if one.event.revision >= change.revision), None)
        if request is None or request.event.resource != change.resource:
            return UNSEEN, change.time, 0.0
        works = self.works.get((change.actor, change.cause), [])
        decisions = self.decisions.get((change.name, change.cause), [])
        acks = {name: leader for seq, name, leader in self.acknowledged.get(change.log_index, ()) if seq < request.seq}
        steps = Steps(
            work=next((one.event for one in works if one.seq > request.seq), None),
            decision=next((one.event for one in reversed(decisions) if one.seq < request.seq), None),
            request=request.event,
            round=Round(next(iter(acks.values())), change.log_index, tuple(sorted(acks))) if acks else None,
            delivery=self.deliveries.get(change.revision),
        )
        return steps, request.time, request.event.waited or 0.0

    def unwritten(self, causes: dict[int, float]) -> Iterable[Span]:
        """Yield a span for each action that the revisions in `causes` triggered and that wrote no object.

        Examples are kube-proxy's rule updates, calls of the container runtime, and failed scheduling attempts.
        """
        for entry in self.others:
            event = entry.event
            if event.cause not in causes or (isinstance(event, Reconciled) and not _needs_span(event)):
                continue
            if isinstance(event, Decided) and event.winner:
                continue
            took = event.took if isinstance(event, RuntimeCalled) else 0.0
            yield Span(f"s{entry.seq}", event, entry.time, entry.time, entry.time + took)


def _needs_span(work: Reconciled) -> bool:
    """Return whether a reconciliation needs its own span, because it wrote no object but failed or ran on a node.

    On a node, it may have changed the proxy rules. In the control plane, it only reports what the loop is waiting for.
    """
    return not work.writes and ("/" in work.target or work.retry_after is not None)


def _by[H: JournalEvent](entries: Iterable[Entry[H]], key: Callable[[H], Any]) -> dict[Any, list[Entry[H]]]:
    found: dict[Any, list[Entry[H]]] = defaultdict(list)
    for entry in entries:
        if (name := key(entry.event)) is not None:
            found[name].append(entry)
    return found


def _acknowledged(
    changes: Sequence[Change], messages: Iterable[Entry[RaftMessage]]
) -> dict[int, list[tuple[int, str, str]]]:
    """Map each Raft log index to its first acknowledgment by each follower: (journal number, follower, leader).

    An acknowledgment covers all earlier indexes. One from an older term does not count, because it was for another
    entry.
    """
    by_index = sorted(changes, key=lambda change: change.log_index)
    indexes = [change.log_index for change in by_index]
    found: dict[int, list[tuple[int, str, str]]] = defaultdict(list)
    has: dict[str, int] = {}
    for seq, _, message in messages:
        if message.type != ACKNOWLEDGED or message.reject or message.lost:
            continue
        first = bisect_right(indexes, has.get(message.from_, 0))
        last = bisect_right(indexes, message.index)
        for change in by_index[first:last]:
            if change.term <= message.term:
                found[change.log_index].append((seq, message.from_, message.to))
        has[message.from_] = max(message.index, has.get(message.from_, 0))
    return found
