"""Who has which role in a team that plays a challenge."""

from dataclasses import dataclass

from core.lib.kube.manual_roles import ManualRole
from core.models.live_drills import LiveDrill, TeamMember


@dataclass(frozen=True, slots=True)
class TeamRoles:
    """The roles of a team, as one member sees them.

    own          the member's roles
    teammates    for each other role, the names of the members who have it
    code         the code of the class
    can_change   whether the member can still take over a role
    """

    own: tuple[ManualRole, ...]
    teammates: dict[ManualRole, str]
    code: str
    can_change: bool


def members_with_roles(team_id: int, *, without: int = 0) -> list[TeamMember]:
    """Return a team's members, oldest first. A role that has lost its member goes to the one with the fewest roles.

    That rule applies on each read, so it does not matter how the student has left. It saves nothing.
    `without` is the ID of a member to leave out.
    """
    members = list(TeamMember.objects.filter(team=team_id).exclude(pk=without).select_related("enrollment"))
    for role in ManualRole:
        if members and not any(role in member.manual_roles for member in members):
            min(members, key=lambda member: len(member.manual_roles)).manual_roles.append(role.value)
    return members


def team_roles(member: TeamMember | None) -> TeamRoles | None:
    """Return the roles of a member's team, or None if the visitor is not a player of a live challenge."""
    if member is None or member.live_drill.kind != LiveDrill.Kind.CHALLENGE:
        return None
    members = members_with_roles(member.team_id)
    holders = {role: [each for each in members if role in each.manual_roles] for role in ManualRole}
    own = tuple(role for role in ManualRole if member in holders[role])
    teammates = {
        role: ", ".join(each.enrollment.name for each in holders[role]) for role in ManualRole if role not in own
    }
    live = member.live_drill
    return TeamRoles(own, teammates, live.course.code, can_change=not live.is_over)
