"""What the HTTP servers share. A thread answers one request and closes its socket.

Only a client that keeps its connections in a pool (`core.linux.kernel.pools`) is told that it may send more requests.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace

import orjson

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.load_state import UNCOUNTED
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.http import REASONS, HttpError, Request, Response, read_request, read_response
from core.linux.programs.resolver import resolve
from core.linux.programs.servers.lifecycle import format_time, port_of

PLAIN, HTML, JSON = "text/plain; charset=utf-8", "text/html", "application/json; charset=utf-8"
HTTP_DATE, LOG_TIME, ISO_TIME = "%a, %d %b %Y %H:%M:%S GMT", "%d/%b/%Y:%H:%M:%S +0000", "%Y-%m-%dT%H:%M:%S.%LZ"
GRPC_HEALTH, SERVING, NOT_SERVING = "/grpc.health.v1.Health/Check", "SERVING", "NOT_SERVING"
"""A gRPC health check is a POST of the service's name. The response is its status, or 404 for an unknown service."""
NOT_FOUND = "404 page not found\n"
IDLE_SECONDS = 60

Handler = Callable[[System, Request], Response]


class FetchError(Exception):
    """A request to another server failed. The message is that of Go's HTTP client."""


def text(body: str, status: int = 200, kind: str = PLAIN, *, cause: ServerReason | None = None) -> Response:
    """Return a response with a body. An error needs a `cause`."""
    return Response(status, (("Content-Type", kind),), body, cause=cause)


def not_found(request: Request, paths: Iterable[str]) -> Response:
    """Return Go's response to a path that is not among `paths`."""
    return text(NOT_FOUND, 404, cause=no_route(request, paths))


def no_route(request: Request, paths: Iterable[str]) -> ServerReason:
    """Return the reason for a path that is not among `paths`."""
    return ServerReason(ReasonKind.NO_ROUTE, request.path, " ".join(dict.fromkeys(paths)))


def wrong_method(request: Request, allowed: Iterable[str]) -> ServerReason:
    """Return the reason for a method that is not among `allowed`."""
    return ServerReason(ReasonKind.WRONG_METHOD, request.method, " ".join(dict.fromkeys(allowed)))


def not_simulated(what: str, message: str) -> Response:
    """Return the response to a request that needs something that the simulator lacks."""
    return text(f"cluster-viz: {message}\n", 501, cause=ServerReason(ReasonKind.NOT_SIMULATED, what))


def unreadable_request(error: HttpError) -> ServerReason:
    """Return the reason for a request that cannot be parsed. The error's details can quote a password."""
    if error.status == 413:
        return ServerReason(ReasonKind.NOT_SIMULATED, str(error).removeprefix("cluster-viz: "))
    return ServerReason(ReasonKind.BAD_REQUEST, str(error).partition(":")[0])


def delay(system: System, seconds: float) -> None:
    """Wait on purpose before the response."""
    system.give_reason(ServerReason(ReasonKind.DELAYED, f"{seconds:g}"))
    system.sleep(seconds)


def to_json(value: object, *, indent: bool = False) -> str:
    """Return the JSON for a value whose strings are byte strings."""
    encoded = orjson.dumps(value, option=orjson.OPT_INDENT_2 if indent else 0).decode()
    return from_bytes(to_text(encoded).encode())


def receive(system: System, refuse: Callable[[HttpError], Response] | None = None) -> Request | None:
    """Return the connection's request, or None if there is none. A malformed one gets the response of `refuse`."""
    try:
        return read_request(system, CONNECTION_FD, IDLE_SECONDS)
    except HttpError as error:
        send(system, Request(headers=[("Connection", "close")]), (refuse or _bad_request)(error))
    except SystemCallError:
        pass
    return None


def send(system: System, request: Request, response: Response) -> float:
    """Spend the CPU time of a request and respond. Return the time."""
    work(system)
    return write_response(system, request, response)


def work(system: System, cpu_seconds: float | None = None) -> None:
    """Wait for a worker, and spend the CPU time and take the memory of a request."""
    application = system.spec.application
    system.compute(application.get("request", 1) / 1000 if cpu_seconds is None else cpu_seconds)
    if "request_memory" in application and system.process.mode not in UNCOUNTED:
        system.use(memory_mib=application["request_memory"])


def write_response(system: System, request: Request, response: Response) -> float:
    """Respond, and return the time."""
    now = system.time()
    is_kept = system.is_kept(CONNECTION_FD) and request.header("Connection").lower() != "close"
    connection = "keep-alive" if is_kept else "close"
    headers = [("Date", format_time(now, HTTP_DATE)), *response.headers, ("Connection", connection)]
    headers.sort(key=lambda header: header[0] != "Server")
    if response.status >= FIRST_ERROR:
        system.give_reason(response.cause)
    with suppress(SystemCallError):
        system.write(replace(response, headers=headers).encode(request.method), CONNECTION_FD)
    return now


def answer(system: System, handler: Handler) -> None:
    """Serve the thread's connection."""
    if (request := receive(system)) is not None:
        send(system, request, handler(system, request))


def is_probe(request: Request) -> bool:
    """Return whether a request is one of the kubelet's probes."""
    return request.header("User-Agent").startswith("kube-probe/")


def client_of(system: System) -> str:
    """Return the address of the thread's client."""
    return system.socket(CONNECTION_FD).remote.rpartition(":")[0]


def local_port(system: System) -> int:
    """Return the port on which the thread's connection arrived."""
    return int(system.socket(CONNECTION_FD).local.rpartition(":")[2])


def split_url(url: str) -> tuple[str, int, str, bool]:
    """Return the host, the port (0 if it is invalid), the target, and whether the scheme is HTTPS."""
    scheme, has_scheme, rest = url.partition("://")
    authority, slash, path = (rest if has_scheme else url).partition("/")
    host, has_port, port = authority.partition(":")
    if host.startswith("[") and host.endswith("]"):
        host = host[1:-1]
    is_tls = bool(has_scheme) and scheme == "https"
    return host, port_of(port) if has_port else 443 if is_tls else 80, slash + path, is_tls


def dial(system: System, host: str, port: int, timeout: float, protocol: str = "tcp", tls: str | None = None) -> int:
    """Resolve a name and connect to it. Raises FetchError."""
    system.note_destination(host or "localhost", port if protocol == "tcp" else 0)
    return connect(system, look_up(system, host, protocol), port, timeout, protocol, tls)


def look_up(system: System, host: str, protocol: str = "tcp") -> str:
    """Return a host's first address. Raises FetchError."""
    try:
        addresses = resolve(system, host or "localhost")
    except SystemCallError:
        raise FetchError(f"dial {protocol}: lookup {host}: i/o timeout") from None
    if not addresses:
        raise FetchError(f"dial {protocol}: lookup {host}: no such host")
    return addresses[0]


def connect(system: System, address: str, port: int, timeout: float, protocol: str, tls: str | None) -> int:
    """Return a connection. Raises FetchError."""
    try:
        return system.connect(address, port, protocol=protocol, timeout=timeout, tls=tls)
    except SystemCallError as error:
        raise FetchError(dial_error(error, address, port, protocol)) from None


def dial_error(error: SystemCallError, address: str, port: int, protocol: str) -> str:
    """Return Go's message for a connection that could not be opened."""
    why = "i/o timeout" if error.errno == Errno.ETIMEDOUT else f"connect: {str(error).lower()}"
    return f"dial {protocol} {address}:{port}: {why}"


def fetch(system: System, url: str, method: str = "GET", body: str = "", timeout: float = 5) -> Response:
    """Send a request to another server. Raises FetchError."""
    host, port, target, is_tls = split_url(url)
    fd = dial(system, host, port, timeout, tls=host if is_tls else None)
    headers = (("Host", f"{host}:{port}"), ("User-Agent", "Go-http-client/1.1"))
    response, why = None, "EOF"
    try:
        system.write(Request(method, target or "/", headers, body).encode(), fd)
        response = read_response(system, fd, timeout, method)
    except HttpError:
        why = "malformed HTTP response"
    except SystemCallError as error:
        why = "context deadline exceeded" if error.errno == Errno.ETIMEDOUT else why
    system.close(fd)
    if response is None:
        raise FetchError(why)
    return response


def _bad_request(error: HttpError) -> Response:
    body = str(error) if error.status == 413 else f"{error.status} {REASONS[error.status]}"
    return text(body, error.status, cause=unreadable_request(error))
