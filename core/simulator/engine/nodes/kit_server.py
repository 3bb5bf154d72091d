"""Serves the URLs of a cluster's course kit to its Pods and nodes."""

from core.kubernetes.runtime.descriptions.configmaps import DIGEST_KEY, KIT, SHARED_NAMESPACE
from core.linux.kernel.encoding import from_bytes, to_text
from core.linux.kernel.interfaces import NO_INTERNET, Reply
from core.linux.network.objects import Objects
from core.linux.programs.http import HEAD_MAX, HttpError, Request, Response, check_size, parse_request
from core.simulator.engine.hooks import KitFiles, hooks

REFUSAL = f"cluster-viz: {NO_INTERNET}; it can only download the files of the course kit\n"


class KitServer:
    """Loads the kit on first use."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._digest = ""
        self._kit: KitFiles | None = None

    def has_host(self, name: str) -> bool:
        """Return whether the kit can have files of a host."""
        kit = self.current()
        return kit is not None and name in kit.hosts

    def respond(self, sent: str) -> Reply | None:
        """Respond to a request, or return None while it is incomplete."""
        try:
            check_size(sent, HEAD_MAX)
            request = parse_request(sent)
        except HttpError as error:
            return Reply(download_response(error.status, REFUSAL.encode()).encode())
        return None if request is None else Reply(self._response(request).encode(request.method))

    def _response(self, request: Request) -> Response:
        kit = self.current()
        if kit is not None and request.method in ("GET", "HEAD"):
            path = kit.path_of(to_text(f"https://{request.header('Host')}{request.target}"))
            if path is not None and path in kit.files:
                return download_response(200, kit.files[path])
        return download_response(502, REFUSAL.encode())

    def current(self) -> KitFiles | None:
        """Return the cluster's kit."""
        configmap = self._objects.get("configmaps", SHARED_NAMESPACE, KIT) or {}
        digest = (configmap.get("data") or {}).get(DIGEST_KEY, "")
        if digest != self._digest or self._kit is None:
            self._kit = hooks.find_kit(digest) if digest.isalnum() else None
            self._digest = digest
        return self._kit


def download_response(status: int, content: bytes) -> Response:
    """Return the response of a host that the simulator stands in for."""
    kind = "application/octet-stream" if b"\0" in content else "text/plain; charset=utf-8"
    return Response(status, [("Server", "cluster-viz"), ("Content-Type", kind)], from_bytes(content))
