"""The connections and HTTP requests of probes and hooks, which come from the node. Errors are those of Go's client."""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple
from urllib.parse import quote, urljoin, urlsplit

from core.lib.kube.definitions import RELEASE
from core.lib.kube.errors import CLIENT_TIMEOUT, MALFORMED_RESPONSE, NOT_TLS
from core.lib.kube.server_reasons import ServerReason
from core.linux.kernel import sockets
from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.task import ANY_ADDRESS, LOOPBACK
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.http import HttpError, Request, Response, find_header, read_response

ADDRESS = re.compile(r"\d{1,3}(\.\d{1,3}){3}", re.ASCII)
REDIRECTS, REDIRECTS_MAX = (301, 302, 303, 307, 308), 10


class RequestError(Exception):
    """There is no response."""

    def __init__(self, message: str, *, timed_out: bool = False, cause: ServerReason | None = None) -> None:
        super().__init__(message)
        self.cause = cause
        self.timed_out = timed_out


class Target(NamedTuple):
    """Where a request goes. `source` is the node's address, and `deadline` is in the time of `System.monotonic`."""

    host: str
    port: int
    source: str
    deadline: int
    tls: bool = False


def target_of(system: System, action: Mapping[str, Any], source: str, timeout: float) -> Target:
    """Return the target of an httpGet, tcpSocket or grpc action whose port is a number."""
    deadline = system.monotonic() + round(timeout * SECOND)
    return Target(action.get("host") or system.address, action["port"], source, deadline)


def dial(system: System, target: Target) -> int:
    """Return a connection. Raises RequestError."""
    address = "127.0.0.1" if target.host == "localhost" else target.host
    if not ADDRESS.fullmatch(address):  # the node does not use the cluster's DNS
        raise RequestError(f"dial tcp: lookup {address}: no such host")
    try:
        if (address.startswith(LOOPBACK) or address == ANY_ADDRESS) and not system.task.pod.host_network:
            raise SystemCallError(Errno.ECONNREFUSED)  # the node's loopback address is not the Pod's
        tls = target.host if target.tls else None
        return system.connect(address, target.port, timeout=_left(system, target), tls=tls, source=target.source)
    except SystemCallError as error:
        timed_out = error.errno == Errno.ETIMEDOUT
        why = "i/o timeout" if timed_out else f"connect: {str(error).lower()}"
        raise RequestError(f"dial tcp {address}:{target.port}: {why}", timed_out=timed_out) from None


def exchange(system: System, target: Target, fd: int, request: Request) -> Response:
    """Send a request, close the connection and return the response. Raises RequestError."""
    response, problem = None, "EOF"
    try:
        system.write(request.encode(), fd)
        response = read_response(system, fd, _left(system, target))
    except HttpError:
        problem = MALFORMED_RESPONSE
    except SystemCallError as error:
        problem = CLIENT_TIMEOUT if error.errno == Errno.ETIMEDOUT else problem
    has_failed = request.method == "GET" and (response is None or response.status >= FIRST_ERROR)
    cause = system.received_reason(fd) if has_failed else None
    system.close(fd)
    if problem == CLIENT_TIMEOUT or system.monotonic() > target.deadline:
        raise RequestError(CLIENT_TIMEOUT, timed_out=True, cause=cause)
    if response is None:
        raise RequestError(problem, cause=cause)
    return replace(response, cause=cause) if cause else response


def get(system: System, action: Mapping[str, Any], target: Target, agent: str) -> Response:
    """Perform an httpGet action, following redirects to the same host. Raises RequestError."""
    path = quote(action.get("path") or "", safe="/?&=%:@!$'()*+,;#[]", encoding="latin-1")
    url = f"{action.get('scheme', 'HTTP').lower()}://{target.host}:{target.port}"
    url += path if not path or path.startswith(("/", "?")) else f"/{path}"
    given = [(each["name"], each["value"]) for each in action.get("httpHeaders") or ()]
    defaults = ("User-Agent", f"kube-{agent}/{RELEASE}"), ("Accept", "*/*"), ("Connection", "close")
    named = {name.lower() for name, _ in given}
    headers = [each for each in (*given, *(one for one in defaults if one[0].lower() not in named)) if each[1]]
    for _ in range(REDIRECTS_MAX):
        try:
            response = _get_once(system, url, headers, target)
            if response.status not in REDIRECTS or not (location := response.header("Location")):
                return response
            if urlsplit(following := urljoin(url, location)).hostname != target.host.lower():
                return response
        except RequestError as error:
            message = f'Get "{url}": {CLIENT_TIMEOUT if error.timed_out else error}'
            raise RequestError(message, cause=error.cause) from None
        except ValueError:
            raise RequestError(f'Get "{url}": invalid URL') from None
        url = following
    raise RequestError(f'Get "{location}": stopped after {REDIRECTS_MAX} redirects')


def _get_once(system: System, url: str, headers: list[tuple[str, str]], target: Target) -> Response:
    parts = urlsplit(url)
    tls = parts.scheme == "https"
    target = target._replace(port=parts.port or (443 if tls else 80), tls=tls)
    others = (each for each in headers if each[0].lower() != "host")
    path = (parts.path or "/") + f"?{parts.query}" * bool(parts.query)
    request = Request("GET", path, (("Host", find_header(headers, "Host", parts.netloc)), *others))
    fd = dial(system, target)
    if tls and system.once(lambda: _is_plain(system, target)):
        system.close(fd)
        raise RequestError(NOT_TLS)
    return exchange(system, target, fd, request)


def _is_plain(system: System, target: Target) -> bool:
    found = sockets.find_listener(system.kernel, system.task.pod, TCP, target.host, target.port)
    return target.host == system.address and found is not None and not found[1].tls


def _left(system: System, target: Target) -> float:
    return max(target.deadline - system.monotonic(), 1) / SECOND
