"""The threads of agnhost's servers."""

from contextlib import suppress
from urllib.parse import urlencode

import orjson

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.interfaces import UDP
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, static, web
from core.linux.programs.servers.agnhost import conversion, webhook
from core.linux.programs.servers.agnhost.servers import HEALTHY_SECONDS
from core.linux.programs.servers.lifecycle import format_time, number_of, port_of, publish, published

TRIES_MAX, STORE_MAX, REPLICAS_MAX = 100, 64 << 10, 16


def http(system: System) -> None:
    """Serve a request of the subcommand."""
    web.answer(system, HANDLERS[published(system, "name")])


def raw(system: System) -> None:
    """Answer a TCP connection, or each UDP datagram."""
    name, socket, hostname = published(system, "name"), system.socket(CONNECTION_FD), system.spec.hostname
    with suppress(SystemCallError):
        for _ in system.loop():
            if socket.protocol == UDP and not (data := system.read(CONNECTION_FD, timeout=web.IDLE_SECONDS)):
                return
            if name == "netexec":
                command = data.strip(" \r\n")
                echoed = command[5:] if command.lower().startswith("echo ") else ""
                answer = {"hostname": hostname, "clientip": socket.remote}.get(command.lower(), echoed)
            elif name == "porter":
                answer = system.env.get(f"SERVE_UDP_PORT_{web.local_port(system)}", "")
            else:
                golang.say(system, f"{socket.protocol.upper()} request from {socket.remote}")
                answer = hostname
            system.write(answer, CONNECTION_FD)
            if socket.protocol != UDP:
                return


def _serve_hostname(system: System, request: Request) -> Response:
    golang.say(system, f"HTTP request from {system.socket(CONNECTION_FD).remote}")
    return web.text(system.spec.hostname)


def _files(system: System, request: Request) -> Response:
    found = static.serve_root(system, request, "/", ["index.html"], "Index of")
    return web.text(web.NOT_FOUND, found.status, cause=found.cause) if isinstance(found, static.Unserved) else found


def _liveness(system: System, request: Request) -> Response:
    if request.path == "/redirect":
        return Response(302, [("Location", _one_line(request.parameters.get("loc", "")))])
    if request.path == "/healthz" and published(system, "healthy"):
        return web.text("ok")
    elapsed = f"{system.time() - published(system, 'started'):.6f}"
    cause = ServerReason(ReasonKind.BUILT_IN, str(HEALTHY_SECONDS))
    pages = {"/healthz": web.text(f"error: {elapsed}", 500, cause=cause), "/started": web.text(f"{elapsed}s")}
    return pages.get(request.path) or web.not_found(request, pages)


def _porter(system: System, request: Request) -> Response:
    names = (f"SERVE_{kind}PORT_{web.local_port(system)}" for kind in ("", "TCP_", "TLS_"))
    value = next((system.env[name] for name in names if name in system.env), "")
    is_json = published(system, "flags")["json-response"]
    return (
        web.text(web.to_json({"Method": request.method, "Body": value}), kind=web.JSON) if is_json else web.text(value)
    )


def _grpc(system: System, request: Request) -> Response:
    if request.path in ("/make-serving", "/make-not-serving"):
        publish(system, healthy=request.path == "/make-serving")
        return Response()
    if request.target != web.GRPC_HEALTH or request.body not in ("", published(system, "flags")["service"]):
        return web.not_found(request, ("/make-serving", "/make-not-serving"))
    return web.text(web.SERVING if published(system, "healthy") else web.NOT_SERVING)


def _nettest(system: System, request: Request) -> Response:
    received = published(system, "store")
    if request.path == "/write":
        return _count_write(system, request, received)
    pages = {
        "/status": "running",
        "/read": web.to_json({"Hostname": system.spec.hostname, "Received": received or None}),
    }
    return web.text(pages[request.path]) if request.path in pages else web.not_found(request, (*pages, "/write"))


def _count_write(system: System, request: Request, received: dict[str, int]) -> Response:
    with suppress(ValueError, LookupError, TypeError):
        source = str(orjson.loads(request.body[:4096])["Source"])
        if len(str(received)) < STORE_MAX:
            publish(system, store=received | {source: received.get(source, 0) + 1})
    return web.text(web.to_json({"Hostname": system.spec.hostname}))


def _netexec(system: System, request: Request) -> Response:
    path, given = request.path, Request(target=f"?{request.query}&{request.body[:4096]}").parameters
    code = max(number_of(given.get("code", ""), 999) or 0, 0)
    golang.say(system, f"GET /echo?msg={given.get('msg', '')}" if path == "/echo" else f"GET {request.target}")
    requested = ServerReason(ReasonKind.REQUESTED, path)
    if path in ("/exit", "/shutdown"):
        system.give_reason(requested)
        system.sleep(golang.seconds_of(given.get("wait", "")))
        publish(system, exit=code)
        system.kill(system.process.parent, Signal.USR1)
        system.sleep(None)
    if path in ("/dial", "/shell"):
        return web.text(web.to_json((_dial if path == "/dial" else _shell)(system, given)))
    if path == "/redirect":
        location = [("Location", _one_line(given.get("location", "")))]
        return Response(code if code >= 100 else 302, location, cause=requested)
    if path in ("/healthz", "/readyz"):
        is_served = path == "/healthz" or published(system, "ready")
        return Response() if is_served else Response(503, cause=ServerReason(ReasonKind.STOPPING))
    if path == "/upload":
        return web.not_simulated(path, "/upload of netexec is not simulated")
    pages = {"/echo": given.get("msg", ""), "/clientip": system.socket(CONNECTION_FD).remote}
    pages |= {"/hostname": system.spec.hostname, "/header": request.header(given.get("key", ""))}
    now = f"NOW: {format_time(system.time(), '%Y-%m-%d %H:%M:%S.%f')} +0000 UTC"
    return web.text(pages.get(path.lower(), now), code if path == "/echo" and code >= 100 else 200, cause=requested)


def _dial(system: System, given: dict[str, str]) -> dict[str, list[str]]:
    host, port, sent = given.get("host", ""), port_of(given.get("port", "")), given.get("request", "")
    output: dict[str, list[str]] = {}
    for _ in range(number_of(given.get("tries", "1"), TRIES_MAX) or 1):
        try:
            if given.get("protocol", "").lower() == UDP:
                system.write(sent, fd := web.dial(system, host, port, 5, UDP))
                answer = system.read(fd, 2048, timeout=5)
                system.close(fd)
            else:
                answer = web.fetch(system, f"{host}:{port}/{sent}").body[:2048]
            output.setdefault("responses", []).append(answer)
        except (web.FetchError, SystemCallError) as error:
            output.setdefault("errors", []).append(str(error))
    return output


def _shell(system: System, given: dict[str, str]) -> dict[str, str]:
    reader, writer = system.pipe()
    command = ["/bin/sh", "-c", given.get("shellCommand") or given.get("cmd", "")]
    pid = system.spawn(command, fds={1: writer, 2: writer, CONNECTION_FD: None})
    system.close(writer)
    output, ended = system.read_all(reader), system.wait(pid)
    return ({"error": f"exit status {ended[1]}"} if ended and ended[1] else {}) | ({"output": output} if output else {})


def _guestbook(system: System, request: Request) -> Response:
    given, store, port = request.parameters, published(system, "store"), published(system, "flags")["backend-port"]
    key, value, command = given.get("key", ""), given.get("value", ""), given.get("cmd", "").lower()
    query = urlencode({"key": key, "value": value}, encoding="latin-1")
    golang.say(system, f"GET {request.target}")
    if request.path == "/register":
        publish(system, replicas=[*published(system, "replicas")[-REPLICAS_MAX:], given.get("host", "")[:64]])
    if request.path in ("/register", "/get"):
        return web.text(web.to_json({"data": store.get(key, "") if key else store}))
    host = ""
    try:
        if request.path == "/guestbook" and command in ("get", "set"):
            host = "agnhost-replica" if command == "get" else "agnhost-primary"
            return web.text(web.fetch(system, f"{host}:{port}/{command}?{query}").body)
        if request.path != "/set" or not key or len(str(store)) + len(query) > STORE_MAX:
            problem = f"unsupported request, or more than {STORE_MAX >> 10} KiB of data"
            return web.text(f"{problem}\n", 400, cause=ServerReason(ReasonKind.BAD_REQUEST, problem))
        if store.get(key) != value:
            publish(system, store=store | {key: value})
            for host in published(system, "replicas"):
                web.fetch(system, f"{host}:{port}/set?{query}")
    except web.FetchError as error:
        cause = ServerReason(ReasonKind.CALL_FAILED, f"{host}:{port}", str(error))
        return web.text(f"encountered error: {error}\n", 417, cause=cause)
    return web.text('{"message":"Updated"}')


def _one_line(text: str) -> str:
    return text.replace("\r", " ").replace("\n", " ")


HANDLERS: dict[str, web.Handler] = {
    "netexec": _netexec,
    "serve-hostname": _serve_hostname,
    "test-webserver": _files,
    "liveness": _liveness,
    "porter": _porter,
    "nettest": _nettest,
    "crd-conversion-webhook": conversion.serve,
    "webhook": webhook.serve,
    "guestbook": _guestbook,
    "grpc-health-checking": _grpc,
}
