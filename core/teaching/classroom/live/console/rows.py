"""The rows of the live console: one for each team of students."""

from dataclasses import dataclass

from core.models import LiveDrill, TeamMember
from core.teaching.classroom.live import teams


@dataclass(frozen=True, slots=True)
class Row:
    """`cluster` is the name of the team's cluster, or empty before the start."""

    number: int
    name: str
    members: list[TeamMember]
    cluster: str = ""


def rows_of(live: LiveDrill) -> list[Row]:
    """Return the teams in the order of their numbers. A team without members is listed only if it has a cluster."""
    members = list(live.members.select_related("enrollment"))
    rows = []
    for team in teams.student_teams(live).select_related("cluster"):
        own = [member for member in members if member.team_id == team.pk]
        if own or team.cluster:
            rows.append(Row(team.number, teams.name_of(team), own, team.cluster.name if team.cluster else ""))
    return rows
