"""The routes in a browser: those that work without a server."""

from collections.abc import Iterator

from django.urls import URLPattern, URLResolver, get_resolver

MODULES = ("core.web.dashboard.urls", "core.web.reports.urls", "core.teaching.urls")
LEFT_OUT = ("api-docs", "do-share", "kubeconfig")


def _routes(resolver: URLResolver) -> Iterator[URLPattern]:
    for pattern in resolver.url_patterns:
        if isinstance(pattern, URLResolver):  # the kinds of exercise include their routes without a prefix
            yield from _routes(pattern)
        elif pattern.name not in LEFT_OUT:
            yield pattern


urlpatterns = [pattern for module in MODULES for pattern in _routes(get_resolver(module))]
