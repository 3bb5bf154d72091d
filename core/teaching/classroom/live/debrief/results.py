"""Stores what each team did: its API writes and its check. A result has no command, because commands expire."""

from collections.abc import Callable
from dataclasses import asdict, dataclass
from typing import Any

from core.analysis.readmodel.history import written
from core.lib.kube.requests import BY_INSTRUCTOR
from core.models import LabRun, LiveDrill, Team
from core.models.turns import turn
from core.teaching.classroom.live.debrief.masking import NameFilter
from core.teaching.classroom.live.teams import student_teams
from core.teaching.classroom.submissions.read_only import live_filter
from core.teaching.labs.drills.steps import Repair
from core.teaching.labs.drills.timeline import WRITE_COLUMNS, client_writes

WRITES_MAX = 1000  # of one team; any later ones are only counted


@dataclass(frozen=True, slots=True)
class Write:
    """`seconds` counts from the start. `verb` is `created`, `changed` or `deleted`."""

    seconds: float
    verb: str
    kind: str
    name: str


@dataclass(frozen=True, slots=True)
class Result:
    """`passed` is when the team asked for the check that passed. `checks` counts the checks up to that one."""

    writes: tuple[Write, ...]
    write_count: int
    checks: int
    passed: float | None


def result_of(team: Team) -> Result:
    """Return the stored result of a team."""
    stored = team.result
    writes = tuple(Write(**write) for write in stored.get("writes", ()))
    return Result(writes, stored.get("write_count", 0), stored.get("checks", 0), stored.get("passed"))


def store_results(live: LiveDrill) -> None:
    """Store the result of each team. A repeated call adds only the verdict of a check that was running at the end."""
    for team in student_teams(live).exclude(cluster=None):
        result = team.result | _check(live, team)
        if "writes" not in result:
            result |= _writes(live, team)
        if result != team.result:
            with turn():
                Team.objects.filter(pk=team.pk).update(result=result)


def private_filter(live: LiveDrill, team: Team) -> Callable[[str], str]:
    """Return a function that masks the values of the team's Secrets, and the names of the class's students."""
    secrets = live_filter(team.cluster_id)
    student_names = NameFilter(live.course.enrollments.values_list("name", flat=True))
    return lambda text: student_names.text(secrets.text(text))


def _writes(live: LiveDrill, team: Team) -> dict[str, Any]:
    """Names are masked now, because the name of a student who is removed later can no longer be recognized."""
    assert live.began is not None and team.cluster_id is not None, "the team has started"
    rows = client_writes(team.cluster_id).filter(time__gte=live.began).exclude(cause=BY_INSTRUCTOR)
    if run := LabRun.objects.filter(cluster=team.cluster_id).first():
        rows = rows.filter(revision__gt=run.steps[Repair.kind]["began"]["revision"])
    masked = private_filter(live, team)
    writes = []
    for _, time, *columns in rows.values_list(*WRITE_COLUMNS)[:WRITES_MAX]:
        event = written(*columns)
        writes.append(Write(time - live.began, event.did, event.kind_, masked(event.name)))
    return {"writes": [asdict(write) for write in writes], "write_count": rows.count()}


def _check(live: LiveDrill, team: Team) -> dict[str, Any]:
    """A check that the team asked for after the end does not count."""
    assert live.began is not None and live.ended is not None, "the live drill has ended"
    steps = LabRun.objects.filter(cluster=team.cluster_id).values_list("steps", flat=True).first() or {}
    record = steps.get(Repair.kind)
    if record is None or record["answered"] > live.ended:
        return {}
    passed = None if record["passed"] is None else record["passed"] - live.began
    return {"checks": record["tries"], "passed": passed}
