"""Stores the API writes of each team. A result has no command, because commands expire, and go with their student."""

from dataclasses import asdict, dataclass
from typing import Any

from core.analysis.readmodel.history import written
from core.models import ChallengeRun, Cluster, LabRun, LiveDrill, Team
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.challenges.deviations import deviations_of
from core.teaching.classes.live_drills.board.reading import NOT_BY_TEAM
from core.teaching.classes.live_drills.teams import student_teams
from core.teaching.classes.name_masking.name_filter import NameFilter
from core.teaching.classes.submissions.read_only import live_filter
from core.teaching.drills.steps import Ticket
from core.teaching.drills.timeline import WRITE_COLUMNS, client_writes
from core.teaching.runs.records import record_of

WRITES_MAX = 1000  # of one team; any later ones are only counted


@dataclass(frozen=True, slots=True)
class Write:
    """`seconds` counts from the start. `verb` is `created`, `changed` or `deleted`."""

    revision: int
    seconds: float
    verb: str
    kind: str
    name: str


@dataclass(frozen=True, slots=True)
class Result:
    """`write_count` includes the writes that are not stored.

    `has_other_changes` is true if a team in a challenge went beyond the roles, or avoided an event.
    """

    writes: tuple[Write, ...]
    write_count: int
    has_other_changes: bool = False


def result_of(team: Team) -> Result:
    """Return the stored result of a team."""
    writes = tuple(Write(**write) for write in team.result.get("writes", ()))
    return Result(writes, team.result.get("write_count", 0), team.result.get("has_other_changes", False))


def store_results(live: LiveDrill) -> None:
    """Store the result of each team that has none, so that a repeated call changes nothing."""
    student_names = name_filter(live)
    for team in student_teams(live):
        if team.cluster_id is not None and not team.result:
            result = _read_result(team.cluster_id, live.began or 0.0, student_names)
            with turn():
                Team.objects.filter(pk=team.pk).update(result=result)


def name_filter(live: LiveDrill) -> NameFilter:
    """Return the filter for the names of all students in the class, including former names."""
    return NameFilter([*live.course.enrollments.values_list("name", flat=True), *live.former_names])


def _read_result(cluster_id: int, began: float, student_names: NameFilter) -> dict[str, Any]:
    """Names are masked now, because the name of a student who is removed later can no longer be recognized."""
    rows = client_writes(cluster_id).filter(time__gte=began).exclude(NOT_BY_TEAM)
    if run := LabRun.objects.filter(cluster=cluster_id).first():
        rows = rows.filter(revision__gt=record_of(run.steps[Ticket.kind]).began.revision)
    secrets = live_filter(cluster_id)
    writes = []
    for revision, time, *columns in rows.values_list(*WRITE_COLUMNS)[:WRITES_MAX]:
        event = written(*columns)
        name = student_names.text(secrets.text(event.name))
        kind = student_names.text(secrets.text(event.kind_))  # students choose that of a custom resource
        writes.append(Write(revision, time - began, event.did, kind, name))
    result = {"writes": [asdict(write) for write in writes], "write_count": rows.count()}
    if challenge_run := ChallengeRun.objects.filter(cluster=cluster_id).first():
        stopped_at = WallClock().now(Cluster.read(cluster_id))
        result["has_other_changes"] = not deviations_of(challenge_run, stopped_at).is_same_scenario
    return result
