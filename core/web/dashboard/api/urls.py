"""The addresses of the API: a route for each path of the table, and an answer in JSON for all others."""

from django.http import HttpRequest, JsonResponse
from django.urls import URLPattern, path, re_path

from core.lib.language import tr
from core.web.common.api_paths import DOCS, DOCUMENT, route
from core.web.dashboard.api import document
from core.web.dashboard.api.answers import problem, resource
from core.web.dashboard.api.operations import OPERATIONS

METHODS = ("get", "post", "put", "patch", "delete")


def routes() -> list[URLPattern]:
    """For the dashboard's `urlpatterns`, which registers the converters first."""
    described = [
        path(route(where), resource({method: operation.handler for method, operation in methods.items()}), name=where)
        for where, methods in OPERATIONS.items()
    ]
    return [
        path(route(DOCS), document.as_page, name="api-docs"),
        path(route(DOCUMENT), resource({"get": document.as_json}), name="api-openapi"),
        *described,
        re_path(r"^api/(?P<rest>.*)$", resource(dict.fromkeys(METHODS, nothing_here)), name="nothing-here"),
    ]


def nothing_here(request: HttpRequest, rest: str = "") -> JsonResponse:
    """For every method."""
    return problem(tr("/api/{rest} was not found; see {docs}", rest=rest, docs=DOCS), 404)
