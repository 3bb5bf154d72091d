"""Reads the resource usage of a cluster over time. `core.simulator.engine.nodes.usage_samples` records it."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from django.db.models import Max, Q, QuerySet

from core.journal.events import PodUsage, UsageSampled
from core.journal.reading import Entry
from core.models import JournalEntry


class Totals(NamedTuple):
    """The combined CPU and memory of several Pods. `throttled` is the highest, and a limit is 0 unless every Pod has one."""

    cpu: int = 0
    throttled: int = 0
    memory: int = 0
    cpu_request: int = 0
    cpu_limit: int = 0
    memory_request: int = 0
    memory_limit: int = 0


Series = list[tuple[float, Totals]]
"""Figures by virtual time. Each holds until the next."""


def last_of_each_node(rows: QuerySet[JournalEntry]) -> list[int]:
    """Return the sequence number of each node's last usage sample among the journal's `rows`."""
    by_node = rows.filter(kind=UsageSampled.kind).order_by().values("data__node").annotate(last=Max("seq"))
    return [row["last"] for row in by_node]


def usage_between(cluster_id: int, since: float, until: float, node: str = "") -> list[Entry[UsageSampled]]:
    """Return the usage samples that apply between two virtual times, oldest first, of one node or of all."""
    rows = JournalEntry.objects.filter(cluster_id=cluster_id, kind=UsageSampled.kind, time__lte=until)
    rows = rows.filter(data__node=node) if node else rows
    rows = rows.filter(Q(time__gt=since) | Q(seq__in=last_of_each_node(rows.filter(time__lte=since))))
    found = rows.order_by("seq").values_list("seq", "time", "data")
    return [Entry(seq, time, UsageSampled.from_wire(data)) for seq, time, data in found]


def usage_series(entries: Iterable[Entry[UsageSampled]], selects: Callable[[PodUsage], bool]) -> Series:
    """Return the total resource usage of the selected Pods over time, from the first sample that includes one."""
    by_node: dict[str, Totals] = {}
    series: dict[float, Totals] = {}
    for entry in entries:
        if pods := list(filter(selects, entry.event.pods)):
            by_node[entry.event.node] = totals_of(pods)
        elif by_node.pop(entry.event.node, None) is None:
            continue
        series[entry.time] = totals_of(list(by_node.values()))
    return list(series.items())


def totals_of(rows: Sequence[PodUsage | Totals]) -> Totals:
    """Add up the CPU and memory usage, requests and limits of containers, Pods or nodes."""
    return Totals(
        cpu=sum(row.cpu for row in rows),
        throttled=max((row.throttled for row in rows), default=0),
        memory=sum(row.memory for row in rows),
        cpu_request=sum(row.cpu_request for row in rows),
        cpu_limit=_joint_limit([row.cpu_limit for row in rows]),
        memory_request=sum(row.memory_request for row in rows),
        memory_limit=_joint_limit([row.memory_limit for row in rows]),
    )


def _joint_limit(limits: list[int]) -> int:
    return sum(limits) if all(limits) else 0
