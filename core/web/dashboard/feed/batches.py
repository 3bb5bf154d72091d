"""What happened between two positions, as one batch for the browser. Pure, but for what it is handed.

A position is (revision of the store, number of the journal entry): both are in the database, so a browser may resume at
any process, also after a restart of the server.
"""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from core.journal.events import RequestsCounted
from core.journal.reading import RawEntry
from core.journal.traffic import edges_of, is_troubled
from core.kubernetes.apiserver.store.watchcache import Event
from core.lib.kube.numbers import is_number
from core.lib.kube.registry import BUILT_IN, Registry
from core.web.dashboard.feed.compact import COMPACT, compact
from core.web.dashboard.feed.custom import is_custom
from core.web.dashboard.feed.lineage import Lineage
from core.web.dashboard.feed.story import story_of
from core.web.dashboard.feed.telling import entry_fields, journal_of
from core.web.dashboard.feed.timeline import counts
from core.web.dashboard.feed.traffic import on_wire
from core.web.dashboard.feed.versions import Versions

Batch = dict[str, Any]


class Detail(NamedTuple):
    """How much one batch holds.

    states   changes of objects; of more, only the newest state of each object
    fine     journal events of each fine kind
    events   Kubernetes Events
    """

    states: int
    fine: int
    events: int


FULL = Detail(states=100, fine=60, events=40)  # more than a small rollout has
BRIEF = Detail(states=10, fine=12, events=12)  # for an overloaded process: still all of one write and its effects


class Position(NamedTuple):
    """How far somebody has read: the store's revision, and the number of the journal's entry."""

    revision: int
    seq: int

    @classmethod
    def parse(cls, text: str) -> Position | None:
        """`1279.88` as the browser sends it back; None when it is not one."""
        revision, _, seq = text.partition(".")
        return cls(int(revision), int(seq)) if is_number(revision) and is_number(seq) else None


def batch(
    changes: Sequence[Event],
    entries: Sequence[RawEntry],
    at: Position,
    lineage: Lineage,
    registry: Registry = BUILT_IN,
    detail: Detail = FULL,
) -> Batch:
    """The batch that brings a browser to `at`; `lineage` has followed the changes already.

    objects  [resource, key, compact state or null when it is gone, who wrote it, its revision], as in `states`
    journal  what happened: the journal's entries, then what the changes themselves tell
    counts   changes by virtual second, without heartbeats, for the time bar
    traffic  the entries that count requests, which the event log does not show
    troubled whether some of those requests are slow or failing, which makes the incident report stale
    """
    versions = Versions()
    traffic = [entry.typed() for entry in entries if entry.kind is RequestsCounted]
    journal = journal_of((entry for entry in entries if entry.kind is not RequestsCounted), lineage, detail.fine)
    journal += (entry_fields(entry, lineage) for entry in story_of(changes, versions, registry, detail.events))
    made: Batch = {
        "t": "batch",
        "at": list(at),
        "objects": states(changes, versions, detail.states),
        "journal": journal,
    }
    if counted := counts(changes):
        made["counts"] = counted
    if traffic:
        made["traffic"] = list(map(on_wire, traffic))
    if any(is_troubled(edge) for entry in traffic for edge in edges_of(entry.event)):
        made["troubled"] = True
    return made


def states(changes: Iterable[Event], versions: Versions, most: int) -> list[list[Any]]:
    """Return each state that an object took. Of more than `most` changes, only the newest of each object is built."""
    drawn = [change for change in changes if change.resource in COMPACT or is_custom(change.resource)]
    if len(drawn) > most:
        newest = {(change.resource, change.key): change for change in drawn}
        drawn = [change for change in drawn if newest[change.resource, change.key] is change]
    found: list[list[Any]] = []
    for change in drawn:
        is_gone = change.type == "DELETED"
        state = None if is_gone else compact(change.resource, versions[change.now])
        if is_gone or state is not None:
            found.append([change.resource, str(change.key), state, change.actor, change.revision])
    return found
