"""What a write caused, as a tree: from the revisions and the journal, by the causes that these name, and never by guess.

A control loop that writes names the revision it was handling (`Revision.cause`); so does the journal of what a loop did
without writing: a decision, a call of a runtime, a node's rules. `tree` joins these rows: pure, whoever reads them. Of what
nobody looked at there are only the revisions; then a span has no steps.

A span is one deed of one component. It could begin when what caused it was there and its author was done with what it had
done before for the same reason; then it waited, and then it took some time. All of it is virtual.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, TypeVar

from core.journal.events import Decided, RaftMessage, Reconciled, RequestAnswered, RuntimeCalled, WatchDelivered
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry

ACKNOWLEDGED = "MsgAppResp"
READ = (RaftMessage, RequestAnswered, WatchDelivered, Reconciled, Decided, RuntimeCalled)
"""The kinds that are joined."""

H = TypeVar("H", bound=JournalEvent)


class Change(NamedTuple):
    """A row of the store's history, without the object. `name` is `default/web`; `version` counts the changes since the
    object was created, 0 is a deletion; `log_index` and `term` name its entry in etcd's log."""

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
    """How a change was stored: the `leader` had entry `index` of the log, and these followers acknowledged it in time."""

    leader: str
    index: int
    followers: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Steps:
    """How a write went, as far as somebody looked.

    work      the reconcile that it was part of
    decision  what was decided before it, for a pod that was bound
    request   its way through the API server
    round     its way into etcd
    told      whom watches told of it
    """

    work: Reconciled | None = None
    decision: Decided | None = None
    request: RequestAnswered | None = None
    round: Round | None = None
    told: WatchDelivered | None = None

    def __bool__(self) -> bool:
        return self.request is not None


UNSEEN = Steps()
"""Of a write that nobody looked at."""

Activity = Change | Reconciled | Decided | RuntimeCalled


@dataclass(frozen=True, slots=True)
class Span:
    """
    id      its own in the tree, and the same each time it is read
    what    the change that it made, or what the journal tells of it
    since   from when on it could begin
    begun   when it began
    end     when it was done
    steps   of a write
    after   what it caused, in the order of time
    """

    id: str
    what: Activity
    since: float
    begun: float
    end: float
    steps: Steps = UNSEEN
    after: tuple["Span", ...] = ()

    def every(self) -> Iterator["Span"]:
        """It, and all that it caused, each before what follows from it."""
        left = [self]
        while left:
            one = left.pop()
            yield one
            left.extend(reversed(one.after))


def consequences(root: int, changes: Iterable[Change]) -> list[Change]:
    """The change that made revision `root`, and all that follow from it. `changes` are in order, and begin with it."""
    found, known = [], {root}
    for change in changes:
        if change.revision == root or change.cause in known:
            known.add(change.revision)
            found.append(change)
    return found


def tree(changes: Sequence[Change], entries: Iterable[Entry[Any]]) -> Span:
    """`changes` as `consequences` gives them; `entries` of the journal, from the first of them on, in order."""
    journal = _Journal(changes, entries)
    after: dict[int, list[Span]] = defaultdict(list)
    for span in journal.unwritten({change.revision: change.time for change in changes}):
        after[span.what.cause].append(span)
    for change in reversed(changes):  # a cause is always older than what follows from it
        steps, end, took = journal.steps_of(change)
        mine = tuple(_in_line(change, after.pop(change.revision, [])))
        span = Span(f"r{change.revision}", change, end - took, end - took, end, steps, mine)
        if change is changes[0]:
            return span
        after[change.cause].append(span)
    raise ValueError("there is no change to begin with")


def _in_line(cause: Change, spans: list[Span]) -> Iterable[Span]:
    """What one change caused, in order: who has several things to do for it does one after the other."""
    free: dict[str, float] = {}
    for span in sorted(spans, key=lambda one: (one.begun, _order(one))):
        author = _author(span.what)
        since = min(span.begun, max(free.get(author, cause.time), cause.time))
        free[author] = max(span.end, free.get(author, cause.time))
        yield Span(span.id, span.what, since, span.begun, span.end, span.steps, span.after)


def _order(span: Span) -> tuple[bool, int]:
    """At the same moment a runtime is called before it is told what came of it."""
    return isinstance(span.what, Change), int(span.id[1:])


def _author(what: Activity) -> str:
    """Who can do one thing at a time: on a node the pod's own worker."""
    match what:
        case Change():
            return f"{what.actor} {what.name}"
        case RuntimeCalled():
            return f"system:node:{what.node} {what.key}"
        case Decided():
            return what.pod
    return what.target


class _Journal:
    """The entries, by what joins them to changes."""

    def __init__(self, changes: Sequence[Change], entries: Iterable[Entry[Any]]) -> None:
        of: dict[type[JournalEvent], list[Entry[Any]]] = defaultdict(list)
        for entry in entries:
            of[type(entry.event)].append(entry)
        self.others = of[Reconciled] + of[Decided] + of[RuntimeCalled]
        self.told = {
            revision: entry.event
            for entry in of[WatchDelivered]
            for revision in (entry.event.revision, *entry.event.also)
        }
        self.requests = _by(of[RequestAnswered], lambda event: (event.actor, event.cause) if event.revision else None)
        self.works = _by(of[Reconciled], lambda event: (event.user, event.cause) if event.writes else None)
        self.decisions = _by(of[Decided], lambda event: (event.pod, event.cause))
        self.acknowledged = _acknowledged(changes, of[RaftMessage])

    def steps_of(self, change: Change) -> tuple[Steps, float, float]:
        """How it went, when it was stored, and how long its author waited for that."""
        asked = self.requests.get((change.actor, change.cause), [])
        # A request may write more than one thing, and names the newest.
        request = next((one for one in asked if one.event.revision >= change.revision), None)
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
            told=self.told.get(change.revision),
        )
        return steps, request.time, request.event.waited or 0.0

    def unwritten(self, causes: dict[int, float]) -> Iterable[Span]:
        """What was done for one of the `causes` without writing an object: a node's rules, calls of its runtime, a
        search for a node that found none."""
        for entry in self.others:
            event = entry.event
            if event.cause not in causes or (isinstance(event, Reconciled) and not _is_deed(event)):
                continue
            if isinstance(event, Decided) and event.winner:
                continue
            took = event.took if isinstance(event, RuntimeCalled) else 0.0
            yield Span(f"s{entry.seq}", event, entry.time, entry.time, entry.time + took)


def _is_deed(work: Reconciled) -> bool:
    """Whether a reconcile did something that no change tells of. In the control plane a note without a write says what
    it waits for; on a node it may be that rules were written there."""
    return not work.writes and ("/" in work.target or work.retry_after is not None)


def _by(entries: Iterable[Entry[H]], key: Callable[[H], Any]) -> dict[Any, list[Entry[H]]]:
    found: dict[Any, list[Entry[H]]] = defaultdict(list)
    for entry in entries:
        if (name := key(entry.event)) is not None:
            found[name].append(entry)
    return found


def _acknowledged(
    changes: Sequence[Change], messages: Iterable[Entry[RaftMessage]]
) -> dict[int, list[tuple[int, str, str]]]:
    """By index of the log: who first acknowledged to have it, to which leader, and the number of that entry of the journal.

    Who acknowledges an index has all before it. An older term's word is of no worth: the entry was another one then.
    """
    by_index = sorted(changes, key=lambda change: change.log_index)
    indexes = [change.log_index for change in by_index]
    found: dict[int, list[tuple[int, str, str]]] = defaultdict(list)
    has: dict[str, int] = {}
    for seq, _, said in messages:
        if said.type != ACKNOWLEDGED or said.reject or said.lost:
            continue
        first = bisect_right(indexes, has.get(said.from_, 0))
        last = bisect_right(indexes, said.index)
        for change in by_index[first:last]:
            if change.term <= said.term:
                found[change.log_index].append((seq, said.from_, said.to))
        has[said.from_] = max(said.index, has.get(said.from_, 0))
    return found
