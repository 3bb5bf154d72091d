"""The rows of the live console: one for each team of students."""

from collections import defaultdict
from dataclasses import dataclass

from core.models import LiveDrill, Team, TeamMember, WatchedCommand
from core.simulator.engine.clock import WallClock
from core.teaching.classes.console import cluster_health
from core.teaching.classes.live_drills import board, teams
from core.teaching.classes.live_drills.lookup import clusters_of
from core.teaching.classes.watching.commands import last_failed


@dataclass(frozen=True, slots=True)
class Lineup:
    """A team and its members."""

    number: int
    name: str
    members: list[TeamMember]


@dataclass(frozen=True, slots=True)
class Row:
    """A team at work. `cluster` is a name, and `members` has each student's last failed command."""

    on_board: board.Row
    cluster: str
    incident: str
    members: list[tuple[TeamMember, WatchedCommand | None]]


def lineups_of(live: LiveDrill) -> list[Lineup]:
    """Return the teams in the order of their numbers. An empty team is listed only if it has a cluster."""
    members = _members_by_team(live)
    listed = [team for team in teams.student_teams(live) if members[team.pk] or team.cluster_id]
    return [Lineup(team.number, teams.name_of(team), members[team.pk]) for team in listed]


def rows_of(live: LiveDrill, on_board: list[board.Row], *, is_masked: bool) -> list[Row]:
    """Add what only the staff may see to the rows of the board. `is_masked` hides the Secrets in commands."""
    cluster_ids = [row.team.cluster_id for row in on_board if row.team.cluster_id]
    names = dict(clusters_of(live).values_list("pk", "name"))
    failed = last_failed(cluster_ids, is_masked=is_masked)
    members = _members_by_team(live)
    cluster_health.examine_oldest(cluster_ids, WallClock().wall())

    def row_of(row: board.Row, team: Team) -> Row:
        cluster_id = team.cluster_id or 0
        commands = [(member, failed.get((cluster_id, member.enrollment_id))) for member in members[team.pk]]
        return Row(row, names.get(cluster_id, ""), cluster_health.health_of(cluster_id).incident, commands)

    return [row_of(row, row.team) for row in on_board]


def _members_by_team(live: LiveDrill) -> dict[int, list[TeamMember]]:
    found = defaultdict(list)
    for member in live.members.select_related("enrollment"):
        found[member.team_id].append(member)
    return found
