"""The control API for a cluster's clock."""

from django.http import HttpRequest, JsonResponse

from core.web.common.found import cluster_named
from core.web.dashboard.actions import person, turn_clock
from core.web.dashboard.api.answers import body_of


def turn(request: HttpRequest, name: str, action: str) -> JsonResponse:
    """Answers the clock as it is then."""
    cluster = cluster_named(name)
    message = turn_clock(cluster, action, body_of(request), by=person(request))
    cluster.refresh_from_db()
    return JsonResponse({"message": message, "speed": cluster.speed, "paused": cluster.paused})
