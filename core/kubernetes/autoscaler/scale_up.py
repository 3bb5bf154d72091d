"""Decides which Pods need a new node, and how many nodes each pool would need for them."""

from contextlib import suppress

from core.kubernetes.autoscaler.snapshot import PREFIX, Pool, Snapshot, on_node
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube import unreadable
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.objects import Obj, annotations_of, condition, is_deleting
from core.lib.kube.pods import is_awaited, node_of
from core.lib.kube.quantities import counts

UNREADY, BACKOFF, AT_MAX = "not ready for scale-up", "in backoff after failed scale-up", "max node group size reached"


def needs_node(snapshot: Snapshot, pod: Obj) -> bool:
    """Return whether the scheduler has found no node for a Pod, not even by preemption. DaemonSets do not count."""
    is_rejected = (condition(pod, "PodScheduled") or {}).get("reason") == "Unschedulable"
    return is_rejected and is_awaited(pod) and pod["status"].get("nominatedNodeName") not in snapshot.nodes


def place_waiting_pods(snapshot: Snapshot) -> tuple[list[PodInfo], dict[str, Pool]]:
    """Put waiting Pods on existing and upcoming nodes. Return the rest, and by Pod the pool of its upcoming node."""
    draining = snapshot.timers.draining
    waiting = unreadable.select(lambda pod: node_of(pod) in draining or needs_node(snapshot, pod), snapshot.pods)
    pods = list(unreadable.read_each(on_node, (pod for pod in waiting if is_awaited(pod) and not is_deleting(pod))))
    existing = sorted(snapshot.cache.order, key=lambda node: node.name in snapshot.timers.unneeded)
    upcoming = {snapshot.add_node(pool): pool for pool in snapshot.pools for _ in range(pool.upcoming)}
    left, expected = [], {}
    for pod in sorted(pods, key=lambda each: (-each.priority, each.key)):
        snapshot.cache.remove_pod(pod.uid)
        if (node := snapshot.place(pod, [*existing, *upcoming])) is None:
            left.append(pod)
        elif node in upcoming:
            expected[pod.key] = upcoming[node]
    return left, expected


def is_delayed(snapshot: Snapshot, pod: Obj) -> bool:
    """Return whether a Pod is too new for a scale-up. Its annotation can only lengthen the delay."""
    delay = snapshot.flags["new-pod-scale-up-delay"]
    with suppress(ValueError):
        delay = max(delay, parse_duration(annotations_of(pod).get(f"{PREFIX}pod-scale-up-delay", "0")))
    return not snapshot.is_older(pod, delay)


def skip_reason(snapshot: Snapshot, pool: Pool) -> str:
    """Return why a pool cannot grow now, or an empty string."""
    if not snapshot.is_healthy(pool):
        return UNREADY
    if pool.is_backed_off:
        return BACKOFF
    return AT_MAX if pool.spec["replicas"] >= pool.spec["maxSize"] else ""


def rejections(snapshot: Snapshot, pool: Pool, pods: list[PodInfo]) -> dict[PodInfo, tuple[str, ...]]:
    """Return the reasons for which a pool cannot help each Pod. They are empty if it can."""
    if reason := skip_reason(snapshot, pool):
        return dict.fromkeys(pods, (reason,))
    node = snapshot.add_node(pool)
    statuses = {pod: snapshot.rejection(pod, node) for pod in pods}
    snapshot.remove_node(node)
    return {pod: status.reasons if status else () for pod, status in statuses.items()}


def estimate(snapshot: Snapshot, pool: Pool, pods: list[PodInfo]) -> tuple[float, int, list[PodInfo]]:
    """Pack Pods onto new nodes, largest first, up to the pool's maximum size. Each Pod must fit an empty node.

    Return the waste (the unrequested share of CPU plus that of memory), the number of nodes, and the Pods on them.
    """
    nodes, placed = [snapshot.add_node(pool)], []
    size = counts((nodes[0].node or {})["status"]["capacity"])
    shares = {pod: sum(pod.demand.amounts.get(name, 0) / size[name] for name in ("cpu", "memory")) for pod in pods}
    used = set[str]()
    for pod in sorted(pods, key=lambda each: -shares[each]):
        node = snapshot.place(pod, nodes)
        if node is None and len(used) == len(nodes) < pool.spec["maxSize"] - pool.spec["replicas"]:
            nodes.append(snapshot.add_node(pool))
            node = snapshot.place(pod, nodes[-1:])
        if node is not None:
            used.add(node.name)
            placed.append(pod)
    for node in nodes:
        snapshot.remove_node(node)
    return 2 - sum(shares[pod] for pod in placed) / len(used), len(used), placed


def back_off(snapshot: Snapshot, pool: Pool, code: str, message: str) -> None:
    """Record a failed scale-up. Each failure doubles the time for which the pool is skipped."""
    flags, last, now = snapshot.flags, pool.backoff, snapshot.now
    seconds = flags["initial-node-group-backoff-duration"]
    if last and now < last["at"] + flags["node-group-backoff-reset-timeout"]:
        seconds = min(2 * (last["until"] - last["at"]), flags["max-node-group-backoff-duration"])
    pool.backoff = {"at": now, "until": now + seconds, "errorCode": code, "errorMessage": message}
    snapshot.timers.backoffs[pool.name], pool.is_backed_off = pool.backoff, True
