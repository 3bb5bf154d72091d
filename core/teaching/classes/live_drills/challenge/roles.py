"""Divides the roles of a challenge among the members of a team. Call each function with the lock of the class held."""

from core.lib.kube.manual_roles import ManualRole
from core.models import LiveDrill, TeamMember
from core.models.team_roles import members_with_roles


def divide_roles(live: LiveDrill) -> None:
    """Give out the roles in turn in each team. In a team of more than four, members share a role."""
    if live.kind != LiveDrill.Kind.CHALLENGE:
        return
    roles = [role.value for role in ManualRole]
    for team in live.teams.all():
        members = list(team.members.all())
        for index, member in enumerate(members):
            member.manual_roles = roles[index % len(roles) :: len(members)]
        _save(members)


def give_role_to_newcomer(newcomer: TeamMember) -> None:
    """Give a role to a student who has joined a team after the start, in place of any from an earlier team.

    The role comes from the member who has the most. If no member has two, the newcomer shares one.
    """
    live = newcomer.live_drill
    if live.kind != LiveDrill.Kind.CHALLENGE or live.state == LiveDrill.State.WAITING:
        return
    others = members_with_roles(newcomer.team_id, without=newcomer.pk)
    busiest = max(others, key=lambda member: len(member.manual_roles), default=None)
    if busiest is None:
        newcomer.manual_roles = [role.value for role in ManualRole]
    elif len(busiest.manual_roles) > 1:
        newcomer.manual_roles = [busiest.manual_roles.pop()]
    else:
        given = [role for member in others for role in member.manual_roles]
        newcomer.manual_roles = [min(ManualRole, key=given.count).value]
    _save([*others, newcomer])


def take_role(member: TeamMember, role: ManualRole) -> None:
    """Move a role from the teammates who have it to a member. Nothing changes if the member has it already."""
    members = members_with_roles(member.team_id)
    if member not in members or role in members[members.index(member)].manual_roles:
        return
    for each in members:
        kept = [name for name in each.manual_roles if name != role]
        each.manual_roles = [*kept, role.value] if each == member else kept
    _save(members)


def _save(members: list[TeamMember]) -> None:
    TeamMember.objects.bulk_update(members, ["manual_roles"])
