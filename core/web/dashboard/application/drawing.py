"""Fills a selection of cards with the rows that matter now, and attaches the edges to them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, count, islice, starmap

from core.analysis.references.inputs import LABELS
from core.analysis.references.model import Kind
from core.lib.language import tr
from core.web.dashboard.application.card_marks import Marks
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.containers import pod_rows, with_headings
from core.web.dashboard.application.fields import annotation_rows, field_row, field_rows, is_named, values_at
from core.web.dashboard.application.links import Link
from core.web.dashboard.application.model import Card, Document, Edge, Group, Row
from core.web.dashboard.application.stateful_pods import stateful_pod_rows

ROWS_MAX, OPEN_ROWS_MAX = 6, 60
NOTES_MAX = 2  # about broken references that lead to no other card
FIELDS_MAX = 1000  # that are read from one object
NODE_PORTS = ("spec", "ports", "*", "nodePort")
OWN_ROWS = (Kind.QUOTA, Kind.VOLUME)  # their values show more than the fields do
SEVERITY = {"unknown": -1, "waiting": 1, "stale": 1, "broken": 2}


@dataclass(frozen=True)
class Graph:
    """All cards by their id, and all links. Without `has_fields`, a card has only the rows of its unmet links."""

    cards: dict[str, Card]
    links: Sequence[Link]
    source: Cards
    has_fields: bool
    marks: Marks
    _rows: dict[tuple[str, bool], dict[str, Row]] = field(default_factory=dict)

    def draw(self, shown: Collection[str], subjects: Collection[str] = ()) -> Document:
        """Return these cards. Subjects and open cards list their fields, and the others only what joins them to those."""
        detailed = {each for each in shown if self.has_fields and (each in subjects or self.cards[each].is_open)}
        revisions = {each for each in shown if self.cards[each].object.startswith("replicasets.apps/")}
        rows = {each: dict(self._fields(each)) if each in detailed | revisions else {} for each in shown}
        for each in () if subjects or self.source.view.hidden or not self.has_fields else shown:
            service = self.source.objects.get(self.source.addresses[each]) if each.startswith("service/") else None
            rows[each] |= {row.id: row for row in starmap(field_row, values_at(service, NODE_PORTS))}
        links = [link for link in self.links if link.edge.source in rows and link.edge.target in rows]
        edges: list[Edge] = []
        linked: dict[str, set[str]] = defaultdict(set)
        for link in sorted(links, key=lambda link: (SEVERITY.get(link.edge.state, 0), bool(link.edge.rate))):
            edge = replace(link.edge)
            if link.is_unmet or detailed.intersection(link.ends):
                right = _with_own_labels(link.right, rows[edge.target], linked[edge.target])
                edge.source_row = self._attach(edge.source, rows[edge.source], link.left, link.kind) or edge.source_row
                edge.target_row = self._attach(edge.target, rows[edge.target], right, link.kind) or edge.target_row
            linked[edge.source].add(edge.source_row)
            linked[edge.target].add(edge.target_row)
            edges.append(edge)
        cards = [self._card(each, list(rows[each].values()), linked[each]) for each in sorted(shown)]
        broken = (edge for edge in edges if edge.state == "broken" and edge.message)
        inner = (edge for edge in broken if edge.source == edge.target and edge.source not in self.source.named_fields)
        notes = sorted({f"{self.cards[edge.source].name}: {edge.message}" for edge in inner})[:NOTES_MAX]
        document = Document(cards, _merged(edges, cards), notes=notes)
        for card in cards:
            card.is_subject = card.id in subjects
            if card.is_subject and self.has_fields:
                card.rows += stateful_pod_rows(self.source, card, shown)
            document.is_changing |= self.marks.add_to(card)
        return grouped(document)

    def _fields(self, card_id: str) -> dict[str, Row]:
        is_open = self.cards[card_id].is_open or card_id in self.source.named_fields
        if (card_id, is_open) not in self._rows:
            rows = islice(self._read(card_id, is_open=is_open), FIELDS_MAX)
            self._rows[card_id, is_open] = {row.id: row for row in rows}
        return self._rows[card_id, is_open]

    def _read(self, card_id: str, *, is_open: bool) -> Iterable[Row]:
        address = self.source.addresses.get(card_id)
        if address is None or not self.has_fields or (obj := self.source.objects.get(address)) is None:
            return ()
        if address[0] == "pods":
            return pod_rows(obj, is_open=is_open)
        names = self.source.named_fields.get(card_id, ())
        return [*field_rows(address[0], obj, is_open=is_open, named=names), *annotation_rows(address[0], obj, names)]

    def _attach(self, card_id: str, rows: dict[str, Row], row: Row | None, kind: str) -> str:
        """Add a link's row, and return its id. If the kind lists the field, or a part or parent of it, use that row."""
        if row is None:
            return ""
        if kind not in OWN_ROWS and not self.cards[card_id].object.startswith("pods/"):
            fields, path = self._fields(card_id), row.path
            specified = (each for each in fields.values() if each.path[0] != "metadata")
            listed = (each for each in specified if path[: len(each.path)] == each.path[: len(path)])
            row = replace(fields.get(row.id) or next(listed, row), tone=row.tone)
        rows[row.id] = row
        return row.id

    def _card(self, card_id: str, rows: list[Row], linked: set[str]) -> Card:
        card = self.cards[card_id]
        is_pod = card.object.startswith("pods/")
        if not card.is_open and (names := self.source.named_fields.get(card_id)):
            rows = [row for row in rows if is_named(row.id, names)]
        elif is_pod and not card.is_open and not card.tone:  # an image matters only if nothing else does
            busy = {row.path[:3] for row in rows if row.id in linked}
            rows = [row for row in rows if row.id in linked or row.path[:3] not in busy or "volumeMounts" in row.path]
        most = OPEN_ROWS_MAX if card.is_open else ROWS_MAX
        first = sorted(rows, key=lambda row: (not row.tone, row.id not in linked))[:most]
        kept = [row for row in rows if row in first]
        if is_pod and kept:
            pod = self.source.objects[self.source.addresses[card_id]]
            shared = linked - {"spec.affinity.nodeAffinity"}  # a DaemonSet gives each Pod its own
            stacked = (
                [row] if row.id in shared or row.tone else self.source.for_all_pods(card_id, row)
                for row in with_headings(pod, kept)
            )
            kept = self.source.with_template_paths(pod, list(chain.from_iterable(stacked)))
        if len(rows) > most:
            kept.append(Row("more", tr("and {count} more", count=len(rows) - most)))
        kept_ids = {row.id for row in kept}
        if any((row.id, row.value) == ("spec.schedule", card.status) for row in kept):
            card = replace(card, status="")
        has_more = is_pod or len(card.subjects) > 1
        has_more = has_more or any(row.id not in kept_ids for row in self._read(card_id, is_open=True))
        return replace(card, rows=[*kept, *card.rows], can_open=self.has_fields and (has_more or card.is_open))


def _with_own_labels(row: Row | None, rows: dict[str, Row], linked: set[str]) -> Row | None:
    """Give a selector's labels their own row, if another selector's line ends at other labels of the card."""
    if row is None or row.path != LABELS:
        return row
    ids = (f"{row.id}.{number}" if number else row.id for number in count())
    return replace(row, id=next(each for each in ids if each not in linked or rows[each].value == row.value))


def _merged(edges: list[Edge], cards: list[Card]) -> list[Edge]:
    """Move each edge whose row is folded to the title. Of the edges that then coincide, keep the last."""
    rows = {(card.id, row.id) for card in cards for row in card.rows}
    for edge in edges:
        edge.source_row = edge.source_row if (edge.source, edge.source_row) in rows else ""
        edge.target_row = edge.target_row if (edge.target, edge.target_row) in rows else ""
    merged = {(edge.source, edge.target, edge.source_row, edge.target_row): edge for edge in edges}
    by_rows = {(edge.source, edge.target, edge.state) for edge in edges if edge.source_row or edge.target_row}
    for source, target, state in by_rows:  # a plain edge between the titles would show the same
        if merged.get((source, target, "", "")) == Edge(source, target, state=state):
            del merged[source, target, "", ""]
    return [merged[key] for key in sorted(merged) if key[0] != key[1]]


def grouped(document: Document) -> Document:
    """Frame each namespace, unless everything is in `default`."""
    namespaces = sorted({card.group for card in document.cards} - {""})
    if namespaces == ["default"]:
        return replace(document, cards=[replace(card, group="") for card in document.cards])
    return replace(document, groups=[Group(name, tr("Namespace {name}", name=name)) for name in namespaces])
