"""The far distance of the Application view: one card for each workload, and who calls whom."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from itertools import pairwise

from core.analysis.incidents.detection import failing
from core.analysis.incidents.tones import tones_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.model import Address, Kind, State
from core.journal.events import EdgeCount
from core.journal.traffic import LATE_MAX, is_failing, is_troubled
from core.journal.traffic_text import latency_text
from core.lib.kube import unreadable
from core.lib.language import tr, trn
from core.linux.network.objects import POLICIES
from core.web.dashboard.application.backends import flows_to_pods
from core.web.dashboard.application.drawing import grouped
from core.web.dashboard.application.failing_calls import name_failures
from core.web.dashboard.application.links import TONES
from core.web.dashboard.application.model import Document, Edge, WorkloadCard
from core.web.dashboard.application.objects import is_system, subject_of
from core.web.dashboard.application.traffic import (
    Flow,
    call_edge,
    call_problems,
    flows_of,
    is_dropped_by_policy,
    queue_rows,
    rate_text,
    set_flow,
    total_of,
)
from core.web.dashboard.application.unreadable_cards import mark_unreadable
from core.web.dashboard.application.workloads import SEVERITY, Workloads, address_of_group

CARDS_MAX, EDGES_MAX = 60, 100
IDLE_SHOWN = 120  # virtual seconds for which a call that a failure has stopped stays on the map
USERS, CLUSTER_DNS = "users", "Service/kube-system/kube-dns"

Call = tuple[str, str]
"""The caller and the target: the ids of two cards, or two of the journal's groups."""


def traffic_map(
    view: ClusterView, focus: Sequence[str] = (), namespace: str = "", *, is_recording: bool = False
) -> Document:
    """Return the workloads and their calls. If `focus` names some, only what leads to those, and what they call."""
    with unreadable.collecting() as met:
        return mark_unreadable(_map(view, focus, namespace, is_recording=is_recording), view, met, WorkloadCard)


@isolating
def _map(view: ClusterView, focus: Sequence[str], namespace: str, *, is_recording: bool) -> Document:
    workloads = Workloads(view, is_recording=is_recording)
    flows = _calls(view)
    homes = {group: workloads.home(address_of_group(group)) for call in flows for group in call if group != USERS}
    own = [home for home in workloads.members if not is_system(home, workloads.objects[home], namespace)]
    by_home = {home: workloads.card(home) for home in sorted({*own, *homes.values()})}
    ends = {group: by_home[home] for group, home in homes.items()}
    for group in sorted(ends, reverse=True):  # of several Services, one that has calls names the card
        ends[group].id = group
    cards = {card.id: card for card in by_home.values()}
    if any(source == USERS for source, _ in flows):
        cards[USERS] = ends[USERS] = WorkloadCard(USERS, tr("Outside"), tr("Users"), "services/", icon="users")
    edges = _named_calls(workloads, by_home, flows) | _add_calls(view, ends, flows)
    edges = {call: edge for call, edge in edges.items() if call[0] != call[1]}
    if not is_recording:
        name_failures(view, cards, edges.values())

    patterns = [each.partition("#")[0] for each in focus]
    subjects = [
        each for each in cards if any(fnmatchcase(own, one) for own in cards[each].subjects for one in patterns)
    ]
    inside = [each for each in cards if namespace in ("", cards[each].group)]
    distances = _distances(edges, subjects or inside)
    ranked = sorted(distances, key=lambda each: (distances[each], SEVERITY[cards[each].tone], not cards[each].figures))
    shown = set(ranked[:CARDS_MAX])
    lines = sorted(
        (edges[call] for call in edges if shown.issuperset(call)), key=lambda edge: (not edge.failed, not edge.rate)
    )

    document = Document([cards[each] for each in cards if each in shown], lines[:EDGES_MAX])
    document.omitted = len(cards) - len(ranked)
    document.notes = list(_notes(document, len(ranked) - len(shown), len(lines[EDGES_MAX:])))
    document.namespaces = [name for resource, _, name in workloads.objects if resource == "namespaces"]
    is_running = not view.is_past and not view.cluster.paused
    document.is_changing = is_running and any(edge.state in TONES for edge in lines)
    return grouped(document)


def _calls(view: ClusterView) -> dict[Call, Flow]:
    """A request through a proxy counts twice: with its retries up to the proxy, and with its policy from there."""
    calls: dict[Call, list[Flow]] = defaultdict(list)
    has_problem = any(map(is_troubled, view.recent_traffic.edges))
    for count, rate in flows_of(view, IDLE_SHOWN if has_problem else LATE_MAX):
        if count.target == CLUSTER_DNS and not is_failing(count):
            continue
        for source, target in pairwise(filter(None, (count.source or USERS, count.via, count.target))):
            own = count._replace(retries=0) if source == count.via else count
            own = own._replace(policy="") if target == count.via else own
            calls[source, target].append((own, rate))
    return {call: total_of(flows) for call, flows in calls.items()}


def _named_calls(workloads: Workloads, cards: dict[Address, WorkloadCard], flows: dict[Call, Flow]) -> dict[Call, Edge]:
    """Return the calls that settings name, and the lines from each Service that several workloads share."""
    edges = {}
    for reference in workloads.references:
        source = cards.get(workloads.home(reference.source.address))
        if source is None or reference.kind not in (Kind.HOST, Kind.SELECTOR):
            continue
        for target in sorted(workloads.targets(reference) & cards.keys()):
            call = source.id, cards[target].id
            edges[call] = Edge(*call, state=State.UNKNOWN if reference.kind == Kind.HOST else State.MET)
            if reference.kind == Kind.SELECTOR and source is not cards[target]:
                arriving = [flow for (_, group), flow in flows.items() if group == source.id and flow[0].requests]
                set_flow(edges[call], flows_to_pods(workloads.view, source, cards[target], arriving))
    return edges


def _add_calls(view: ClusterView, cards: dict[str, WorkloadCard], flows: dict[Call, Flow]) -> dict[Call, Edge]:
    """Give each group's card the figures of the calls that it gets, and return their lines."""
    is_judged = not view.hidden and any(is_troubled(count) for count, _ in flows.values())
    tones = tones_of(view, failing(view)) if is_judged else None
    between: dict[Call, list[Flow]] = defaultdict(list)
    edges = {}
    for (source, target), flow in sorted(flows.items(), key=lambda item: item[1][0].failed):
        call = cards[source].id, cards[target].id
        between[call].append(flow)
        edges[call] = _edge(view, call, total_of(between[call]), subject_of(address_of_group(target)), tones)
    for group, card in {card.id: (group, card) for group, card in cards.items()}.values():
        if arriving := [flow for (_, target), flow in flows.items() if cards[target] is card and flow[0].requests]:
            count, rate = total_of(arriving)
            card.figures = [" · ".join(_figures(count, rate)), *call_problems(view, count)]
            card.rows = list(queue_rows(view, group, count))
            card.marks = [replace(row.mark, label=row.key, text=row.note) for row in card.rows if row.mark]
        if found := [TONES[edge.state] for edge in edges.values() if edge.target == card.id and edge.state in TONES]:
            passes_on = any(edge.source == card.id != edge.target and edge.state in TONES for edge in edges.values())
            card.is_affected = passes_on and not card.tone
            card.status = card.status if card.tone else ""
            card.tone = min(card.tone, *found, key=SEVERITY.__getitem__)
    return edges


def _distances(calls: Collection[Call], subjects: Collection[str]) -> dict[str, int]:
    """Return the subjects and the cards upstream and downstream of them, each with the number of calls in between."""
    distances = dict.fromkeys(subjects, 0)
    for near, far in ((0, 1), (1, 0)):
        reached = dict.fromkeys(subjects, 0)
        while new := {
            call[far]: reached[call[near]] + 1 for call in calls if call[near] in reached and call[far] not in reached
        }:
            reached |= new
        distances |= reached
    return distances


def _edge(view: ClusterView, call: Call, flow: Flow, target: str, tones: dict[str, str] | None) -> Edge:
    """A call is no worse than the incidents of its Service. Other failures, as in a rollout, are amber."""
    count, rate = flow
    if not count.requests:
        return Edge(*call, state=State.UNKNOWN, label=tr("idle"), rate=0)
    edge = call_edge(view, *call, flow)
    edge.label = "\n".join([*_figures(count, rate), *call_problems(view, count)])
    if tones is not None and target.startswith("service/") and tones.get(target) != "bad":
        is_amber = is_failing(count) or (is_troubled(count) and target in tones)
        edge.state = State.WAITING if is_amber else State.MET
    if is_dropped_by_policy(count) and EXPLANATIONS not in view.hidden:
        edge.subject = f"object/{POLICIES}/{count.policy.rpartition(',')[2]}"
    return edge


def _figures(count: EdgeCount, rate: float) -> list[str]:
    """The mean latency leaves out refusals, so it misleads if the target refuses most requests."""
    if count.refused > count.requests / 2:
        return [rate_text(rate)]
    return [rate_text(rate), latency_text(count.millis)]


def _notes(document: Document, cards: int, lines: int) -> Iterator[str]:
    if not document.cards:
        yield tr("There are no workloads to show yet.")
    if any(edge.state == State.UNKNOWN and edge.rate is None for edge in document.edges):
        yield tr("Dotted: a setting names the Service")
    if cards:
        yield trn("{count} more card is not shown.", "{count} more cards are not shown.", cards)
    if lines:
        yield trn("{count} more connection is not shown.", "{count} more connections are not shown.", lines)
