"""`kubectl proxy`: serves one cluster's API on the workstation's simulated loopback interface, as the command's user."""

import asyncio
import re
from functools import partial
from http import HTTPStatus

from core.journal.events import CallTyped
from core.kubernetes.apiserver.access.attributes import Attributes
from core.kubernetes.apiserver.access.impersonation import impersonate
from core.kubernetes.apiserver.http.application import READING, KubernetesApplication
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.paths import segments
from core.kubernetes.apiserver.http.resources import Write
from core.kubernetes.apiserver.http.responses import Answer, Response, of_text
from core.kubernetes.apiserver.http.router import Router
from core.lib.kube.failed_calls import MESSAGE_MAX, TEXT_MAX, Cause, FailedCall, message_in
from core.lib.kube.requests import User
from core.lib.kube.stops import Stop
from core.lib.kube.streams import Connection, Open
from core.lib.language import tr
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_by_name
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.forwarding import ONLY_LOOPBACK, PORT_MAX, warn_of_address
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.credentials import authenticate
from core.terminal.kubectl.http_connection import HttpConnection
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import POOL, WRITE_POOL, in_thread

REQUESTS_MAX = 2  # that one proxy has in the shared threads
SERVICE_PROXY = re.compile(r"/services/[^/]+/proxy")
REJECTED_PATH = re.compile(r"api/v1/namespaces/[^/]+/pods/[^/]+/(exec|attach)")


def proxy(call: Invocation) -> Output:
    """Serve until the process ends."""
    if call.command.value("address", "localhost") not in ("localhost", "127.0.0.1", "0.0.0.0"):
        raise Refused(tr(ONLY_LOOPBACK))
    if not 0 <= (port := call.integer("port", 8001)) <= PORT_MAX:
        raise Failed(f"error: listen tcp: address {port}: invalid port")
    yield partial(_serve, call, port)


async def _serve(call: Invocation, port: int, process: Process, open_stream: Open) -> None:
    address = "0.0.0.0" if call.command.value("address", "") == "0.0.0.0" else "127.0.0.1"
    application = ProxyApplication(call, open_stream)

    async def connect(typed: str = "") -> Connection:
        return HttpConnection(application)

    try:
        bound = await process.listen(port, connect, is_proxy=True)
    except OSError as error:
        raise Failed(f"error: listen tcp {address}:{port}: bind: {str(error.strerror).lower()}") from None
    await process.write(f"Starting to serve on {address}:{bound}\n".encode())
    await warn_of_address(process, address)
    await asyncio.Event().wait()


class ProxyApplication(KubernetesApplication):
    """The API's own application, in kubectl's threads."""

    def __init__(self, call: Invocation, open_stream: Open) -> None:
        super().__init__(
            server_by_name, WallClock().wall, streams=lambda _, target: open_stream(target), readers=POOL, writers=POOL
        )
        self._router = ProxyRouter(call)
        self._slots = asyncio.Semaphore(REQUESTS_MAX)
        self._server = call.client.entry.server
        self._has_succeeded = False

    async def answer(self, incoming: Incoming) -> Answer:
        """Return the response to a request."""
        threads = POOL if incoming.method in READING else WRITE_POOL
        async with self._slots:
            answer = await in_thread(partial(self._router.answer, incoming), threads)
            if isinstance(answer, Response) and (typed := self._typed_call(incoming, answer)):
                await in_thread(partial(self._server.record_typed, typed), WRITE_POOL)
            return answer

    def _typed_call(self, incoming: Incoming, response: Response) -> CallTyped | None:
        """Return the journal event for an error, and for the first success after one or after the start."""
        had_succeeded, self._has_succeeded = self._has_succeeded, response.code < HTTPStatus.BAD_REQUEST
        if self._has_succeeded:
            return None if had_succeeded else CallTyped()
        path, body = (
            incoming.raw_path[:TEXT_MAX].decode("latin-1"),
            response.body[:MESSAGE_MAX].decode(errors="replace"),
        )
        if response.code == HTTPStatus.SERVICE_UNAVAILABLE and SERVICE_PROXY.search(path):
            return None  # the API server has recorded it
        call = FailedCall("", Cause.HTTP_ERROR, "default/kubernetes", status=response.code, path=path)
        call = call._replace(stop=Stop.BUILTIN_RESPONSE.value, stop_detail=message_in(body))
        return CallTyped((call._replace(cause=str(call.cause), calls=1, is_exec=True),))


class ProxyRouter(Router):
    """Sends every request to the command's cluster, whatever its path and its headers are."""

    def __init__(self, call: Invocation) -> None:
        super().__init__(server_by_name, WallClock().wall, POOL)
        self.identities = ProxyIdentities(call)
        self._cluster = call.client.entry.cluster

    def ask(self, incoming: Incoming, pretty: bool) -> Answer | Write:
        """Raises ApiError, NoSuchPath."""
        parts = segments(incoming.raw_path)
        entry = Client.of(self._cluster).entry
        if REJECTED_PATH.match("/".join(parts)) or entry.cluster.pk != self._cluster.pk:
            return of_text("Forbidden\n", 403)
        return self.ask_cluster(entry, parts, incoming, pretty)


class ProxyIdentities(Identities):
    """Authenticates with the command's credentials."""

    def __init__(self, call: Invocation) -> None:
        super().__init__(WallClock().wall)
        self._call = call

    def user_of(self, entry: Entry, incoming: Incoming) -> User:
        """Check the credentials for each request, because they can expire. Raises ApiError."""
        client, credentials = self._call.client, self._call.command.credentials
        user = authenticate(client, credentials) if credentials else client.user
        attributes = Attributes(incoming.method.lower(), path=incoming.raw_path.decode("latin-1"))
        return impersonate(entry.server.authorizer, user, attributes, client.acting, client.groups)
