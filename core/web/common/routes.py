"""Finds the route of a request. The handler, the guards and Django each need it, and a search tries every URL pattern."""

from django.http import HttpRequest
from django.urls import Resolver404, ResolverMatch, URLResolver, get_resolver

from core.lib.kube.remembering import remembered

PATHS_MAX = 2048


def route_of(request: HttpRequest) -> ResolverMatch | None:
    """Return the request's route, or None if its path has none. Requests share the result, so do not change it."""
    return _resolve(request.path_info, get_resolver())


@remembered(PATHS_MAX)
def _resolve(path: str, resolver: URLResolver) -> ResolverMatch | None:
    try:
        found = resolver.resolve(path)
    except Resolver404:
        return None
    found.tried = None  # a list for each pattern before the match; only the debug page of a 404 shows them
    return found
