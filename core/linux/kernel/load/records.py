"""Writes the results of a solved graph into the stored state: each server's `Load`, and the totals of a flow."""

from dataclasses import fields
from math import ceil, isclose
from operator import attrgetter

from core.linux.kernel import capacity, usage
from core.linux.kernel.calls.descriptors import STDERR
from core.linux.kernel.calls.replay import UPDATED
from core.linux.kernel.clock import SECOND
from core.linux.kernel.load.cpu_limits import throttled_time
from core.linux.kernel.load.model import Server, Source
from core.linux.kernel.load.outcomes import latency_class
from core.linux.kernel.load_state import Flow, Load
from core.linux.kernel.system_servers import system_server
from core.linux.kernel.tables import KernelTables

FIGURES = [each.name for each in fields(Load) if each.name != "at"]
USAGE = attrgetter("cpu_millis", "memory_mib", "throttled", "throttled_time")
OVERLOADED = (
    "cluster-viz: overloaded: {arrivals:.0f} requests a second arrive, {served:.0f} are served after {wait:.1f} s in the "
    "queue, and {refused:.0f} are refused; {note}\n"
)
SAMPLED, ESTIMATED = "this log shows only a sample of the requests", "the cost of a request is an estimate"
GROWTH_MIN = 1e-3  # requests a second by which a queue counts as changing


def store_load(kernel: KernelTables, server: Server) -> bool:
    """Update a server's `Load`. Return whether it has changed, or is changing."""
    task, load = server.task, _load_of(server, kernel.now)
    if task.id not in kernel.tasks:
        return True
    if _is_same(load, task.state.load):
        return False
    kernel.catch_up(task.pod)
    task.state.load = load
    kernel.dirty[task.id] = task
    if load is None or USAGE(load) != USAGE(server.before):
        kernel.supervisor.usage_changed(task)
    if load is not None and capacity.can_fail_probe(load) and not system_server(task):
        kernel.wake_lazy(task.pod)
    if load is not None and load.memory_mib > server.before.memory_mib:
        kernel.check_memory(task)
    return True


def log_overload(kernel: KernelTables, server: Server) -> None:
    """Write the rates of an overloaded server to its log, whose few example requests would not show them."""
    if server.task.id in kernel.tasks and (server.refused or server.wait >= capacity.SLOW):
        kernel.catch_up(server.task.pod)
        rates = {"arrivals": server.arrivals, "served": server.served, "refused": server.refused * server.arrivals}
        note = ESTIMATED if system_server(server.task) else SAMPLED
        kernel.write_log(server.task, STDERR, OVERLOADED.format(**rates, wait=server.wait, note=note))


def _load_of(server: Server, now: int) -> Load | None:
    if not (server.arrivals or server.waiting):
        return None
    waiting = server.wait * server.capacity
    growth = waiting - server.waiting
    in_service = server.served * server.holding
    busy = min(in_service + waiting, server.workers) if server.workers else in_service
    return Load(
        at=now,
        arrivals=server.arrivals,
        capacity=server.capacity,
        refused=server.refused,
        waiting=server.waiting,
        growth=growth if abs(growth) > GROWTH_MIN or not waiting else 0.0,
        random_wait=server.random_wait,
        delayed=server.delayed,
        throttled=server.throttled,
        throttled_time=throttled_time(server) if server.throttled else 0.0,
        cpu=server.cpu,
        holding=server.holding,
        busy_workers=busy,
        workers=server.workers,
        cpu_millis=round(_cpu_millis(server), 3),
        available_millis=server.cores * usage.ONE_CORE,
        memory_mib=_memory_mib(server, busy, waiting),
    )


def _memory_mib(server: Server, busy: float, waiting: float) -> float:
    if (system := system_server(server.task)) is None:
        return float(busy * server.task.spec.application.get("request_memory", 0.0))
    return system.memory_mib(waiting, server.served)


def _cpu_millis(server: Server) -> float:
    """A server with a queue at its limit would use at least a whole core, so its control group counts throttling."""
    used, limit = server.served * server.cpu * usage.ONE_CORE, server.task.spec.cpu_limit
    if limit is None or not server.wait or used < 0.99 * limit:
        return used
    return float((limit // usage.ONE_CORE + 1) * usage.ONE_CORE)


def _is_same(load: Load | None, before: Load | None) -> bool:
    if load is None or before is None:
        return load is before
    pairs = ((getattr(load, name), getattr(before, name)) for name in FIGURES)
    return not (load.growth or before.growth) and all(isclose(*pair, rel_tol=0.005, abs_tol=1e-6) for pair in pairs)


def start_timing(flow: Flow, now: int) -> None:
    """A flow that can end is timed from its first solution, which can come a little after its process has set it."""
    if (flow.total or flow.until) and not flow.results:
        flow.until += now - flow.since if flow.until else 0
        flow.since = now


def end_of(source: Source, now: int) -> int | None:
    """Return when a flow sends its last request, at its present rate."""
    flow = source.flow
    ends = [flow.until] if flow.until else []
    if flow.total and (rate := sum(each.rate for each in source.siblings or [source])):
        ends.append(now + ceil(max(flow.total - flow.sent - 1e-6, 0.0) / rate * SECOND))
    return min(ends, default=None)


def add_failures(flow: Flow, outcome: str, count: int, now: int) -> None:
    """Add requests that could not connect to the results of a flow that can end."""
    if flow.total or flow.until:
        start_timing(flow, now)
        left = max(flow.total - flow.sent, 0.0) if flow.total else count
        flow.results.setdefault(f"{outcome} 0 0", [0.0, 0.0])[0] += min(count, left)


def add_totals(kernel: KernelTables, source: Source, seconds: float) -> None:
    """Add a period to the results of a flow that can end, and wake its process if it has."""
    flow, handler, now = source.flow, source.handler, kernel.now
    if flow.ended or not (flow.total or flow.until) or handler.task.id not in kernel.tasks:
        return
    rounds = source.rate * seconds / sum(each.share for each in handler.results)
    for share, outcome, status, took in handler.results:
        sums = flow.results.setdefault(f"{outcome} {status} {latency_class(took)}", [0.0, 0.0])
        sums[0] += rounds * share
        sums[1] += rounds * share * took
    kernel.dirty[handler.task.id] = handler.task
    is_last = not source.siblings or source is source.siblings[-1]
    if is_last and (end := end_of(source, now)) is not None and end <= now:
        loads = ((server.task.state.load, times) for server, times in handler.waits_for.items())
        wait = sum(times * load.wait_at(now) for load, times in loads if load is not None)
        flow.ended = now + round(SECOND * min(wait, sum(call.timeout for call in flow.calls)))
        kernel.notify(handler.task, UPDATED)
