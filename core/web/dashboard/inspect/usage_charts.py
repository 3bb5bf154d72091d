"""Charts of CPU, throttling and memory for the panels of Pods, workloads and nodes."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.usage import Series, totals_of, usage_series
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.quantities import counts, write_size
from core.lib.language import tr, trc

HISTORY = 600.0  # virtual seconds that a chart covers, at most
WIDTH, HEIGHT, HEADROOM = 600, 100, 1.08
WORKLOAD_KINDS = frozenset({"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job"})


class Line(NamedTuple):
    """A line of a chart: its CSS class, its name and newest value for the legend, and its SVG path."""

    style: str
    name: str
    value: str
    path: str


class Chart(NamedTuple):
    """The usage with its highest value, and the lines to compare it with."""

    usage: Line
    peak: str
    references: list[Line]


class Charts(NamedTuple):
    """Charts of the same `seconds`."""

    seconds: float
    charts: list[Chart]


def usage_charts(view: ClusterView, obj: Obj | None) -> Charts | None:
    """Return the charts of a Pod, a workload or a Node.

    Return None without samples, and while an exercise hides a component: the use drops to zero on a stopped node.
    """
    if obj is None or view.hidden or not (series := _series_of(view, obj)):
        return None
    seconds = min(max(view.now - series[0][0], 1.0), HISTORY)
    first = max((i for i, (time, _) in enumerate(series) if time <= view.now - seconds), default=0)
    xs = [0.0, *(WIDTH * (1 - (view.now - time) / seconds) for time, _ in series[first + 1 :])]
    samples = (totals for _, totals in series[first:])
    cpu, throttled, memory, cpu_request, cpu_limit, memory_request, memory_limit = zip(*samples, strict=True)
    limit = trc("in a chart", "allocatable") if obj["kind"] == "Node" else trc("in a chart", "limit")
    names = {"request": trc("in a chart", "request"), "limit": limit}
    charts = [_chart("CPU", "{}m".format, xs, cpu, {"request": cpu_request, "limit": cpu_limit}, names)]
    if any(cpu_limit) or any(throttled):
        title = tr("Throttled periods") if obj["kind"] == "Pod" else tr("Throttled periods, worst Pod")
        charts.append(_chart(title, "{} %".format, xs, throttled, {}, names, top=100))
    charts.append(_chart(tr("Memory"), _size, xs, memory, {"request": memory_request, "limit": memory_limit}, names))
    return Charts(seconds, charts)


def _series_of(view: ClusterView, obj: Obj) -> Series:
    kind, key, since = obj.get("kind"), str(key_of(obj)), view.now - HISTORY
    if kind in WORKLOAD_KINDS:
        return usage_series(view.usage(since, ""), lambda row: row.workload == f"{kind}/{key}")
    if obj.get("apiVersion") != "v1":
        return []
    if kind == "Pod" and node_of(obj):
        return usage_series(view.usage(since, node_of(obj)), lambda row: row.pod == key)
    if kind != "Node":
        return []
    allocatable = counts((obj.get("status") or {}).get("allocatable") or {})
    limits = {"cpu_limit": allocatable.get("cpu", 0), "memory_limit": allocatable.get("memory", 0) >> 20}
    return [
        (time, totals_of(sample.pods)._replace(cpu=sample.cpu, memory=sample.memory, **limits))
        for _, time, sample in view.usage(since, key)
    ]


def _size(mebibytes: int) -> str:
    return write_size(mebibytes << 20)


def _chart(
    title: str,
    write: Callable[[int], str],
    xs: list[float],
    usage: Sequence[int],
    references: dict[str, Sequence[int]],
    names: dict[str, str],
    top: int = 1,
) -> Chart:
    scale = HEIGHT / HEADROOM / max(top, *usage, *map(max, references.values()))

    def line(style: str, name: str, values: Sequence[int]) -> Line:
        ys = [HEIGHT - value * scale for value in values]
        steps = "".join(f"H{x:.0f}V{y:.0f}" for x, y, last in zip(xs[1:], ys[1:], ys, strict=False) if y != last)
        value = write(values[-1]) if values[-1] or style == "used" else "–"
        return Line(style, name, value, f"M0 {ys[0]:.0f}{steps}H{WIDTH}")

    lines = [line(style, names[style], values) for style, values in references.items() if any(values)]
    return Chart(line("used", title, usage), write(max(usage)), lines)
