"""The gauges of a Pod under load, and the charts of its workload. All figures come from the recorded usage samples."""

from collections.abc import Callable, Iterator, Sequence
from itertools import dropwhile
from math import ceil
from typing import NamedTuple

from core.analysis.why.saturation import FULL, LONG_WAIT, THROTTLED, Server
from core.journal.events import PodUsage, UsageSampled
from core.journal.reading import Entry
from core.journal.traffic_text import latency_text
from core.lib.kube.quantities import write_size
from core.lib.language import tr, trc, trn
from core.web.dashboard.marks.gauges import QUEUE_CELLS
from core.web.dashboard.parts.model import Chart, Gauge, cells, percent, stacked

PERIOD = 300.0  # virtual seconds that a chart covers, at most
WIDTH, HEIGHT, HEADROOM = 600, 100, 1.1
ELAPSED = 0.98  # of the width; the rest keeps the newest sample visible
CAPACITY_SHOWN = 4  # times the highest load; a higher capacity would flatten the load's line


class Sample(NamedTuple):
    """The totals of a workload from `time` on."""

    time: float
    load: int
    capacity: int
    pods: int


def gauges_of(server: Server, *, has_queue: bool) -> Iterator[Gauge]:
    """Yield the gauges of a Pod's queue, CPU and memory."""
    usage = server.usage
    if has_queue:
        yield _queue(server)
    cpu = _resource("CPU", "{}m".format, usage.cpu, usage.cpu_request, usage.cpu_limit)
    if usage.throttled >= THROTTLED and (server.lacks_cpu or not server.is_throttled_below_limit):
        tone = "bad" if server.is_overloaded else "wait"
        cpu = cpu._replace(text=tr("{usage}, throttled", usage=cpu.text), tone=tone)
    yield cpu
    memory = _resource(tr("Memory"), _size, usage.memory, usage.memory_request, usage.memory_limit)
    yield memory._replace(tone="wait" if 0 < FULL * usage.memory_limit <= usage.memory else "")


def _size(mebibytes: int) -> str:
    return write_size(mebibytes << 20)


def _queue(server: Server) -> Gauge:
    usage = server.usage
    wait = latency_text(usage.wait)
    workers = trn("{count} worker", "{count} workers", usage.workers) if usage.workers else ""
    if server.lacks_workers:
        workers = tr("{workers}, all busy", workers=workers)
    if usage.refused:
        text, filled, tone = tr("queue full: {time} wait", time=wait), QUEUE_CELLS, "bad"
    elif server.is_overloaded:
        text = tr("queue: {time} wait", time=wait)
        filled = min(QUEUE_CELLS - 1, ceil(usage.wait / LONG_WAIT))
        tone = "wait"
    else:
        text, filled, tone = tr("queue: {time} wait", time=wait) if usage.wait else tr("queue empty"), 0, ""
    return Gauge(text, cells(["used"] * filled, QUEUE_CELLS), tone=tone, note=workers)


def _resource(name: str, write: Callable[[int], str], used: int, request: int, limit: int) -> Gauge:
    total = limit or 2 * max(used, request)
    bounds = {trc("in a chart", "request"): request, trc("in a chart", "limit"): limit}
    note = ", ".join(f"{word} {write(bound)}" for word, bound in bounds.items() if bound)
    marks = [percent(bound, total) for bound in bounds.values() if bound]
    bars = stacked(total, (used, "used")) if marks else []
    return Gauge(f"{name} {write(used)}", bars, marks, note=note or tr("no request or limit"))


def charts_of(entries: Sequence[Entry[UsageSampled]], workload: str, now: float, started: float = 0.0) -> list[Chart]:
    """Return the charts of load against capacity and of the number of Pods, or none if the workload had no load."""
    samples = list(dropwhile(lambda sample: not sample.load, _samples(entries, workload, now - PERIOD)))
    if not samples:
        return []
    times, loads, capacities, pods = zip(*samples, strict=True)
    seconds = max(now - times[0], 1.0)
    xs = [round(ELAPSED * WIDTH * (time - times[0]) / seconds) for time in times] + [WIDTH]
    top = max(*loads, min(max(capacities), CAPACITY_SHOWN * max(loads)))
    load_ys, capacity_ys = _heights(loads, top), _heights(capacities, top)
    spans = zip(xs, xs[1:], load_ys, capacity_ys, strict=False)
    excess = "".join(f"M{left} {high}H{right}V{low}H{left}z" for left, right, high, low in spans if high < low)
    lines = [
        ("load", tr("load on the Pods {rate}/s", rate=loads[-1]), _steps(xs, load_ys)),
        ("capacity", tr("estimated capacity {rate}/s", rate=capacities[-1]), _steps(xs, capacity_ys)),
    ]
    running = trn("{count} Pod", "{count} Pods", pods[-1])
    period = times[0], times[0] + seconds / ELAPSED
    ticks = [time - started for time in (times[0], sum(period) / 2, now)]
    shown = lines if loads[-1] else lines[:1]
    return [
        Chart(tr("Load and capacity"), shown, excess, f"{top}/s", period, ticks),
        Chart(
            tr("Running Pods"),
            [("replicas", running, _steps(xs, _heights(pods, max(pods))))],
            top=str(max(pods)),
            ticks=ticks[::2],
        ),
    ]


def _samples(entries: Sequence[Entry[UsageSampled]], workload: str, since: float) -> list[Sample]:
    by_node: dict[str, list[PodUsage]] = {}
    samples: dict[float, Sample] = {}
    estimates: dict[str, int] = {}  # the last capacity of each Pod; a sample without requests has none
    for entry in entries:
        own = [row for row in entry.event.pods if row.workload == workload]
        if own:
            by_node[entry.event.node] = own
        elif by_node.pop(entry.event.node, None) is None:
            continue
        rows = [row for rows in by_node.values() for row in rows]
        time = max(entry.time, since)
        estimates |= {row.pod: row.capacity for row in own if row.arrivals}
        load = sum(row.arrivals for row in rows)
        capacity = sum(row.capacity if load else estimates.get(row.pod, 0) for row in rows)
        samples[time] = Sample(time, load, capacity, len(rows))
    return list(samples.values())


def _heights(values: Sequence[int], top: int) -> list[int]:
    return [round(HEIGHT * (1 - min(value, top) / top / HEADROOM)) for value in values]


def _steps(xs: Sequence[int], ys: Sequence[int]) -> str:
    return f"M0 {ys[0]}" + "".join(f"V{y}H{x}" for x, y in zip(xs[1:], ys, strict=True))
