"""HashiCorp's http-echo and Traefik's whoami."""

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_text
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, pages, web
from core.linux.programs.servers.lifecycle import (
    is_running,
    log,
    next_signal,
    number_of,
    publish,
    published,
    start_running,
)
from core.linux.programs.servers.page_html import Page, color_of

TITLE_MAX = 60


def http_echo(system: System) -> int:
    """Respond to every request with one text."""
    if not is_running(system):
        flags = golang.parse_flags(system, {"listen": ":5678", "text": "", "status-code": 200})
        if not (text := flags["text"] or system.env.get("ECHO_TEXT")):
            log(system, "Missing -text option or ECHO_TEXT env var!")
            return 127
        publish(system, text=text, status=min(max(flags["status-code"], 100), 999))
        golang.listen(system, flags["listen"], "http-echo/connection")
        golang.say(system, f"[INFO] server is listening on {flags['listen']}")
        start_running(system)
    next_signal(system)
    golang.say(system, "[INFO] received interrupt, shutting down...")
    system.stop_listening()
    system.drain(5)
    return 2


def http_echo_connection(system: System) -> None:
    """Serve a request."""
    web.answer(system, _echo)


def whoami(system: System) -> int:
    """Respond with the Pod's name and addresses, and the request."""
    if not is_running(system):
        port, name = system.env.get("WHOAMI_PORT_NUMBER") or "80", system.env.get("WHOAMI_NAME", "")
        flags = golang.parse_flags(system, {"port": port, "name": name, "verbose": False})
        publish(system, flags=flags, health=200)
        golang.say(system, f"Starting up on port {flags['port']}")
        golang.listen(system, flags["port"], "traefik-whoami/connection")
        start_running(system)
    next_signal(system)
    return golang.KILLED


def whoami_connection(system: System) -> None:
    """Serve a request."""
    web.answer(system, _whoami)


def _echo(system: System, request: Request) -> Response:
    if request.path == "/health":
        return web.text('{"status":"ok"}\n')
    cause = ServerReason(ReasonKind.OPTION, "-status-code")
    response = web.text(f"{published(system, 'text')}\n", published(system, "status"), cause=cause)
    response = pages.for_browser(system, request, response, lambda: _echo_page(system))
    client, agent = system.socket(CONNECTION_FD).remote, request.header("User-Agent")
    golang.say(
        system,
        f'{request.header("Host")} {client} "{request.line}" {response.status} {len(response.body)} "{agent}"',
        1,
    )
    return response


def _echo_page(system: System) -> Page:
    """One image plays several applications, so the color is that of the text."""
    text = to_text(published(system, "text"))
    if len(text) > TITLE_MAX:
        return Page(title="http-echo", text=text, color=color_of(text))
    return Page(title=text, color=color_of(text))


def _whoami(system: System, request: Request) -> Response:
    flags, client = published(system, "flags"), system.socket(CONNECTION_FD).remote
    if flags["verbose"]:
        golang.say(system, f'{client} - - "{request.line}" - -')
    if request.path == "/health":
        if request.method != "POST":
            return Response(published(system, "health"), cause=ServerReason(ReasonKind.SWITCHED_OFF, "POST /health"))
        if (status := number_of(request.body.strip(" \n"), 999) or 0) < 100:
            problem = "the body must be a status code"
            return web.text(f"{problem}\n", 400, cause=ServerReason(ReasonKind.BAD_REQUEST, problem))
        publish(system, health=status)
        return Response()
    addresses = ["127.0.0.1", "::1", system.address]
    if request.path == "/api":
        facts = {"hostname": system.spec.hostname, "ip": addresses, "headers": {k: [v] for k, v in request.headers}}
        facts |= {"url": request.target, "host": request.header("Host"), "method": request.method, "remoteAddr": client}
        return web.text(f"{web.to_json(facts)}\n", kind=web.JSON)
    if wait := golang.seconds_of(request.parameters.get("wait", "")):
        web.delay(system, wait)
    lines = [f"Name: {flags['name']}"] * bool(flags["name"]) + [f"Hostname: {system.spec.hostname}"]
    lines += [*(f"IP: {each}" for each in addresses), f"RemoteAddr: {client}", request.encode()]
    return web.text("\n".join(lines))
