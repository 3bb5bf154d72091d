"""Draws the recorded path of a typed call, up to where it stopped, and the field that its explanation blames."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import masked_for
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.language import tr
from core.linux.network.objects import POLICIES
from core.linux.network.topology import WalkResult
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.drawing import grouped
from core.web.dashboard.application.fields import field_row, shortened
from core.web.dashboard.application.model import Card, Document, Edge, Row
from core.web.dashboard.application.objects import objects_of
from core.web.dashboard.application.traffic import ICONS, RESOURCES

LABELS: dict[str, str] = {
    Cause.NO_SUCH_NAME: "NXDOMAIN",
    Cause.FORBIDDEN: "403",
    Cause.NO_RULE: "404",
    Cause.NO_TLS: "TLS",
    Cause.REFUSED: WalkResult.REFUSED,
    Cause.DROPPED: WalkResult.TIMEOUT,
    Cause.DNS_TIMEOUT: WalkResult.TIMEOUT,
}


def call_document(view: ClusterView) -> Document | None:
    """Return the path of the last typed call, or None unless it failed."""
    if (failure := last_failure(view)) is None:
        return None
    call, cards = failure.call, Cards(view, objects_of(view), ())
    fields = [each.mismatch.field for each in explain_failure(view, failure).clauses if each.mismatch]
    path = [_sender(call), *_stops(cards, call)]
    if call.cause == Cause.DNS_TIMEOUT and fields and fields[0].resource == POLICIES:
        path[0].rows, path[1] = path[1].rows, cards.of(fields[0].address)
    edges = [Edge(one.id, other.id, state="active") for one, other in pairwise(path)]
    edges[-1].state = "broken"
    edges[-1].label = tr(LABELS[call.cause]) if call.cause in LABELS else str(call.status or "")
    document = Document([*path], edges, notes=[tr("the path of your last call")])
    for field in fields[-1:]:
        card = path[0] if field.address == ("pods", *call.client.split("/")) else cards.of(field.address)
        if field.path and field.value:
            card.rows.append(replace(field_row(field.path, field.value), tone="bad"))
        if card not in path:
            document.cards.append(card)
            document.edges.append(Edge(path[-1].id, card.id, state="unknown"))
    return grouped(document)


def _sender(call: FailedCall) -> Card:
    namespace, _, name = call.client.partition("/")
    if name:
        return Card("sender", "Pod", shortened(name), group=namespace)
    return Card("sender", "Client", shortened(call.user.rpartition(":")[2]) or tr("Terminal"), icon="users")


def _stops(cards: Cards, call: FailedCall) -> Iterator[Card]:
    def server(name: str, key: str, value: str) -> Card:
        row = Row("asked", key, shortened(value), tone="bad")
        return Card("server/", tr("Cluster"), name, rows=[row], icon=ICONS.get(call.cause, "Service"))

    kind, _, proxy = call.via.partition("/")
    last = (POLICIES, call.policy.partition(",")[0]) if call.policy else ("pods", call.pod)
    target = masked_for(cards.view, call, call.target or call.path or f"{call.address}:{call.port}")
    if call.cause in LOOKUPS:
        yield server("DNS", tr("looks up"), target)
    elif call.cause == Cause.FORBIDDEN:
        yield server(tr("API server"), call.verb, target)
    elif call.cause == Cause.NO_RULE or (call.status and not call.pod):
        yield server(tr("Ingress controller"), "", target)
    elif "/" in proxy + call.target + last[1]:
        objects = (RESOURCES.get(kind, ""), proxy), ("services", call.target), last
        yield from (cards.of((resource, *key.partition("/")[::2])) for resource, key in objects if key)
    else:
        yield Card("server/", tr("Address"), shortened(target), icon="Service")
