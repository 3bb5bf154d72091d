"""Chooses the neighbors of the subjects: the most relevant ones that still fit the pane of a lab."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import islice

from core.analysis.references.model import Kind, State
from core.web.dashboard.application.drawing import Graph
from core.web.dashboard.application.links import Link
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.traffic import API_SERVICE

WIDTH, HEIGHT = 906, 246  # pixels, without the margins
TITLE_HEIGHT, ROW_HEIGHT, CARD_GAP, COLUMN_GAP, CHARACTER, PADDING = 46, 26, 16, 50, 7.5, 24
MESSAGE_HEIGHT, FRAME_WIDTH = 36, 48
MARK_HEIGHTS, LINE_HEIGHT = {"slots": 30, "gauge": 20, "ticks": 24, "timer": 11}, 17  # a caption adds a line
CANDIDATES_MAX, DISTANCE_MAX = 16, 3
CHAINS = frozenset({Kind.BACKEND, Kind.SELECTOR, Kind.VOLUME, Kind.STORAGE_CLASS, Kind.ROLE, Kind.SUBJECT, Kind.OWNER})
"""The kinds that the focus follows to the right, also beyond the direct neighbors."""


def focused(graph: Graph, subjects: Sequence[str], visible: Collection[str]) -> Document:
    """Return all subjects, and neighbors among `visible`. The other end of a subject's first unmet link always stays.

    So does one disruption budget: it shares a column with the workload and its Service, where it would never fit.
    A focus that names the fields of all its subjects gets no other objects, except what their Pods call.
    """
    named, visible = graph.source.named_fields, set(visible) - {API_SERVICE}
    if named and all(each in named or graph.cards[each].is_missing for each in subjects):
        called = _called_by(graph, subjects) & visible
        visible = (visible - graph.source.addresses.keys()) | called
        named.update({each: [""] for each in called})  # as for `#`: no fields
        graph = replace(graph, cards=graph.cards | {each: replace(graph.cards[each], rows=[]) for each in called})
    candidates = list(islice(_neighbors(graph.links, subjects, visible), CANDIDATES_MAX))
    near = {*subjects, *(card for card, _ in candidates)}
    graph = replace(graph, links=[link for link in graph.links if near.issuperset(link.ends)])
    closed = replace(graph, cards={each: replace(graph.cards[each], is_open=False) for each in near})
    shown = list(subjects)
    width, height = size_of(closed.draw(shown, subjects))
    has_open = any(graph.cards[each].is_open for each in near)  # the user asked for more than fits
    broken = (card for card, link in candidates if link.edge.state == State.BROKEN and link.ends[0] in subjects)
    first_broken = next(broken, "")  # it can come after owned cards that have used up the space
    budgets = (each for each in candidates if each[1].kind == Kind.BUDGET_SELECTOR)
    budget = next((card for card, link in budgets if link.edge.state != State.BROKEN), "")
    for index, (card, link) in enumerate(candidates):
        if set(link.ends).isdisjoint(shown):
            continue
        new_width, new_height = size_of(closed.draw([*shown, card], subjects))
        fits = new_width <= max(width, WIDTH) and (has_open or new_height <= max(height, HEIGHT))
        is_needed = card in (first_broken, budget) or (index == 0 and link.is_unmet)
        if fits or (is_needed and not named):
            shown.append(card)
    return graph.draw(shown, subjects)


def _called_by(graph: Graph, subjects: Collection[str]) -> set[str]:
    """Return the other Services to which the Pods among `subjects` are sending requests."""
    calls = (link.edge for link in graph.links if link.kind == Kind.CALL and link.edge.rate is not None)
    targets = {edge.target for edge in calls if edge.source in subjects and graph.cards[edge.source].pods}
    return {each for each in targets if each.startswith("service/") and each not in subjects}


def _neighbors(links: Sequence[Link], subjects: Sequence[str], visible: Collection[str]) -> Iterator[tuple[str, Link]]:
    """Yield each neighbor with the link that leads to it: the nearest first, and of those the owned and the unmet."""
    reached, central = set(subjects), set(subjects)
    ordered = sorted(links, key=lambda link: (link.kind != Kind.OWNER, not link.is_unmet, link.kind == Kind.CALL))
    for _ in range(DISTANCE_MAX):
        before = set(reached)
        for link in ordered:
            for start, end in (link.ends, link.ends[::-1]):
                if start in before and end not in reached and end in visible and _follows(link, start, central):
                    reached.add(end)
                    if link.kind == Kind.OWNER and start in central:
                        central.add(end)
                    yield end, link


def _follows(link: Link, start: str, central: Collection[str]) -> bool:
    """`central` has the subjects and what they own."""
    if (link.edge.state == State.BROKEN and start == link.ends[0]) or (
        link.kind in CHAINS and start == link.edge.source
    ):
        return True
    if link.kind == Kind.POLICY_SELECTOR:
        return start in central or start == link.edge.target
    return start in central and link.kind != Kind.OWNER  # a Pod's card names its owner


def size_of(document: Document) -> tuple[float, float]:
    """Estimate the width and height of a layout in columns. A card without an edge has its own column."""
    ranks = dict.fromkeys((end for edge in document.edges for end in (edge.source, edge.target)), 0)
    for _ in range(2 * DISTANCE_MAX):  # a fixed number, because edges can form a cycle
        for edge in document.edges:
            ranks[edge.target] = max(ranks[edge.target], ranks[edge.source] + 1)
    for root in ranks.keys() - {edge.target for edge in document.edges}:  # it stands beside its nearest target
        ranks[root] = min(ranks[edge.target] for edge in document.edges if edge.source == root) - 1
    columns: dict[int | str, list[Card]] = defaultdict(list)
    for card in document.cards:
        columns[ranks.get(card.id, card.id)].append(card)
    width = sum(max(map(_width, cards)) + COLUMN_GAP for cards in columns.values())
    labels = {ranks[edge.source]: len(edge.label) for edge in sorted(document.edges, key=lambda edge: len(edge.label))}
    width += CHARACTER * sum(labels.values())
    width += FRAME_WIDTH * len(document.groups) if len(document.groups) > 1 else 0
    heights = (sum(_height(card) + CARD_GAP for card in cards) for cards in columns.values())
    messages = {edge.message for edge in document.edges if edge.message and edge.state == State.BROKEN}
    return width - COLUMN_GAP, max(heights, default=0) - CARD_GAP + MESSAGE_HEIGHT * len(messages)


def _height(card: Card) -> float:
    on_rows = [row.mark for row in card.rows if row.mark]
    marks = [*card.marks, *on_rows]
    lines = sum(bool(mark.text) for mark in card.marks) + sum(bool(mark.label) for mark in on_rows)
    lines += sum(bool(getattr(mark, "bounds", ())) for mark in marks)
    shapes = sum(MARK_HEIGHTS[mark.type] for mark in marks)
    return TITLE_HEIGHT + ROW_HEIGHT * len(card.rows) + LINE_HEIGHT * lines + shapes


def _width(card: Card) -> float:
    lines = [card.name, card.kind + card.status, *(f"{row.key} {row.value}{row.note}" for row in card.rows)]
    lines += [mark.label + mark.text for mark in card.marks]
    return PADDING + CHARACTER * max(map(len, lines))
