"""Draws one simulated request: its DNS lookup, the iptables rules on the sender's node, the policies, and the receiver."""

from collections import Counter
from collections.abc import Iterator

from core.analysis.readmodel import packets
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.packets import Sent
from core.analysis.readmodel.secrecy import CLOSED, EXPLANATIONS
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.language import tr, translate_noted, trn
from core.linux.network.chains import ways
from core.linux.network.objects import POLICIES
from core.linux.network.policy import EGRESS
from core.linux.network.rules import Table
from core.linux.network.topology import Walk, WalkResult
from core.models import ProxyMode, wire_of
from core.web.dashboard.application.backends import requests_by_pod
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Card, Document, Edge, Group, Row
from core.web.dashboard.application.status import pod_name
from core.web.dashboard.inspect.packet import words
from core.web.dashboard.inspect.widgets.chains import SERVICES
from core.web.dashboard.marks.pods import name_of, replica_of

ENDPOINTS_MAX, COUNTED_MAX = 5, 10
HOME, PATH = "home", "path"  # the group of the sender's node, and the id of the row that the request passes


def request_document(view: ClusterView, request: str) -> Document:
    """Return the path of `FROM,TO,PORT,NUMBER`, as in the subject of a packet's panel, or a note on why there is none."""
    if EXPLANATIONS in view.hidden:
        return Document(notes=[translate_noted(CLOSED)])
    try:
        sent = packets.read(view, *packets.parts_of(request))
    except NothingThere as error:
        return Document(notes=[str(error)])
    if view.is_past and not _has_current_rules(view, sent):
        return Document(notes=[tr("Past iptables rules are known only while kube-proxy keeps them up to date.")])
    sender = _sender(view, sent)
    home = Group(HOME, tr("Sent from {node}", node=shortened(sent.sender.node)))
    document = Document([sender], groups=[home], notes=list(words.notes(sent)))
    if not (sent.lookup or sent.walk.verdict == WalkResult.NO_NAME) or _add_lookup(document, view, sent):
        _add_connection(document, view, sent)
    if view.is_past:
        document.notes.insert(0, tr("Reconstructed from past objects. A port counts as open unless it refused a call."))
    receiver = packets.parts_of(request)[1]
    for card in document.cards:
        card.subjects = [card.subject] if card.subject else []
        card.request = f"{sent.sender.name},{receiver},{sent.port},{sent.number + 1}"
    return document


def _has_current_rules(view: ClusterView, sent: Sent) -> bool:
    proxy = sent.proxy
    return bool(proxy and proxy.runs and proxy.mode == ProxyMode.IPTABLES and wire_of(proxy.node) not in view.cuts)


def _sender(view: ClusterView, sent: Sent) -> Card:
    end = sent.sender
    card = Card("sender", end.obj["kind"], shortened(key_of(end.obj).name), end.name, HOME, end.address)
    return _with_shape(card, view, end.obj) if card.kind == "Pod" else card


def _with_shape(card: Card, view: ClusterView, pod: Obj) -> Card:
    card.subject, card.pods = f"pod/{key_of(pod)}", [replica_of(view, pod)]
    card.workload, card.suffix = name_of(pod)
    return card


def _add_lookup(document: Document, view: ClusterView, sent: Sent) -> bool:
    """Return whether the sender gets an address."""
    name = shortened(".".join(reversed(key_of(sent.receiver.obj))))
    document.cards[0].rows.append(Row("lookup", tr("looks up"), name, tone="active"))
    query = None if sent.lookup else sent.walk
    if sent.lookup and not view.hidden:  # an exercise shows no more than the packet's panel does
        query = packets.dns_query(view, sent.sender)
    is_answered = query is None or query.verdict == WalkResult.ANSWERED
    answer = Row(PATH, "A", sent.receiver.address if is_answered else "?", tone="active")
    server = Card("dns", "DNS", name, rows=[answer], icon="Service")
    if query is None or is_answered:
        _add_path(document, ("sender", "lookup"), [server])
        document.notes.append(tr("Simulated: the DNS answer is computed from the Service."))
    else:
        _add_path(document, ("sender", "lookup"), list(_policies(query)) if query.policies else [server])
        _mark_failure(document, query)
    return is_answered


def _add_connection(document: Document, view: ClusterView, sent: Sent) -> None:
    walk, asked = sent.walk, f"{sent.receiver.address}:{sent.port}"
    last = walk.seen or walk.aimed
    reached = f"{last.destination}:{last.port}" if last else asked
    document.cards[0].rows.append(Row(PATH, "curl", asked, tone="active"))
    start, is_service = ("sender", PATH), sent.receiver.obj["kind"] == "Service"
    if is_service:
        rules = _rules(sent, asked, reached)
        _add_path(document, start, [rules])
        start = rules.id, reached
        for row in rules.rows:
            if row.key == "DNAT" and row.id != reached and (other := _endpoint(view, row.id)).subject:
                document.cards.append(other)
                document.edges.append(Edge(rules.id, other.id, row.id, PATH))
    if reached != asked or not is_service:
        receiver = _endpoint(view, reached, walk.receiver)
        _add_path(document, start, [*_policies(walk), *([] if walk.policies else [receiver])])
    if walk.verdict != WalkResult.ANSWERED:
        _mark_failure(document, walk)
    document.cards[1:] = sorted(document.cards[1:], key=lambda card: card.id)
    counts = _request_counts(view, sent)
    for card in document.cards[1:]:
        if count := counts[card.subject]:
            card.rows[0].note = trn("{count} request", "{count} requests", count)
        elif card.id.startswith("to/") and not card.rows[0].tone:  # so that three endpoints fit the pane of a lab
            card.status = card.rows.pop().value
            next(edge for edge in document.edges if edge.target == card.id).target_row = ""


def _request_counts(view: ClusterView, sent: Sent) -> Counter[str]:
    """Count each Pod's recent requests. Without any, count the last simulated ones, up to this one."""
    if (counts := requests_by_pod(view)[0]) or sent.number == 1 or view.hidden:
        return counts
    ends = sent.sender.name, sent.receiver.name, str(sent.port)
    walks = (packets.read(view, *ends, str(number)).walk for number in range(1, sent.number + 1)[-COUNTED_MAX:])
    return Counter(f"pod/{walk.receiver}" for walk in walks if walk.verdict == WalkResult.ANSWERED)


def _add_path(document: Document, start: tuple[str, str], cards: list[Card]) -> None:
    """Lead the request from a row of a card through the first row of each of these cards."""
    for card in cards:
        card.rows[0].tone = "active"
        document.cards.append(card)
        document.edges.append(Edge(start[0], card.id, start[1], PATH, "active"))
        start = card.id, PATH


def _mark_failure(document: Document, walk: Walk) -> None:
    edge = next(each for each in reversed(document.edges) if each.state == "active")
    edge.state, edge.label = "broken", tr(walk.verdict.value)
    edge.message = translate_noted(walk.hops[-1].text) if walk.hops else ""
    next(card for card in document.cards if card.id == edge.target).rows[0].tone = "bad"


def _rules(sent: Sent, asked: str, reached: str) -> Card:
    """The rules come from the node, so they can differ from the Service's endpoints."""
    matched = sent.walk.matched()
    entries = ways(sent.tables.get("nat", Table()), SERVICES, lambda rule: rule.text in matched)
    ends = [way for entry in entries for way in entry.every() if way.end.startswith("DNAT")]
    endpoints = list(dict.fromkeys(way.end.split()[-1] for way in ends))
    shown = sorted(endpoints, key=lambda each: each != reached)[:ENDPOINTS_MAX]
    rows = [Row(PATH, tr("packet to"), asked)]
    for each in sorted(shown):
        note = tr("picked") if each == reached else tr("1 in {count}", count=len(endpoints))
        rows.append(Row(each, "DNAT", each, note, "active" if each == reached else ""))
    if rest := len(endpoints) - len(shown):
        rows.append(Row("more", tr("and {count} more", count=rest)))
    if not endpoints:
        is_redirected = reached != asked  # to a kube-proxy in userspace mode
        redirect = Row(reached, "kube-proxy →", reached, tone="active")
        rows.append(redirect if is_redirected else Row("none", tr("no endpoint for this port")))
    name, status = shortened(key_of(sent.receiver.obj).name), tr("written by kube-proxy")
    return Card("rules", tr("iptables rules"), name, sent.receiver.name, HOME, status, rows=rows, icon="kube-proxy")


def _policies(walk: Walk) -> Iterator[Card]:
    for direction, decision in walk.decisions.items():
        names = shortened(", ".join(key.partition("/")[2] for key in decision.policies))
        row = Row(PATH, direction.lower(), note=tr("allowed") if decision.is_allowed else tr("no rule allows it"))
        subject = f"object/{POLICIES}/{decision.policies[0]}"
        yield Card(f"policy/{direction}", "NetworkPolicy", names, subject, HOME * (direction == EGRESS), rows=[row])


def _endpoint(view: ClusterView, endpoint: str, receiver: str = "") -> Card:
    address, row = endpoint.rpartition(":")[0], Row(PATH, "", endpoint)
    card = Card(f"to/{endpoint}", tr("Address"), shortened(receiver or address), rows=[row])
    pods = (pod for pod in view.objects.all("pods") if not is_finished(pod) and not pod["spec"].get("hostNetwork"))
    if pod := next((each for each in pods if each.get("status", {}).get("podIP") == address), None):
        card.kind, card.name = tr("Pod on {node}", node=shortened(node_of(pod))), pod_name(pod)
        return _with_shape(card, view, pod)
    return card
