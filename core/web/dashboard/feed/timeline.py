"""What the time bar shows: all that is kept of a cluster's life, without the heartbeats.

A browser begins with this, and goes on with the batches of the live feed, whichever time its diagram shows.
"""

from collections import Counter
from collections.abc import Iterable
from typing import Any

from django.db.models import Count, IntegerField, Q, QuerySet
from django.db.models.functions import Cast, Floor

from core.analysis.readmodel.hidden_components import hidden_in, is_visible
from core.journal.effects import with_effects
from core.journal.events import ComponentChanged, Intervened, QuorumChanged, RoleChanged
from core.journal.reading import newest
from core.journal.sentences import sentence
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.requests import NODE
from core.lib.kube.resources import CHATTER
from core.models import Cluster, JournalEntry, Revision
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.past import earliest
from core.web.dashboard.feed.clock import clock_of
from core.web.dashboard.feed.lineage import OF_NO_PERSON, is_person
from core.web.dashboard.feed.traffic import series, series_on_wire
from core.web.dashboard.time_links import seconds_on_clock

MARKED = (RoleChanged, QuorumChanged, Intervened, ComponentChanged)
MARKS_MAX = 5000
STEP = 0.01  # seconds: the precision of a link to a time
HEARTBEAT = Q(resource__in=CHATTER) | Q(resource="nodes", actor__startswith=NODE)
"""The rows that hold only the components' heartbeats and status; see `is_heartbeat`."""

Counts = list[tuple[int, int, int]]
"""Virtual second, changes in it, and how many of them people made."""


def is_heartbeat(resource: str, actor: str) -> bool:
    """The same of a change."""
    return resource in CHATTER or (resource == "nodes" and actor.startswith(NODE))


def counts(changes: Iterable[WatchEvent]) -> Counts:
    """Of the changes of a batch."""
    counted = [change for change in changes if not is_heartbeat(change.resource, change.actor)]
    every = Counter(int(change.time) for change in counted)
    asked = Counter(int(change.time) for change in counted if is_person(change.actor))
    return [(second, count, asked[second]) for second, count in sorted(every.items())]


def timeline(cluster: Cluster) -> dict[str, Any]:
    """`first` is how far one can look back; times are seconds of the cluster."""
    return timeline_between(cluster, earliest(cluster), WallClock().now(cluster))


def timeline_between(cluster: Cluster, first: float, now: float) -> dict[str, Any]:
    """Return the timeline of a period. `cluster` is the row as it was at its end."""
    marks, hidden = newest(cluster.pk, MARKED, MARKS_MAX, since=first, until=cluster.journal_seq), hidden_in(cluster.pk)
    return {
        "at": [cluster.revision, cluster.journal_seq],
        "started": cluster.started,
        "first": first,
        "now": now,
        "clock": clock_of(cluster),
        "journal": [
            {"k": entry.event.kind, "s": entry.seq, "at": entry.time, "say": sentence(entry.event)}
            | entry.event.to_wire()
            for entry in with_effects(reversed(marks))
            if is_visible(entry.event, hidden)
        ],
        "counts": _counted(cluster, first),
        **series_on_wire(series(cluster, first, now)),
    }


def _counted(cluster: Cluster, first: float) -> Counts:
    return [row for row in _counts(cluster.pk, cluster.forgotten, cluster.revision) if row[0] >= int(first)]


@prepared
def _counts(cluster_id: int, after: int, last: int) -> QuerySet[Revision, Any]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__gt=after, revision__lte=last)
    seconds = rows.exclude(HEARTBEAT).annotate(second=Cast(Floor("time"), IntegerField())).values("second")
    tallies = seconds.annotate(every=Count("pk"), asked=Count("pk", filter=~OF_NO_PERSON)).order_by("second")
    return tallies.values_list("second", "every", "asked")


def steps(cluster: Cluster, now: float) -> list[float | None]:
    """When something changed last before `now`, and when it does next: an object, or what is marked. In seconds on the
    page's clock; None: never."""
    changes = Revision.objects.filter(cluster=cluster, revision__isnull=False).exclude(HEARTBEAT)
    entries = JournalEntry.objects.filter(cluster=cluster, kind__in=[each.kind for each in MARKED])
    before = (
        changes.filter(revision__lte=cluster.revision, time__lte=now - STEP).order_by("-revision"),
        entries.filter(seq__lte=cluster.journal_seq, time__lte=now - STEP).order_by("-seq"),
    )
    after = (
        changes.filter(revision__gt=cluster.revision).order_by("revision"),
        entries.filter(seq__gt=cluster.journal_seq).order_by("seq"),
    )
    found = []
    for side, nearest in ((before, max), (after, min)):
        times = [time for rows in side for time in rows.values_list("time", flat=True)[:1]]
        found.append(seconds_on_clock(nearest(times), cluster.started) if times else None)
    return found
