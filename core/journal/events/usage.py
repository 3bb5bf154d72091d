"""The journal event that records the resource usage of a node and its Pods."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.events.base import JournalEvent, each


class PodUsage(NamedTuple):
    """The running containers of a Pod, added up. CPU is in millicores and memory in MiB. A limit of 0 means none.

    workload    as `Kind/namespace/name`
    throttled   the percentage of CFS periods in which a container reached its CPU limit; the highest of its containers

    The fields from `arrivals` on describe its busiest server, and are 0 without load:

    arrivals, capacity          the requests a second that it gets, and that it can serve
    wait, refused               the milliseconds in its queue, and the percentage of requests that find the queue full
    cpu_demand, cpu_available   what all arrivals would need, and what its limit and its neighbors leave it
    """

    pod: str
    workload: str
    cpu: int
    throttled: int
    memory: int
    cpu_request: int
    cpu_limit: int
    memory_request: int
    memory_limit: int
    arrivals: int = 0
    capacity: int = 0
    wait: int = 0
    refused: int = 0
    workers: int = 0
    cpu_demand: int = 0
    cpu_available: int = 0


@dataclass(frozen=True, slots=True)
class UsageSampled(JournalEvent):
    """The resource usage on a node has changed, and holds until the node's next entry. `cpu` (millicores) and `memory`
    (MiB) are those of the whole node. Each row of `pods` has a running Pod, its workload, its CPU, the percentage of
    throttled periods, its memory, and the request and the limit for CPU and for memory. For a server, it continues with
    the requests a second that it gets and can serve, the wait in its queue in milliseconds, the percentage refused, its
    workers, and the CPU that it needs and can get. Only panels and *Why?* read these entries."""

    kind = "usage"
    server_only = True
    node: str
    cpu: int = 0
    memory: int = 0
    pods: tuple[PodUsage, ...] = each(lambda row: PodUsage(*row))


class Consumer(NamedTuple):
    """A workload's share of a node's resource, with its container that uses the most."""

    percent: int
    workload: str
    pod: str
    container: str
    has_limit: bool


@dataclass(frozen=True, slots=True)
class NodeStarved(JournalEvent):
    """A node's `cpu` or `memory` has been exhausted `since` a time. Its kubelet's `stage` is `slow`, `stalled`, or empty
    after it has recovered. `consumers` are the workloads that use the most, with their percentage of the node."""

    kind = "starved"
    node: str
    resource: str
    stage: str
    since: float
    consumers: tuple[Consumer, ...] = each(lambda row: Consumer(*row))
