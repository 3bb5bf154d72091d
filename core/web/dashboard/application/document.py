"""Builds the document: objects become cards, references become links, and the focus selects among them."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.model import Address, Kind, Reference
from core.analysis.references.ports import STARTING
from core.analysis.references.table import TABLE
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.pods import workload_of
from core.lib.language import tr, trn
from core.web.dashboard.application.backends import add_backend_flows, requests_by_pod, served_rows
from core.web.dashboard.application.call_path import call_document
from core.web.dashboard.application.card_marks import Marks
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.drawing import Graph
from core.web.dashboard.application.focus import focused
from core.web.dashboard.application.links import Link, links_of
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.node_ports import node_port_edges
from core.web.dashboard.application.objects import is_in_feed, is_system, matching, objects_of, path_patterns
from core.web.dashboard.application.registry import REGISTRY, add_registry
from core.web.dashboard.application.request_path import request_document
from core.web.dashboard.application.stateful_pods import name_nodes
from core.web.dashboard.application.traffic import add_traffic, flows_of
from core.web.dashboard.application.unreadable_cards import mark_unreadable
from core.web.dashboard.application.workloads import RUNNING, Workloads
from core.web.dashboard.inspect.disclosure import disclosed_references

CARDS_MAX, SUBJECTS_MAX = 120, 40
RECORDED_VALUES = frozenset({Kind.SELECTOR, Kind.TARGET_PORT})
"""The kinds whose rows a recording keeps, because its diffs also show labels, selectors and ports."""


@dataclass(frozen=True, slots=True)
class Query:
    """The subjects to focus on, the ids of the open cards, and the namespace to show without a focus."""

    focus: Sequence[str] = ()
    opened: Collection[str] = ()
    namespace: str = ""
    is_recording: bool = False
    workload: str = ""  # the subject of a card of the far distance, whose objects are the focus
    hides_fields: bool = False  # the page shows only names and statuses, as in a prediction


def document_of(view: ClusterView, query: Query) -> Document:
    """Return what the view draws. If the focus names no object, that is the whole application."""
    with unreadable.collecting() as met:
        return mark_unreadable(_document(view, query), view, met, Card)


@isolating
def _document(view: ClusterView, query: Query) -> Document:
    if packet := next((each for each in query.focus if each.startswith("packet/")), ""):
        return request_document(view, packet.removeprefix("packet/"))
    if any(each.startswith("call/") for each in query.focus) and (path := call_document(view)):
        return path
    objects = objects_of(view)
    references = disclosed_references(view, *TABLE, is_recording=query.is_recording)  # `add_traffic` draws the calls
    patterns = list(path_patterns(query.focus))
    subjects = [address for pattern in patterns for address in matching(objects, pattern) or _absent(view, pattern)]
    members = Workloads(view).subjects(query.workload) if query.workload else []
    subjects += [each for each in members if each[0] != "replicasets.apps"]  # so that these can fold
    own = [address for address, obj in objects.items() if not is_system(address, obj, query.namespace)]
    if EXPLANATIONS in view.hidden:  # the card of a NetworkPolicy, a quota or a webhook would point to the cause
        own = [address for address in own if is_in_feed(address)]

    cards = Cards(view, objects, query.opened)
    served, failed = requests_by_pod(view)
    cards.stack_pods(references, patterns, failing=() if query.hides_fields else failed - served)
    cards.fold_owners(references, subjects)
    cards.name_fields(query.focus)
    if subjects and not query.hides_fields and EXPLANATIONS not in view.hidden:
        name_nodes(cards)
    graph = _graph(cards, [*own, *subjects, *members], references, query)
    for card in graph.cards.values():
        card.rows += served_rows(cards, card, served, failed)

    subject_ids = {cards.of(address).id for address in (*subjects, *members)}
    others = [address for address in own if not members or address[0] not in ("services", *RUNNING.values())]
    visible = _visible(graph, {cards.of(address).id for address in others} | subject_ids, query)
    wanted = subject_ids or _in_namespace(graph, visible, query.namespace)
    first = _failing_first(graph, wanted)[: SUBJECTS_MAX if subjects else CARDS_MAX]
    document = focused(graph, first, visible) if subjects else graph.draw(first)
    if graph.has_fields and not query.hides_fields:
        document.edges += node_port_edges(document, cards)

    shown = {card.id for card in document.cards}
    document.omitted = sum(cards.of(address).id not in shown for address in own) if subjects else 0
    document.is_changing |= not view.cluster.paused and any(each.reason == STARTING for each in references)
    document.namespaces = [name for resource, _, name in objects if resource == "namespaces"]
    document.workloads = len({workload_of(objects[address]) for address in own if address[0] == "pods"})
    if rest := len(wanted - shown):
        document.notes.append(trn("{count} more object is not shown.", "{count} more objects are not shown.", rest))
    if REGISTRY in query.focus and not query.is_recording:
        add_registry(document, view)
    if not document.cards:
        document.notes.append(tr("There are no objects to show yet."))
    return document


def _absent(view: ClusterView, pattern: str) -> Iterator[Address]:
    """Yield the object that a pattern names in full, for a step that has yet to create it."""
    resource, _, key = pattern.partition("/")
    namespace, _, name = key.rpartition("/")
    if name and "*" not in pattern and view.registry.find(resource) and not view.hidden:
        yield resource, namespace, name


def _graph(cards: Cards, addresses: Sequence[Address], references: Sequence[Reference], query: Query) -> Graph:
    view, sources = cards.view, {cards.of(address).id for address in addresses}
    known = set(addresses)
    relevant = (each for each in references if any(field.address in known for field in (each.source, *each.found)))
    links = list(links_of(cards, relevant))
    if query.is_recording:
        links = [
            link if link.kind in RECORDED_VALUES else Link(replace(link.edge, message=""), link.kind) for link in links
        ]
    whole = Document([cards[each] for each in sorted(sources.union(*(link.ends for link in links)))])
    flows = [flow for flow in flows_of(view) if flow[0].requests]
    add_backend_flows(cards, links, flows)
    _share_colors(cards, links)
    add_traffic(whole, cards, flows, is_recording=query.is_recording)
    calls = {(edge.source, edge.target) for edge in whole.edges}
    links = [link for link in links if link.kind != Kind.HOST or link.ends not in calls]
    links += map(Link, whole.edges)
    has_fields = not query.is_recording and EXPLANATIONS not in view.hidden
    marks = Marks(cards, is_recording=query.is_recording)
    return Graph({card.id: card for card in whole.cards}, links, cards, has_fields, marks)


def _share_colors(cards: Cards, links: Sequence[Link]) -> None:
    """A Service or an autoscaler has the color of its workload, if it has only one."""
    ends = [link.ends for link in links if link.kind in (Kind.SELECTOR, Kind.SCALE_TARGET)]
    for source, own in group_by(ends, lambda pair: pair[0]).items():
        if len(workloads := {cards[target].workload for _, target in own}) == 1:
            cards[source].workload = workloads.pop()


def _visible(graph: Graph, own: set[str], query: Query) -> set[str]:
    """Add the cards of no object, and what the user's objects lack. A recording has only the kinds that its feed has."""
    addresses = graph.source.addresses
    visible = own | (graph.cards.keys() - addresses.keys())
    visible |= {link.ends[1] for link in graph.links if link.is_unmet and link.ends[0] in own}
    if query.is_recording:
        visible -= {each for each, address in addresses.items() if not is_in_feed(address)}
    return visible


def _in_namespace(graph: Graph, visible: set[str], namespace: str) -> set[str]:
    inside = {each for each in visible if namespace in ("", graph.cards[each].group)}
    return inside.union(*(link.ends for link in graph.links if inside.intersection(link.ends))) & visible


def _failing_first(graph: Graph, ids: set[str]) -> list[str]:
    failing = {end for link in graph.links if link.is_unmet for end in link.ends}
    failing |= {each for each in ids if graph.cards[each].tone in ("bad", "wait")}
    has_pods = {each for each in ids if graph.cards[each].object.startswith(("pods/", "services/"))}
    return sorted(ids, key=lambda each: (each not in failing, each not in has_pods, graph.cards[each].name, each))
