"""The results of a drill that is assigned to a class: each student's diagnosis, repair, time and failed requests."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.journal.traffic import counted_between, edges_in
from core.models import ArchivedRun, Assignment, AssignmentWork, LabRun
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning.assignments import lab_of
from core.teaching.classes.console import answers
from core.teaching.drills.outage_debrief import STEP
from core.teaching.drills.results import DrillResult, is_drill, result_of
from core.teaching.drills.steps import Debrief, Repair
from core.teaching.runs.records import record_of
from core.teaching.runs.report import minutes

FIELDS = (*answers.FIELDS, "seconds_to_repair", "failed_requests")


@dataclass(frozen=True, slots=True)
class StudentResult:
    """`seconds` is the cluster time from the ticket to the check that passed.

    `failed_requests` is None if the drill has no users, or the cluster no longer has the counts from its start.
    """

    work: AssignmentWork
    result: DrillResult
    seconds: int | None
    failed_requests: int | None

    @property
    def time(self) -> str:
        """The time to repair, such as `12:05`."""
        return minutes(self.seconds)


def results_of(assignment: Assignment) -> list[StudentResult]:
    """Return the latest run of each student who has started the drill, by name."""
    works = assignment.students.select_related("cluster__run", "enrollment").prefetch_related("archived_runs")
    runs = ((work, _latest_run(work)) for work in works.order_by("enrollment__name", "pk"))
    return [_result(work, run) for work, run in runs if run and is_drill(run)]


def page_context(assignment: Assignment) -> dict[str, Any]:
    """Return what `classroom/drill-results.html` needs."""
    results = results_of(assignment)
    return {
        "results": results,
        "is_task": any(each.result.is_task for each in results),
        "has_users": any(each.failed_requests is not None for each in results),
        "diagnosed": sum(each.result.is_diagnosed for each in results),
        "repaired": sum(each.result.is_repaired for each in results),
        "has_export": lab_of(assignment) is not None,
    }


def table(assignment: Assignment) -> Iterator[dict[str, Any]]:
    """Yield the rows of `answers.table` with the `FIELDS`. Only the row of the repair has a time and failed requests."""
    for each in results_of(assignment):
        for row in answers.table(assignment, only=each.work):
            is_repair = row["kind"] == Repair.kind
            yield row | {
                "seconds_to_repair": each.seconds if is_repair else None,
                "failed_requests": each.failed_requests if is_repair else None,
            }


def _latest_run(work: AssignmentWork) -> LabRun | None:
    run: LabRun | None = getattr(work.cluster, "run", None)
    archived: ArchivedRun | None = max(work.archived_runs.all(), key=lambda each: each.pk, default=None)
    return run or (archived.as_run() if archived else None)


def _result(work: AssignmentWork, run: LabRun) -> StudentResult:
    repair = record_of(run.steps[Repair.kind])
    seconds = None if repair.passed is None else round(repair.passed - repair.began.time)
    failed = _failed_requests(run, repair.began.time, _end_of(run, repair.passed)) if run.pk else None
    return StudentResult(work, result_of(run), seconds, failed)


def _end_of(run: LabRun, passed: float | None) -> float:
    """Return the virtual time of the repair, or else of the debrief, or else the present."""
    if passed is not None:
        return passed
    if Debrief.kind in run.steps:
        return record_of(run.steps[Debrief.kind]).began.time
    return WallClock().now(run.cluster)


def _failed_requests(run: LabRun, opened: float, ended: float) -> int | None:
    entries = [entry for entry in counted_between(run.cluster_id, opened, ended) if entry.end > opened]
    from_users = [edge for edge in edges_in(entries) if not edge.source]
    if not from_users or entries[0].start >= opened + STEP:
        return None
    return sum(edge.failed for edge in from_users)
