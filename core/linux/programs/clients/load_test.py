"""What `ab` and `hey` share: a number of clients that each send a request when they have the last response.

A short test sends every request. A longer one is steady load (`core.linux.kernel.load`).
"""

from collections.abc import Sequence
from itertools import accumulate, pairwise
from operator import itemgetter
from typing import Any, NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.interfaces import ANSWERED, CLOSED, TIMED_OUT, outcome_of
from core.linux.kernel.load_state import EXACT, Call, Flow
from core.linux.kernel.pools import pooled
from core.linux.kernel.state import CATCH
from core.linux.kernel.traces import status_of

EXACT_MAX = 50  # up to this many requests are all sent
CLIENTS_MAX = 20_000
CLIENT_RATE_MAX = 20_000  # requests a second, about what a real client manages
CHECK_EVERY = 5.0  # seconds


class Responses(NamedTuple):
    """Requests that ended in the same way, after about `seconds`."""

    seconds: float
    requests: int
    outcome: str
    status: int


class Summary(NamedTuple):
    """How long a test took, and its results from the fastest to the slowest.

    `requests_max` is the number of requests after which a connection was closed, or 0 without a limit.
    """

    seconds: float
    results: list[Responses]
    requests_max: int = 1


def run(
    system: System,
    call: Call,
    clients: int,
    total: int,
    seconds: float,
    *,
    rate: float = 0,
    stop_on: Sequence[str] = (),
    keepalive: bool = False,
) -> Summary:
    """Send `total` requests for at most `seconds`, at most `rate` a second. 0 is no limit. Ctrl-C ends the test early."""
    system.signal(Signal.INT, CATCH)
    start = round(system.time() * SECOND)
    if keepalive and not system.has_pools:
        system.not_simulated("keep-alive on the workstation")
    if 0 < total <= EXACT_MAX and not (seconds or rate):
        calls = [pooled(call, system.pid, f"client {number}", int(keepalive)) for number in range(clients)]
        system.set_mode(EXACT)
        before = system.monotonic()
        results = _send_each(system, calls, total, stop_on)
        took = system.monotonic() - before
        requests_max = _requests_max(system, calls[0])
    else:
        until = start + round(seconds * SECOND) if seconds else 0
        rate = min(rate or CLIENT_RATE_MAX, CLIENT_RATE_MAX)
        call = pooled(call, system.pid, "clients", clients * keepalive)
        flow, requests_max = _send_flow(system, Flow([call], start, [], clients, 0.0, rate, total, until), stop_on)
        results = _whole_results(flow)
        took = round(system.time() * SECOND) - flow.since
    return Summary(max(took, 100) / SECOND, sorted(results), requests_max)


def _requests_max(system: System, call: Call) -> int:
    return system.requests_per_connection(call) if call.connections else 1


def percentile(results: Sequence[Responses], percent: float) -> float:
    """Return the seconds within which that share of the requests ended."""
    counts = list(accumulate(each.requests for each in results))
    within = (each for each, count in zip(results, counts, strict=True) if count * 100 >= counts[-1] * percent)
    return next((each.seconds for each in within), 0.0)


def _send_flow(system: System, flow: Flow, stop_on: Sequence[str]) -> tuple[Flow, int]:
    system.set_flows([flow])
    for _ in system.loop():
        flow = system.wait_for_flow(CHECK_EVERY)
        results = _whole_results(flow)
        if flow.ended or system.take_signals() or any(each.outcome in stop_on for each in results):
            break
    requests_max = _requests_max(system, flow.calls[0])
    system.set_flows([])
    system.sleep_until(flow.ended)
    return flow, requests_max


def _whole_results(flow: Flow) -> list[Responses]:
    """Round the running sum, so that the numbers add up."""
    sums = [0, *map(round, accumulate(rounds for rounds, _ in flow.results.values()))]
    results = []
    for (key, (rounds, seconds)), (before, after) in zip(flow.results.items(), pairwise(sums), strict=True):
        outcome, status, _ = key.split(" ")
        results += [Responses(seconds / rounds, after - before, outcome, int(status))] if after > before else []
    return results


def _send_each(system: System, calls: Sequence[Call], total: int, stop_on: Sequence[str]) -> list[Responses]:
    """Each client has its own call. An open request has an `fd`, or else is still connecting."""
    for state in system.loop(idle=[*range(len(calls))], open=[], results=[]):
        opened, results = state["open"], state["results"]
        if len(results) == total or system.take_signals() or any(outcome in stop_on for _, _, outcome, _ in results):
            break
        if state["idle"] and len(opened) < total - len(results):
            client = state["idle"].pop(0)
            request = {"client": client, "start": system.monotonic(), "id": system.begin_request(calls[client])}
            opened.append(request)
            _connect(system, calls[client], state, request)
        else:
            _advance(system, calls, state)
    return [Responses(*each) for each in state["results"]]


def _advance(system: System, calls: Sequence[Call], state: dict[str, Any]) -> None:
    """Take the first response. If none comes in time, go on with the request that is `due` first."""
    by_fd = {each["fd"]: each for each in state["open"] if each["fd"]}
    first = min(state["open"], key=itemgetter("due"))
    ready = system.poll(list(by_fd), first["due"] / SECOND - system.time())
    request = by_fd[ready[0]] if ready else first
    step = _receive if request["fd"] else _connect
    step(system, calls[request["client"]], state, request)


def _connect(system: System, call: Call, state: dict[str, Any], request: dict[str, Any]) -> None:
    try:
        request["fd"], request["due"] = system.try_request(call, request["id"])
        if request["fd"]:
            request["due"] = request["id"][0] + round(call.timeout * SECOND)
            system.write(call.data, request["fd"])
    except SystemCallError as error:
        _finish(system, state, request, outcome_of(error.errno), 0)


def _receive(system: System, call: Call, state: dict[str, Any], request: dict[str, Any]) -> None:
    try:
        status = status_of(system.read(request["fd"], timeout=0))
        outcome = ANSWERED if status else CLOSED
    except SystemCallError as error:
        outcome, status = TIMED_OUT if error.errno == Errno.ETIMEDOUT else CLOSED, 0
    system.end_request(call, request["fd"], is_answered=outcome == ANSWERED)
    _finish(system, state, request, outcome, status)


def _finish(system: System, state: dict[str, Any], request: dict[str, Any], outcome: str, status: int) -> None:
    state["results"].append([(system.monotonic() - request["start"]) / SECOND, 1, outcome, status])
    state["open"].remove(request)
    state["idle"].append(request["client"])
