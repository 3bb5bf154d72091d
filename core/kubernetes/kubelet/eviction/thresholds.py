"""The kubelet's eviction signals and thresholds, and the allocatable resources that result from them.

Upstream: `pkg/kubelet/eviction/defaults_linux.go` and `helpers.go`. Ours adds the default `pid.available<10%`, and
nodefs and imagefs are always the same file system.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import NamedTuple

from core.kubernetes.kubelet.stats import MIB, Amount, NodeStats
from core.kubernetes.runtime.systemd.records import Settings
from core.lib.kube.quantities import count, parse, whole, write, write_size

MEMORY, STORAGE, INODES, PIDS = "memory", "ephemeral-storage", "inodes", "pids"
MONITORING_INTERVAL = 10.0  # seconds; the kubelet's monitoring interval
NODE_MEMORY, PODS_MEMORY, NODEFS = "memory.available", "allocatableMemory.available", "nodefs.available"
SIGNALS = {
    NODE_MEMORY: MEMORY,
    PODS_MEMORY: MEMORY,
    NODEFS: STORAGE,
    "nodefs.inodesFree": INODES,
    "imagefs.available": STORAGE,
    "imagefs.inodesFree": INODES,
    "pid.available": PIDS,
}
CONDITIONS = {MEMORY: "MemoryPressure", STORAGE: "DiskPressure", INODES: "DiskPressure", PIDS: "PIDPressure"}
DEFAULT_HARD = {
    NODE_MEMORY: "100Mi",
    NODEFS: "10%",
    "nodefs.inodesFree": "5%",
    "imagefs.available": "15%",
    "pid.available": "10%",
}


class Threshold(NamedTuple):
    """An eviction threshold: the quantity or percentage `least` must stay available. A soft one has a `grace` period."""

    signal: str
    least: str
    grace: float | None = None

    @property
    def resource(self) -> str:
        """The resource that the eviction signal measures, such as `memory`."""
        return SIGNALS[self.signal]

    @property
    def condition(self) -> str:
        """The Node condition that holds while the threshold is met."""
        return CONDITIONS[self.resource]


def thresholds_of(settings: Settings) -> list[Threshold]:
    """Return the hard eviction thresholds, then the soft ones. With reserved memory, the Pods' cgroup gets one too."""
    hard = _hard(settings)
    if NODE_MEMORY in hard and settings.limits_pods and settings.reserved.get(MEMORY):
        hard = {PODS_MEMORY: hard[NODE_MEMORY]} | hard
    soft, grace = settings.eviction_soft, settings.eviction_soft_grace
    return [
        *(Threshold(signal, hard[signal]) for signal in SIGNALS if signal in hard),
        *(Threshold(signal, soft[signal], grace[signal]) for signal in SIGNALS if signal in soft),
    ]


def _hard(settings: Settings) -> dict[str, str]:
    return DEFAULT_HARD if settings.eviction_hard is None else settings.eviction_hard


def amount_of(text: str, capacity: int) -> int:
    """Parse a threshold, such as `100Mi` or `10%` of `capacity`, into an absolute amount. Raises BadQuantity."""
    return int(parse(text[:-1]) * capacity / 100) if text.endswith("%") else whole(text)


def observe(signal: str, stats: NodeStats, settings: Settings) -> Amount:
    """Return the capacity and the usage behind an eviction signal, such as `memory.available`."""
    if signal == PODS_MEMORY:
        reserved = settings.reserved.get(MEMORY, 0) if settings.limits_pods else 0
        return Amount(stats.memory.capacity - reserved, sum(each.memory_bytes for each in stats.containers.values()))
    return {MEMORY: stats.memory, STORAGE: stats.disk, INODES: stats.inodes, PIDS: stats.processes}[SIGNALS[signal]]


def withheld(capacity: Mapping[str, str], settings: Settings) -> dict[str, int]:
    """Return the capacity that is not allocatable: reservations plus hard eviction thresholds, in millicores and bytes."""
    amounts = {name: settings.reserved.get(name, 0) for name in ("cpu", MEMORY, STORAGE)}
    for name, signal in ((MEMORY, NODE_MEMORY), (STORAGE, NODEFS)):
        amounts[name] += amount_of(_hard(settings).get(signal, "0"), whole(capacity[name]))
    return amounts


def allocatable(capacity: Mapping[str, str], settings: Settings) -> dict[str, str]:
    """Return a node's allocatable resources: its capacity minus reservations and hard eviction thresholds."""
    result = dict(capacity)
    for name, amount in withheld(capacity, settings).items():
        if amount:
            left = count(name, capacity[name]) - amount
            result[name] = write(Decimal(left) / 1000) if name == "cpu" else write_size(left)
    return result


class MetThreshold(NamedTuple):
    """An eviction threshold that is met: the `available` amount is below the minimum `least`."""

    threshold: Threshold
    least: int
    available: int

    @property
    def quantities(self) -> tuple[str, str]:
        """The threshold and the available amount, formatted as Kubernetes quantities."""
        if self.threshold.resource in (MEMORY, STORAGE):
            return write_size(self.least), write_size(self.available)
        return write(Decimal(self.least)), write(Decimal(self.available))


def thresholds_met(stats: NodeStats, settings: Settings) -> list[MetThreshold]:
    """Return the eviction thresholds that the node's usage meets."""
    observed = ((each, observe(each.signal, stats, settings)) for each in thresholds_of(settings))
    found = (MetThreshold(each, amount_of(each.least, amount.capacity), amount.available) for each, amount in observed)
    return [met for met in found if met.available < met.least]


def most_urgent(met: Iterable[MetThreshold]) -> MetThreshold:
    """Return the met threshold to act on first. Memory precedes all other resources."""
    return min(met, key=lambda each: each.threshold.resource != MEMORY)


TAKEN = {"memory": (NODE_MEMORY, 20 * MIB), "disk": (NODEFS, 20 * MIB), "pids": ("pid.available", 5)}
"""A resource that a fault can exhaust → its signal, and the margin by which the fault crosses the threshold."""


def excess_of(stats: NodeStats, name: str, settings: Settings) -> int:
    """Return how much more of the resource `name` an injected fault must use to put the node under pressure."""
    signal, lack = TAKEN[name]
    amount = observe(signal, stats, settings)
    limits = [each.least for each in thresholds_of(settings) if each.resource == SIGNALS[signal]]
    least = max(amount_of(each, amount.capacity) for each in limits or [DEFAULT_HARD[signal]])
    return max(0, amount.available - least + lack)
