"""`GET /api/v1/nodes/NAME/proxy/PATH`: the pages of a kubelet's server that the API server passes on."""

from typing import Any

from core.kubernetes.apiserver.http.negotiation import Form
from core.kubernetes.apiserver.http.podlogs import NO_LINE
from core.kubernetes.apiserver.http.responses import Response, of_object
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.consumption import SUMMARY_PATH
from core.lib.kube.errors import Unavailable, not_found
from core.lib.kube.times import shift_timestamp
from core.lib.metrics.exposition import CONTENT_TYPE
from core.models import Cluster

TIME_FIELDS = ("time", "startTime")


def find_node(server: ApiServer, id: str) -> str:
    """Return the name in `[SCHEME:]NAME[:PORT]`. Raises NotFound."""
    name = id.removeprefix("https:").removeprefix("http:").partition(":")[0]
    server.cache.catch_up()
    if server.cache.get("nodes", "", name) is None:
        raise not_found("nodes", name)
    return name


def answer(cluster: Cluster, id: str, path: str, server: ApiServer) -> Response:
    """Respond to an authorized request for one of `KUBELET_PATHS`. Raises ApiError."""
    name, offset = find_node(server, id), server.offset(cluster)
    if server.kubelets is None:
        raise Unavailable(NO_LINE)
    if path == SUMMARY_PATH:
        return of_object(_in_client_time(server.kubelets.summary(name), offset), Form())
    return Response(200, server.kubelets.metrics(name, path, offset, server.cache.get).encode(), CONTENT_TYPE)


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
