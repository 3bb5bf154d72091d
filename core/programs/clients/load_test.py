"""What `ab` and `hey` share: a number of clients that each send a request when they have the last response.

A short test opens every connection. A longer one is steady load (`core.kernel.load`).
"""

from collections.abc import Sequence
from itertools import accumulate, pairwise
from typing import Any, NamedTuple

from core.kernel.calls import System
from core.kernel.clock import SECOND
from core.kernel.errors import Errno, Signal, SystemCallError
from core.kernel.interfaces import ANSWERED, CLOSED, TIMED_OUT, outcome_of
from core.kernel.load_state import EXACT, Call, Flow
from core.kernel.state import CATCH
from core.kernel.traces import status_of

EXACT_MAX = 50  # up to this many requests are all sent
CLIENTS_MAX = 20_000
CLIENT_RATE_MAX = 20_000  # requests a second, about what a real client manages without keep-alive
CHECK_EVERY = 5.0  # seconds


class Responses(NamedTuple):
    """Requests that ended in the same way, after about `seconds`."""

    seconds: float
    requests: int
    outcome: str
    status: int


class Summary(NamedTuple):
    """How long a test took, and its results from the fastest to the slowest."""

    seconds: float
    results: list[Responses]


def run(
    system: System,
    call: Call,
    clients: int,
    total: int,
    seconds: float,
    *,
    rate: float = 0,
    stop_on: Sequence[str] = (),
) -> Summary:
    """Send `total` requests for at most `seconds`, at most `rate` a second. 0 is no limit. Ctrl-C ends the test early."""
    system.signal(Signal.INT, CATCH)
    start = round(system.time() * SECOND)
    if 0 < total <= EXACT_MAX and not (seconds or rate):
        before = system.monotonic()
        results = _send_each(system, call, clients, total, stop_on)
        took = system.monotonic() - before
    else:
        until = start + round(seconds * SECOND) if seconds else 0
        rate = min(rate or CLIENT_RATE_MAX, CLIENT_RATE_MAX)
        flow = _send_flow(system, Flow([call], start, [], clients, 0.0, rate, total, until), stop_on)
        results = _whole_results(flow)
        took = round(system.time() * SECOND) - flow.since
    return Summary(max(took, 100) / SECOND, sorted(results))


def percentile(results: Sequence[Responses], percent: float) -> float:
    """Return the seconds within which that share of the requests ended."""
    counts = list(accumulate(each.requests for each in results))
    within = (each for each, count in zip(results, counts, strict=True) if count * 100 >= counts[-1] * percent)
    return next((each.seconds for each in within), 0.0)


def _send_flow(system: System, flow: Flow, stop_on: Sequence[str]) -> Flow:
    system.set_flows([flow])
    for _ in system.loop():
        flow = system.wait_for_flow(CHECK_EVERY)
        results = _whole_results(flow)
        if flow.ended or system.take_signals() or any(each.outcome in stop_on for each in results):
            break
    system.set_flows([])
    system.sleep_until(flow.ended)
    return flow


def _whole_results(flow: Flow) -> list[Responses]:
    """Round the running sum, so that the numbers add up."""
    sums = [0, *map(round, accumulate(rounds for rounds, _ in flow.results.values()))]
    results = []
    for (key, (rounds, seconds)), (before, after) in zip(flow.results.items(), pairwise(sums), strict=True):
        outcome, status, _ = key.split(" ")
        results += [Responses(seconds / rounds, after - before, outcome, int(status))] if after > before else []
    return results


def _send_each(system: System, call: Call, clients: int, total: int, stop_on: Sequence[str]) -> list[Responses]:
    system.set_mode(EXACT)
    for state in system.loop(open=[], results=[]):
        opened, results = state["open"], state["results"]
        if len(results) == total or system.take_signals() or any(outcome in stop_on for _, _, outcome, _ in results):
            break
        if len(opened) < min(clients, total - len(results)):
            _open(system, call, state)
        else:
            _receive(system, call, state)
    return [Responses(*each) for each in state["results"]]


def _open(system: System, call: Call, state: dict[str, Any]) -> None:
    start = system.monotonic()
    try:
        fd = system.connect(call.address, call.port, timeout=call.timeout, tls=call.tls)
        system.write(call.data, fd)
    except SystemCallError as error:
        state["results"].append([(system.monotonic() - start) / SECOND, 1, outcome_of(error.errno), 0])
    else:
        state["open"].append([fd, start])


def _receive(system: System, call: Call, state: dict[str, Any]) -> None:
    """Take the first response, or give up on the oldest request."""
    starts = dict(state["open"])
    oldest = min(starts, key=starts.__getitem__)
    ready = system.poll(list(starts), call.timeout - (system.monotonic() - starts[oldest]) / SECOND)
    fd = ready[0] if ready else oldest
    try:
        status = status_of(system.read(fd, timeout=0))
        outcome = ANSWERED if status else CLOSED
    except SystemCallError as error:
        outcome, status = TIMED_OUT if error.errno == Errno.ETIMEDOUT else CLOSED, 0
    system.close(fd)
    state["open"].remove([fd, starts[fd]])
    state["results"].append([(system.monotonic() - starts[fd]) / SECOND, 1, outcome, status])
