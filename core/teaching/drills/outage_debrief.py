"""The debrief of an outage: the times of its chain, and the learner's failed requests beside those of doing nothing."""

from collections.abc import Callable, Iterator
from time import process_time
from typing import Any, NamedTuple

from core.journal.traffic import counted_between, edges_in
from core.lib.language import tr
from core.models import AssignmentWork, LabRun
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.drills.steps import Debrief, Ticket
from core.teaching.drills.timeline import Entry
from core.teaching.drills.untouched_run import CHAIN_SECONDS, UntouchedRun, open_outage
from core.teaching.runs.class_images import with_class_images

STEP, PERIOD_MAX = 10, 1800  # virtual seconds
CPU_MAX = 20  # seconds, after which the compared period ends early


class ShownLink(NamedTuple):
    """A link of the chain. `diagram` is empty until the untouched run has reached the link."""

    time: str
    text: str
    diagram: str


def failed_requests(cluster_id: int, opened: float, seconds: float) -> list[int]:
    """Return how many requests from outside had failed by each step, or nothing if the first counts are missing."""
    entries, totals = counted_between(cluster_id, opened, opened + seconds), [0]
    last = max((each.end for each in entries if not all(edge.source for edge in each.edges)), default=opened)
    for end in range(STEP, int(min(seconds, last - opened + STEP)) + 1, STEP):  # without users, nothing can fail
        edges = edges_in(each for each in entries if end - STEP < each.end - opened <= end)
        totals.append(totals[-1] + sum(edge.failed for edge in edges if not edge.source))
    return totals if entries and entries[0].start < opened + STEP else []


def do_nothing(drill: DrillLab, start: float, seconds: float) -> Iterator[dict[str, Any]]:
    """In a job: yield the progress of the untouched run, and then its result."""
    deadline = process_time() + CPU_MAX
    cluster, _ = open_outage(drill, start)
    opened, elapsed = cluster.now(), 0
    while elapsed <= (end := max(seconds, CHAIN_SECONDS if cluster.pending else 0)) and process_time() < deadline:
        yield {"percent": int(100 * elapsed / max(end, 1)), "links": _links(cluster, opened)}
        cluster.run(STEP)
        elapsed += STEP
    times = {link.say: time - opened for link, time in cluster.times.items()}
    untouched = failed_requests(cluster.cluster.pk, opened, min(seconds, elapsed))
    yield {"times": times, "links": _links(cluster, opened), "untouched": untouched}


def _links(cluster: UntouchedRun, opened: float) -> dict[str, tuple[float, str]]:
    """Return the time and the packed diagram of each link that has happened, by its text."""
    return {link.say: (time - opened, cluster.diagrams[link].packed) for link, time in cluster.times.items()}


def compare(run_id: int) -> None:
    """Run the job for the time from the ticket to the debrief, and store its results."""
    run = LabRun.objects.get(pk=run_id)
    session = DrillSession(run, with_class_images(lab_of(run), AssignmentWork.owning(run.cluster_id)))
    opened = session.record(Ticket.kind).began.time
    seconds = min(session.record(Debrief.kind).began.time - opened, PERIOD_MAX)
    own = failed_requests(run.cluster_id, opened, seconds)
    client = JobClient("background-check", requester_of(run.cluster))
    try:
        for result in client.results(lambda: (do_nothing, session.drill, run.cluster.started, seconds)):
            session.store_comparison({"times": {}} if isinstance(result, Exception) else {**result, "own": own})
    except JobFailed as error:
        if not isinstance(error, JobStalled):  # otherwise, the page's next poll tries again
            session.store_comparison({"times": {}})


def outage_context(session: DrillSession, render: Callable[[str], str]) -> dict[str, Any]:
    """Return the context of `drills/outage.html`, which is empty until the debrief. `render` takes the author's text."""
    if not ((debrief := session.drill.debrief).source and session.result.has_debrief):
        return {}
    stored = session.record(Debrief.kind).comparison
    pairs = list(zip(stored.get("own", ()), stored.get("untouched", ()), strict=False))
    return {
        "chain": [shown_link(stored, link.say, render) for link in debrief.chain],
        "source": debrief.source,
        "simplified": render(debrief.source.simplified),
        "percent": stored.get("percent", 0) if session.is_comparing else None,
        "chart": _chart(pairs) if len(pairs) > 1 else None,
    }


def shown_link(stored: dict[str, Any], say: str, render: Callable[[str], str]) -> ShownLink:
    """Return the link with the text `say`. A comparison from an earlier release has only `times`."""
    seconds, diagram = stored.get("links", {}).get(say, (stored.get("times", {}).get(say), ""))
    return ShownLink("…" if seconds is None else Entry("", seconds).time, render(say), diagram)


def _chart(pairs: list[tuple[int, int]]) -> dict[str, Any]:
    """Return the context of `game_days/plots.html`, whose coordinates are percentages."""
    steps, top, lines = len(pairs) - 1, max(1, *pairs[-1]), []
    for index, (label, style) in enumerate([(tr("Your run"), "first"), (tr("Doing nothing"), "second")]):
        points = (f"{100 * step / steps:.1f},{100 - 100 * pair[index] / top:.1f}" for step, pair in enumerate(pairs))
        lines.append({"label": f"{label}: {pairs[-1][index]}", "style": style, "points": " ".join(points)})
    ticks = [(str(x), Entry("", STEP * steps * x / 100).time) for x in (0, 50, 100)]
    title = tr("Failed requests from 0:00 to {time}", time=ticks[-1][1])
    readings = ", ".join(line["label"] for line in lines)
    return {"plots": [{"title": title, "top": top, "lines": lines, "readings": readings}], "ticks": ticks}
