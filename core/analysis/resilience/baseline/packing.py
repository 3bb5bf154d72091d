"""Plans the worst placement: the replicas of each workload on as few nodes, and then zones, as the filters allow.

A stated preference for spreading is kept. Most well-made charts state no more than that, and the scheduler honors it
on a cluster with spare nodes. The search is greedy, and takes one workload at a time.
"""

from collections import Counter
from collections.abc import Sequence

from core.kubernetes.scheduler.affinity import label_selector
from core.kubernetes.scheduler.framework import CycleState
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.wellknown import ZONE


def pack(scheduler: Scheduler, pods: Sequence[PodInfo]) -> tuple[list[str], list[str]]:
    """Move one workload's Pods in the scheduler's cache. Return their nodes, and the targets that now hit harder."""
    cache = scheduler.cache
    before = [cache.nodes[cache.pods[pod.uid].node] for pod in pods]
    for pod in pods:
        cache.remove_pod(pod.uid)
    nodes = sorted(cache.order, key=lambda node: node.name)
    attempts = (_fill(scheduler, pods, nodes[first:] + nodes[:first]) for first in range(len(nodes)))
    worse = (each for each in attempts if len(each) == len(pods) and _targets(before, each))
    after = min(worse, key=_spread, default=before)
    for pod, node in zip(pods, after, strict=True):
        cache.add_pod(pod, node.name)
    return [node.name for node in after], _targets(before, after)


def preferred_topologies(pod: PodInfo) -> set[str]:
    """Return the topology keys over which a Pod prefers to be spread from the other replicas."""
    terms = pod.affinity.preferred if pod.affinity else ()
    keys = {term.topology_key for term in terms if term.weight < 0 and term.selector.matches(pod.labels)}
    for constraint in pod.spec.get("topologySpreadConstraints") or ():
        selector = label_selector(constraint.get("labelSelector"))
        if constraint["whenUnsatisfiable"] == "ScheduleAnyway" and selector.matches(pod.labels):
            keys.add(constraint["topologyKey"])
    return keys


def _fill(scheduler: Scheduler, pods: Sequence[PodInfo], nodes: Sequence[NodeInfo]) -> list[NodeInfo]:
    """Return a node for each Pod that fits, and leave the cache unchanged. The earlier node wins a tie."""
    chosen: list[NodeInfo] = []
    preferred = preferred_topologies(pods[0])

    def replicas_near(node: NodeInfo, key: str) -> int:
        return sum(each.labels.get(key) == node.labels.get(key) for each in chosen)

    def rank(node: NodeInfo) -> tuple[int, int, int]:
        violations = sum(replicas_near(node, key) for key in preferred)
        return violations, -sum(each is node for each in chosen), -replicas_near(node, ZONE)

    for pod in pods:
        for node in sorted(nodes, key=rank):
            if scheduler.profile.refilter(CycleState(), pod, node) is None:
                scheduler.cache.add_pod(pod, node.name)
                chosen.append(node)
                break
    for pod in pods:
        scheduler.cache.remove_pod(pod.uid)
    return chosen


def _counts(nodes: Sequence[NodeInfo]) -> tuple[Counter[str], Counter[str]]:
    """Count the replicas by node and by zone."""
    ordered = sorted(nodes, key=lambda node: node.name)
    return Counter(node.name for node in ordered), Counter(node.labels.get(ZONE, "") for node in ordered)


def _spread(nodes: Sequence[NodeInfo]) -> tuple[int, ...]:
    by_node, by_zone = _counts(nodes)
    return len(by_node), len(by_zone), -max(by_node.values()), -max(by_zone.values())


def _targets(before: Sequence[NodeInfo], after: Sequence[NodeInfo]) -> list[str]:
    """Return the fullest node and zone, if they have more replicas than any had. A zone must also exceed the node."""
    node_before, zone_before = (max(counts.values()) for counts in _counts(before))
    (node, on_node), (zone, in_zone) = (counts.most_common(1)[0] for counts in _counts(after))
    targets = [f"node/{node}"] if on_node > node_before else []
    if zone and in_zone > max(zone_before, on_node):
        targets.append(f"zone/{zone}")
    return targets
