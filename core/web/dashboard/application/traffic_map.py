"""The Application view zoomed out: who calls whom. A Service and its Pods are one card, and no references are read."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from fnmatch import fnmatchcase
from itertools import pairwise
from math import log10

from core.analysis.incidents.detection import failing
from core.analysis.incidents.tones import tones_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.calls import pods_in
from core.analysis.references.model import State
from core.journal.events import EdgeCount
from core.journal.traffic import LATE_MAX, is_failing, is_troubled
from core.journal.traffic_text import latency_text
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.language import tr, trn
from core.linux.network.objects import POLICIES
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Card, Document, Edge
from core.web.dashboard.application.objects import subject_of
from core.web.dashboard.application.status import NAME_MAX
from core.web.dashboard.application.traffic import (
    RESOURCES,
    Flow,
    call_edge,
    call_problems,
    flows_of,
    queue_rows,
    rate_text,
    total_of,
)

CARDS_MAX, EDGES_MAX = 30, 50
IDLE_SHOWN = 120  # virtual seconds for which a call that a failure has stopped stays on the map
USERS, CLUSTER_DNS = "users", "Service/kube-system/kube-dns"
PEERS = "/peers"  # ends the id of a second card for a group whose Pods call each other

Call = tuple[str, str]
"""The ids of the caller's and the target's card."""


def traffic_map(view: ClusterView, focus: Sequence[str] = ()) -> Document:
    """Return the recent calls. If `focus` names some of their ends, only what leads to those, and what they call."""
    calls = _calls(view)
    cards = {group: _card(view, group) for group in sorted({end for call in calls for end in call})}
    shared = _shared_pods(cards, calls)
    patterns = [each.partition("#")[0] for each in focus]
    subjects = [
        each for each in cards if any(fnmatchcase(own, one) for own in cards[each].subjects for one in patterns)
    ]
    distances = _distances([*calls, *shared], subjects) if subjects else dict.fromkeys(calls, 0)
    relevant = {call: flow for call, flow in calls.items() if call in distances}
    chosen = _most_important(relevant, distances)
    shown = {end: cards[end] for call in chosen for end in call}

    is_judged = not view.hidden and any(is_troubled(calls[call][0]) for call in chosen)
    tones = tones_of(view, failing(view)) if is_judged else None
    edges = [_edge(view, call, calls[call], cards[call[1]], tones) for call in chosen]
    edges += [Edge(*ends, state=State.UNKNOWN, label=tr("same Pods")) for ends in shared if shown.keys() >= set(ends)]
    has_namespaces = len({each.split("/")[1] for each in shown.keys() - {USERS, CLUSTER_DNS}}) > 1
    for card in shown.values():
        states = {edge.state for edge in edges if edge.target == card.id}
        card.tone = "bad" if State.BROKEN in states else "wait" if State.WAITING in states else ""
        if flows := [flow for (_, target), flow in calls.items() if target == card.id and flow[0].requests]:
            count, rate = total_of(flows)
            card.figures = [
                " · ".join(_figures(count, rate)),
                *call_problems(view, count),
                *card.figures,
            ]
            card.rows += queue_rows(view, card.id, count)
        if has_namespaces and card.id != USERS:
            card.kind += f" · {shortened(card.id.split('/')[1])}"

    document = Document(list(shown.values()), edges, notes=[_note(len(chosen), len(relevant))])
    document.omitted = len(calls) - len(relevant)
    document.is_changing = any(card.tone for card in shown.values()) and not view.is_past and not view.cluster.paused
    return document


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
            calls[source, target + PEERS if source == target else target].append((own, rate))
    return {call: total_of(flows) for call, flows in calls.items()}


def _card(view: ClusterView, group: str) -> Card:
    if group == USERS:
        return Card(USERS, tr("Outside"), tr("Users"), "services/")
    kind, namespace, name, *peers = group.split("/")
    callers = {REGISTRY[resource].kind: resource for resource in ("pods", *WORKLOADS)}
    resource = (RESOURCES | callers).get(kind)
    subject = subject_of((resource, namespace, name)) if resource else "workloads/"
    card = Card(group, shortened(kind), shortened(name, NAME_MAX), subject, subjects=[subject])
    if peers:
        card.kind = tr("its own Pods")
    elif EXPLANATIONS not in view.hidden:
        pods = pods_in(view, group)
        card.subjects += [f"pod/{key_of(pod)}" for pod in pods]
        service = view.objects.get("services", namespace, name) if kind == "Service" else None
        if service and service["spec"].get("selector"):
            card.kind = tr("{ready} of {total} ready", ready=sum(map(is_ready, pods)), total=len(pods))
            card.figures = [] if pods and all(map(is_ready, pods)) else [card.kind]
    return card


def _shared_pods(cards: dict[str, Card], calls: Collection[Call]) -> list[Call]:
    """A Pod's calls start at only one of its Services. Join each of the others to that one."""
    callers = {subject: source for source, _ in calls for subject in cards[source].subjects}
    others = (card for card in cards.values() if card.subject not in callers)
    return sorted({(card.id, callers[pod]) for card in others for pod in card.subjects if pod in callers})


def _distances(calls: Sequence[Call], subjects: Collection[str]) -> dict[Call, int]:
    """Return the calls upstream and downstream of the subjects, each with the number of calls in between."""
    distances: dict[Call, int] = {}
    for near, far in ((0, 1), (1, 0)):
        reached = set(subjects)
        for distance in range(CARDS_MAX):
            for call in [each for each in calls if each[near] in reached]:
                distances[call] = min(distance, distances.get(call, distance))
                reached.add(call[far])
    return distances


def _most_important(calls: dict[Call, Flow], distances: dict[Call, int]) -> list[Call]:
    """The nearest calls come first, then failing and busy ones. Only a rate's magnitude counts, for a stable choice."""

    def rank(call: Call) -> tuple[int, bool, bool, int, Call]:
        count, rate = calls[call]
        return distances[call], not is_failing(count), not is_troubled(count), -round(log10(1 + rate)), call

    chosen: list[Call] = []
    for call in sorted(calls, key=rank):
        if len(chosen) < EDGES_MAX and len(set(call).union(*chosen)) <= CARDS_MAX:
            chosen.append(call)
    return chosen


def _edge(view: ClusterView, call: Call, flow: Flow, target: Card, tones: dict[str, str] | None) -> Edge:
    """A call is no worse than the incidents say of its Service. Other failures, as in a rollout, are amber."""
    count, rate = flow
    if not count.requests:
        return Edge(*call, state=State.UNKNOWN, label=tr("idle"), rate=0)
    edge = call_edge(view, *call, flow)
    edge.label = "\n".join([*_figures(count, rate), *call_problems(view, count)])
    if tones is not None and target.subject.startswith("service/") and tones.get(target.subject) != "bad":
        is_amber = is_failing(count) or (is_troubled(count) and target.subject in tones)
        edge.state = State.WAITING if is_amber else State.MET
    if count.policy and EXPLANATIONS not in view.hidden:
        edge.subject = f"object/{POLICIES}/{count.policy.rpartition(',')[2]}"
    return edge


def _figures(count: EdgeCount, rate: float) -> list[str]:
    """The mean latency leaves out refusals, so it misleads if the target refuses most requests."""
    if count.refused > count.requests / 2:
        return [rate_text(rate)]
    return [rate_text(rate), latency_text(count.millis)]


def _note(shown: int, total: int) -> str:
    if not total:
        return tr("No recent requests. Send load from the panel of a Service, or call it from a Pod.")
    if shown == total:
        return tr("Requests per second and mean latency")
    return trn("{count} more connection is not shown.", "{count} more connections are not shown.", total - shown)
