"""Samples the resource usage of each node, and writes it to the journal when it has changed.

CPU use is the current rate, which `kubectl top` averages. Sampling has no timer and starts no transaction: it goes along
with the transactions of the worker, such as Lease renewals. In a large cluster, the nodes take turns.
"""

from collections import deque
from collections.abc import Callable, Sequence
from math import ceil, inf

from core.journal.events import PodUsage, UsageSampled
from core.journal.usage import Totals, totals_of, usage_between
from core.kubernetes.client.agenda import next_multiple
from core.kubernetes.etcd import Transaction
from core.kubernetes.kubelet.stats import MIB, NEVER, NodeStats, node_stats
from core.kubernetes.runtime.cgroups import limits_of
from core.kubernetes.runtime.processor import counted, periods_of, wanted
from core.kubernetes.runtime.records import Container, State
from core.kubernetes.runtime.tasks import Tasks
from core.lib.kube.grouping import group_by
from core.lib.kube.pods import containers_of, workload_of
from core.linux.kernel.capacity import load_of
from core.linux.kernel.clock import microseconds
from core.linux.network.objects import Objects

PERIOD = 5.0  # virtual seconds between two samples, and at least a second of wall time
OVERLOADED_PER_SECOND = 7  # samples; Pods that flap would otherwise be sampled in the same phase each time
QUIET_AFTER = QUIET_PERIOD = 60.0  # virtual seconds: while nothing changes, samples are further apart
CONTAINERS_MAX = 300  # after which a sample leaves the remaining nodes to the next one
NODE_COST = 5  # in containers
CAPACITY_MAX = 1e9  # requests a second, for a server whose requests cost nothing
TOLERANCE = 0.05  # a figure that differs by less than this share, or by 1, counts as unchanged

Counters = dict[str, tuple[float, float]]
"""All periods and the throttled ones, by container ID. Rounding them would make a steady share vary."""


class UsageSamples:
    """`speed` returns the pace of the cluster's clock, or 0 if it does not advance by itself."""

    def __init__(self, tasks: Tasks, objects: Objects, speed: Callable[[], float]) -> None:
        self._tasks = tasks
        self._objects = objects
        self._speed = speed
        self._recorded: dict[str, UsageSampled] = {}
        self._counters: dict[str, Counters] = {}
        self._turns: deque[str] = deque()
        self._sampled_at: float | None = None
        self._active_at = -inf

    def save(self, transaction: Transaction, now: float, *, is_active: bool) -> None:
        """Take a sample if one is due. `is_active` says that something on a node has changed."""
        if is_active or self._turns or self._recorded.keys() - self._tasks.disks.keys():
            self._active_at = now
        if self._sampled_at is None:
            entries = usage_between(transaction.cluster.pk, NEVER, NEVER)
            self._recorded = {entry.event.node: entry.event for entry in entries if entry.event.cpu}
            self._sampled_at = self._active_at = now
        period = PERIOD if now - self._active_at < QUIET_AFTER else QUIET_PERIOD
        per_second = OVERLOADED_PER_SECOND if self._tasks.kernel.load.is_overloaded else 1
        if now >= next_multiple(self._sampled_at, max(period, self._speed() / per_second)):
            self._sampled_at = now
            self._sample_next_nodes(transaction, now)

    def _sample_next_nodes(self, transaction: Transaction, now: float) -> None:
        disks = self._tasks.disks
        if not self._turns:
            self._turns.extend(sorted({*self._recorded, *(node for node in disks if len(disks[node].containers))}))
        budget = CONTAINERS_MAX
        while self._turns and budget > 0:
            node = self._turns.popleft()
            budget -= NODE_COST
            if node not in disks:  # it has no power
                transaction.record(UsageSampled(node))
                self._recorded.pop(node, None)
                self._counters.pop(node, None)
                continue
            budget -= len(disks[node].containers)
            sample = self._sample(node, now)
            if node not in self._recorded or has_changed(self._recorded[node], sample):
                transaction.record(sample)
                self._recorded[node], self._active_at = sample, now

    def _sample(self, node: str, now: float) -> UsageSampled:
        disk = self._tasks.disks[node]
        stats = node_stats(disk, self._tasks.volumes, now)
        running = [each for each in disk.containers if each.boot == disk.boot and each.state(now) is State.RUNNING]
        throttled = self._throttled(node, running, now)
        by_pod = group_by(running, lambda container: container.pod)
        pods = (self._pod_usage(key, by_pod[key], stats, throttled, now) for key in sorted(by_pod))
        return UsageSampled(node, ceil(stats.cpu_millis), stats.memory.used // MIB, tuple(pods))

    def _throttled(self, node: str, containers: list[Container], now: float) -> dict[str, int]:
        """Return the percentage of throttled periods since the last sample, for each container with a CPU limit."""
        earlier, self._counters[node], found = self._counters.get(node, {}), {}, {}
        for container in containers:
            if limit := container.config.cpu_limit:
                stat = self._counters[node][container.id] = periods_of(container, counted(container, now))
                before = earlier.get(container.id, stat)
                periods, throttled = stat[0] - before[0], stat[1] - before[1]
                share = throttled / periods if periods > 0 else float(wanted(container, now) > limit)
                found[container.id] = min(max(round(100 * share), 0), 100)
        return found

    def _pod_usage(
        self, key: str, containers: list[Container], stats: NodeStats, throttled: dict[str, int], now: float
    ) -> PodUsage:
        pod = self._objects.get("pods", *key.split("/"))
        specs = {each["name"]: each for each in containers_of(pod["spec"])} if pod else {}
        rows = [
            Totals(
                cpu=ceil(stats.containers[each.id].cpu_millis),
                throttled=throttled.get(each.id, 0),
                memory=stats.containers[each.id].memory_bytes // MIB,
                cpu_request=each.config.cpu_request,
                cpu_limit=each.config.cpu_limit or 0,
                memory_request=limits_of(specs.get(each.name, {})).memory_request // MIB,
                memory_limit=(each.config.memory_limit or 0) // MIB,
            )
            for each in containers
        ]
        return PodUsage(key, workload_of(pod) if pod else f"Pod/{key}", *totals_of(rows), *_load(containers, now))


def _load(containers: list[Container], now: float) -> tuple[int, ...]:
    """Return the fields of `PodUsage` from `arrivals` on."""
    time = microseconds(now)
    loads = (load_of(each.task, time) for each in containers if each.task is not None)
    load = max(loads, key=lambda each: (each.wait_at(time), each.arrivals), default=None)
    if load is None or not (load.arrivals or load.waiting):
        return ()
    wait, capacity = 1000 * (load.wait_at(time) + load.random_wait), min(load.capacity, CAPACITY_MAX)
    figures = load.arrivals, capacity, wait, ceil(100 * load.refused), load.workers
    return tuple(map(round, (*figures, load.demand_millis, load.available_millis)))


def has_changed(before: UsageSampled, after: UsageSampled) -> bool:
    """Return whether two samples of a node differ by more than noise."""
    if _settings(before) != _settings(after):
        return True
    pairs = zip(_figures(before), _figures(after), strict=True)
    return any(abs(old - new) > max(1, TOLERANCE * old) for old, new in pairs)


def _settings(sample: UsageSampled) -> Sequence[object]:
    return [(row.pod, row.cpu_request, row.cpu_limit, row.memory_request, row.memory_limit) for row in sample.pods]


def _figures(sample: UsageSampled) -> list[int]:
    return [sample.memory, *(figure for row in sample.pods for figure in row[2:])]
