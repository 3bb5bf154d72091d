"""Makes the `calls` of a described response or a stand-in.

They take the ordinary network path, and the log names each failure.
`core.linux.kernel.load.outcomes` applies the same timeouts and retries to steady load.
"""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any, NamedTuple
from urllib.parse import unquote

from core.lib.kube.remembering import remembered
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import ANSWERED, CLOSED, TCP
from core.linux.kernel.limits import LOOP_DETECTED, TOO_MANY_CALLS
from core.linux.kernel.load_state import Call
from core.linux.kernel.pools import pooled
from core.linux.kernel.traces import FIRST_ERROR, SERVER_ERROR, is_retried, status_of
from core.linux.programs.clients.urls import Url, basic_authorization
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import format_time, log
from core.linux.programs.servers.redis import protocol
from core.linux.programs.servers.templates import fill

SCHEMES = {"http": 80, "https": 443, "grpc": 80, "redis": 6379, "tcp": 0}
"""With their default ports."""
TIMEOUT = 5.0
DEADLINE = "context deadline exceeded"
URL_MAX = 2048
VARIABLE = re.compile(r"\$\{?([A-Z_][A-Z0-9_]*)")

_parse_url = remembered(512)(Url.parse)


class Target(NamedTuple):
    """A call whose `host` is not resolved yet."""

    url: str
    host: str
    call: Call


class Failure(NamedTuple):
    """Why an attempt has failed. The status is 0 without a response."""

    reason: str
    status: int = 0


def target_of(system: System, given: Mapping[str, Any], values: Mapping[str, str]) -> Target:
    """Return the target of an item of `calls` or `load`."""
    text = fill(system, given["url"], values, 0)[:URL_MAX]
    url, scheme = _parse_url(text), text.partition("://")[0]
    host = url.host
    data = _redis_commands(system, given, url, values) if scheme == "redis" else _request(given, url)
    call = Call(
        address="",
        port=0 if scheme not in SCHEMES else url.port if ":" in url.authority else SCHEMES[scheme],
        data="" if scheme == "tcp" else data,
        tls=host if scheme == "https" else None,
        timeout=given.get("timeout", TIMEOUT),
        retries=given.get("retries", 0),
        backoff=given.get("backoff", 0.0),
        is_optional=given.get("optional", False),
        is_multiplexed=scheme == "grpc",
    )
    owner = system.process.parent if system.process.is_thread else system.pid
    call = pooled(call, owner, f"{scheme}://{host}:{call.port}", given.get("connections", 0))
    return Target(text.replace(f"//{url.credentials}@", "//", 1), host, call)


def _request(given: Mapping[str, Any], url: Url) -> str:
    method = "POST" if url.scheme == "grpc" else given.get("method", "GET")
    login = [basic_authorization(unquote(url.credentials, "latin-1"))] if url.credentials else []
    return Request(method, url.target, (("Host", url.authority), ("User-Agent", "Go-http-client/1.1"), *login)).encode()


def _redis_commands(system: System, given: Mapping[str, Any], url: Url, values: Mapping[str, str]) -> str:
    login = [unquote(each, "latin-1") for each in url.credentials.split(":", 1) if each]
    command = fill(system, given.get("command", "PING"), values, 0)[:URL_MAX].split(" ")
    return protocol.encode(["AUTH", *login]) * bool(login) + protocol.encode(command)


def resolved(system: System, target: Target) -> Call:
    """Return the call with its address. Raises FetchError."""
    if not (target.host and target.call.port):
        system.last_lookup = "", ""
        raise web.FetchError("the URL needs a scheme, a host and a valid port")
    return replace(target.call, address=web.look_up(system, target.host))


def make_all(system: System, calls: Sequence[Mapping[str, Any]], values: Mapping[str, str]) -> Response | None:
    """Make the calls in order. Return the error response if a required one fails."""
    for given in system.unfinished([each for each in calls for _ in range(each.get("times", 1))]):
        target = target_of(system, given, values)
        if system.is_profiled:
            _declare(system, target)
            continue
        pending = _pending(target, given.get("variables") or VARIABLE.findall(given["url"]))
        system.give_reason(pending)
        failure = _with_retries(system, target)
        system.give_reason(None)
        if failure is not None and not target.call.is_optional:
            status = LOOP_DETECTED if failure.status == LOOP_DETECTED else SERVER_ERROR
            cause = pending._replace(kind=ReasonKind.CALL_FAILED, detail=failure.reason)
            return web.text(f"call to {target.url} failed: {failure.reason}\n", status, cause=cause)
    return None


def _pending(target: Target, names: Sequence[str]) -> ServerReason:
    """Leave out the query, which can hold a password."""
    path = _parse_url(target.url).target.partition("?")[0] if target.url.startswith("http") else ""
    variables = " ".join(f"${name}" for name in names)
    return ServerReason(ReasonKind.CALL_PENDING, f"{target.host}:{target.call.port}{path}", place=variables)


def _declare(system: System, target: Target) -> None:
    call = target.call
    with suppress(web.FetchError):
        call = resolved(system, target)
    has_waited = system.kernel.now > system.process.started  # the profile then includes the time of the failed lookup
    system.declare_call(call if has_waited else system.with_lookup(call))


def _with_retries(system: System, target: Target) -> Failure | None:
    call, failure = target.call, None
    for attempt in range(call.retries + 1):
        if attempt and call.backoff:
            system.sleep(call.backoff * 2 ** (attempt - 1))
        system.set_attempt(attempt)
        if (failure := _attempt(system, target)) is None:
            break
        time, level = format_time(system.time(), web.ISO_TIME), "WARN" if call.is_optional else "ERROR"
        which = f" (attempt {attempt + 1} of {call.retries + 1})" * bool(call.retries)
        log(system, f"{time} {level} call to {target.url} failed{which}: {failure.reason}")
        if not is_retried(ANSWERED if failure.status else CLOSED, failure.status):
            break
    return failure


def _attempt(system: System, target: Target) -> Failure | None:
    if not system.may_call():
        system.warn(TOO_MANY_CALLS)
        return Failure(f"cluster-viz: {TOO_MANY_CALLS}", LOOP_DETECTED)
    began = system.monotonic()
    deadline = began + round(target.call.timeout * SECOND)
    try:
        if target.call.connections:
            return _attempt_in_pool(system, target, deadline)
        call = resolved(system, target)
    except web.FetchError as error:
        system.trace_unresolved(target.url, system.monotonic() - began)
        return Failure(str(error))
    try:
        fd = web.connect(system, call.address, call.port, _left(system, deadline), TCP, call.tls)
    except web.FetchError as error:
        return Failure(str(error))
    failure = _exchange(system, fd, call.data, deadline) if call.data else None
    system.close(fd)
    return failure


def _attempt_in_pool(system: System, target: Target, deadline: int) -> Failure | None:
    """Only a new connection needs a lookup. Raises FetchError if that fails."""
    request = system.begin_request(target.call)
    address = system.kept_address(target.call, request)
    call = replace(target.call, address=address) if address else resolved(system, target)
    try:
        fd = system.connect_request(call, request)
    except SystemCallError as error:
        if address:
            return Failure(DEADLINE if error.errno == Errno.ETIMEDOUT else "EOF")
        return Failure(web.dial_error(error, call.address, call.port, TCP))
    failure = _exchange(system, fd, call.data, deadline) if call.data else None
    system.end_request(call, fd, is_answered=failure is None or bool(failure.status))
    return failure


def _exchange(system: System, fd: int, data: str, deadline: int) -> Failure | None:
    try:
        system.write(data, fd)
        line = system.read_line(fd, timeout=_left(system, deadline)).rstrip("\r\n")[:200]
        if line == "+OK" and "\r\nAUTH\r\n" in data:
            line = system.read_line(fd, timeout=_left(system, deadline)).rstrip("\r\n")[:200]
    except SystemCallError as error:
        return Failure(DEADLINE if error.errno == Errno.ETIMEDOUT else "EOF")
    if system.monotonic() > deadline:
        return Failure(DEADLINE)
    if not line:
        return Failure("EOF")
    if line.startswith("-"):
        return Failure(line[1:], SERVER_ERROR)
    status = status_of(line)
    return Failure(line.partition(" ")[2], status) if status >= FIRST_ERROR else None


def _left(system: System, deadline: int) -> float:
    return max(deadline - system.monotonic(), 1) / SECOND
