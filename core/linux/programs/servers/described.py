"""The server of an image whose responses are data, in the catalog or in a description."""

from collections.abc import Callable, Mapping, Sequence
from itertools import takewhile
from typing import Any

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import Signal
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import LOAD_GENERATOR, calls, listening, pages, scripts, web
from core.linux.programs.servers.lifecycle import (
    STOP_SIGNALS,
    is_running,
    log,
    next_signal,
    publish,
    published,
    start_running,
)
from core.linux.programs.servers.slow_start import start_slowly
from core.linux.programs.servers.templates import fill, request_values


def serve(system: System) -> int:
    """Listen on the image's ports until a signal arrives."""
    return run(system, lambda: listening.listen(system, "described/connection"))


def run(system: System, listen: Callable[[], Sequence[int]]) -> int:
    """Start, wait and stop as the image's entry says. `listen` opens the ports and returns them."""
    application = system.spec.application
    if not is_running(system):
        if "invalid_variable" in application:
            log(system, from_text(application["invalid_variable"]))
            return 1
        if not start_slowly(system):
            return 0
        publish(system, started=(now := system.time()), requests=0)
        values = {"port": str(ports[0]) if (ports := listen()) else ""}
        system.write("".join(f"{fill(system, line, values, now)}\n" for line in application.get("log", ())))
        if application.get("load"):
            system.fork({}, program=LOAD_GENERATOR)
        signals = (*STOP_SIGNALS, Signal[application.get("stop_signal", "TERM")])
        start_running(system, () if application.get("deaf") else signals)
    _wait_for_signal(system)
    if application.get("on_sigterm") == "drain":
        system.stop_listening()
        system.drain()
    return int(application.get("stop", 0))


def _wait_for_signal(system: System) -> None:
    """Publish the server's `age` whenever a response's `after` has passed. That makes lazy probes look again."""
    before = 0.0
    for age in sorted({each["after"] for each in system.spec.application.get("responses", ()) if each.get("after")}):
        if next_signal(system, age - before):
            return
        publish(system, age=(before := age))
    next_signal(system)


def connection(system: System) -> None:
    """Serve a request with the first response that matches it."""
    if (request := web.receive(system)) is None:
        return
    values = request_values(system, request)
    found = _response_for(system, request)
    response = pages.for_described(system, request, _respond(system, request, found, values), found or {})
    system.pass_delay()
    now = web.write_response(system, request, response)
    is_quiet = (found or {}).get("quiet")
    if (line := system.spec.application.get("access_log")) and not is_quiet:
        values |= {"status": str(response.status), "size": str(len(response.body))}
        _log_request(system, line, values, now)


def _respond(system: System, request: Request, found: Mapping[str, Any] | None, values: Mapping[str, str]) -> Response:
    web.work(system, (found or {}).get("cpu"))
    if found is None:
        return web.text(web.NOT_FOUND, 404, cause=_cause(system, request, {"status": 404}))
    if (failure := calls.make_all(system, found.get("calls", ()), values)) is not None:
        return failure
    if found.get("delay"):
        web.delay(system, found["delay"])
    content_type = from_text(found.get("type", web.PLAIN))
    if "run" in found:
        output, exit_code = scripts.run_for(system, request, found["run"])
        if exit_code != 0:
            status = found.get("status_by_exit_code", {}).get(str(exit_code))
            cause = ServerReason(ReasonKind.SCRIPT_FAILED, str(exit_code or ""))
            return web.text(output, status or 500, content_type if status else web.PLAIN, cause=cause)
        values = {**values, "output": output}
    body = fill(system, found.get("body", "$output" if "run" in found else ""), values, system.time())
    status = found.get("status", 200)
    return web.text(body, status, content_type, cause=_cause(system, request, found) if status >= FIRST_ERROR else None)


def _cause(system: System, request: Request, found: Mapping[str, Any]) -> ServerReason:
    """Explain the error `found` by the successful response that the request has missed, if there is one."""
    application = system.spec.application
    of_tag = [each for each in application["responses"] if each.get("tag") in (None, application["tag"])]
    earlier = takewhile(lambda each: each is not found, of_tag)
    missed = [each for each in earlier if _is_success(each) and _matches(each.get("path", "*"), request.path)]
    methods = [each["method"] for each in missed if each.get("method") not in (None, request.method)]
    for each in (each for each in missed if each.get("method") in (None, request.method)):
        if "if_env" in each and not system.env.get(each["if_env"]):
            return ServerReason(ReasonKind.UNSET_VARIABLE, each["if_env"])
        return ServerReason(ReasonKind.CHECK_FAILED, "startup")  # its `after` or `after_requests` has not passed
    if "if_env" in found:
        return ServerReason(ReasonKind.OPTION, found["if_env"], place=f"${found['if_env']}")
    if methods:
        return web.wrong_method(request, methods)
    if found["status"] == 404 and found.get("path", "*") == "*":
        paths = (from_text(each.get("path", "*")) for each in of_tag if _is_success(each))
        return web.no_route(request, (each for each in paths if each not in ("*", web.GRPC_HEALTH)))
    served = (from_text(each["path"]) for each in of_tag if _is_success(each) and "path" in each)
    others = " ".join(dict.fromkeys(each for each in served if each not in ("*", request.path, web.GRPC_HEALTH)))
    if found["status"] == 401:
        return ServerReason(ReasonKind.NO_LOGIN, detail=others)
    if found.get("after_requests"):
        return ServerReason(ReasonKind.BUILT_IN, detail=str(found["after_requests"]))
    return ServerReason(ReasonKind.BUILT_IN, f"{found['after']:g}" if found.get("after") else "")


def _is_success(response: Mapping[str, Any]) -> bool:
    return bool(response.get("status", 200) < FIRST_ERROR)


def _response_for(system: System, request: Request) -> Mapping[str, Any] | None:
    matching = (each for each in system.spec.application["responses"] if _applies(system, each, request))
    return next((each for each in matching if _has_begun(system, each)), None)


def _applies(system: System, response: Mapping[str, Any], request: Request) -> bool:
    return (
        response.get("tag") in (None, system.spec.application["tag"])
        and response.get("method") in (None, request.method)
        and ("if_env" not in response or bool(system.env.get(response["if_env"])))
        and _matches(response.get("path", "*"), request.path)
    )


def _has_begun(system: System, response: Mapping[str, Any]) -> bool:
    """Return whether a response's `after` and `after_requests` have passed. If not, count the request."""
    if response.get("after") and (published(system, "age") or 0) < response["after"]:
        return False
    if not response.get("after_requests"):
        return True
    key = f"requests for {system.spec.application['responses'].index(response)}"
    count = published(system, key) or 0
    if count < response["after_requests"]:
        publish(system, **{key: count + system.request_weight})
    return bool(count >= response["after_requests"])


def _matches(pattern: str, path: str) -> bool:
    return path.startswith(from_text(pattern[:-1])) if pattern.endswith("*") else path == from_text(pattern)


def _log_request(system: System, line: str, values: dict[str, str], now: float) -> None:
    if "$requests" in line:
        publish(system, requests=(count := published(system, "requests") + system.request_weight))
        values |= {"requests": str(count), "uptime": f"{now - published(system, 'started'):.3f}"}
    log(system, fill(system, line, values, now), 1)
