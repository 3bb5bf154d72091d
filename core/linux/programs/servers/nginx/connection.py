"""A worker's thread, which serves one request and logs it."""

from contextlib import suppress
from dataclasses import replace
from posixpath import join

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.http import REASONS, HttpError, Response
from core.linux.programs.servers import static, web
from core.linux.programs.servers.lifecycle import publish, published
from core.linux.programs.servers.nginx import content, proxy
from core.linux.programs.servers.nginx.config import Block
from core.linux.programs.servers.nginx.context import Context, Redirect, Status, rejected_by, socket_values
from core.linux.programs.servers.nginx.loading import ACCESS_LOG, PREFIX, TO_FILE, config_of
from core.linux.programs.servers.nginx.main import write_log
from core.linux.programs.servers.nginx.routing import REDIRECTS, find_location, find_server, run_script
from core.linux.programs.servers.nginx.syntax import Directive
from core.linux.programs.servers.nginx.values import bytes_of

REDIRECTS_MAX = 10
NO_RESPONSE = 444
OTHER_HANDLERS = ("fastcgi_pass", "uwsgi_pass", "scgi_pass", "grpc_pass", "memcached_pass", "perl", "js_content")
"""On a real server, these serve a location in place of its files."""
OWN_REASONS = {
    302: "Moved Temporarily",
    405: "Not Allowed",
    503: "Service Temporarily Unavailable",
    504: "Gateway Time-out",
}
TITLES = REASONS | OWN_REASONS | {302: "Found", 401: "Authorization Required"}
WITH_ADDED_HEADERS = (200, 201, 204, 206, 304, *REDIRECTS)


def main(system: System) -> None:
    """Serve the connection as the workers' user."""
    if (request := web.receive(system, _refusal)) is None:
        return
    loaded, values = published(system, "loaded"), socket_values(system)
    config, port = config_of(system, loaded), int(values["server_port"])
    socket = config.sockets.get((values["server_addr"], port)) or config.sockets.get(("0.0.0.0", port))
    if socket is None:
        system.give_reason(ServerReason(ReasonKind.STOPPING))  # a reload has removed it
        return
    logs = {}
    for path in (path for path, where in loaded["logs"].items() if where == TO_FILE):
        with suppress(SystemCallError):
            logs[path] = system.open(join(PREFIX, path), "a")
    if loaded["worker"]:
        system.set_identity(*loaded["worker"])
    values |= {"uri": (uri := static.normalized(request.path)) or "/", "args": request.query}
    context = Context(system, loaded, config, request, socket.servers[0], socket.servers[0], logs, values)
    context.server = context.block = find_server(context, socket)
    if socket.is_tls and values["scheme"] == "http":
        detail = "The plain HTTP request was sent to HTTPS port"
        response = _page(400, _signature(context), detail, cause=ServerReason(ReasonKind.EXPECTS_TLS))
    elif not uri or (request.version == "HTTP/1.1" and not request.header("Host")):
        cause = ServerReason(ReasonKind.BAD_REQUEST, "no Host header") if uri else static.INVALID_PATH
        response = _page(400, _signature(context), cause=cause)
    else:
        response = _respond(context)
    _finish(context, response)


def _refusal(error: HttpError) -> Response:
    cause = web.unreadable_request(error)
    return _page(413, "nginx", str(error), cause=cause) if error.status == 413 else _page(400, "nginx", cause=cause)


def _respond(context: Context) -> Response:
    """Return the response, or the error page for its status."""
    try:
        return _follow(context, context.uri)
    except Status as status:
        code, headers, cause = status.code, status.headers, status.cause
    page = next((each.args for each in context.block.inherited("error_page") if str(code) in each.args[:-1]), None)
    if page is not None:
        target, changed = context.expand(page[-1]), page[-2][1:] if page[-2].startswith("=") else str(code)
        try:
            if not target.startswith(("/", "@")):
                raise Status(int(changed) if changed in map(str, REDIRECTS) else 302, [("Location", target)])
            context.is_internal, original = True, context.request
            context.request = (
                original if target[0] == "@" or original.method == "HEAD" else replace(original, method="GET")
            )
            response = _follow(context, target)
            context.request = original
            headers = [*response.headers, *headers]
            return replace(response, status=int(changed or response.status), headers=headers, cause=cause)
        except Status as status:
            context.request = original if target.startswith(("/", "@")) else context.request
            code, headers, cause = status.code, status.headers, cause or status.cause
    response = _page(code, _signature(context), cause=cause)
    return replace(response, headers=[*response.headers, *headers])


def _follow(context: Context, target: str) -> Response:
    """Serve a URI or a named location, and follow internal redirects. Raises Status."""
    for number in range(REDIRECTS_MAX + 1):
        try:
            if target.startswith("@"):
                context.block = _named_location(context, target)
            else:
                if context.is_internal:
                    uri, has_query, query = target.partition("?")
                    context.values |= {"uri": uri, "args": query if has_query else context.values["args"]}
                context.block = context.server
                if not number and (response := run_script(context, context.server)) is not None:
                    return response
                context.block = find_location(context, context.server)
            return _serve_location(context)
        except Redirect as redirect:
            target, context.is_internal = redirect.uri, True
    context.log_error(f'rewrite or internal redirection cycle while internally redirecting to "{target[:300]}"')
    raise Status(500, cause=_loop_reason(context))


def _loop_reason(context: Context) -> ServerReason:
    """Usually, the file on which `try_files` falls back is missing. Otherwise, rewrites lead in a circle."""
    steps = (each for each in context.block.script if isinstance(each, Directive) and each.name == "rewrite")
    if rewrite := next(steps, None):
        return rejected_by(rewrite)
    for directive in context.block.settings.get("try_files", ()):
        reason = content.missing_file(context, context.expand(directive.args[-1]).partition("?")[0])
        if reason and reason.kind == ReasonKind.NO_FILE:
            return reason._replace(kind=ReasonKind.REDIRECT_LOOP)
        return reason or rejected_by(directive)
    return rejected_by(next(iter(context.block.inherited("index")), context.block.directive))


def _named_location(context: Context, name: str) -> Block:
    found = next((each for each in context.server.locations if each.selector[1] == name), None)
    if found is None:
        context.log_error(f'could not find named location "{name}"')
        uses = (*context.block.settings.get("try_files", ()), *context.block.inherited("error_page"))
        directive = next((each for each in uses if name in each.args), context.block.directive)
        raise Status(500, cause=rejected_by(directive))
    return found


def _serve_location(context: Context) -> Response:
    location, request = context.block, context.request
    if "internal" in location.settings and not context.is_internal:
        raise Status(404, cause=rejected_by(location.settings["internal"][0]))
    if (
        0 < (bytes_of(location.value("client_max_body_size", "1m")) or 0) < len(request.body)
        and not context.is_internal
    ):
        context.log_error(f"client intended to send too large body: {len(request.body)} bytes")
        default = Directive("client_max_body_size", ["1m"])
        raise Status(413, cause=rejected_by(next(iter(location.inherited(default.name)), default)))
    if location is not context.server and (response := run_script(context, location)) is not None:
        return response
    content.check_access(context)
    content.try_files(context)
    if passes := context.block.settings.get("proxy_pass") or location.settings.get("proxy_pass"):
        return proxy.forward(context, passes[0])
    if location.inherited("stub_status"):
        count = (published(context.system, "requests") or 0) + 1
        counts = f"server accepts handled requests\n {count} {count} {count} "
        return web.text(f"Active connections: 1 \n{counts}\nReading: 0 Writing: 1 Waiting: 0 \n", kind="text/plain")
    try:
        return content.serve(context)
    except Status as status:
        handlers = (each.name for each in location.directive.block or () if each.name in OTHER_HANDLERS)
        if handler := next(handlers, ""):
            status.cause = ServerReason(ReasonKind.NOT_SIMULATED, handler)
        raise


def _finish(context: Context, response: Response) -> None:
    system, block, request = context.system, context.block, context.request
    size = 0 if request.method == "HEAD" or response.status == NO_RESPONSE else len(response.body)
    context.values |= {"status": str(response.status), "body_bytes_sent": str(size), "bytes_sent": str(size)}
    added = [each.args for each in block.inherited("add_header")]
    added = [each for each in added if response.status in WITH_ADDED_HEADERS or each[2:] == ["always"]]
    headers = [("Server", _signature(context)), *response.headers]
    headers += [(name, value) for name, text, *_ in added if (value := context.expand(text))]
    if response.status == NO_RESPONSE:
        system.give_reason(response.cause)
    else:
        reason = response.reason or OWN_REASONS.get(response.status, "")
        web.send(system, request, replace(response, headers=headers, reason=reason))
    # Counting a probe would change the server's state, so that an idle Pod could never rest.
    if "stub_status" in context.config.all and not web.is_probe(request):
        publish(system, requests=(published(system, "requests") or 0) + system.request_weight)
    for path, *options in [each.args for each in block.inherited("access_log")] or [[ACCESS_LOG]]:
        condition = next((context.expand(each[3:]) for each in options if each.startswith("if=")), "1")
        if path != "off" and condition not in ("", "0"):
            line = context.expand(context.config.formats.get("".join(options[:1]) or "combined", ""), "-")
            write_log(system, context.loaded, path, f"{line}\n", context.logs)


def _signature(context: Context) -> str:
    return "nginx" if context.block.value("server_tokens") == "off" else f"nginx/{context.variable('nginx_version')}"


def _page(status: int, signature: str, detail: str = "", *, cause: ServerReason | None) -> Response:
    title = f"{status} {TITLES.get(status, '')}"
    lines = ["<html>", f"<head><title>{f'{status} {detail}' if detail else title}</title></head>", "<body>"]
    lines += [f"<center><h1>{title}</h1></center>", *[f"<center>{detail}</center>"] * bool(detail)]
    lines += [f"<hr><center>{signature}</center>", "</body>", "</html>", ""]
    return web.text("\r\n".join(lines), status, web.HTML, cause=cause)
