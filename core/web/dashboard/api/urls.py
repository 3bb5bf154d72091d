"""The routes of the control API. A path that has no operation gets a 404 as JSON."""

from dataclasses import replace

from django.http import HttpRequest, JsonResponse
from django.urls import URLPattern

from core.lib.language import tr
from core.web.common.access.rights import Permission
from core.web.common.body_limits import CLUSTER_FILE
from core.web.common.pages import waits_for_job
from core.web.common.policies import (
    COSTLY,
    ENTER,
    EXPORT,
    KEEP_UNLESS_DRILL,
    MAKE,
    MOVE_CLOCK,
    WORK,
    WORK_UNLESS_DRILL,
    RoutePolicy,
    route,
)
from core.web.dashboard.api import document, paths
from core.web.dashboard.api.answers import problem, resource
from core.web.dashboard.api.operations import OPERATIONS

METHODS = ("get", "post", "put", "patch", "delete")


def routes() -> list[URLPattern]:
    """Return the routes for the dashboard's `urlpatterns`."""
    predictions = _operations(paths.PREDICTIONS, WORK_UNLESS_DRILL)
    waits_for_job(predictions.callback)
    return [
        route(paths.route(paths.DOCS), document.as_page, "api-docs", COSTLY),
        route(paths.route(paths.DOCUMENT), resource({"get": document.as_json}), "api-openapi", COSTLY),
        _operations(paths.CLUSTERS, MAKE),
        _operations(paths.CLUSTER, replace(WORK, by_method={"DELETE": Permission.KEEP})),
        _operations(paths.STATUS, WORK),
        _operations(paths.FAULTS, WORK),
        _operations(paths.IMPACT, WORK_UNLESS_DRILL),
        predictions,
        _operations(paths.EXPERIMENTS, WORK_UNLESS_DRILL),
        _operations(paths.ADMISSION, WORK_UNLESS_DRILL),
        _operations(paths.WHY, WORK_UNLESS_DRILL),
        _operations(paths.FOLLOW, WORK_UNLESS_DRILL),
        _operations(paths.FORK, KEEP_UNLESS_DRILL),
        _operations(paths.RESET, MOVE_CLOCK),
        _operations(paths.CLOCK, MOVE_CLOCK),
        # A POST imports a cluster, which does not exist yet.
        _operations(paths.FILE, replace(EXPORT, by_method={"POST": Permission.MAKE}, body_limit=CLUSTER_FILE)),
        route(r"^api/(?P<rest>.*)$", resource(dict.fromkeys(METHODS, nothing_here)), "nothing-here", ENTER),
    ]


def _operations(path: str, policy: RoutePolicy) -> URLPattern:
    handlers = {method: operation.handler for method, operation in OPERATIONS[path].items()}
    return route(paths.route(path), resource(handlers), path, policy)


def nothing_here(request: HttpRequest, rest: str = "") -> JsonResponse:
    """For every method."""
    return problem(tr("/api/{rest} was not found; see {docs}", rest=rest, docs=paths.DOCS), 404)
