"""The server of an image whose responses are data, in the catalog or in a description."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from core.kernel.calls import System
from core.kernel.encoding import from_text
from core.kernel.errors import Signal
from core.programs.http import Request, Response
from core.programs.servers import listening, web
from core.programs.servers.lifecycle import (
    STOP_SIGNALS,
    is_running,
    log,
    next_signal,
    publish,
    published,
    start_running,
)
from core.programs.servers.templates import fill, request_values


def serve(system: System) -> int:
    """Listen on the image's ports until a signal arrives."""
    return run(system, lambda: listening.listen(system, "described/connection"))


def run(system: System, listen: Callable[[], Sequence[int]]) -> int:
    """Start, wait and stop as the image's entry says. `listen` opens the ports and returns them."""
    application = system.spec.application
    if not is_running(system):
        publish(system, started=(now := system.time()), requests=0)
        values = {"port": str(ports[0]) if (ports := listen()) else ""}
        system.write("".join(f"{fill(system, line, values, now)}\n" for line in application.get("log", ())))
        signals = (*STOP_SIGNALS, Signal[application.get("stop_signal", "TERM")])
        start_running(system, () if application.get("deaf") else signals)
    next_signal(system)
    return int(application.get("stop", 0))


def connection(system: System) -> None:
    """Serve a request with the first response that matches it."""
    if (request := web.receive(system)) is None:
        return
    values = request_values(system, request)
    response = _respond(system, request, values)
    now = web.send(system, request, response)
    if line := system.spec.application.get("access_log"):
        values |= {"status": str(response.status), "size": str(len(response.body))}
        _log_request(system, line, values, now)


def _respond(system: System, request: Request, values: Mapping[str, str]) -> Response:
    if (found := _response_for(system.spec.application, request)) is None:
        return web.text(web.NOT_FOUND, 404)
    if found.get("delay"):
        system.sleep(found["delay"])
    body = fill(system, found.get("body", ""), values, system.time())
    return web.text(body, found.get("status", 200), from_text(found.get("type", web.PLAIN)))


def _response_for(application: Mapping[str, Any], request: Request) -> Mapping[str, Any] | None:
    of_tag = (each for each in application["responses"] if each.get("tag") in (None, application["tag"]))
    return next((each for each in of_tag if _matches(each.get("path", "*"), request.path)), None)


def _matches(pattern: str, path: str) -> bool:
    return path.startswith(from_text(pattern[:-1])) if pattern.endswith("*") else path == from_text(pattern)


def _log_request(system: System, line: str, values: dict[str, str], now: float) -> None:
    if "$requests" in line:
        publish(system, requests=(count := published(system, "requests") + system.process.weight))
        values |= {"requests": str(count), "uptime": f"{now - published(system, 'started'):.3f}"}
    log(system, fill(system, line, values, now), 1)
