"""A model of how lasting exhaustion of CPU or memory slows down a kubelet and its runtime, and then stalls them.

Upstream: `pkg/kubelet/pleg/generic.go` has the health check. On a real node, the kernel causes the delays.
"""

from collections.abc import Iterable
from typing import NamedTuple

from core.journal.events.usage import Consumer
from core.kubernetes.kubelet.backoff import go_duration
from core.kubernetes.kubelet.eviction.ranking import Candidate
from core.kubernetes.kubelet.stats import MIB, NodeStats
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.machine import SYSTEM_MEMORY, SYSTEM_MILLIS
from core.kubernetes.runtime.records import Starvation
from core.kubernetes.runtime.systemd.journal import UnitJournal, klog
from core.kubernetes.runtime.systemd.records import KUBELET
from core.lib.kube.objects import key_of
from core.lib.kube.pods import resources_of, workload_of


class Rule(NamedTuple):
    """A resource is exhausted while less than `least` is free, unless the kubelet has a `reserve`. Times are in seconds."""

    least: float
    reserve: float
    slow_after: float
    stalled_after: float


CPU, MEMORY, SLOW, STALLED = "cpu", "memory", "slow", "stalled"
RULES = {MEMORY: Rule(200 * MIB, SYSTEM_MEMORY, 20, 40), CPU: Rule(10, SYSTEM_MILLIS, 60, 240)}
MEMORY_TO_LEAVE = SYSTEM_MEMORY + int(RULES[MEMORY].least)  # bytes; limits that leave this much prevent starvation
PERIOD, WORKING = 30.0, 10.0  # seconds; a starved kubelet works only at the start of each period
BUSY = 0.05  # the share of its limit, or else of the node, from which CPU use counts
THRASHING = 600.0  # seconds for which neither eviction nor the OOM killer frees exhausted memory


def observe(disk: Disk, stats: NodeStats, now: float) -> Starvation:
    """Return a node's next state. Its CPU and its memory are timed separately."""
    free = {CPU: disk.capacity[CPU] - stats.cpu_millis, MEMORY: stats.memory.available}
    reserved = disk.settings.reserved if disk.settings.limits_pods else {}
    short = [name for name, rule in RULES.items() if free[name] < rule.least and reserved.get(name, 0) < rule.reserve]
    if CPU in short and _cpu_limits_fit(disk, stats):
        short.remove(CPU)
    since = {name: disk.starvation.since.get(name, now) for name in short}
    stalled = [Starvation(since, name, STALLED) for name in since if now - since[name] >= RULES[name].stalled_after]
    slow = [Starvation(since, name, SLOW) for name in since if now - since[name] >= RULES[name].slow_after]
    return next(iter(stalled + slow), Starvation(since))


def _cpu_limits_fit(disk: Disk, stats: NodeStats) -> bool:
    """Return whether the busy containers have CPU limits that together fit the node, and the others use little.

    The kubelet then keeps its share of the CPU, even if they use all the rest.
    """
    busy_limits = other_use = 0.0
    for container in disk.containers:
        used, limit = stats.containers[container.id].cpu_millis, container.config.cpu_limit
        if limit and used >= BUSY * limit:
            busy_limits += limit
        else:
            other_use += used
    return busy_limits <= disk.capacity[CPU] and other_use < BUSY * disk.capacity[CPU]


def delay(state: Starvation, now: float, *, is_stalled: bool) -> float:
    """Return the seconds until the kubelet tries some work again, or 0 if it can do the work now."""
    return PERIOD - now % PERIOD if is_stalled or (state.stage and now % PERIOD >= WORKING) else 0.0


def pleg_error(state: Starvation, now: float) -> str:
    """Return the error of a kubelet whose runtime has not listed its containers in time, or an empty string."""
    if (state.resource, state.stage) != (CPU, STALLED):
        return ""
    elapsed = go_duration(now - state.since[CPU] - RULES[CPU].slow_after)
    return f"PLEG is not healthy: pleg was last seen active {elapsed} ago; threshold is 3m0s"


def log_symptoms(disk: Disk, now: float) -> None:
    """Start or end the errors that the kubelet repeats in its log."""
    values = {"err": "housekeeping took too long", "expected": "1s", "actual": go_duration(PERIOD - WORKING)}
    line = klog("E", "kubelet.go:2860", "Housekeeping took longer than expected", **values)
    if error := pleg_error(disk.starvation, now):
        line = klog("E", "kubelet.go:2451", "Skipping pod synchronization", err=error)
    elif disk.starvation.stage == STALLED:
        line = klog("E", "controller.go:195", "Failed to update lease", err="context deadline exceeded")
    UnitJournal(disk, KUBELET).repeat(now, "starvation", [line] if disk.starvation.stage else [], PERIOD)


def consumers(disk: Disk, candidates: Iterable[Candidate]) -> tuple[Consumer, ...]:
    """Return the three workloads that use the most of the exhausted resource."""
    resource, found = disk.starvation.resource, dict[str, list[tuple[float, str, str, bool]]]()
    for each in candidates:
        has_limit = resource in resources_of(each.pod["spec"], "limits")
        for name, usage in each.containers.items():
            share = (usage.cpu_millis if resource == CPU else usage.memory_bytes) / disk.capacity[resource]
            found.setdefault(workload_of(each.pod), []).append((share, str(key_of(each.pod)), name, has_limit))
    totals = (Consumer(round(100 * sum(row[0] for row in rows)), name, *max(rows)[1:]) for name, rows in found.items())
    return tuple(sorted(totals, reverse=True)[:3])
