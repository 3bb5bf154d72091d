"""Asks *Why?* at the turning points of a recording, because its player has no server to ask."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice, pairwise
from typing import Any

from core.analysis.incidents.detection import detect, with_cached_reads
from core.analysis.incidents.explanations import explain, explanation_of
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.why.subjects import UnknownSubject
from core.lib.kube import unreadable
from core.web.dashboard.incident_reports import diagram_fields, health_fields, pane_context
from core.web.dashboard.lanes import Document, Period
from core.web.dashboard.outlook import TRAFFIC_SECONDS, outlook_of
from core.web.dashboard.recording.application import documents_of
from core.web.dashboard.recording.redacted_view import redacted_view

TIMES_MAX, TIMES_MIN = 80, 10
WORK_MAX = 10_000  # times × lanes; each time reads all objects
SUBJECTS_MAX = 20  # at one time, of each group
SYMPTOM_DELAY = 6.0  # seconds after a marker by which failed requests are counted


def turning_points(history: Document) -> list[float]:
    """Return the times at which an explanation can have changed. Of times that are close together, the last is kept."""
    times = {marker["at"] + delay for marker in history["markers"] for delay in (0, SYMPTOM_DELAY)}
    for lane in history["lanes"]:
        times |= {new["at"] for old, new in pairwise(lane["changes"]) if old["tone"] != new["tone"]}
    for chart in (chart for chart in history["charts"] if chart["metric"] == "requests"):
        turns = (new[1] for old, new in pairwise(chart["points"]) if bool(old[3]) != bool(new[3]))
        times |= {time + delay for time in turns for delay in (0, SYMPTOM_DELAY, TRAFFIC_SECONDS)}
    times.update(range(int(history["start"]), int(history["end"]), 30))  # latency changes without a turning point
    kept, width = sorted(time for time in times if history["start"] < time < history["end"]), 0.5
    while len(kept) > max(TIMES_MIN, min(TIMES_MAX, WORK_MAX // (len(history["lanes"]) + 1))):
        kept = list({time // width: time for time in kept}.values())
        width *= 1.5
    return [history["start"], *kept, history["end"]]


def explanations_of(period: Period, history: Document) -> Iterator[dict[str, Any]]:
    """Yield the caption and the Application view at each turning point, and explain each subject that waits or fails."""
    seen: list[float] = []
    subjects: set[str] = set()
    for at in turning_points(history):
        view = redacted_view(ClusterView.at(period.cluster, max(period.start, period.cluster.started + at)))
        with unreadable.collecting() as met:
            explanation, overdue = _explanation_at(with_cached_reads(view), history, at, seen)
        if met:
            explanation["health"]["unreadable"] = list(met)
        if overdue != subjects:
            seen.append(view.now)
        subjects = overdue
        yield explanation


def _explanation_at(
    view: ClusterView, history: Document, at: float, seen: list[float]
) -> tuple[dict[str, Any], set[str]]:
    """Return the explanation of one turning point, and the subjects that fail at that time."""
    problems = detect(view)
    overdue = [problem for problem in problems if problem.warn_at <= view.now]
    found = incidents(view, overdue)
    caption, health = _caption(view, found), health_fields(view, problems, found)
    health["pane"] = pane_context(view, found, may_work=False, seen=seen)
    health["marks"] = diagram_fields(health["pane"])["marks"]
    chains = {problem.subject: explanation_of(view, problem) for problem in problems[:SUBJECTS_MAX]}
    for subject in (caption.get("subject"), *islice(_unhealthy(history, at), SUBJECTS_MAX)):
        with suppress(UnknownSubject, NothingThere):
            if subject and subject not in chains and (chain := explain(view, subject)):
                chains[subject] = chain
    answers = {}
    for address, explanation in chains.items():
        reasons = [{"verdict": clause.verdict, "text": clause.text} for clause in explanation.clauses]
        upcoming = [{"verdict": "next", "text": step.sentence} for step in explanation.next]
        answers[address] = {"question": explanation.question, "reasons": [*reasons, *upcoming]}
    fields = {"at": at, "caption": caption, "health": health, "answers": answers, "documents": documents_of(view)}
    return fields, {problem.subject for problem in overdue}


def _caption(view: ClusterView, found: list[Incident]) -> dict[str, Any]:
    outlook = outlook_of(view, found)
    if outlook is None:
        return {}
    caption: dict[str, Any] = {"subject": outlook.subject, "headline": outlook.headline, "detail": outlook.detail}
    if outlook.next and outlook.seconds is not None:
        return caption | {"event": outlook.next.text, "due": view.now + outlook.seconds}
    return caption | {"next": outlook.next.sentence if outlook.next else ""}


def _unhealthy(history: Document, at: float) -> Iterator[str]:
    for lane in history["lanes"]:
        tone = next((change["tone"] for change in reversed(lane["changes"]) if change["at"] <= at), "")
        if tone in ("bad", "wait", "gone"):
            yield lane["subject"]
