"""Lists every route with sample arguments, and recognizes a refusal."""

from collections.abc import Iterator
from typing import Any

from django.http import HttpResponse
from django.urls import URLPattern, URLResolver, get_resolver

from core.web.common.guards.permissions import CLUSTERS

SAMPLES = {
    **dict.fromkeys(CLUSTERS, "hers"),
    "kind": "everything",
    "subject": "secrets",
    "action": "pause",
    "action_name": "over",
    "key": "picture",
    "seq": 1,
    "revision": 1,
    "version": "v1",
}


def routes(patterns: list[Any]) -> Iterator[URLPattern]:
    """Of all pages; Django's admin keeps its own."""
    for each in patterns:
        if isinstance(each, URLPattern):
            yield each
        elif isinstance(each, URLResolver) and each.app_name != "admin":
            yield from routes(each.url_patterns)


ROUTES = list(routes(get_resolver().url_patterns))


def is_refused(answer: HttpResponse) -> bool:
    """Sent away, or to the login; whoever looks on elsewhere comes through no other door either."""
    is_to_login = answer.status_code == 302 and answer.headers["Location"].startswith("/login/")
    return answer.status_code in (401, 403) or is_to_login
