"""Checks the flows, queues and traces of an imported container. The kernel computes with them outside any process."""

from dataclasses import asdict
from typing import Any

from core.lib.kube.rates import RATE_MAX
from core.linux.kernel.limits import CALL_DEPTH_MAX, EDGES_MAX
from core.linux.kernel.load_state import NO_TIMEOUT, Call, Flow, KeptConnections, Load, Pool
from core.linux.kernel.pools import POOLS_MAX
from core.linux.kernel.state import Connection, TaskState
from core.linux.kernel.traces import CALL, CALLS_MAX, SPANS_MAX
from core.linux.kernel.usage import ONE_CORE
from core.linux.programs.dns_messages import is_address
from core.simulator.engine.history.clusterfile.type_checks import fits

FIGURE_MAX, RETRIES_MAX = 1e18, 10
RATE_MIN, SECONDS_MAX = 1e-9, 1e12  # past these, a time in microseconds no longer fits in 64 bits
CALL_DETAIL = {"target": str, "service": str, "pod": str, "outcome": str, "status": int, "attempt": int, "spans": list}


def is_valid_load(state: TaskState) -> bool:
    """Return whether every figure is in the range that the kernel itself keeps to."""
    pids = {str(process.pid) for process in state.processes if process.status is None}
    return (
        state.flows.keys() <= pids
        and _are_figures(state.cpu_throttled, state.cpu_spent_until)
        and (state.startup is None or (0 <= state.startup.cpu <= NO_TIMEOUT and 1 <= state.startup.millis <= ONE_CORE))
        and all(0 < len(flows) <= CALLS_MAX and all(map(_is_valid_flow, flows)) for flows in state.flows.values())
        and (state.load is None or _is_valid_queue(state.load))
        and len(state.pools) <= POOLS_MAX
        and all(map(_is_valid_pool, state.pools.values()))
        and all(_are_spans(each.trace.spans) for each in state.processes if each.trace is not None)
        and all(_is_valid_connection(each.connection) for each in state.open_files.values() if each.connection)
    )


def _are_figures(*values: float) -> bool:
    return all(0 <= value <= FIGURE_MAX for value in values)


def _are_rates(*values: float) -> bool:
    return all(not value or RATE_MIN <= value <= RATE_MAX for value in values)


def _is_valid_connection(connection: Connection) -> bool:
    port = connection.remote.rpartition(":")[2]
    return _are_spans(connection.spans) and (not connection.owner or (port.isdecimal() and len(port) < 20))


def _is_valid_flow(flow: Flow) -> bool:
    return (
        0 < len(flow.calls) <= CALLS_MAX
        and all(map(_is_valid_call, flow.calls))
        and _are_figures(flow.since, flow.total, flow.until, flow.ended)
        and _are_rates(flow.clients, flow.rate_max)
        and 0 <= flow.pause <= NO_TIMEOUT
        and all(len(stage) == 3 and _are_rates(*stage[:2]) and _are_figures(stage[2]) for stage in flow.stages)
        and all(len(sums) == 2 and _are_figures(*sums) for sums in flow.results.values())
    )


def _is_valid_call(call: Call) -> bool:
    return (
        all(not address or is_address(address) for address in (call.address, call.name_server))
        and 0 <= call.retries <= RETRIES_MAX
        and 0 <= call.connections <= RATE_MAX
        and all(0 <= seconds <= NO_TIMEOUT for seconds in (call.timeout, call.connect_timeout, call.backoff))
    )


def _is_valid_pool(pool: Pool) -> bool:
    return (
        _are_figures(pool.at, pool.opened, pool.requests_max)
        and len(pool.kept) <= EDGES_MAX
        and all(map(_are_valid_connections, pool.kept))
    )


def _are_valid_connections(kept: KeptConnections) -> bool:
    return (
        all(not address or is_address(address) for address in (kept.address, kept.source))
        and _are_figures(kept.port, kept.requests_max, kept.expires, kept.closing, kept.closed)
        and _are_rates(kept.count, kept.delay)
        and 0 <= kept.handshake <= NO_TIMEOUT
    )


def _is_valid_queue(load: Load) -> bool:
    figures = [value for name, value in asdict(load).items() if name != "growth"]
    return (
        _are_figures(*figures, load.waiting + load.growth + 1e-6)
        and load.capacity >= RATE_MIN
        and max(load.refused, load.delayed, load.throttled, load.throttled_time) <= 1
        and _are_rates(load.delayed)
        and max((load.waiting + max(load.growth, 0)) / load.capacity, load.random_wait) <= SECONDS_MAX
    )


def _are_spans(spans: Any, depth: int = 0) -> bool:
    if not isinstance(spans, list) or len(spans) > SPANS_MAX or depth > SPANS_MAX + CALL_DEPTH_MAX:
        return False
    is_typed = all(isinstance(row, list) and fits(tuple(row), tuple[str, int, int, dict[str, Any]]) for row in spans)
    return is_typed and all(_is_valid_span(row, depth) for row in spans)


def _is_valid_span(span: list[Any], depth: int) -> bool:
    kind, start, duration, detail = span
    if max(abs(start), abs(duration)) > FIGURE_MAX:
        return False
    if kind != CALL:
        return not detail
    is_complete = all(fits(detail.get(name), hint) for name, hint in CALL_DETAIL.items())
    return is_complete and _are_spans(detail["spans"], depth + 1)
