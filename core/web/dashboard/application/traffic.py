"""Adds the recent requests to a document: who calls whom and how often, and what refuses the calls that fail."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from math import floor

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.packet_ends import can_send
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.calls import LOOKUP_REASONS, failure_references, pods_in
from core.analysis.references.model import Reference, State
from core.analysis.why.floods import DNS
from core.analysis.why.saturation import LONG_WAIT
from core.journal.events import EdgeCount, RequestsCounted
from core.journal.traffic import LATE_MAX, WINDOW, edges_of, failed_percent, is_failing, is_troubled, sum_of_edges
from core.journal.traffic_text import latency_text
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import key_of
from core.lib.kube.services import has_virtual_ip
from core.lib.language import decimal, tr
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.fields import HIDDEN, shortened
from core.web.dashboard.application.model import Card, Document, Edge, Row, Tone
from core.web.dashboard.marks.gauges import queue
from core.web.dashboard.marks.model import severity

RESOURCES = {"Service": "services", "Ingress": INGRESSES, "Gateway": GATEWAYS}
ICONS: dict[str, str] = {Cause.FORBIDDEN: "apiserver", Cause.NO_RULE: "Ingress", Cause.DROPPED: "denied"}
API_SERVICE = "service/default/kubernetes"
CALLS_MAX, FAILURES_PER_CARD = 100, 3
REPORT_DELAY = 6  # real seconds by which the next count can be late before the requests count as stopped
RETRIES_SHOWN = 0.05  # of the requests

Flow = tuple[EdgeCount, float]
"""Some requests, and their rate per second."""


def add_traffic(document: Document, cards: Cards, flows: Sequence[Flow], *, is_recording: bool) -> None:
    """Add the calls of users and of the Pods in the document. An exercise that hides anything gets only the symptoms."""
    view, traffic = cards.view, _Traffic(document, cards, flows)
    traffic.add_flows()
    for call, reference in () if is_recording else failure_references(view):
        if not view.hidden or call.cause == Cause.NO_RULE:
            traffic.add_failure(call, reference)
    document.cards = list(traffic.shown.values())
    document.edges += traffic.edges.values()
    for card in document.cards:
        if card.object.startswith("services/") and not is_recording and EXPLANATIONS not in view.hidden:
            card.request = traffic.request_to(card)


class _Traffic:
    """The cards by their id, and the edges of calls by their source, row and target."""

    def __init__(self, document: Document, cards: Cards, flows: Sequence[Flow]) -> None:
        self.view, self.cards, self.flows = cards.view, cards, flows
        self.shown = {card.id: card for card in document.cards}
        self.edges: dict[tuple[str, str, str], Edge] = {}

    def add_flows(self) -> None:
        """Join each caller to its first stop, and give each Service its figures. A proxy's rules lead on from there."""
        between: dict[tuple[str, str], list[Flow]] = defaultdict(list)
        arriving: dict[str, list[Flow]] = defaultdict(list)
        for count, rate in self.flows[:CALLS_MAX]:
            if count.target.startswith("Service/") and (service := self._card_of(count.target)):
                arriving[service.id].append((count, rate))
            source, target = self._caller(count.source), self._card_of(count.via or count.target)
            if source and target and source.id in self.shown:
                between[source.id, self._show(target).id].append((count, rate))
        for (source_id, target_id), flows in between.items():
            self.edges[source_id, "", target_id] = call_edge(self.view, source_id, target_id, total_of(flows))
        for card_id in arriving.keys() & self.shown.keys():
            count, rate = total_of(arriving[card_id])
            tone: Tone = "bad" if is_failing(count) else "wait" if is_troubled(count) else ""
            note = _failure_text(count) or latency_text(count.millis)
            self.shown[card_id].rows.append(Row("traffic", tr("requests:"), rate_text(rate), note, tone))
            self.shown[card_id].rows += queue_rows(self.view, count.target, count)

    def add_failure(self, call: FailedCall, reference: Reference) -> None:
        """Give the caller a row for what it asked for, and join that row to what refused it."""
        source = self.cards.of(reference.source.address) if call.client else self._users()
        if source.id not in self.shown:
            return
        found = [self.cards.of(field.address) for field in reference.found]
        if call.cause in (Cause.REFUSED, Cause.DROPPED) and not call.policy:
            if found and (edge := self.edges.get((source.id, "", found[0].id))) and edge.state == State.BROKEN:
                edge.message = reference.message
            return
        if call.cause == Cause.FORBIDDEN:  # the connection itself can count as a success
            self.edges.pop((source.id, "", API_SERVICE), None)
            found = [card for card in found if card.name != "default"]  # it would bring a line from every Pod
        row, server = failure_ends(call, reference)
        if row.id not in (each.id for each in source.rows):
            if len(source.rows) >= FAILURES_PER_CARD:
                return
            source.rows.append(row)
        server = self.shown.get(DNS, server) if call.cause == Cause.DNS_TIMEOUT else server
        target = self._show(found[0] if found else server)
        message = "" if self.view.hidden else reference.message
        target_row = ".".join(map(str, reference.found[0].path)) if found else ""
        edge = Edge(source.id, target.id, row.id, target_row, reference.state, message=message)
        self.edges[source.id, row.id, target.id] = edge
        dropped = [flow for flow in self.flows if call.policy and flow[0].policy == call.policy]
        self._end_at_policy(edge, [flow for flow in dropped if self._caller(flow[0].source) is source])

    def _end_at_policy(self, edge: Edge, dropped: Sequence[Flow]) -> None:
        """The dropped requests flow to the policy. If none gets through, the line to their target stands still."""
        lost = [(each._replace(requests=each.failed), rate * each.failed / each.requests) for each, rate in dropped]
        set_flow(edge, lost)
        for target in filter(None, (self._card_of(count.target) for count, _ in dropped)):
            if (direct := self.edges.get((edge.source, "", target.id))) and direct.failed == 1:
                direct.rate = 0

    def request_to(self, service: Card) -> str:
        """Return the request that a Service's card offers: from a caller, and a failing one if there is any."""
        if not has_virtual_ip(self.cards.objects[self.cards.addresses[service.id]]):
            return ""
        calls = [edge for edge in self.edges.values() if edge.target == service.id]
        callers = (self.shown[edge.source].subject for edge in sorted(calls, key=lambda edge: edge.state == State.MET))
        senders = chain((each for each in callers if each.startswith("pod/")), self._possible_clients(service))
        return f"{next(senders, '')},{service.subject},,1"

    def _possible_clients(self, service: Card) -> Iterator[str]:
        """Yield the running Pods of a Service's namespace that it does not select."""
        selector = self.cards.objects[self.cards.addresses[service.id]]["spec"].get("selector") or {}
        for card in self.shown.values():
            if card.group == service.group and card.object.startswith("pods/"):
                pod = self.cards.objects[self.cards.addresses[card.id]]
                if can_send(self.view, pod) and selector.items() - (pod["metadata"].get("labels") or {}).items():
                    yield card.subject

    def _caller(self, group: str) -> Card | None:
        """A drill does not show which Pods a Service selects, so there the calls of those Pods start at the Service."""
        if not group:
            return self._users()
        return self._card_of(group) if EXPLANATIONS in self.view.hidden else self._pods_card(group)

    def _card_of(self, group: str) -> Card | None:
        kind, _, key = group.partition("/")
        namespace, _, name = key.partition("/")
        if kind not in RESOURCES:
            return self._pods_card(group)
        card = self.cards.of((RESOURCES[kind], namespace, name))
        return None if card.is_missing and self.view.hidden else card

    def _pods_card(self, group: str) -> Card | None:
        """Calls are counted for a whole group. They go to one of its cards: one with known callers, or a healthy one."""
        clients = {f"pod/{path.client}" for path in self.view.recent_traffic.paths}
        cards = (self.cards.of(("pods", *key_of(pod))) for pod in pods_in(self.view, group))
        distinct = {card.id: card for card in cards}.values()
        return min(distinct, key=lambda card: (clients.isdisjoint(card.subjects), bool(card.tone)), default=None)

    def _users(self) -> Card:
        return self._show(Card("users", tr("Outside"), tr("Users"), icon="users"))

    def _show(self, card: Card) -> Card:
        return self.shown.setdefault(card.id, card)


def failure_ends(call: FailedCall, reference: Reference) -> tuple[Row, Card]:
    """Return the caller's row, and the card to join it to if no object has refused the call."""
    if call.cause in LOOKUP_REASONS:
        key, note, server = tr("looks up"), "", "DNS"
    elif call.cause == Cause.FORBIDDEN:
        key, note, server = "API:", "403", tr("API server")
    elif call.cause == Cause.NO_RULE:
        key, note, server = "", "404", tr("Ingress controller")
    else:
        key, note, server = tr("to port"), "", "NetworkPolicy"
    unnamed = tr("other URL") if call.cause == Cause.NO_RULE else HIDDEN
    value = shortened(reference.desired or reference.actual or unnamed)
    tone: Tone = "bad" if reference.is_problem else ""
    row = Row(f"call/{key}/{value}", key, value, note, tone, path=reference.source.path)
    return row, Card(f"server/{server}", tr("Cluster"), server, icon=ICONS.get(call.cause, "Service"))


def call_edge(view: ClusterView, source: str, target: str, flow: Flow) -> Edge:
    """Return the line for some requests."""
    count, rate = flow
    state = State.BROKEN if is_failing(count) else State.WAITING if is_troubled(count) else State.MET
    label = " · ".join([rate_text(rate), *call_problems(view, count)])
    return set_flow(Edge(source, target, state=state, label=label, rate=0), [flow])


def set_flow(edge: Edge, flows: Sequence[Flow]) -> Edge:
    """Give a line the rate of some requests, which is at least 1, and the share of them that fail."""
    if rate := sum(rate for _, rate in flows):
        count = total_of(flows)[0]
        edge.rate = max(round(rate), 1)
        edge.failed = round(count.failed / count.requests, 3) if is_failing(count) else 0
    return edge


def call_problems(view: ClusterView, count: EdgeCount) -> Iterator[str]:
    """Yield what is wrong with some requests. A drill gets neither their retries nor the policy that drops them."""
    if is_troubled(count):
        yield _failure_text(count) or tr("slow")
    if EXPLANATIONS not in view.hidden:
        if count.retries > RETRIES_SHOWN * count.requests:
            yield tr("{percent} retries", percent=f"{100 * count.retries // count.requests} %")
        if is_dropped_by_policy(count):
            yield tr("dropped by {policy}", policy=shortened(count.policy.rpartition("/")[2]))


def is_dropped_by_policy(count: EdgeCount) -> bool:
    """Return whether a NetworkPolicy explains the failures. One also drops the last packets to a deleted Pod."""
    is_mostly_refused = 2 * count.refused > count.failed
    return bool(count.policy) and not is_mostly_refused


def queue_rows(view: ClusterView, group: str, count: EdgeCount) -> Iterator[Row]:
    """Yield the longest queue among the Pods of a group, if the requests that it gets have to wait."""
    if view.hidden or (count.millis < LONG_WAIT and not count.failed):
        return
    if queues := [gauge for pod in pods_in(view, group) for gauge in queue(view, pod) if gauge.tone]:
        longest = max(queues, key=severity)
        tone: Tone = "bad" if longest.tone == "bad" else "wait"
        bar = replace(longest, label="", text="")
        yield Row("queue", longest.label, note=longest.text, tone=tone, filled=bar.total / bar.limit, mark=bar)


def flows_of(view: ClusterView, seconds: float = LATE_MAX) -> list[Flow]:
    """Return the recent requests by caller and target, failing ones first. Calls that ended within `seconds` follow."""
    recent = {edge[:3]: edge for edge in view.recent_traffic.edges}
    reports: dict[tuple[str, str, str], list[tuple[RequestsCounted, int]]] = defaultdict(list)
    for entry in view.traffic(view.now - seconds) if recent else ():
        for edge in edges_of(entry):
            reports[edge[:3]] += [(entry, edge.requests)] if entry.end >= view.now - LATE_MAX else []
    flows = [(edge, _rate(view, reports[ends])) for ends, edge in recent.items() if reports[ends]]
    return flows + [(EdgeCount(*ends, 0, 0, 0.0), 0.0) for ends in reports if ends not in recent]


def _rate(view: ClusterView, reports: Sequence[tuple[RequestsCounted, int]]) -> float:
    """Steady load is reported less often than single requests, so each edge has its own period."""
    first, end = reports[0][0], reports[-1][0].end
    interval = max(1, (end - first.start) / len(reports))
    if view.now - end > 2 * interval + REPORT_DELAY * max(1, view.cluster.speed):
        return 0
    start = max((entry.end for entry, _ in reports if entry.end <= end - WINDOW), default=first.end)
    if end - start < 1:
        return sum(requests for _, requests in reports) / (floor(max(end - first.start, 0)) + 1)
    return sum(requests for entry, requests in reports if entry.end > start) / (end - start)


def total_of(flows: Sequence[Flow]) -> Flow:
    """Add up some requests and their rates."""
    return sum_of_edges([count for count, _ in flows]), sum(rate for _, rate in flows)


def rate_text(rate: float) -> str:
    """Return a rate, as in `2.5/s`."""
    return decimal(f"{max(rate, 0.1):.2g}/s" if 0 < rate < 10 else f"{rate:.0f}/s")


def _failure_text(count: EdgeCount) -> str:
    return tr("{percent} fail", percent=f"{failed_percent(count)} %") if is_failing(count) else ""
