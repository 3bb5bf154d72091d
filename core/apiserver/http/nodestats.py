"""`GET /api/v1/nodes/NAME/proxy/stats/summary`: the one path of a kubelet's own server that is passed on to it."""

from typing import Any

from core.apiserver.http.podlogs import NO_LINE
from core.apiserver.server import ApiServer
from core.kube.errors import Unavailable, not_found
from core.kube.objects import Obj
from core.kube.requests import Request
from core.kube.times import shift_timestamp
from core.models import Cluster

SUMMARY = ("stats", "summary")
TIME_FIELDS = ("time", "startTime")


def answer(server: ApiServer, cluster: Cluster, request: Request) -> Obj:
    """`request` is authorized; its name may have the kubelet's port behind it. Raises ApiError."""
    server.cache.catch_up()
    name = request.name.partition(":")[0]
    if server.cache.get("nodes", "", name) is None:
        raise not_found("nodes", name)
    if server.kubelets is None:
        raise Unavailable(NO_LINE)
    summary: Obj = _in_client_time(server.kubelets.summary(name), server.offset(cluster))
    return summary


def _in_client_time(value: Any, offset: int) -> Any:
    """Return a copy of a part of the summary with its timestamps shifted. The summary has no published schema."""
    if isinstance(value, list):
        return [_in_client_time(item, offset) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        name: shift_timestamp(child, offset) if name in TIME_FIELDS else _in_client_time(child, offset)
        for name, child in value.items()
    }
