"""The kubelet's HTTPS port, for clients in Pods and on nodes. Reference: kubelet `server/auth.go`, `server/server.go`."""

from core.kubernetes.apiserver.access.attributes import Attributes
from core.kubernetes.apiserver.http import nodestats
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.paths import segments
from core.kubernetes.apiserver.http.responses import Response, of_text, page_not_found
from core.lib.kube.consumption import KUBELET_PATHS
from core.lib.kube.errors import Unauthorized
from core.lib.kube.requests import ANONYMOUS, User
from core.linux.kernel.interfaces import Reply
from core.simulator.engine.nodes.pod_api import PodApi

VERBS = {"GET": "get", "POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
PROXY = ("proxy",)
SUBRESOURCES = {
    **{name: (name,) for name in ("checkpoint", "metrics", "stats", "statusz")},
    **{name: (name, *PROXY) for name in ("configz", "healthz", "pods")},
    **dict.fromkeys(("attach", "containerLogs", "debug", "exec", "portForward", "run"), PROXY),
    "flagz": ("configz",),
    "logs": ("log",),
    "runningpods": ("pods", *PROXY),
}
"""The first segment of a path → the subresources of the Node, any of which grants access."""
HEALTH_PATHS = ("healthz", "healthz/log", "healthz/ping", "healthz/syncloop")
FORBIDDEN = "Forbidden (user={user}, verb={verb}, resource=nodes, subresource(s)=[{subresources}])\n"
NOT_SIMULATED = "cluster-viz: the request is authorized, but {method} /{path} of the kubelet is not simulated\n"
NO_NODE = "cluster-viz: the kubelet's API is simulated only at the address of a registered node\n"


class KubeletApi(PodApi):
    """The kubelets of one cluster. They accept the API server's credentials, and apply its RBAC rules."""

    _node = ""  # whose kubelet serves the current request

    def call_node(self, node: str, data: str, now: float) -> Reply | None:
        """Respond to the request in `data`, or return None while it is incomplete."""
        self._node = node
        return self.call(data, now)

    def ask(self, incoming: Incoming, pretty: bool) -> Response:
        """Authenticate, authorize and serve a request. Raises ApiError or NoSuchPath."""
        if (user := self._user(incoming)) == ANONYMOUS:
            return of_text("Unauthorized", 401)
        if not self._node:
            return of_text(NO_NODE, 501)
        path, verb = "/".join(segments(incoming.raw_path)), VERBS.get(incoming.method, "")
        if (subresources := SUBRESOURCES.get(path.partition("/")[0])) is None:
            return page_not_found()
        attributes = (Attributes(verb, "", "nodes", each, name=self._node) for each in subresources)
        if not any(self.server.authorizer.decide(user, each).allowed for each in attributes):
            return of_text(FORBIDDEN.format(user=user.name, verb=verb, subresources=" ".join(subresources)), 403)
        if path in HEALTH_PATHS:
            return of_text("ok")
        if path in KUBELET_PATHS:
            return nodestats.answer(self.cluster(), self._node, path, self.server)
        return of_text(NOT_SIMULATED.format(method=incoming.method, path=path), 501)

    def _user(self, incoming: Incoming) -> User:
        try:
            return self.identities.user_of(Entry(self.server, self.batcher, self.cluster(), 0.0, True), incoming)
        except Unauthorized:
            return ANONYMOUS
