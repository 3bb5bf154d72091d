"""What people did to a cluster, and the periods of their activity."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from core.analysis.readmodel.history import written
from core.journal.events import Intervened
from core.journal.fault_verbs import BREAKS, FAULT_VERBS, HEALS
from core.journal.reading import Entry
from core.journal.sentences import sentence
from core.lib.kube.resources import CHATTER
from core.models import LOAD, Revision
from core.web.dashboard.feed.lineage import OF_NO_PERSON
from core.web.dashboard.lanes import LEAD, Period

WRITES_MAX = 200
TONES = {BREAKS: "bad", HEALS: "ok"}
TAIL = 600.0  # seconds after a period's last action; a lost node's Pods are evicted after about 350
APART = 30.0  # actions with less time between them belong to one period


@dataclass(frozen=True, slots=True)
class Marker:
    """A fault, a repair or a write."""

    at: float
    text: str
    tone: str = "done"


@dataclass(slots=True)
class Incident:
    """The period around one or more markers. `at` and `text` are those of its first fault, or else its first write."""

    at: float
    text: str
    start: float
    end: float


def markers_of(period: Period, entries: Sequence[Entry[Any]]) -> list[Marker]:
    """Return the faults among `entries` and the newest writes of people, oldest first."""
    faults = (
        Marker(period.seconds(time), sentence(event), tone_of(event.verb))
        for _, time, event in entries
        if isinstance(event, Intervened) and event.verb in FAULT_VERBS
    )
    return sorted([*_writes(period), *faults], key=lambda marker: marker.at)


def tone_of(verb: str) -> str:
    """Return the tone of an action's marker. Traffic is no failure."""
    return "done" if verb == LOAD or verb not in FAULT_VERBS else TONES.get(FAULT_VERBS[verb].effect, "wait")


def _writes(period: Period) -> Iterator[Marker]:
    rows = Revision.objects.filter(cluster=period.cluster, revision__isnull=False, time__gte=period.start)
    rows = rows.exclude(resource__in=CHATTER).exclude(OF_NO_PERSON).order_by("-revision")
    marked = rows.annotate(ends=Q(value__contains='"deletionTimestamp"'))
    for row in reversed(marked.values_list("time", "actor", "resource", "key", "version", "ends")[:WRITES_MAX]):
        yield Marker(period.seconds(row[0]), sentence(written(*row[1:])))


def incidents_of(markers: Sequence[Marker]) -> list[Incident]:
    """Group markers, which are oldest first. A repair belongs to the period before it."""
    groups: list[list[Marker]] = []
    for marker in markers:
        if not groups or (marker.tone != "ok" and marker.at - groups[-1][-1].at > APART):
            groups.append([])
        groups[-1].append(marker)
    titles = [next((marker for marker in group if marker.tone == "bad"), group[0]) for group in groups]
    return [
        Incident(title.at, title.text, max(0, group[0].at - LEAD), group[-1].at + TAIL)
        for title, group in zip(titles, groups, strict=True)
    ]
