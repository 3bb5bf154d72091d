"""Says on a workload's card which of its own calls fails, as in `cannot reach db`."""

from collections.abc import Collection, Iterator, Mapping

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import State
from core.analysis.references.stand_in_calls import AssumedCall, failing_calls
from core.lib.language import tr
from core.web.dashboard.application.fields import HIDDEN, shortened
from core.web.dashboard.application.model import Edge, WorkloadCard


def name_failures(view: ClusterView, cards: Mapping[str, WorkloadCard], edges: Collection[Edge]) -> None:
    """Give a status to each workload whose requests fail although its objects are healthy.

    Also mark the line of a failing call that has no request counts. An exercise that hides anything gets neither.
    """
    if view.hidden:
        return
    affected = [card for card in cards.values() if card.tone and not card.status and card.slots]
    for edge in edges:
        source = cards[edge.source]
        if edge.state == State.UNKNOWN and _fails_to_reach(view, source, cards[edge.target]):
            edge.state, edge.label, edge.failed = State.BROKEN, tr("failing"), 1
            source.is_affected = source in affected
    missing = {card.id: _missing_host(view, card) for card in affected}
    broken = {edge.source: cards[edge.target] for edge in edges if edge.state == State.BROKEN and edge.failed}
    for card in affected:
        if target := broken.get(card.id):
            name = [target.name, *target.short_names][-1]
            passes_on = target.is_affected or missing.get(target.id)
            card.status = tr("errors from {name}", name=name) if passes_on else tr("cannot reach {name}", name=name)
        elif missing[card.id]:
            card.status = tr("cannot reach {name}", name=missing[card.id])


def _fails_to_reach(view: ClusterView, source: WorkloadCard, target: WorkloadCard) -> bool:
    """A headless Service without ready Pods has no DNS records, so the calls to it are not counted as requests."""
    return any(f"service/{call.service}" in target.subjects for call in _failing_calls_of(view, source))


def _missing_host(view: ClusterView, card: WorkloadCard) -> str:
    """A stand-in's call to a name that no Service has makes no connection, so it has no line."""
    for call in _failing_calls_of(view, card):
        return HIDDEN if call.is_secret else shortened(call.address.host)
    return ""


def _failing_calls_of(view: ClusterView, card: WorkloadCard) -> Iterator[AssumedCall]:
    keys = (subject.split("/")[1:] for subject in card.subjects if subject.startswith("pod/"))
    for pod in filter(None, (view.objects.get("pods", *key) for key in keys)):
        yield from failing_calls(view, pod)
