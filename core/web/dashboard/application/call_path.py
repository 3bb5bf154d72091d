"""Draws the recorded path of a typed call, up to where it stopped, and the field that its explanation blames."""

from dataclasses import replace
from http import HTTPStatus
from itertools import pairwise

from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import masked_for, reference_of
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.kube.objects import Key
from core.lib.kube.stops import Stop
from core.lib.language import tr
from core.linux.network.addresses import INTERNAL_RANGE, is_loopback, is_within
from core.linux.network.objects import POLICIES
from core.linux.network.topology import WalkResult
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.drawing import grouped
from core.web.dashboard.application.fields import field_row, shortened
from core.web.dashboard.application.model import Card, Document, Edge
from core.web.dashboard.application.objects import objects_of
from core.web.dashboard.application.traffic import RESOURCES, failure_ends

LABELS: dict[str, str] = {Cause.NO_SUCH_NAME: "NXDOMAIN", Cause.REFUSED: WalkResult.REFUSED}
LABELS |= dict.fromkeys((Cause.DROPPED, Cause.DNS_TIMEOUT), WalkResult.TIMEOUT)
CODES: dict[str, str] = {Cause.DNS_ERROR: "SERVFAIL", Cause.NO_TLS: "TLS", Cause.BAD_CERTIFICATE: "TLS"}
UNREACHABLE = (Stop.POD_FROM_OUTSIDE, Stop.CLUSTER_IP_FROM_OUTSIDE, Stop.UNUSED_POD_ADDRESS, Stop.NO_INTERNET)
DESTINATIONS: dict[str, str] = {
    Stop.POD_FROM_OUTSIDE: "pods",
    Stop.CLUSTER_IP_FROM_OUTSIDE: "services",
    Stop.SERVICE_PING: "services",
    Stop.CLOSED_NODE_PORT: "nodes",
}
"""The resource of the object that a stop's detail names."""


def call_document(view: ClusterView) -> Document | None:
    """Return the path of the last typed call, or None unless it failed."""
    if (failure := last_failure(view)) is None:
        return None
    call, cards = failure.call, Cards(view, objects_of(view), ())
    fields = [each.mismatch.field for each in explain_failure(view, failure).clauses if each.mismatch]
    sender = _sender(call)
    path = [sender, *_stops(cards, call, sender)]
    if call.cause == Cause.DNS_TIMEOUT and fields and fields[0].resource == POLICIES:
        path[1] = cards.of(fields[0].address)
    edges = [Edge(one.id, other.id, state="active") for one, other in pairwise(path)]
    edges[-1].state = "broken"
    edges[-1].label = _label(call)
    document = Document([*path], edges, notes=[tr("the path of your last call")])
    for field in fields[-1:]:
        card = sender if field.address == ("pods", *call.client.split("/")) else cards.of(field.address)
        if field.path and field.value:
            card.rows.append(replace(field_row(field.path, field.value), tone="bad"))
        if card not in path:
            document.cards.append(card)
            document.edges.append(Edge(path[-1].id, card.id, state="unknown"))
    return grouped(document)


def _label(call: FailedCall) -> str:
    """Return the outcome as the client has reported it."""
    if call.cause == Cause.COMMAND_FAILED:
        return tr("exit code {code}", code=call.status) if call.status else ""
    is_internal = not (call.client or call.node) and is_within(call.address, INTERNAL_RANGE)
    if call.cause not in LOOKUPS and not call.status and (call.stop in UNREACHABLE or is_internal):
        return tr("unreachable")
    if call.status or call.stop == Stop.NO_BACKEND:
        return str(call.status or HTTPStatus.SERVICE_UNAVAILABLE.value)
    return tr(LABELS[call.cause]) if call.cause in LABELS else CODES.get(call.cause, "")


def _sender(call: FailedCall) -> Card:
    namespace, _, name = call.client.partition("/")
    if (name or call.node) and call.cause != Cause.COMMAND_FAILED:
        return Card("sender", "Pod" if name else "Node", shortened(name or call.node), group=namespace)
    return Card("sender", "Client", shortened(call.user.rpartition(":")[2]) or tr("Terminal"), icon="users")


def _stops(cards: Cards, call: FailedCall, sender: Card) -> list[Card]:
    """Return the cards after the sender. If a server of the cluster refused the call, give the sender its request."""
    kind, _, proxy = call.via.partition("/")
    if call.cause in (*LOOKUPS, Cause.FORBIDDEN, Cause.NO_RULE):
        row, server = failure_ends(call, reference_of(cards.view, call))
        sender.rows.append(row)
        return [server]
    if call.cause == Cause.COMMAND_FAILED:
        return [cards.of(("pods", *Key.parse(call.client)))]
    if call.stop in DESTINATIONS and not call.target:
        namespace, _, name = call.stop_detail.rpartition("/")
        return [cards.of((DESTINATIONS[call.stop], namespace, name))]
    last = (POLICIES, call.policy.partition(",")[0]) if call.policy else ("pods", call.pod)
    objects = (RESOURCES.get(kind, ""), proxy), ("services", call.target), last
    stops = [cards.of((resource, *key.partition("/")[::2])) for resource, key in objects if "/" in key]
    address = masked_for(cards.view, call, call.target or _address_of(call))
    return stops or [Card("server/", tr("Address"), shortened(address), icon="Service")]


def _address_of(call: FailedCall) -> str:
    """A ping has no port, and a request that a proxy has rejected has only its URL."""
    host = "localhost" if is_loopback(call.address) else call.address
    return f"{host}:{call.port}" if host and call.port else host or call.path
