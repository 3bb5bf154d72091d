"""NodeResourcesFit and NodeResourcesBalancedAllocation: filter and score nodes by resource requests.

The filter compares requests, not actual usage, with the allocatable resources. *LeastAllocated* prefers the emptiest
node. It counts a container without requests as 100m and 200Mi, so that such Pods spread too. *BalancedAllocation*
prefers nodes on which similar fractions of CPU and memory are requested.

Upstream: `pkg/scheduler/framework/plugins/noderesources`. Ours has no MostAllocated or RequestedToCapacityRatio
strategy.
"""

from collections.abc import Callable, Iterator, Sequence
from decimal import Decimal
from functools import lru_cache

from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, THIS_POD, Action, ClusterEvent, Interest
from core.kubernetes.scheduler.framework import SCORE_MAX, SKIP, Code, CycleState, Filter, PreScore, Rule, Score, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.resources import CPU, MEMORY, PODS
from core.lib.kube.checks import Check, Field, Path
from core.lib.kube.pods import container_paths, node_of
from core.lib.kube.quantities import counts, parse, write, write_size

TOO_MANY_PODS = "Too many pods"
INSUFFICIENT = "Insufficient {resource}"


def insufficient_resources(pod: PodInfo, node: NodeInfo) -> tuple[list[str], bool]:
    """Return the reasons why the Pod's requests do not fit, and whether they would exceed even the empty node."""
    reasons, unresolvable = [], False
    if len(node.pods) + 1 > node.pods_max:
        reasons.append(TOO_MANY_PODS)
    allocatable, requested = node.allocatable, node.requested
    for resource, request in pod.demand.amounts.items():
        capacity = allocatable.get(resource, 0)
        if request > capacity - requested.get(resource, 0):
            reasons.append(INSUFFICIENT.format(resource=resource))
            unresolvable = unresolvable or request > capacity
    return reasons, unresolvable


def request_checks(pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
    """Compare each request with what is free. For a Pod on the node, the check finds the allocatable amount."""
    reasons, _ = insufficient_resources(pod, node)
    if TOO_MANY_PODS in reasons:
        limit = Field("nodes", "", node.name, ("status", "allocatable", PODS), "0")
        yield Check(Rule.REQUEST, ("spec",), "1", (limit,), key=PODS)
    for name, amount in pod.demand.amounts.items():
        free = node.allocatable.get(name, 0) - (0 if node_of(pod.pod) else node.requested.get(name, 0))
        found = Field("nodes", "", node.name, ("status", "allocatable", name), _quantity(name, max(free, 0)))
        path = next(iter(request_paths(pod, name)), ("spec",))
        is_met = INSUFFICIENT.format(resource=name) not in reasons
        yield Check(Rule.REQUEST, path, _quantity(name, amount), (found,), is_met, name)


def request_paths(pod: PodInfo, resource: str) -> list[Path]:
    """Return the fields in which a Pod requests a resource, starting with the largest request."""
    places = (*container_paths(pod.spec), (("spec",), pod.spec))
    requests = {path: ((each.get("resources") or {}).get("requests") or {}).get(resource) for path, each in places}
    paths = sorted(filter(requests.get, requests), key=lambda path: -parse(requests[path] or "0"))
    return [(*path, "resources", "requests", resource) for path in paths]


@lru_cache(maxsize=1024)
def _quantity(resource: str, amount: int) -> str:
    return write(Decimal(amount) / 1000) if resource == "cpu" else write_size(amount)


def _could_fit(pod: PodInfo, event: ClusterEvent) -> bool:
    allocatable = counts(((event.new or {}).get("status") or {}).get("allocatable"))
    return all(request <= allocatable.get(resource, 0) for resource, request in pod.demand.amounts.items())


class NodeResourcesFit(Filter, Score):
    """The plugin that rejects nodes without enough unrequested resources, and prefers the least allocated ones."""

    name = "NodeResourcesFit"
    interests = (
        Interest(NODE, Action.ADD | Action.ALLOCATABLE, _could_fit),
        Interest(ASSIGNED_POD, Action.DELETE | Action.SCALE_DOWN),
        Interest(THIS_POD, Action.SCALE_DOWN),
    )

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node that cannot meet the Pod's requests, with a reason such as `Insufficient cpu` for each."""
        reasons, unresolvable = insufficient_resources(pod, node)
        if not reasons:
            return None
        return Status(Code.UNRESOLVABLE if unresolvable else Code.UNSCHEDULABLE, tuple(reasons), self.name)

    def filter_for(self, state: CycleState, pod: PodInfo) -> Callable[[NodeInfo], Status | None]:
        """Return the filter with its results cached by node, and shared among Pods with the same requests."""
        return self.handle.cache.memo.memoize((self.name, *pod.demand.amounts.items()), super().filter_for(state, pod))

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Compare the Pod's requests with the node."""
        return request_checks(pod, node)

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node with the LeastAllocated strategy, with equal weights for CPU and memory."""
        return _scores(self.handle, least_allocated, nodes, pod.demand.scored_cpu, pod.demand.scored_memory)


def _scores(
    handle: Handle, score: Callable[[NodeInfo, int, int], int], nodes: Sequence[NodeInfo], cpu: int, memory: int
) -> list[int]:
    score_of = handle.cache.memo.memoize((score, cpu, memory), lambda node: score(node, cpu, memory))
    return list(map(score_of, nodes))


def least_allocated(node: NodeInfo, cpu: int, memory: int) -> int:
    """Return the mean percentage of the node's CPU and memory that stays unrequested after adding these requests."""
    total = kinds = 0
    for capacity, taken in (
        (node.allocatable.get(CPU, 0), node.scored_cpu + cpu),
        (node.allocatable.get(MEMORY, 0), node.scored_memory + memory),
    ):
        if capacity:
            kinds += 1
            total += max(capacity - taken, 0) * SCORE_MAX // capacity
    return total // kinds if kinds else 0


class NodeResourcesBalancedAllocation(PreScore, Score):
    """The Score plugin that prefers nodes on which similar fractions of CPU and memory are requested."""

    name = "NodeResourcesBalancedAllocation"

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip scoring if the Pod requests no resources."""
        # A pod that asks for nothing leaves every node as balanced as it was.
        return None if pod.demand.amounts else SKIP

    def score(self, state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo]) -> list[int]:
        """Score each node by how balanced its CPU and memory requests would be with the Pod."""
        requests = pod.demand.amounts
        return _scores(self.handle, balanced, nodes, requests.get(CPU, 0), requests.get(MEMORY, 0))


def balanced(node: NodeInfo, cpu: int, memory: int) -> int:
    """Return 100 minus half the gap between the node's requested CPU and memory percentages, with these requests added."""
    cpu_max, memory_max = node.allocatable.get(CPU, 0), node.allocatable.get(MEMORY, 0)
    if not cpu_max or not memory_max:
        return SCORE_MAX  # one kind of resource cannot be out of balance
    by_cpu = min((node.requested[CPU] + cpu) / cpu_max, 1.0)
    by_memory = min((node.requested[MEMORY] + memory) / memory_max, 1.0)
    # The standard deviation of two numbers is half their distance.
    return int((1 - abs(by_cpu - by_memory) / 2) * SCORE_MAX)
