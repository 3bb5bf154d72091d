"""Happenings as the browser gets them, and the thinning of a flood.

What is drawn as a moving dot comes many times a second. A batch tells at most so many of each kind; how many more there were
is a happening too (`dropped`): the picture never pretends that nothing else happened.
"""

from collections import Counter
from collections.abc import Iterable
from typing import Any

from core.dashboard.feed.lineage import Lineage
from core.journal.events import ClockSet, Dropped, Reconciled, Reported, RequestAnswered, RuntimeCalled
from core.journal.happening import Happening
from core.journal.reading import Entry
from core.journal.sentences import reason, sentence
from core.language import retold

FINE_MAX = 60  # of each fine kind, which are dots, in one batch: more than a small rollout has
REPORTED_MAX = 40  # Kubernetes Events in one batch
NOTES: dict[type[Happening], tuple[str, ...]] = {
    ClockSet: ("did", "then"),
    Reconciled: ("note",),
    RuntimeCalled: ("detail",),
}
"""The fields that the picture shows as they are, and that hold words of ours."""


def told(entry: Entry[Any], lineage: Lineage) -> dict[str, Any]:
    """Kind, number, time, author, the fields of its kind; if it has any, its sentence, its reason and whose write it follows
    from."""
    event: Happening = entry.event
    wire = {name: value for name, value in event.to_wire().items() if name not in event.kept}
    made = {"k": event.kind, "s": entry.seq, "at": entry.time, "actor": event.who, **wire}
    is_read = isinstance(event, Reconciled) and event.loop == "kube-proxy"  # the picture takes a number from its note
    for name in () if is_read else NOTES.get(type(event), ()):
        if made.get(name):
            made[name] = retold(made[name])
    if root := lineage.root_of(entry):
        made["root"] = root
    if say := sentence(event):
        made["say"] = say
    if why := reason(event):
        made["why"] = why
    return made


def thin(entries: Iterable[Entry[Any]]) -> list[Entry[Any]]:
    """As many of each kind as there is room for, in order; then, of each kind that had more, how many."""
    kept: list[Entry[Any]] = []
    left: dict[str, Entry[Dropped]] = {}
    seen: Counter[str] = Counter()
    for entry in entries:
        event: Happening = entry.event
        kind, count = (event.of, event.count) if isinstance(event, Dropped) else (event.kind, 1)
        seen[event.kind] += 1
        if not isinstance(event, Dropped) and (seen[event.kind] <= _room(type(event)) or is_kept(event)):
            kept.append(entry)
        else:
            before = left[kind].event.count if kind in left else 0
            left[kind] = Entry(entry.seq, entry.time, Dropped(kind, before + count))
    return [*kept, *left.values()]


def _room(kind: type[Happening]) -> float:
    """How many of a kind one batch tells."""
    return FINE_MAX if kind.fine else REPORTED_MAX if kind is Reported else float("inf")


def is_kept(event: Happening) -> bool:
    """Whether it is told however many there are: that a request waits, and that it does no longer."""
    return isinstance(event, RequestAnswered) and (event.waits is not None or event.of is not None)
