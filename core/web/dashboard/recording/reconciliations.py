"""Describes what the users' writes in a recording caused, because its player has no server to ask."""

from contextlib import suppress
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.actors import SENT_FROM_OUTSIDE
from core.lib.kube.resources import CHATTER
from core.models import Revision
from core.web.dashboard.lanes import Document, Period
from core.web.dashboard.reconciliations.facts import Reconciliation
from core.web.dashboard.reconciliations.playback import Shown, in_trace, trace_of
from core.web.dashboard.recording.messages import shareable
from core.web.dashboard.recording.redacted_view import redacted_view

WRITES_MAX = 10
RECONCILIATIONS_MAX = 100
WORK_MAX = 4000  # reconciliations × lanes; each has a snapshot of all objects


def traces_of(period: Period, history: Document) -> dict[str, list[Shown]]:
    """Return the reconciliations that the newest writes caused, by revision. A trace that is too long is left out."""
    cluster, start, end = period
    view = replace(redacted_view(ClusterView.at(cluster, end)), clock_offset=0)  # timestamps as in History's diffs
    writes = Revision.objects.filter(SENT_FROM_OUTSIDE, cluster=cluster, time__range=(start, end), revision__gt=0)
    newest = writes.exclude(resource__in=CHATTER).order_by("-revision").values_list("revision", flat=True)
    budget = min(RECONCILIATIONS_MAX, WORK_MAX // (len(history["lanes"]) + 1))
    traces = {}
    for revision in map(str, newest[:WRITES_MAX]):
        with suppress(NothingThere):
            chain = [_redacted(each) for each in trace_of(view, revision)]
            if len(chain) <= budget:
                traces[revision] = [in_trace(view, chain, index, has_snapshot=True) for index in range(len(chain))]
                budget -= len(chain)
    return traces


def _redacted(one: Reconciliation) -> Reconciliation:
    """An error message can quote any value of an object."""
    work, decision = one.work, one.decision
    if work and (work.retry_after is not None or work.loop == "scheduler"):
        work = replace(work, note=shareable(work.note))
    return replace(one, work=work, decision=decision and replace(decision, message=shareable(decision.message)))
