"""podinfo, the sample application of Flux and of many Helm tutorials."""

import binascii
from base64 import urlsafe_b64decode, urlsafe_b64encode
from dataclasses import replace
from hashlib import sha256
from html import escape

from core.lib.kube.go.flags import Syntax
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import Signal
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, web
from core.linux.programs.servers.lifecycle import (
    format_time,
    is_running,
    log,
    next_signal,
    number_of,
    publish,
    published,
    start_running,
)

FLAGS: golang.Flags = {
    "host": "",
    "port": 9898,
    "port-metrics": 0,
    "grpc-port": 0,
    "secure-port": 0,
    "grpc-service-name": "podinfo",
}
FLAGS |= {"level": "info", "random-delay": False, "random-error": False, "unhealthy": False, "unready": False}
FLAGS |= {"ui-message": "", "ui-color": "#34577c", "backend-url": [], "prefix": "/"}
WITHOUT_EFFECT = {"cert-path": "", "cache-server": "", "config": "", "config-path": "", "data-path": "", "h2c": False}
WITHOUT_EFFECT |= dict.fromkeys(("http-client-timeout", "http-server-timeout", "server-shutdown-timeout"), "")
WITHOUT_EFFECT |= dict.fromkeys(("otel-service-name", "ui-logo", "ui-path"), "")
NOT_SIMULATED = ("cache", "chunked", "configs", "store", "swagger", "swagger.json", "ws")
PATHS = ("/", "/healthz", "/readyz", "/version", "/api/info", "/api/echo", "/env", "/headers", "/metrics", "/token")
SHUTDOWN_SECONDS, BACKENDS_MAX = 3, 8


def main(system: System) -> int:
    """On SIGTERM, fail the probes for three seconds, and then finish the open requests."""
    if not is_running(system):
        _start(system)
    if next_signal(system) == Signal.USR1:
        return 255
    publish(system, healthy=False, ready=False)
    _log(system, "Shutting down HTTP/HTTPS server")
    system.sleep(SHUTDOWN_SECONDS)
    system.stop_listening()
    system.drain(5)
    return 0


def connection(system: System) -> None:
    """Serve a request."""
    web.answer(system, _respond)


def _start(system: System) -> None:
    flags = golang.parse_flags(system, FLAGS | WITHOUT_EFFECT, syntax=Syntax.PFLAG)
    for name in ("ui-message", "ui-color"):
        flags[name] = system.env.get(f"PODINFO_{name.upper().replace('-', '_')}", flags[name])
    flags["backend-url"] = flags["backend-url"] or list(filter(None, [system.env.get("PODINFO_BACKEND_URL")]))
    if ignored := [name for name in WITHOUT_EFFECT if flags[name]]:
        log(system, f"cluster-viz: these flags have no effect in the simulator: {', '.join(ignored)}")
    publish(system, flags=flags, healthy=not flags["unhealthy"], ready=not flags["unready"])
    for name in ("port", "port-metrics", "grpc-port", "secure-port"):
        if flags[name]:
            golang.listen(system, f"{flags['host']}:{flags[name]}", "podinfo/connection", tls=name == "secure-port")
    _log(system, "Starting podinfo", version=system.spec.application["version"], port=str(flags["port"]))
    start_running(system, (Signal.TERM, Signal.INT, Signal.USR1))


def _log(system: System, message: str, level: str = "info", **fields: str) -> None:
    wanted = published(system, "flags")["level"]
    if wanted == "debug" or wanted == level == "info":
        log(
            system,
            web.to_json({"level": level, "ts": format_time(system.time(), web.ISO_TIME), "msg": message, **fields}),
        )


def _json(value: object, status: int = 200, *, cause: ServerReason | None = None) -> Response:
    return web.text(web.to_json(value, indent=True), status, web.JSON, cause=cause)


def _health(system: System, state: str, flags: golang.Flags) -> Response:
    """`state` is `healthy` or `ready`."""
    if published(system, state):
        return _json({"status": "OK"})
    if flags[f"un{state}"]:
        return Response(503, cause=ServerReason(ReasonKind.OPTION, f"--un{state}"))
    if state == "ready" and (flags["unhealthy"] or published(system, "healthy")):
        return Response(503, cause=ServerReason(ReasonKind.SWITCHED_OFF, "POST /readyz/disable"))
    return Response(503, cause=ServerReason(ReasonKind.STOPPING))


def _respond(system: System, request: Request) -> Response:
    flags = published(system, "flags")
    if web.local_port(system) == flags["grpc-port"]:
        is_known = request.target == web.GRPC_HEALTH and request.body in ("", flags["grpc-service-name"])
        return (
            web.text(web.SERVING) if is_known else Response(404, cause=ServerReason(ReasonKind.OTHER_PROTOCOL, "gRPC"))
        )
    _log(system, "request started", "debug", uri=request.target, method=request.method)
    if flags["random-delay"]:
        system.give_reason(ServerReason(ReasonKind.OPTION, "--random-delay"))
        system.sleep(system.random().randint(0, 5))
    if flags["random-error"] and system.random().randrange(3) == 0:
        return Response(
            system.random().choice((400, 409, 500)), cause=ServerReason(ReasonKind.OPTION, "--random-error")
        )
    prefix = f"/{flags.get('prefix', '').strip('/')}".rstrip("/")  # stored servers lack the flag
    if not f"{request.path}/".startswith(f"{prefix}/"):
        return web.not_found(request, (prefix + each for each in PATHS))
    request = replace(request, target="/" + request.target.removeprefix(prefix).removeprefix("/"))
    name, _, rest = request.path.removeprefix("/").partition("/")
    if name in ("healthz", "readyz") and not rest:
        return _health(system, "healthy" if name == "healthz" else "ready", flags)
    if name == "readyz" and rest in ("enable", "disable"):
        if request.method != "POST":
            return Response(405, cause=web.wrong_method(request, ["POST"]))
        publish(system, ready=rest == "enable")
        return Response(202)
    if name == "delay" and (seconds := number_of(rest, 86400)) is not None:
        web.delay(system, seconds)
        return _json({"delay": seconds})
    if name == "status" and (status := number_of(rest, 999) or 0) >= 100:
        return _json({"status": status}, status, cause=ServerReason(ReasonKind.REQUESTED, request.path))
    if name == "panic":
        _log(system, "Panic command received")
        system.give_reason(ServerReason(ReasonKind.REQUESTED, request.path))
        system.kill(system.process.parent, Signal.USR1)
        system.sleep(None)
    if name in NOT_SIMULATED:
        return web.not_simulated(f"/{name}", f"/{name} of podinfo is not simulated")
    return _token(system, request) if name == "token" else _describe(system, request, flags, prefix)


def _describe(system: System, request: Request, flags: golang.Flags, prefix: str) -> Response:
    version, hostname = system.spec.application["version"], system.spec.hostname
    message = flags["ui-message"] or f"greetings from podinfo v{version}"
    if request.path == "/" and request.header("User-Agent").startswith("Mozilla"):
        style = f"background: {escape(flags['ui-color'])}; color: white; font-family: sans-serif; text-align: center"
        page = f'<title>{hostname}</title><body style="{style}"><h1>{escape(message)}</h1><p>Served by {hostname}</p>'
        return web.text(f"<!DOCTYPE html>{page}", kind=f"{web.HTML}; charset=utf-8")
    if request.path in ("/echo", "/api/echo"):
        try:
            bodies = [web.fetch(system, url, "POST", request.body).body for url in flags["backend-url"][:BACKENDS_MAX]]
        except web.FetchError as error:
            bodies = [f"backend call failed {error}"]
        return _json([body[:4096] for body in bodies]) if bodies else web.text(request.body, 202)
    if request.path == "/metrics":
        return web.text("# cluster-viz does not simulate the metrics of podinfo.\n")
    info = {"hostname": hostname, "version": version, "color": flags["ui-color"], "message": message, "goos": "linux"}
    pages: dict[str, object] = {"/": info, "/api/info": info, "/version": {"version": version}}
    pages["/headers"] = {name: [value] for name, value in request.headers}
    if request.path == "/env":
        return _json([f"{name}={value}" for name, value in system.env.items()])
    if request.path not in pages:
        return web.not_found(replace(request, target=prefix + request.target), (prefix + each for each in PATHS))
    return _json(pages[request.path])


def _token(system: System, request: Request) -> Response:
    """A token has the three parts of a JWT. It names its user, and does not expire."""

    def token_for(user: str) -> str:
        parts = (b'{"alg":"HS256"}', to_bytes(user), sha256(to_bytes(user)).digest())
        return ".".join(urlsafe_b64encode(part).decode().rstrip("=") for part in parts)

    if request.path == "/token":
        return _json({"token": token_for(request.body[:256] or "anonymous")})
    token = request.header("Authorization").partition(" ")[2]
    try:
        user = from_bytes(urlsafe_b64decode(to_bytes(f"{token}..".split(".")[1] + "==")))
    except binascii.Error:
        user = ""
    if token == token_for(user):
        return _json({"token_name": user})
    cause = ServerReason(ReasonKind.WRONG_LOGIN if token else ReasonKind.NO_LOGIN)
    return _json({"message": "invalid token"}, 401, cause=cause)
