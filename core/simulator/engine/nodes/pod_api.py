"""Passes the HTTP requests of Pods to the API server, through the same code as those of clients outside the cluster.

The module is imported when a Pod first calls the API. Nothing here waits or streams, because the kernel runs meanwhile.
A request that waits for a webhook gets no response yet, and is served again when the API server has decided it.
"""

from collections.abc import Callable
from concurrent.futures import Executor
from functools import partial
from typing import cast
from urllib.parse import unquote

from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import BODY_MAX, Incoming
from core.kubernetes.apiserver.http.paths import resource_path, segments
from core.kubernetes.apiserver.http.rates import Rates
from core.kubernetes.apiserver.http.resources import STREAMING, Write, verb_of
from core.kubernetes.apiserver.http.responses import Answer, Response, of_error
from core.kubernetes.apiserver.http.router import Router
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.in_flight import WebhookWait
from core.kubernetes.apiserver.server import ApiServer
from core.lib.apimachinery.customversions import NeedsWebhook
from core.lib.kube.controlplane import node_name
from core.lib.kube.errors import ApiError, MethodNotAllowed, TooManyRequests, Unauthorized
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request, User
from core.lib.kubeadm import paths, pki
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.interfaces import Reply
from core.linux.programs import http
from core.linux.programs.clients.curl_certificate import HEADER
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.nodes.client_certificates import certificate_user
from core.simulator.engine.nodes.volume_contents import stored_node_files

RATE, BURST = 2.0, 100.0  # requests of all Pods in a virtual second, and at once
BYTES_PER_REQUEST = 64 << 10  # a larger exchange counts as several requests
NO_STREAMS = "cluster-viz: watches, followed logs, exec and proxies are not simulated for clients in Pods"
TOO_MANY = f"cluster-viz: the Pods of a cluster can send {RATE:g} API requests a second in the simulator"


class PodApi(Router):
    """One cluster's API for its Pods. `write` executes a request that changes something.

    serve_again   has the kernel repeat a `call` with this data, and returns whether a client still waits for it
    """

    def __init__(
        self,
        server: ApiServer,
        write: Callable[[Request], Obj | ApiError],
        cluster: Callable[[], Cluster],
        wall: Callable[[], float],
        serve_again: Callable[[str], bool],
    ) -> None:
        self.server, self.cluster = server, cluster
        self.batcher = cast("Batcher", Unbatched(server, self._submit))
        self._write, self._serve_again = write, serve_again
        self._data = ""  # of the request that is being served
        self._waiting: set[str] = set()
        self._decided: dict[str, tuple[Request, Obj | ApiError]] = {}
        self._identities = TokenIdentities(wall)
        self.identities, self.rates, self.readers = self._identities, Unlimited(), Executor()
        self._allowance, self._refilled = BURST, 0.0

    def call(self, data: str, now: float) -> Reply | None:
        """Respond to the request in `data`, or return None while it is incomplete."""
        try:
            http.check_size(data, BODY_MAX + http.HEAD_MAX)
            request = http.parse_request(data)
        except http.HttpError as error:
            return Reply(http.Response(error.status, body=f"{error.status} {http.REASONS[error.status]}").encode())
        if request is None or data in self._waiting:
            return None
        self._data = data
        self._allowance = min(self._allowance + max(now - self._refilled, 0) * RATE, BURST)
        self._refilled = self._identities.now = now
        if self._allowance < 1 and data not in self._decided:
            answer: Answer = of_error(TooManyRequests(TOO_MANY, retry_after=1))
        else:
            path, _, query = to_bytes(request.target).partition(b"?")
            headers = [(to_bytes(name).lower(), to_bytes(value)) for name, value in request.headers]
            answer = self.answer(Incoming(request.method, path, query, headers, to_bytes(request.body), audit_id=""))
            self._allowance -= 1 + (len(data) + len(getattr(answer, "body", b""))) // BYTES_PER_REQUEST
        if data in self._waiting:
            return None
        self._decided.pop(data, None)
        if not isinstance(answer, Response):
            answer = of_error(MethodNotAllowed(NO_STREAMS))
        fields = [(from_bytes(name).title(), from_bytes(value)) for name, value in answer.headers]
        response = http.Response(answer.code, [("Content-Type", answer.content_type), *fields], from_bytes(answer.body))
        return Reply(response.encode(request.method))

    def _submit(self, request: Request) -> Obj | ApiError:
        data = self._data
        if data in self._decided:
            earlier, answer = self._decided[data]
            request.code, request.warnings = earlier.code, earlier.warnings
            return answer
        answer = self._write(request)
        if isinstance(answer, WebhookWait):
            self._waiting.add(data)
            answer.on_answer = partial(self._resume, data, request)
        return answer

    def _resume(self, data: str, request: Request, answer: Obj | ApiError) -> None:
        self._waiting.discard(data)
        if self._serve_again(data):
            self._decided[data] = request, answer

    def ask(self, incoming: Incoming, pretty: bool) -> Answer | Write:
        """The path names no cluster. Raises ApiError or NoSuchPath."""
        parts = segments(incoming.raw_path)
        path = resource_path(parts)
        if path is not None and (verb_of(incoming, path) == "watch" or path.subresource in STREAMING):
            raise MethodNotAllowed(NO_STREAMS)
        entry = Entry(self.server, self.batcher, self.cluster(), 0.0, True)
        return self.ask_cluster(entry, parts, incoming, pretty)


class Unbatched:
    """Stands for the `Batcher`, without waiting for a leader of etcd."""

    def __init__(self, server: ApiServer, write: Callable[[Request], Obj | ApiError]) -> None:
        self.server, self.submit = server, write

    def read(self, request: Request) -> Obj | ApiError:
        """Serve a get or list."""
        result = self.server.read(request)
        return self.submit(request) if isinstance(result, NeedsWebhook) else result


class TokenIdentities(Identities):
    """Checks the credentials of each request, without a cache that would depend on the wall clock."""

    now = 0.0  # the cluster's time

    def user_of(self, entry: Entry, incoming: Incoming) -> User:
        """Raises Unauthorized."""
        if pair := incoming.header(HEADER.encode()):
            return self._user_of_pair(entry.cluster, pair)
        return entry.server.authenticate({"Authorization": incoming.header(b"authorization")}, self.wall())

    def _user_of_pair(self, cluster: Cluster, pair: str) -> User:
        certificate, _, key = map(unquote, pair.partition(" "))
        try:
            pki.check_pair(certificate, key)
        except pki.PkiError:
            raise Unauthorized("Unauthorized") from None
        authority = stored_node_files(cluster.pk, node_name(1)).read(paths.CA) if cluster.is_kubeadm else ""
        return certificate_user(cluster.pk, certificate, authority or "", self.now, WallClock().wall())


class Unlimited(Rates):
    """`PodApi` limits the rate in virtual time instead."""

    def allow(self, cluster: Cluster, bucket: object = None) -> bool:
        """Allow every request."""
        return True
