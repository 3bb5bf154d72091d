"""How the API server is, what it was asked, its plugins, and who watches."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.web.dashboard.inspect.apiserver import plugins
from core.web.dashboard.inspect.apiserver.plugins import Plugin
from core.web.dashboard.inspect.request.facts import Request, newest
from core.web.dashboard.inspect.silence import APISERVER, Unavailability, active_instance, outage
from core.web.dashboard.inspect.watching import Watchers, watchers

REQUESTS_SHOWN = 14


@dataclass(frozen=True, slots=True)
class ApiServer:
    """`outage`: why it can store nothing, if so; `has_leader`: whether etcd would take a write right now."""

    state: str
    outage: Unavailability | None = None
    has_leader: bool = True
    requests: tuple[Request, ...] = ()
    plugins: tuple[Plugin, ...] = ()
    watchers: Watchers | None = None


def read(view: ClusterView) -> ApiServer:
    """Of all API servers together."""
    has_leader = view.status["etcd"]["leader"] is not None
    return ApiServer(
        active_instance(view, view.part(APISERVER)).state,
        outage(view),
        has_leader,
        tuple(newest(view, REQUESTS_SHOWN)),
        plugins.read(view),
        watchers(view),
    )
