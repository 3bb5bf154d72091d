"""The gauges of a Pod under load, and the charts of its workload. All figures come from the recorded usage samples."""

from collections.abc import Iterator, Sequence
from itertools import dropwhile
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.saturation import Server
from core.journal.events import PodUsage, UsageSampled
from core.journal.reading import Entry
from core.lib.kube.objects import Obj
from core.lib.language import tr, trn
from core.web.dashboard.marks import gauges
from core.web.dashboard.marks.model import Caption
from core.web.dashboard.parts.model import Cell, Chart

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


def load_cells(view: ClusterView, pod: Obj, server: Server, *, has_queue: bool) -> Iterator[Cell]:
    """Yield the gauges of a Pod's queue, CPU and memory."""
    workers = trn("{count} worker", "{count} workers", server.usage.workers) if server.usage.workers else ""
    if server.lacks_workers:
        workers = tr("{workers}, all busy", workers=workers)
    if has_queue:
        yield Cell(next(gauges.queue(view, pod), Caption(text=tr("queue empty"))), workers)
    for gauge in (*gauges.usage("cpu", view, pod), *gauges.usage("memory", view, pod)):
        yield Cell(gauge, "" if gauge.bounds else tr("no request or limit"))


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
