"""Converts journal events to the form that the browser gets, and limits their number in a batch.

Fine events, which the diagram draws as moving dots, occur many times a second. They have no sentence, so they pass from
the database to the browser without becoming objects. A batch holds a limited number of each kind, and a `dropped` event
counts the rest.
"""

from collections.abc import Iterable
from typing import Any

from core.journal.events import ClockSet, Dropped, Reconciled, RequestAnswered, RuntimeCalled
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry, RawEntry
from core.journal.sentences import reason, sentence
from core.lib.language import translate_noted
from core.web.dashboard.feed.lineage import Lineage

NOTES: dict[type[JournalEvent], tuple[str, ...]] = {
    ClockSet: ("did", "then"),
    Reconciled: ("note",),
    RuntimeCalled: ("detail",),
}
"""The fields that hold stored messages, which the diagram shows in the reader's language."""


def entry_fields(entry: Entry[Any], lineage: Lineage) -> dict[str, Any]:
    """Return an event as the browser gets it, with its sentence, its reason and the write that it follows from."""
    event: JournalEvent = entry.event
    made = _fields(entry.seq, entry.time, type(event), event.to_wire())
    if root := lineage.root_of(entry):
        made["root"] = root
    if text := sentence(event):
        made["say"] = text
    if why := reason(event):
        made["why"] = why
    return made


def _fields(seq: int, time: float, kind: type[JournalEvent], data: dict[str, Any]) -> dict[str, Any]:
    made = {"k": kind.kind, "s": seq, "at": time, "actor": data.get(kind.author.rstrip("_"), ""), **data}
    for name in kind.kept:
        made.pop(name, None)
    if kind in NOTES and made.get("loop") != "kube-proxy":  # the diagram reads a number from kube-proxy's note
        for name in NOTES[kind]:
            if made.get(name):
                made[name] = translate_noted(made[name])
    return made


def journal_of(entries: Iterable[RawEntry], lineage: Lineage, fine_max: int) -> list[dict[str, Any]]:
    """Return the entries as the browser gets them: up to `fine_max` of each fine kind, then the numbers of the rest."""
    journal = []
    seen: dict[type[JournalEvent], int] = {}
    dropped: dict[str, tuple[int, float, int]] = {}
    for entry in entries:
        seq, time, kind, data = entry
        seen[kind] = number = seen.get(kind, 0) + 1
        if not kind.fine:
            journal.append(entry_fields(entry.typed(), lineage))
        elif kind is not Dropped and (number <= fine_max or _is_about_waiting(entry)):
            journal.append(_fields(seq, time, kind, data))
        else:
            name, count = (data["of"], data["count"]) if kind is Dropped else (kind.kind, 1)
            dropped[name] = seq, time, count + (dropped[name][2] if name in dropped else 0)
    counts = (Entry(seq, time, Dropped(name, count)) for name, (seq, time, count) in dropped.items())
    return journal + [entry_fields(entry, lineage) for entry in counts]


def _is_about_waiting(entry: RawEntry) -> bool:
    """The start and the end of a request's wait are never dropped: the diagram shows the request until the end."""
    return entry.kind is RequestAnswered and (entry.data.get("waits"), entry.data.get("of")) != (None, None)
