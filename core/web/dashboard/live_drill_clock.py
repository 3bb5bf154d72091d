"""Makes the pages of a team's cluster count from the start of its live drill, as the board and the debrief do.

The cluster is older, because the set-up has run in it. Only displayed times change: `?at=` still counts from the cluster's
start. The routes that a drill closes, such as the form for a recording, take such times, so they keep the cluster's clock.
"""

from collections.abc import Callable
from functools import cache, partial

from django.http import HttpRequest, HttpResponse

from core.models import Team
from core.web.common.access.visitor import Visitor, visitor_of
from core.web.common.policies import route_policy
from core.web.common.routes import route_of
from core.web.dashboard.templatetags.formatting import find_clock_offset

GetResponse = Callable[[HttpRequest], HttpResponse]


def use_live_drill_clock(get_response: GetResponse) -> GetResponse:
    """Middleware: set the offset of the filter `clock`. Only a response that shows a time looks up the team."""

    def middleware(request: HttpRequest) -> HttpResponse:
        found = route_of(request)
        name = found.kwargs.get("name") if found else None
        if not name or route_policy(found).closed_in_drill:
            return get_response(request)
        with find_clock_offset.set(cache(partial(_offset, visitor_of(request), name))):
            return get_response(request)

    return middleware


def _offset(visitor: Visitor, name: str) -> float:
    team = _team_of(visitor, name)
    if team is None or team.cluster is None or team.live_drill.began is None:
        return 0.0
    return team.live_drill.began - team.cluster.started


def _team_of(visitor: Visitor, name: str) -> Team | None:
    if visitor.member is not None:
        return visitor.member.team
    ownership = visitor.reviewed(name)
    return ownership.team if ownership else None
