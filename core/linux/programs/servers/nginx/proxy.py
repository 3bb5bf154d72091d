"""proxy_pass: sends a request on to an upstream server."""

from contextlib import suppress
from urllib.parse import quote

from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import HttpError, Request, Response, read_response
from core.linux.programs.resolver import resolve
from core.linux.programs.servers.lifecycle import number_of
from core.linux.programs.servers.nginx.context import Context, Status
from core.linux.programs.servers.nginx.values import seconds_of
from core.linux.programs.servers.web import split_url

NOT_SENT = {"connection", "content-length", "transfer-encoding", "te", "keep-alive", "expect", "upgrade"}
NOT_RETURNED = {"server", "date", "connection", "keep-alive", "transfer-encoding"}
PEERS_MAX, WEIGHT_MAX = 16, 100


def forward(context: Context, template: str) -> Response:
    """Return the response of the first upstream server that gives one. Raises Status."""
    host, port, path, is_tls = split_url(url := context.expand(template))
    context.values |= {"proxy_host": url.partition("://")[2].partition("/")[0], "proxy_port": str(port)}
    request, status = _request(context, _target(context, template, path)), 502
    for address, peer_port in _peers(context, host, port):
        context.values["upstream_addr"] = f"{address}:{peer_port}"
        found = _ask(context, request, address, peer_port, host if is_tls else None)
        if isinstance(found, Response):
            context.values["upstream_status"] = str(found.status)
            return _returned(context, found)
        status, message = found
        context.log_error(message, f"{'https' if is_tls else 'http'}://{address}:{peer_port}{request.target}")
    context.values["upstream_status"] = str(status)
    raise Status(status)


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


def _peers(context: Context, host: str, port: int) -> list[tuple[str, int]]:
    """Return the servers in the order in which this request tries them: in turn by weight, and backups last."""
    system, addresses = context.system, context.loaded["addresses"]
    rows = [
        (*split_url(each.args[0])[:2], each.args[1:]) for each in context.config.upstreams.get(host, ())[:PEERS_MAX]
    ]
    usual: list[tuple[str, int]] = []
    backups: list[tuple[str, int]] = []
    for name, number, flags in rows or [(host, port, [])]:
        weight = next((number_of(each[7:], WEIGHT_MAX) or 1 for each in flags if each.startswith("weight=")), 1)
        found = [(each, number) for each in (addresses.get(name) or _resolve_now(context, name))[:PEERS_MAX]]
        (backups if "backup" in flags else usual).extend(found * weight * ("down" not in flags))

    def take_turn() -> int:
        turns = system.server.setdefault("turns", {})
        turns[host] = turn = turns.get(host, -1) + 1
        return int(turn)

    first = system.update(take_turn) % len(usual) if len(set(usual)) > 1 and (rows or host in addresses) else 0
    return list(dict.fromkeys([*usual[first:], *usual[:first], *backups]))[:PEERS_MAX]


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
        raise Status(response.status)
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
    return Response(response.status, headers, response.body, response.reason)
