"""Selects the reconciliation that a page shows: that of a step, or one in the trace of a write."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN, CLOSED, EXPLANATIONS
from core.journal.actors import SENT_FROM_OUTSIDE
from core.journal.events import ClockSet
from core.journal.reading import Entry, newest
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import place_of
from core.lib.kube.resources import CHATTER
from core.lib.language import tr, translate_noted
from core.models import Cluster, Revision
from core.simulator.engine.history.past import Forgotten, Then, position_at
from core.simulator.engine.lifecycle.servers import server_of
from core.web.dashboard.feed.snapshot import snapshot_at
from core.web.dashboard.inspect.follow.facts import changes_from, trace
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.reconciliations.document import describe
from core.web.dashboard.reconciliations.facts import Reconciliation, reconciliation_of, reconciliations_in

LATEST = "latest"
"""The subject that stands for the newest write of a user."""

Shown = dict[str, Any]
"""A `Description` as JSON, with its position. `static/js/reconciliations/types.js` has the fields."""


def of_step(view: ClusterView, step: Entry[ClockSet]) -> Shown:
    """Describe a step of the clock. Raises NothingThere."""
    _check_is_open(view)
    one = reconciliation_of(view, step)
    revision = step.event.revisions[-1] if step.event.revisions else None
    is_newest = revision in (None, view.cluster.revision)
    then = view if is_newest else _with_objects(view, RetainedObjects(server_of(view.cluster.pk).cache, revision or 0))
    description = describe(then, one)
    if not one.changes and not view.is_shared:  # the request was rejected, changed nothing, or waits for etcd
        description = replace(description, wrote=replace(description.wrote, detail=translate_noted(step.event.did)))
    return asdict(description)


def of_newest_step(view: ClusterView) -> Shown | None:
    """Describe the step that the clock has stopped after, if there is one that can be shown."""
    for entry in newest(view.cluster.pk, [ClockSet], 1, until=view.cluster.journal_seq):
        if entry.event.stepped:
            with suppress(NothingThere):
                return of_step(view, entry) | {"next": translate_noted(entry.event.then)}
    return None


def trace_of(view: ClusterView, subject: str) -> list[Reconciliation]:
    """Return a write and the reconciliations that it caused. `subject` is that of *Follow*. Raises NothingThere."""
    _check_is_open(view)
    changes = changes_from(view, _latest_write(view) if subject == LATEST else subject)
    return reconciliations_in(trace(view, changes))


def index_of(chain: Sequence[Reconciliation], span: str) -> int:
    """Return the place of the reconciliation that has the span with this ID, or 0."""
    return next((index for index, one in enumerate(chain) if span in one.spans), 0)


def in_trace(view: ClusterView, chain: Sequence[Reconciliation], index: int, *, has_snapshot: bool) -> Shown:
    """Describe one reconciliation of a trace, and optionally the cluster right after it. Raises Forgotten."""
    index = max(0, min(index, len(chain) - 1))
    present = Cluster.read(view.cluster.pk)
    then = _position_of(view, present, chain, index)
    objects = _objects_after(present, chain, index)
    shown = asdict(describe(_with_objects(view, objects), chain[index]))
    shown |= {"write": chain[0].changes[0].revision, "index": index, "count": len(chain)}
    shown |= {"at": chain[index].time - present.started, "spans": chain[index].spans}
    if not has_snapshot or then is None:
        return shown
    snapshot = snapshot_at(present, then._replace(revision=objects.revision), objects)
    snapshot = {**snapshot, "journal": [], "traffic": []}
    return shown | {"snapshot": view.secret_filter.feed_message(snapshot) if view.secret_filter else snapshot}


def _position_of(view: ClusterView, present: Cluster, chain: Sequence[Reconciliation], index: int) -> Then | None:
    """Return None if the journal of that time is gone, but its revisions are not. Raises Forgotten."""
    try:
        return position_at(present, chain[index].time)
    except Forgotten:
        is_compacted = chain[0].changes[0].revision <= present.forgotten
        if is_compacted or view.hidden:  # the set-up of an exercise has no journal
            raise
        return None


def _check_is_open(view: ClusterView) -> None:
    if EXPLANATIONS in view.hidden:
        raise NothingThere(translate_noted(CLOSED))


def _latest_write(view: ClusterView) -> str:
    if view.hidden:  # the newest write could be the exercise's fault
        raise NothingThere(tr(CAUSE_HIDDEN))
    rows = Revision.objects.filter(SENT_FROM_OUTSIDE, cluster=view.cluster, revision__lte=view.cluster.revision)
    latest = rows.exclude(resource__in=CHATTER).order_by("-revision").values_list("revision", flat=True).first()
    if latest is None:
        raise NothingThere(tr("No write of a user is recorded. Change an object first."))
    return str(latest)


def _objects_after(cluster: Cluster, chain: Sequence[Reconciliation], index: int) -> RetainedObjects:
    """Return the objects after `chain[index]`, without the writes of later reconciliations that overlap it in time."""
    done = [each.revision for one in chain[: index + 1] for each in one.changes]
    early = [each.revision for one in chain[index + 1 :] for each in one.changes if each.revision < max(done)]
    objects = RetainedObjects(server_of(cluster.pk).cache, max(done))
    rows = Revision.objects.filter(cluster=cluster, revision__in=early).order_by("-revision")
    for path, revision, replaced in rows.values_list("key", "revision", "prev_revision"):
        resource, key = place_of(path)
        stored = objects.objects.get(resource, {}).get(key)
        if stored is None or stored.revision == revision:
            objects.restore(path, replaced)
    return objects


def _with_objects(view: ClusterView, objects: RetainedObjects) -> ClusterView:
    if view.unfiltered is None:
        return replace(view, objects=objects)
    return read_only_view(replace(view.unfiltered, objects=objects))
