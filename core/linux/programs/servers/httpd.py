"""Two small servers for a directory: BusyBox's httpd and Python's http.server."""

from dataclasses import replace

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import REASONS, Response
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
    found = static.serve_root(system, request, ".", ["index.html"]) if request.method in ("GET", "HEAD") else 501
    if request.path.startswith("/cgi-bin/"):
        found = web.text("cluster-viz: CGI is not simulated\n", 501)
    response = _page(404 if found == 403 else found) if isinstance(found, int) else found
    response = replace(response, status=302) if response.status == 301 else response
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
    root, is_read = published(system, "root"), request.method in ("GET", "HEAD")
    found = static.serve_root(system, request, root, ["index.html"], "Directory listing for") if is_read else 501
    response = _page(found) if isinstance(found, int) else found
    now = format_time(web.send(system, request, replace(response, version="HTTP/1.0")), "%d/%b/%Y %H:%M:%S")
    log(system, f'{web.client_of(system)} - - [{now}] "{request.line}" {response.status} -')


def _listen(system: System, host: str, port: str, handler: str) -> str:
    try:
        system.listen(port_of(port), handler, address=address_of(host), keepalive_requests=1)
    except SystemCallError as error:
        return str(error)
    return ""


def _page(status: int) -> Response:
    title = f"{status} {REASONS[status]}"
    return web.text(
        f"<HTML><HEAD><TITLE>{title}</TITLE></HEAD>\n<BODY><H1>{title}</H1>\n</BODY></HTML>\n", status, web.HTML
    )
