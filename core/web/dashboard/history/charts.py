"""The charts of a period: requests and latency of Services, and CPU use and replicas of workloads."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise
from math import ceil

from core.analysis.readmodel.hidden_components import hidden_in
from core.journal.usage import usage_between
from core.web.dashboard.feed.traffic import series
from core.web.dashboard.lanes import Lane, Period

POINTS_MAX = 300
SECONDS_MIN = 5  # in one point; requests are sampled, so a single second shows little
WORKLOAD_KINDS = ("Deployment", "StatefulSet", "DaemonSet")

Point = tuple[float, float, float, float]
"""Start, end, a value, and the part of the value that failed or is not ready."""


@dataclass(frozen=True, slots=True)
class Chart:
    """One `metric` of `static/js/history/charts.js`, for the Service or workload `namespace/name`."""

    owner: str
    metric: str
    points: list[Point]


def charts_of(period: Period, lanes: Sequence[Lane]) -> list[Chart]:
    """Return all charts. The Service with the most failed requests comes first, or else the least ready workload."""
    replicas = sorted(_replicas(period, lanes), key=_unready_seconds, reverse=True)
    return [*_traffic(period), *replicas, *_cpu(period)]


def _unready_seconds(chart: Chart) -> float:
    return sum((end - start) * unready for start, end, _, unready in chart.points)


def _traffic(period: Period) -> Iterator[Chart]:
    step = max(SECONDS_MIN, ceil((period.end - period.start) / POINTS_MAX))
    first = int(period.start)
    services = series(period.cluster, period.start, period.end)
    counted_until = 1 + max((rows[-1][0] for rows in services.values()), default=0)  # counts arrive seconds late
    for service, rows in services.items():
        rates: list[Point] = []
        latencies: list[Point] = []
        for start, group in groupby(rows, key=lambda row: row[0] - (row[0] - first) % step):
            _, requests, failed, millis, refused = map(sum, zip(*group, strict=True))
            length = min(step, counted_until - start)
            span = period.seconds(start), period.seconds(start + length)
            rates.append((*span, round(requests / length, 3), round(failed / length, 3)))
            latencies.append((*span, round(millis / max(requests - refused, 1), 1), 0))
        yield Chart(service, "requests", rates)
        yield Chart(service, "latency", latencies)


def _cpu(period: Period) -> Iterator[Chart]:
    """Yield nothing while an exercise hides a component: the use would drop to zero on a hidden, stopped node."""
    if hidden_in(period.cluster.pk):
        return
    on_node: dict[str, Counter[str]] = {}
    totals: Counter[str] = Counter()
    steps: dict[str, dict[float, int]] = {}
    for _, time, sample in usage_between(period.cluster.pk, period.start, period.end):
        before, after = on_node.get(sample.node, Counter()), Counter[str]()
        for pod in sample.pods:
            after[pod.workload] += pod.cpu
        on_node[sample.node] = after
        at = period.seconds(max(time, period.start))
        for workload in sorted(before.keys() | after.keys()):
            if after[workload] != before[workload]:
                totals[workload] += after[workload] - before[workload]
                steps.setdefault(workload, {})[at] = totals[workload]
    for workload, values in steps.items():
        spans = pairwise([*values, period.seconds(period.end)])
        yield Chart(workload.partition("/")[2], "cpu", [(start, end, values[start], 0) for start, end in spans])


def _replicas(period: Period, lanes: Sequence[Lane]) -> Iterator[Chart]:
    for lane in (lane for lane in lanes if lane.kind in WORKLOAD_KINDS):
        ends = [*(change.at for change in lane.changes[1:]), period.seconds(period.end)]
        points: list[Point] = []
        for change, end in zip(lane.changes, ends, strict=True):
            if end > change.at and isinstance(change.state, tuple) and "total" in (count := change.state[1]):
                points.append((change.at, end, count["total"], max(0, count["total"] - count["ready"])))
        yield Chart(lane.owner, "replicas", points)
