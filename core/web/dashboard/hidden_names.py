"""Hides the confidential values in the names of objects from a visitor who cannot change the cluster."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, QueryDict

from core.analysis.readmodel.secret_filter import SecretFilter
from core.models import Cluster
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.guards.middleware import cluster_in
from core.web.common.routes import route_of

GetResponse = Callable[[HttpRequest], HttpResponse]
TEXT_TYPES = ("text/", "application/json", "image/svg")


def hide_names(get_response: GetResponse) -> GetResponse:
    """Middleware: apply `with_aliases` for a logged-in reader, such as an assistant."""

    def middleware(request: HttpRequest) -> HttpResponse:
        name, visitor = cluster_in(route_of(request)), visitor_of(request)
        rights = visitor.rights(name) if name and visitor.user else frozenset()
        is_read_only = Permission.LOOK in rights and Permission.WORK not in rights
        cluster_id = Cluster.objects.filter(name=name).values_list("pk", flat=True).first() if is_read_only else None
        return with_aliases(request, cluster_id, get_response) if cluster_id else get_response(request)

    return middleware


def with_aliases(request: HttpRequest, cluster_id: int, get_response: GetResponse) -> HttpResponse:
    """Resolve the aliases in a request, and put them into its response."""
    aliases = SecretFilter(cluster_id).aliases
    if aliases:
        request.path_info = aliases.resolved(request.path_info)
        request.GET = QueryDict(aliases.resolved(request.GET.urlencode()))
    response = get_response(request)
    aliases = SecretFilter(cluster_id).aliases or aliases  # the view can have read a newer object
    if not aliases:
        return response
    if not response.streaming and response.get("Content-Type", "").startswith(TEXT_TYPES):
        response.content = aliases.in_text(response.text)
    for header, value in list(response.items()):
        response[header] = aliases.in_text(value)
    if "Content-Length" in response and not response.streaming:
        response["Content-Length"] = len(response.content)
    return response
