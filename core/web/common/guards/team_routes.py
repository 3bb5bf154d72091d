"""Keeps the clusters of a live drill comparable: a team only repairs its cluster, and only while the live drill runs.

A route that writes is closed to a team unless its policy has `open_to_teams` or `team_actions`, so a new route is closed.
"""

from django.urls import ResolverMatch

from core.lib.language import marked
from core.models import LiveDrill, Team
from core.models.cluster_ownership import ownership_named
from core.models.live_drills import DOING_NOTHING
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
from core.web.common.guards.permissions import moves_clock, required
from core.web.common.policies import route_policy

NOT_FOR_TEAMS = marked("this is unavailable in a live drill")
ONLY_FROM_CONSOLE = marked("this cluster belongs to a live drill; use the class console to control all teams together")
UNTOUCHED = marked("this cluster shows what happens if no team acts, so you cannot change it")
PAUSED = marked("your instructor has paused the live drill; wait until it resumes")
ENDED = marked("the live drill has ended, so you cannot change its clusters")
READS = ("GET", "HEAD", "OPTIONS")


def refusal(visitor: Visitor, found: ResolverMatch, method: str) -> str:
    """Return why a request that the visitor's role permits must not reach a team's cluster, or an empty string."""
    if visitor.member is not None:
        return _refusal_for_member(visitor.member.live_drill, found, method)
    if visitor.enrollment is not None or method in READS:
        return ""
    owners = map(ownership_named, required(found, method)[1])
    team = next((each.team for each in owners if each and each.team), None)
    return _refusal_for_staff(team, found, method) if team else ""


def _refusal_for_member(live: LiveDrill, found: ResolverMatch, method: str) -> str:
    policy = route_policy(found)
    if method in READS:
        return NOT_FOR_TEAMS if policy.reveals_seed else ""
    action = found.kwargs.get("action_name")
    if live.is_over:
        return "" if action in policy.debrief_actions else ENDED
    if not policy.open_to_teams and action not in policy.team_actions:
        return NOT_FOR_TEAMS
    return "" if live.state == LiveDrill.State.RUNNING else PAUSED


def _refusal_for_staff(team: Team, found: ResolverMatch, method: str) -> str:
    """A share link and a fork leave the cluster as it is."""
    if moves_clock(found) or method == "DELETE" or route_policy(found).deletes_cluster:
        return ONLY_FROM_CONSOLE
    if required(found, method)[0] != Permission.WORK:
        return ""
    if team.number == DOING_NOTHING:
        return UNTOUCHED
    return ENDED if team.live_drill.is_over else ""
