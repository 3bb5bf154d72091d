"""Counts the requests that an API server has answered, and how long they have waited.

Each process counts its own. `core.simulator.processes.request_totals` adds up the counts of a cluster's web processes and
workers.
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Mapping

from core.lib.kube.errors import ApiError, NotAuthorized, Unauthorized
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import SUBRESOURCES

Series = tuple[str, str, str, str, str, bool, int, *tuple[int, ...]]
"""The verb, resource, version, subresource and scope of a request, whether it was a dry run, and its status code.

A request that has waited also counts in two longer series, which end with its bucket and with `MILLISECONDS`.
"""

MILLISECONDS = -1
BOUNDS = (0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60)
SERIES_MAX = 10_000  # a client can define any number of custom resources in turn
VERBS = {
    "create": "POST",
    "delete": "DELETE",
    "deletecollection": "DELETE",
    "get": "GET",
    "list": "LIST",
    "patch": "PATCH",
    "update": "PUT",
    "watch": "WATCH",
}
OF_COLLECTIONS = frozenset({"deletecollection", "list", "watch"})
CONNECTING = frozenset({"attach", "exec", "log", "portforward", "proxy"})


class RequestCounts:
    """Counts a cluster's API requests. `own` has the counts of this process, and `totals` returns those of all processes."""

    def __init__(self) -> None:
        self.own: Counter[Series] = Counter()
        self.totals: Callable[[], Mapping[Series, int]] = self.own.copy

    def add(self, request: Request, answer: Obj | ApiError, now: float = 0.0) -> None:
        """Count a request. As in Kubernetes, one that fails authentication or authorization is not counted."""
        waited = now - (request.received or now)
        request.received = None
        subresource = request.subresource
        if isinstance(answer, Unauthorized | NotAuthorized) or (subresource and subresource not in SUBRESOURCES):
            return
        code = answer.code if isinstance(answer, ApiError) else request.code
        series = (
            _verb(request),
            request.resource,
            request.version,
            subresource,
            _scope(request),
            request.is_dry_run,
            code,
        )
        if series in self.own or len(self.own) < SERIES_MAX:
            self.own[series] += 1
        if waited > 0 and len(self.own) < SERIES_MAX:
            self.own[*series, bisect_left(BOUNDS, waited)] += 1
            self.own[*series, MILLISECONDS] += round(1000 * waited)


def _verb(request: Request) -> str:
    if request.subresource in CONNECTING:
        return "CONNECT"
    return "APPLY" if request.is_apply else VERBS.get(request.verb, "other")


def _scope(request: Request) -> str:
    if request.name or request.verb not in OF_COLLECTIONS:
        return "resource"
    return "namespace" if request.namespace else "cluster"
