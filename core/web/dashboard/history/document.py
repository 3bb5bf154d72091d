"""Assembles the JSON document that the History view draws. docs/reference/control-api.md describes its fields."""

from dataclasses import replace
from functools import cache

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.hidden_components import hidden_in, is_visible
from core.journal.effects import with_effects
from core.journal.reading import newest
from core.models import Cluster
from core.simulator.engine.history.past import earliest
from core.web.dashboard.feed.timeline import MARKED, MARKS_MAX
from core.web.dashboard.history.charts import charts_of
from core.web.dashboard.history.components import component_lanes
from core.web.dashboard.history.diffs import Diff, diffs_of
from core.web.dashboard.history.markers import incidents_of, markers_of
from core.web.dashboard.history.objects import PAGE, object_lanes
from core.web.dashboard.lanes import Document, Period, as_document, translate


def history_of(cluster: Cluster, now: float, start: float | None = None, end: float | None = None) -> Document:
    """Return the history between two times on the cluster's clock, as far as it is stored. Show it with `translated`.

    Without either time, the period is that of the latest activity.
    """
    stored = Period(cluster, min(now, earliest(cluster)), now)
    hidden = hidden_in(cluster.pk)
    events = with_effects(reversed(newest(cluster.pk, MARKED, MARKS_MAX, since=stored.start)))
    entries = [entry for entry in events if is_visible(entry.event, hidden)]
    causes = _causes(stored)
    markers = [
        replace(each, tone="bad") if (each.at, each.text) in causes else each for each in markers_of(stored, entries)
    ]
    incidents = incidents_of(markers)
    if start is None and end is None and incidents:
        harmful = [each for each in incidents if (each.at, each.text) in causes]
        current = [each for each in harmful if causes[each.at, each.text]]
        start, end = (current or harmful or incidents)[-1].start, incidents[-1].end
    period = _clamped(stored, start, end)
    lanes, omitted = object_lanes(period)
    lanes = component_lanes(period, entries, hidden) + lanes
    start, end = period.seconds(period.start), period.seconds(period.end)
    return as_document(
        name=cluster.name,
        start=start,
        end=end,
        now=period.seconds(now),
        lanes=lanes,
        omitted=omitted,
        charts=charts_of(period, lanes),
        markers=[marker for marker in markers if start <= marker.at <= end],
        incidents=incidents,
    )


def _causes(period: Period) -> dict[tuple[float, str], bool]:
    """Return the time and the text of the marker of each change that began an incident, and whether that still lasts."""
    from core.analysis.incidents import (  # they load every explanation, which a web process starts without
        ended,
        grouping,
    )

    view = ClusterView.of(period.cluster)
    found = ended.earlier_incidents(view, ended.likely_times(view, period.start)) | {view.now: grouping.incidents(view)}
    return {
        (period.seconds(incident.cause.time), incident.cause.summary): time == view.now
        for time, incidents in found.items()
        for incident in incidents
        if incident.cause
    }


def _clamped(stored: Period, start: float | None, end: float | None) -> Period:
    cluster = stored.cluster
    first = min(stored.end, max(stored.start, cluster.started + (start or 0)))
    last = stored.end if end is None else min(stored.end, max(first, cluster.started + end))
    return Period(cluster, first, last)


def standalone(period: Period) -> Document:
    """Return a history that needs no server. It includes the diffs, with only the values that are safe to share."""
    document = history_of(period.cluster, period.end, period.start - period.cluster.started)
    revisions = [change["revision"] for lane in document["lanes"] for change in lane["changes"] if change["revision"]]
    incidents = [each for each in document["incidents"] if document["start"] <= each["at"] <= document["end"]]
    diffs: dict[str, Diff] = {}
    for first in range(0, len(revisions), PAGE):
        diffs |= diffs_of(period.cluster, revisions[first : first + PAGE], is_shared=True)
    return document | {"incidents": incidents, "diffs": diffs}


def translated(document: Document) -> Document:
    """Replace the labels with text in the reader's language, in place."""
    text_of = cache(lambda label: translate(orjson.loads(label)))
    for lane in document["lanes"]:
        lane["kind"] = translate(lane["kind"])
        for change in lane["changes"]:
            change["state"] = text_of(orjson.dumps(change["state"]))
    return document
