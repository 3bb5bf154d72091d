"""One HTTP exchange between the API server and a webhook's Pod, on a connection of the simulated kernel.

TLS is only a mark on the connection. It is set if the server listens for TLS. In place of a handshake, the API server
verifies the certificate that the server's process has loaded.
"""

from urllib.parse import urlsplit

from core.lib.kube.errors import MALFORMED_RESPONSE
from core.lib.kube.webhooks import DEADLINE_EXCEEDED, Outcome, Post
from core.lib.kubeadm import ca_bundle
from core.linux.kernel import outside, sockets, streams
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import TCP, Route
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import Listener
from core.linux.kernel.task import Task
from core.linux.kernel.tls import presented
from core.linux.programs import http
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.nodes.webhook_routes import Unresolved, find_route

RESPONSE_MAX = 3 << 20  # bytes
TOO_LARGE = f"cluster-viz: a webhook's response can have {RESPONSE_MAX >> 20} MiB"
STAND_IN = "stand-in/connection"
HEADERS = (
    ("User-Agent", "kube-apiserver-admission"),
    ("Accept", "application/json, */*"),
    ("Content-Type", "application/json"),
)


class WebhookConnection:
    """Connects and sends the request at the virtual time `now`. Run the kernel, and call `receive` while `has_news`."""

    def __init__(self, kernel: Kernel, network: ClusterNetwork, post: Post, now: float) -> None:
        self._kernel, self._post = kernel, post
        self._opened = microseconds(now)
        self._deadline = self._opened + post.timeout * SECOND
        self._stream: outside.Stream | None = None  # stays None if the packets are dropped
        self._received = self._error = ""
        if ca_bundle.is_malformed(post.ca_bundle or ""):
            self._error = ca_bundle.NOT_PEM
            return
        try:
            address, route = find_route(network, post, kernel.outside.random())
            self._connect(route, now)
        except Unresolved as error:
            self._error = str(error)
        except SystemCallError as error:
            if error.errno != Errno.ETIMEDOUT:
                notice = f" (cluster-viz: {error.notice})" if error.notice else ""
                self._error = f"dial tcp {address}: connect: {str(error).lower()}{notice}"

    @property
    def has_news(self) -> bool:
        """Whether data has arrived, or the call has failed or timed out."""
        is_readable = self._stream is not None and streams.is_readable(self._kernel, self._stream.file)
        return is_readable or bool(self._error) or self._kernel.now >= self._deadline

    @property
    def due(self) -> float:
        """The virtual time at which it has news even if no process runs."""
        arrives = streams.arrival(self._kernel, self._stream.file) if self._stream is not None else None
        return min(arrives or self._deadline, self._deadline) / SECOND

    def receive(self) -> Outcome | None:
        """Read what has arrived. Return the outcome, or None while the response is incomplete."""
        kernel, stream = self._kernel, self._stream
        if self._error:
            return Outcome(0, self._error)
        if stream is not None and streams.is_readable(kernel, stream.file):
            assert stream.file.connection is not None
            answered = stream.file.connection.answered or kernel.now
            self._received += stream.read()
            seconds = max(answered - self._opened, 0) / SECOND
            if answered <= self._deadline and (outcome := _parse(self._received, seconds, at_end=stream.at_end)):
                return outcome
        return Outcome(self._post.timeout, DEADLINE_EXCEEDED) if kernel.now >= self._deadline else None

    def close(self) -> None:
        """Close the connection."""
        if self._stream is not None:
            assert self._stream.file.connection is not None
            self._stream.file.connection.timed_out = not self._received
            self._stream.close()

    def _connect(self, route: Route, now: float) -> None:
        kernel, url = self._kernel, urlsplit(self._post.url)
        tls = url.hostname
        if (pod := kernel.pods.get(route.pod)) is not None:
            kernel.enter(pod, now)
            found = sockets.find_listener(kernel, pod, TCP, route.address, route.port)
            tls = tls if found is not None and found[1].tls else None
            if found is not None and route.error is None:
                self._error = trust_error(self._post, *found, now)
        elif route.error is None and self._post.ca_bundle is not None:  # a built-in server
            self._error = ca_bundle.trust_error(self._post.ca_bundle, "", url.hostname or "", now)
        if self._error:
            return
        self._stream = outside.connect(kernel, route, tls=tls)
        target, host = from_text(f"{url.path or '/'}?{url.query}"), from_text(url.netloc)
        request = http.Request("POST", target, (("Host", host), *HEADERS), from_text(self._post.body))
        self._stream.write(request.encode())


def trust_error(post: Post, task: Task, listener: Listener, now: float) -> str:
    """A stand-in fails the call in any case, and its response names the simulator as the reason."""
    if post.ca_bundle is None or listener.handler == STAND_IN:
        return ""
    host = urlsplit(post.url).hostname or ""
    certificate = presented(task.processes[listener.pid].state, listener.port, host)
    return ca_bundle.trust_error(post.ca_bundle, certificate, host, now)


def _parse(data: str, seconds: float, *, at_end: bool) -> Outcome | None:
    if len(data) > RESPONSE_MAX:
        return Outcome(seconds, TOO_LARGE)
    try:
        response = http.parse_response(data, "POST", at_end=at_end)
    except http.HttpError:
        return Outcome(seconds, MALFORMED_RESPONSE)
    if response is None:
        return Outcome(seconds, "unexpected EOF" if data else "EOF") if at_end else None
    return Outcome(seconds, "", response.status, to_text(response.header("Content-Type")), to_text(response.body))
