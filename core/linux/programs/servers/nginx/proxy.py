"""proxy_pass: sends a request on to an upstream server."""

from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple
from urllib.parse import quote

from core.lib.kube.server_reasons import NO_RESOLVER, ReasonKind, ServerReason
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.task import LOOPBACK
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import HttpError, Request, Response, read_response
from core.linux.programs.resolver import resolve
from core.linux.programs.servers.lifecycle import number_of
from core.linux.programs.servers.nginx.context import Context, Status
from core.linux.programs.servers.nginx.syntax import Directive
from core.linux.programs.servers.nginx.values import seconds_of
from core.linux.programs.servers.web import split_url

NOT_SENT = {"connection", "content-length", "transfer-encoding", "te", "keep-alive", "expect", "upgrade"}
NOT_RETURNED = {"server", "date", "connection", "keep-alive", "transfer-encoding"}
PEERS_MAX, WEIGHT_MAX = 16, 100


class Peer(NamedTuple):
    """An upstream server. `name` is its host as the directive at `place` has it."""

    address: str
    port: int
    name: str
    place: str


def forward(context: Context, directive: Directive) -> Response:
    """Return the response of the first upstream server that gives one. Raises Status."""
    template = directive.args[0]
    host, port, path, is_tls = split_url(url := context.expand(template))
    context.values |= {"proxy_host": url.partition("://")[2].partition("/")[0], "proxy_port": str(port)}
    request, status = _request(context, _target(context, template, path)), 502
    asked = request.target.partition("?")[0]
    unresolved = "host not found" if context.block.inherited("resolver") else NO_RESOLVER
    problem = "no live upstreams" if host in context.config.upstreams else unresolved
    cause = ServerReason(ReasonKind.CALL_FAILED, f"{host}:{port}{asked}", problem, directive.place)
    for address, peer_port, name, place in _peers(context, host, port, directive.place):
        cause = cause._replace(about=f"{name}:{peer_port}{asked}", place=place)
        context.system.give_reason(cause._replace(kind=ReasonKind.CALL_PENDING, detail=address))
        context.values["upstream_addr"] = f"{address}:{peer_port}"
        found = _ask(context, request, address, peer_port, host if is_tls else None)
        context.system.give_reason(None)
        if isinstance(found, Response):
            context.values["upstream_status"] = str(found.status)
            passed_on = cause._replace(detail=f"HTTP {found.status}")
            return _returned(context, replace(found, cause=found.cause or passed_on))
        status, message = found
        cause = cause._replace(detail=f"{message.partition(' while ')[0]}, upstream: {address}")
        context.log_error(message, f"{'https' if is_tls else 'http'}://{address}:{peer_port}{request.target}")
    context.values["upstream_status"] = str(status)
    raise Status(status, cause=cause)


def _target(context: Context, template: str, path: str) -> str:
    """A path in the directive replaces the part of the URI that the location matched."""
    if "$" in template and path:
        return path
    if not path and not context.is_internal:
        return context.request.target
    uri = context.uri
    if path and "rewrites" not in context.values:
        uri = path + uri.removeprefix(context.location.selector[1])
    return quote(uri, "/:@!$&'()*+,;=", "latin-1") + context.variable("is_args") + context.values["args"]


def _request(context: Context, target: str) -> Request:
    own = {"host": ("Host", "$proxy_host"), "connection": ("Connection", "close")}
    own |= {each.args[0].lower(): (each.args[0], each.args[1]) for each in context.block.inherited("proxy_set_header")}
    headers = [(name, value) for name, text in own.values() if (value := context.expand(text))]
    headers += [each for each in context.request.headers if each[0].lower() not in {*own, *NOT_SENT}]
    version = "HTTP/1.1" if context.block.value("proxy_http_version") == "1.1" else "HTTP/1.0"
    return Request(context.request.method, target, headers, context.request.body, version)


def _peers(context: Context, host: str, port: int, place: str) -> list[Peer]:
    """Return the servers in the order in which this request tries them: in turn by weight, and backups last."""
    system, addresses = context.system, context.loaded["addresses"]
    rows = [
        (*split_url(each.args[0])[:2], each.args[1:], each.place)
        for each in context.config.upstreams.get(host, ())[:PEERS_MAX]
    ]
    usual: list[Peer] = []
    backups: list[Peer] = []
    for name, number, flags, line in rows or [(host, port, [], place)]:
        weight = next((number_of(each[7:], WEIGHT_MAX) or 1 for each in flags if each.startswith("weight=")), 1)
        resolved = addresses.get(name) or _resolve_now(context, name)
        found = [Peer(each, number, name, line) for each in resolved[:PEERS_MAX]]
        (backups if "backup" in flags else usual).extend(found * weight * ("down" not in flags))

    def take_turn() -> int:
        turns = system.server.setdefault("turns", {})
        turns[host] = turn = turns.get(host, -1) + 1
        return int(turn)

    has_several = len({each[:2] for each in usual}) > 1
    first = system.update(take_turn) % len(usual) if has_several and (rows or host in addresses) else 0
    return list({each[:2]: each for each in (*usual[first:], *usual[:first], *backups)}.values())[:PEERS_MAX]


def _resolve_now(context: Context, host: str) -> list[str]:
    """For a host in a variable, nginx asks its `resolver`, which uses no search domains."""
    if is_address(host):
        return [host]
    if not context.block.inherited("resolver"):
        context.log_error(f"no resolver defined to resolve {host}")
        return []
    with suppress(SystemCallError):
        if found := resolve(context.system, f"{host.removesuffix('.')}."):
            return found
    context.log_error(f"{host} could not be resolved (3: Host not found)")
    return []


def _ask(context: Context, request: Request, address: str, port: int, tls: str | None) -> Response | tuple[int, str]:
    """Return the response, or the status and the message of the failure."""
    system, doing, fd = context.system, "connecting to upstream", -1
    waits = [seconds_of(context.block.value(f"proxy_{name}_timeout", "60")) for name in ("connect", "read")]
    result: Response | tuple[int, str]
    try:
        fd = system.connect(address, port, timeout=waits[0], tls=tls)
        doing = "reading response header from upstream"
        system.write(request.encode(), fd)
        response = read_response(system, fd, waits[1], request.method)
        if response and response.status >= FIRST_ERROR and address.startswith(LOOPBACK):  # no one else records it
            response = replace(response, cause=system.received_reason(fd))
        result = response or (502, f"upstream prematurely closed connection while {doing}")
    except HttpError:
        result = 502, f"upstream sent no valid HTTP/1.0 header while {doing}"
    except SystemCallError as error:
        status, what = (504, "upstream timed out") if error.errno == Errno.ETIMEDOUT else (502, "connect() failed")
        result = status, f"{what} ({int(error.errno)}: {error}) while {doing}"
    system.close(fd)
    return result


def _returned(context: Context, response: Response) -> Response:
    block = context.block
    has_page = any(str(response.status) in each.args for each in block.inherited("error_page"))
    if has_page and block.value("proxy_intercept_errors") == "on":
        raise Status(response.status, cause=response.cause)
    hidden = NOT_RETURNED.union(each.args[0].lower() for each in block.inherited("proxy_hide_header"))
    own = f"http://{context.values['proxy_host']}/"
    headers = [
        (
            name,
            context.absolute(value[len(own) - 1 :]) if name.lower() == "location" and value.startswith(own) else value,
        )
        for name, value in response.headers
        if name.lower() not in hidden
    ]
    return Response(response.status, headers, response.body, response.reason, cause=response.cause)
