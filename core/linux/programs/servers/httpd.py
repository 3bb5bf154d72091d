"""Two small servers for a directory: BusyBox's httpd and Python's http.server."""

from dataclasses import replace

from core.lib.kube.server_reasons import ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import REASONS, Request, Response
from core.linux.programs.options import fail, parse
from core.linux.programs.servers import static, web
from core.linux.programs.servers.lifecycle import (
    address_of,
    format_time,
    is_running,
    log,
    next_signal,
    port_of,
    publish,
    published,
    start_running,
)

METHODS = ("GET", "HEAD")


def busybox(system: System) -> None:
    """Without -f, go on in the background. As PID 1, it ignores SIGTERM."""
    if not is_running(system):
        options = parse(system, "fvp:h:")
        host, _, port = options.get("p", "80").rpartition(":")
        try:
            if "is daemon" not in system.state:
                system.chdir(options.get("h", "."))
        except SystemCallError as error:
            fail(system, f"can't change directory to '{options.get('h')}': {error}")
        if system.kind_of("/etc/httpd.conf") or system.kind_of("httpd.conf"):
            system.not_simulated("the configuration file of httpd")
        publish(system, verbosity=len(options.all("v")))
        if problem := _listen(system, host, port, "httpd/connection"):
            fail(system, f"bind: {problem}")
        if "f" not in options and "is daemon" not in system.state:
            system.stop_listening()
            system.fork({"is daemon": True}, dict.fromkeys(range(3)))
            return
        start_running(system, ())
    next_signal(system)


def busybox_connection(system: System) -> None:
    """Serve a file."""
    if (request := web.receive(system)) is None:
        return
    found = _serve(system, request, ".")
    if request.path.startswith("/cgi-bin/"):
        found = web.not_simulated("CGI", "CGI is not simulated")
    if isinstance(found, static.Unserved):
        found = _page(404 if found.status == 403 else found.status, cause=found.cause)
    response = replace(found, status=302) if found.status == 301 else found
    web.send(system, request, response)
    address, _, port = system.socket(CONNECTION_FD).remote.rpartition(":")
    lines = [f"url:{request.path}", f"response:{response.status}"]
    for line in lines[max(2 - published(system, "verbosity"), 0) :]:
        log(system, f"[::ffff:{address}]:{port}: {line}")


def python(system: System) -> int:
    """`python -m http.server`. As PID 1, it ignores SIGTERM."""
    if not is_running(system):
        options = parse(system, "um:b:d:", {"bind": "b:", "directory": "d:"}, status=2)
        host, port = options.get("b", "0.0.0.0"), "".join(options.operands[:1]) or "8000"
        publish(system, root=options.get("d", "."))
        if problem := _listen(system, host, port, "python/connection"):
            log(system, f"OSError: {problem}")
            return 1
        system.print(f"Serving HTTP on {host} port {port} (http://{host}:{port}/) ...")
        start_running(system, [Signal.INT])
    next_signal(system)
    system.print("\nKeyboard interrupt received, exiting.")
    return 0


def python_connection(system: System) -> None:
    """Serve a file or a listing."""
    if (request := web.receive(system)) is None:
        return
    found = _serve(system, request, published(system, "root"), "Directory listing for")
    response = _page(found.status, cause=found.cause) if isinstance(found, static.Unserved) else found
    now = format_time(web.send(system, request, replace(response, version="HTTP/1.0")), "%d/%b/%Y %H:%M:%S")
    log(system, f'{web.client_of(system)} - - [{now}] "{request.line}" {response.status} -')


def _serve(system: System, request: Request, root: str, title: str = "") -> Response | static.Unserved:
    if request.method not in METHODS:
        return static.Unserved(501, web.wrong_method(request, METHODS))
    return static.serve_root(system, request, root, ["index.html"], title)


def _listen(system: System, host: str, port: str, handler: str) -> str:
    try:
        system.listen(port_of(port), handler, address=address_of(host), keepalive_requests=1)
    except SystemCallError as error:
        return str(error)
    return ""


def _page(status: int, *, cause: ServerReason) -> Response:
    title = f"{status} {REASONS[status]}"
    page = f"<HTML><HEAD><TITLE>{title}</TITLE></HEAD>\n<BODY><H1>{title}</H1>\n</BODY></HTML>\n"
    return web.text(page, status, web.HTML, cause=cause)
