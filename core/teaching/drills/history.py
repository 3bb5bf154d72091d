"""Puts the entries of a debrief on the axis of the History view."""

from typing import Any

from core.models import LabRun
from core.teaching.drills.steps import Debrief, Ticket
from core.teaching.drills.timeline import timeline_of
from core.teaching.runs.records import record_of
from core.web.dashboard.history.markers import Marker
from core.web.dashboard.lanes import LEAD, Period, as_document

TONES = {
    "injection": "bad",
    "manifests": "bad",
    "symptom": "wait",
    "reported": "wait",
    "recovery": "ok",
    "completed": "ok",
}


def debrief_history(run: LabRun) -> dict[str, Any]:
    """Return the context of `drills/history.html`. The debrief must be open."""
    drill = Period(run.cluster, *(record_of(run.steps[step.kind]).began.time for step in (Ticket, Debrief)))
    entries = [(drill.seconds(drill.start + entry.seconds), entry) for entry in timeline_of(run)]
    markers = [
        Marker(at, f"{entry.title}: {entry.text}" if entry.text else entry.title, TONES.get(entry.kind, "done"))
        for at, entry in entries
    ]
    markers.sort(key=lambda marker: marker.at)  # a reset turns the clock back
    start, end = max(0, markers[0].at - LEAD), drill.seconds(drill.end) + LEAD
    return {
        "entries": entries,
        "markers": as_document(start=start, end=end, markers=markers),
        "query": f"from={start:.2f}&to={end:.2f}",
    }
