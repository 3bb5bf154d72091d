"""Puts marks on the cards that a document draws. A card that names its fields gets only the marks of those."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import islice

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.kube.pods import container_statuses
from core.web.dashboard.application.cards import STACKS_MAX, Cards
from core.web.dashboard.application.fields import is_named
from core.web.dashboard.application.model import Card
from core.web.dashboard.marks.model import Mark, Slots, Ticks, Timer, severity
from core.web.dashboard.marks.pods import name_of
from core.web.dashboard.marks.table import Use, failed_a_probe, uses_of


class Marks:
    """The marks of one document. A recording reads no disk."""

    def __init__(self, cards: Cards, *, is_recording: bool) -> None:
        self.cards = cards
        self.view = replace(cards.view, disk=cache(cards.view.disk), is_past=cards.view.is_past or is_recording)
        self._read: dict[tuple[str, bool], list[tuple[Mark, str, bool]]] = {}  # a focus draws a card several times

    def add_to(self, card: Card) -> bool:
        """Add a card's marks, and return whether the page should ask for them again."""
        if not card.object:
            return False
        try:
            return self._add(card)
        except Exception as error:
            unreadable.report(error, self.cards.objects[self.cards.addresses[card.id]])
            return False

    def _add(self, card: Card) -> bool:
        address, key = self.cards.addresses[card.id], (card.id, card.is_open)
        stack = list(self.cards.pods_of(card.id).values()) or [self.cards.objects[address]]
        if key not in self._read:
            stack.sort(key=lambda obj: not failed_a_probe(self.view, obj))
            self._read[key] = [each for use in uses_of(self.view, address[0]) for each in self._worst(use, stack, card)]
        for mark, pod, _ in self._read[key]:
            _place(card, mark, pod)
        if card.pods and any(row.mark for row in card.rows) and len(container_statuses(stack[0])) == 1:
            card.rows = [row for row in card.rows if row.note or not row.is_heading]  # the marks need the room
        is_running = not (self.view.is_past or self.view.cluster.paused)
        return is_running and any(is_watched for _, _, is_watched in self._read[key])

    def _worst(self, use: Use, stack: Sequence[Obj], card: Card) -> Iterator[tuple[Mark, str, bool]]:
        """Yield the worst marks of one use, each with its Pod and whether to watch it."""
        names = [] if card.is_open else self.cards.named_fields.get(card.id, [])
        found = ((mark, obj) for obj in stack[:STACKS_MAX] for mark in _shown(self.view, use, obj, card, names))
        most = None if use.is_live or len(stack) == 1 else 1  # each further timer could load another node's disk
        for alike in group_by(islice(found, most), lambda each: (each[0].row, each[0].label)).values():
            mark, obj = max(alike, key=lambda each: severity(each[0]))
            is_shared = sum(each == mark for each, _ in alike) >= len(stack)
            is_watched = not all(mark.results) if isinstance(mark, Ticks) else bool(mark.tone or names or card.is_open)
            yield mark, "" if is_shared else name_of(obj)[1] or name_of(obj)[0], use.is_live and is_watched


def _shown(view: ClusterView, use: Use, obj: Obj, card: Card, names: Sequence[str]) -> Iterator[Mark]:
    if card.is_open or not use.fields or any(is_named(path, names) for path in use.fields.split()):
        yield from use.read(view, obj)
    elif names and use.resource == "resourcequotas":  # its fields have arbitrary names
        yield from (mark for mark in use.read(view, obj) if is_named(mark.row, names))
    elif not names and use.is_relevant(view, obj):
        yield from (mark for mark in use.read(view, obj) if mark.tone or card.is_subject)


def _place(card: Card, mark: Mark, pod: str) -> None:
    """Put a mark on its field's row, or else below the title. It names the `pod` unless it is true of the whole stack."""
    if row := next((row for row in card.rows if row.id == mark.row), None):
        mark = replace(mark, label=pod, text="" if "hard" in row.path else mark.text)  # a quota's row has the amounts
        card.rows[card.rows.index(row)] = replace(row, mark=mark)
    elif isinstance(mark, Timer):
        card.marks = [*card.marks, replace(mark, text=f"{pod}: {mark.text}") if pod else mark]
    elif mark != Slots([], 0, []):  # a workload without Pods needs no room for them
        card.marks = [*card.marks, replace(mark, label=f"{pod}: {mark.label}") if pod else mark]
