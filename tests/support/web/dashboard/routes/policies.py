"""The policy of every HTTP and WebSocket route, by name."""

from django.urls import URLPattern, get_resolver

from core.web.common.policies import CLOSED, declared
from core.web.dashboard.routing import SOCKETS


def patterns(entries):
    """Yield every URL pattern outside Django admin."""
    for each in entries:
        if isinstance(each, URLPattern):
            yield each
        elif each.app_name != "admin":
            yield from patterns(each.url_patterns)


HTTP_ROUTES = list(patterns(get_resolver().url_patterns))
POLICIES = {route.name: declared.get((route.name, route.callback), CLOSED) for route in (*HTTP_ROUTES, *SOCKETS)}
