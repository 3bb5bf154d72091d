"""The journal event that records the resource usage of a node and its Pods."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.happening import Happening, each


class PodUsage(NamedTuple):
    """The running containers of a Pod, added up. CPU is in millicores and memory in MiB. A limit of 0 means none.

    workload    as `Kind/namespace/name`
    throttled   the percentage of CFS periods in which a container reached its CPU limit; the highest of its containers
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


@dataclass(frozen=True, slots=True)
class UsageSampled(Happening):
    """The resource usage on a node has changed, and holds until the node's next entry. `cpu` (millicores) and `memory`
    (MiB) are those of the whole node. Each row of `pods` has a running Pod, its workload, its CPU, the percentage of
    throttled periods, its memory, and the request and the limit for CPU and for memory. Only panels read these entries."""

    kind = "usage"
    untold = True
    node: str
    cpu: int = 0
    memory: int = 0
    pods: tuple[PodUsage, ...] = each(PodUsage._make)
