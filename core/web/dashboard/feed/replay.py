"""What happened after a past time, as the batches that an open dashboard received then.

So a replay is played by the same director, and drawn by the same reducer, as what happens now.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, zip_longest
from typing import Any

from core.analysis.readmodel.hidden_components import as_shown, hidden_in, is_visible
from core.analysis.readmodel.secrecy import INTERNALS, redacted
from core.journal.events import RequestsCounted
from core.journal.reading import Entry, RawEntry, after
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import Event, WatchCache
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.past import (
    Then,
    changes_after,
    cluster_then,
    entry_at,
    etcd_then,
    position_at,
    status_then,
)
from core.web.dashboard.feed.batches import Batch, Position, batch
from core.web.dashboard.feed.gap_tracker import GapTracker
from core.web.dashboard.feed.reading import lineage_then, link_of, parts_of
from core.web.dashboard.feed.store import drawn

BATCHES = 25  # in one answer
AHEAD = 4000  # changes, and entries of the journal, that are looked at for them
STEPS = (0.02, 10.0)  # virtual seconds in one batch, the least and the most
GAPS_LAG_MAX = 1.0  # virtual seconds for which a large cluster's gaps may wait for the next batch

Happened = Event | Entry[Any]


def replay(server: ApiServer, time: float, step: float) -> dict[str, Any]:
    """What happened after `time`, in batches of `step` virtual seconds, and `until` when that is all. Raises
    core.simulator.engine.history.past.Forgotten."""
    present = Cluster.objects.get(pk=server.cluster_id)
    now, then = WallClock().now(present), position_at(present, time)
    hidden = hidden_in(present.pk)
    slices, known = _next_slices(server, present, then, now, step)
    sent = slices[:BATCHES]
    until = sent[-1][-1].time if len(slices) > BATCHES else known.time
    return {"until": until, "batches": list(_batches(present, then, sent, hidden, server.cache))}


def batches_between(server: ApiServer, start: float, end: float, step: float) -> Iterator[Batch]:
    """Yield all batches between two virtual times. Raises core.simulator.engine.history.past.Forgotten."""
    present = Cluster.objects.get(pk=server.cluster_id)
    then = position_at(present, start)
    while True:
        slices, reached = _next_slices(server, present, then, end, step)
        yield from _batches(present, then, slices, hidden_in(present.pk), server.cache)
        if (reached.revision, reached.seq) == (then.revision, then.seq):
            return
        then = reached


def _next_slices(
    server: ApiServer, present: Cluster, then: Then, now: float, step: float
) -> tuple[list[list[Happened]], Then]:
    """Return what happened between `then` and `now`, as far as one read reaches, and the position after it."""
    server.cache.catch_up()
    objects = RetainedObjects(server.cache, then.revision)
    objects.follow(changes_after(present, then, AHEAD))
    changes, entries = objects.since(then.revision), after(present.pk, then.seq, AHEAD)
    hidden = hidden_in(present.pk)
    known = min([now, *(found[-1].time for found in (changes, entries) if len(found) == AHEAD)])
    disclosed = (redacted(entry, hidden) for entry in entries if is_visible(entry.event, hidden))
    happened: list[Happened] = [*changes, *disclosed]
    happened = sorted((one for one in happened if one.time <= known), key=lambda one: one.time)
    slices = [list(some) for _, some in groupby(happened, key=lambda one: int((one.time - then.time) / step))]
    revision = max((change.revision for change in changes if change.time <= known), default=then.revision)
    seq = max((entry.seq for entry in entries if entry.time <= known), default=then.seq)
    return slices, Then(known, revision, seq)


def _batches(
    present: Cluster, then: Then, slices: Sequence[Sequence[Happened]], hidden: Mapping[str, str], cache: WatchCache
) -> Iterator[Batch]:
    """One of each slice, with what of the status is another then."""
    row = cluster_then(present, then)
    lineage = lineage_then(row)
    status = parts_of(as_shown(status_then(present, then), hidden))
    objects = RetainedObjects(cache, then.revision)
    tracker = GapTracker(objects, is_past=True)
    gaps = None  # the first batch has them, because the page may have others
    for happened, following in zip_longest(slices, slices[1:]):
        entries = [one for one in happened if isinstance(one, Entry)]
        changes = [one for one in happened if not isinstance(one, Entry)]
        lineage.follow(map(link_of, changes))
        revision = changes[-1].revision if changes else then.revision
        seq = entries[-1].seq if entries else then.seq
        then = Then(happened[-1].time, revision, seq)
        at = Position(revision, seq)
        made = batch(changes, list(map(RawEntry.of, entries)), at, lineage, cache.registry) | {"now": then.time}
        before = status
        if any(not (entry.event.fine or isinstance(entry.event, RequestsCounted)) for entry in entries):
            # The undo records of a transaction can follow its last event, and would take the change back.
            then = then._replace(seq=max(then.seq, entry_at(present, then.time)))
            status = parts_of(as_shown(status_then(present, then), hidden))
        elif changes and INTERNALS not in hidden:  # nothing happened to anybody: the members' logs grew
            status = status | {"etcd": drawn(etcd_then(present, then))}
        changed = {part: value for part, value in status.items() if value != before[part]}
        objects.follow_events(changes)
        row.journal_seq = then.seq
        is_followed_soon = following is not None and following[-1].time - then.time < GAPS_LAG_MAX
        pace = then.time if is_followed_soon else None
        if (found := tracker.read(row, then.time, status, hidden, pace)) != gaps:
            gaps = changed["gaps"] = found
        if changed:
            made |= {"status": changed, "status_at": [then.revision, then.seq]}
        yield made
