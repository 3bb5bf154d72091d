"""Checks the flows, queues and traces of an imported container. The kernel computes with them outside any process."""

from dataclasses import astuple
from typing import Any

from core.engine.history.clusterfile.type_checks import fits
from core.kernel.limits import CALL_DEPTH_MAX
from core.kernel.load_state import NO_TIMEOUT, Call, Flow, Load
from core.kernel.state import TaskState
from core.kernel.traces import CALLS_MAX, SPANS_MAX
from core.programs.dns_messages import is_address

FIGURE_MAX, RETRIES_MAX = 1e18, 10


def is_valid_load(state: TaskState) -> bool:
    """Return whether every figure is in the range that the kernel itself keeps to."""
    pids = {str(process.pid) for process in state.processes}
    traced = [process.trace for process in state.processes] + [file.connection for file in state.open_files.values()]
    return (
        state.flows.keys() <= pids
        and all(0 < len(flows) <= CALLS_MAX and all(map(_is_valid_flow, flows)) for flows in state.flows.values())
        and (state.load is None or _is_valid_queue(state.load))
        and all(_are_spans(each.spans) for each in traced if each is not None)
    )


def _are_figures(*values: float) -> bool:
    return all(0 <= value <= FIGURE_MAX for value in values)


def _is_valid_flow(flow: Flow) -> bool:
    return (
        0 < len(flow.calls) <= CALLS_MAX
        and all(map(_is_valid_call, flow.calls))
        and _are_figures(flow.since, flow.clients, flow.pause, flow.rate_max, flow.total, flow.until, flow.ended)
        and all(len(stage) == 3 and _are_figures(*stage) for stage in flow.stages)
        and all(len(sums) == 2 and _are_figures(*sums) for sums in flow.results.values())
    )


def _is_valid_call(call: Call) -> bool:
    return (
        all(not address or is_address(address) for address in (call.address, call.name_server))
        and 0 <= call.retries <= RETRIES_MAX
        and all(0 <= seconds <= NO_TIMEOUT for seconds in (call.timeout, call.connect_timeout, call.backoff))
    )


def _is_valid_queue(load: Load) -> bool:
    figures = [value for value in astuple(load) if value != load.growth]
    is_queue = _are_figures(load.waiting, load.waiting + load.growth + 1e-6)
    return is_queue and _are_figures(*figures) and load.capacity > 0 and 0 <= load.refused <= 1


def _are_spans(spans: Any, depth: int = 0) -> bool:
    if not isinstance(spans, list) or len(spans) > SPANS_MAX or depth > SPANS_MAX + CALL_DEPTH_MAX:
        return False
    is_typed = all(isinstance(row, list) and fits(tuple(row), tuple[str, int, int, dict[str, Any]]) for row in spans)
    return is_typed and all(_are_spans(row[3].get("spans", []), depth + 1) for row in spans)
