"""Groups recorded revisions and journal events into reconciliations."""

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass, replace

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.actors import is_person
from core.journal.consequences import Change, Span
from core.journal.events import ClockSet, ComponentChanged, Decided, Reconciled, RuntimeCalled
from core.journal.reading import Entry, newest
from core.kubernetes.client.loopid import ELECTION
from core.kubernetes.kubelet.heartbeat import NodeHeartbeat
from core.lib.kube.requests import NODE
from core.lib.language import tr
from core.models import Revision, State
from core.web.dashboard.inspect.follow.facts import COLUMNS, SHOWN, change

TOGETHER = 0.1  # virtual seconds within which writes for one cause count as one reconciliation, if none was recorded
CALLS_MAX = 6
RENEWING_LOOPS = (ELECTION, NodeHeartbeat.name)


@dataclass(frozen=True, slots=True)
class Reconciliation:
    """One run of a control loop for one key, or one write of a client.

    changes       the revisions that it wrote, oldest first
    cause         the revision that it was handling, or 0
    work          its journal event, which exists only if a dashboard was open
    calls         its calls of the container runtime
    others        the components on other nodes that did the same, without a write
    spans         the IDs of its spans in a trace
    is_requeued   whether the loop had already handled `cause`, so that no watch event woke it
    is_listed     whether its process started after `cause`, and so found the change in a list of all objects
    """

    actor: str
    cause: int
    time: float
    changes: tuple[Change, ...] = ()
    work: Reconciled | None = None
    decision: Decided | None = None
    calls: tuple[RuntimeCalled, ...] = ()
    others: tuple[str, ...] = ()
    spans: tuple[str, ...] = ()
    is_requeued: bool = False
    is_listed: bool = False


def reconciliations_in(root: Span) -> list[Reconciliation]:
    """Return the reconciliations in the trace of a write, in the order in which they began."""
    spans = list(root.every())
    writers = _with_calls(_writers(spans), spans)
    changes = [each for writer in writers for each in writer.changes]

    def position(one: Reconciliation) -> tuple[int, bool]:
        if one.changes:
            return one.changes[0].revision, False
        return max((each.revision for each in changes if each.time <= one.time), default=one.cause), True

    return sorted([*writers, *_without_writes(spans)], key=position)


def _writers(spans: Iterable[Span]) -> list[Reconciliation]:
    written = {span.what: span for span in spans if isinstance(span.what, Change)}
    found: list[Reconciliation] = []
    newest_of: dict[Hashable, int] = {}
    for each in sorted(written):
        steps, span_id = written[each].steps, written[each].id
        key = (each.actor, each.cause) if steps.work is None else id(steps.work)  # two events can be equal
        earlier = found[newest_of[key]] if key in newest_of else None
        if earlier and (steps.work or each.time - earlier.time <= TOGETHER):
            changes, ids = (*earlier.changes, each), (*earlier.spans, span_id)
            found[newest_of[key]] = replace(earlier, time=each.time, changes=changes, spans=ids)
            continue
        newest_of[key] = len(found)
        found.append(
            Reconciliation(
                actor=each.actor,
                cause=max(each.cause, 0),
                time=each.time,
                changes=(each,),
                work=steps.work,
                decision=steps.decision,
                spans=(span_id,),
                is_requeued=bool(steps.work.requeued if steps.work else earlier),
            )
        )
    return found


def _with_calls(writers: Sequence[Reconciliation], spans: Iterable[Span]) -> list[Reconciliation]:
    """Give each call of a container runtime to the kubelet's next write of that Pod."""
    found = list(writers)
    for span in sorted(spans, key=lambda one: one.begun):
        call = span.what
        if not isinstance(call, RuntimeCalled):
            continue
        for index, writer in enumerate(found):
            is_same_pod = writer.actor == NODE + call.node and writer.changes[0].name == call.key
            if is_same_pod and writer.time >= span.begun:
                found[index] = replace(writer, calls=(*writer.calls, call), spans=(*writer.spans, span.id))
                break
    return found


def _without_writes(spans: Iterable[Span]) -> list[Reconciliation]:
    """Return those that failed or changed only a node. The same work on many nodes counts once."""
    found: dict[tuple[str, int, str], Reconciliation] = {}
    for span in spans:
        work = span.what
        if not isinstance(work, Reconciled):
            continue
        key = work.loop, work.cause, work.note
        first = found.setdefault(key, _of_work(work, span.end))
        is_new_node = first.work is not None and work.target not in (first.work.target, *first.others)
        others = (*first.others, work.target) if is_new_node else first.others
        found[key] = replace(first, others=others, spans=(*first.spans, span.id))
    return list(found.values())


def _of_work(work: Reconciled, time: float) -> Reconciliation:
    return Reconciliation(work.user, work.cause, time, work=work, is_requeued=bool(work.requeued))


def has_started_since(view: ClusterView, one: Reconciliation, time: float) -> bool:
    """Return whether the process that ran a reconciliation was started after `time`. A resumed one keeps its watches."""
    if one.work is None or one.work.target in view.hidden:
        return False
    changes = newest(view.cluster.pk, [ComponentChanged], 2, before=one.time, target=one.work.target)
    return [each.event.state for each in changes] == [State.RUNNING, State.STOPPED] and changes[0].time > time


def step_at(view: ClusterView, seq: int) -> Entry[ClockSet]:
    """Return the step of the clock that has this number in the journal. Raises NothingThere."""
    for entry in newest(view.cluster.pk, [ClockSet], 1, until=min(seq, view.cluster.journal_seq)):
        if entry.seq == seq and entry.event.stepped:
            return entry
    raise NothingThere(tr("This step is no longer recorded."))


def reconciliation_of(view: ClusterView, step: Entry[ClockSet]) -> Reconciliation:
    """Return what a step of the clock ran. Raises NothingThere if it ran nothing, or if too little was recorded."""
    changes = _written_by(view, step.event)
    work = _work_of(view, step)
    time = changes[-1].time if changes else step.time
    if work is not None:
        found = replace(_of_work(work.event, time), is_requeued=_is_requeued(view, work))
        return replace(found, changes=changes, decision=_decision_of(view, work), calls=_calls_of(view, work))
    if not changes:
        raise NothingThere(tr("This step is no longer recorded."))
    return Reconciliation(changes[0].actor, max(changes[0].cause, 0), time, changes)


def _is_requeued(view: ClusterView, work: Entry[Reconciled]) -> bool:
    """The process that steps a cluster has taken it over, and does not know which causes the worker had handled."""
    loop, key, cause = work.event.loop, work.event.key, work.event.cause
    earlier = newest(view.cluster.pk, [Reconciled], 1, until=work.seq - 1, loop=loop, key=key, cause__gte=cause)
    return bool(work.event.requeued or earlier)


def _decision_of(view: ClusterView, work: Entry[Reconciled]) -> Decided | None:
    if work.event.loop != "scheduler":
        return None
    found = newest(view.cluster.pk, [Decided], 1, until=work.seq, pod=work.event.key)
    return next((entry.event for entry in found if entry.event.cause == work.event.cause), None)


def _calls_of(view: ClusterView, work: Entry[Reconciled]) -> tuple[RuntimeCalled, ...]:
    """Return a kubelet's calls of the runtime since it last wrote the same Pod."""
    pk, key, target = view.cluster.pk, work.event.key, work.event.target
    if work.event.loop != "pod-workers":
        return ()
    earlier = newest(pk, [Reconciled], 1, until=work.seq - 1, target=target, key=key, writes__gt=0)
    start = max((entry.seq for entry in earlier), default=0)
    calls = newest(pk, [RuntimeCalled], CALLS_MAX, until=work.seq, key=key)
    return tuple(call.event for call in reversed(calls) if call.seq > start)


def _written_by(view: ClusterView, step: ClockSet) -> tuple[Change, ...]:
    if not step.revisions:
        return ()
    rows = Revision.objects.filter(cluster=view.cluster, revision__range=step.revisions).exclude(resource="events")
    changes = map(change, rows.order_by("revision").values_list(*COLUMNS)[:SHOWN])
    return tuple(each for each in changes if not is_person(each.actor))


def _work_of(view: ClusterView, step: Entry[ClockSet]) -> Entry[Reconciled] | None:
    """Return the last reconciliation that wrote since the clock was last changed, apart from skipped Lease renewals."""
    pk, target = view.cluster.pk, step.event.target
    start = max((entry.seq for entry in newest(pk, [ClockSet], 1, until=step.seq - 1)), default=0)
    found = newest(pk, [Reconciled], 2, since=step.time, until=step.seq, target=target, writes__gt=0)
    own = (entry for entry in found if entry.seq > start)
    return min(own, key=lambda entry: entry.event.loop in RENEWING_LOOPS, default=None)
