"""Decides which nodes are unneeded, and when they can be removed. Most reasons have upstream's names."""

from collections import Counter
from collections.abc import Iterator

from core.kubernetes.autoscaler.snapshot import PREFIX, Snapshot, on_node
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.pods import is_awaited
from core.lib.kube.selectors import matches

BUDGETS = "poddisruptionbudgets.policy"
REPLICATED = ("ReplicationController", "ReplicaSet", "StatefulSet", "Job")
Blocker = tuple[str, Obj]  # why a node stays, and the object that decides it


def utilization(snapshot: Snapshot, node: NodeInfo) -> float:
    """Return the requested share of a node's allocatable CPU or memory, whichever is larger."""
    pods = [each.demand.amounts for each in node.pods.values() if not snapshot.is_stuck(each.pod)]
    return max(sum(pod.get(name, 0) for pod in pods) / (node.allocatable.get(name) or 1) for name in ("cpu", "memory"))


def removal_time(snapshot: Snapshot, name: str) -> tuple[float, str]:
    """Return the earliest time at which an unneeded node is removed, and the flag that decides it."""
    starts = {f"scale-down-delay-after-{action}": time for action, time in snapshot.timers.last.items()}
    own = "scale-down-unneeded-time" if snapshot.readiness[name] == "ready" else "scale-down-unready-time"
    starts[own] = snapshot.timers.unneeded.get(name, snapshot.now)
    return max((time + snapshot.flags[flag], flag) for flag, time in starts.items())


class Plan:
    """Removes one node after another from a snapshot, so that two nodes never count on the same free space."""

    def __init__(self, snapshot: Snapshot) -> None:
        self.snapshot, self.evictions = snapshot, Counter[Key]()
        self.unneeded: list[str] = []
        timers, infos = snapshot.timers, snapshot.cache.nodes
        self.blockers = {name: ("NotStarted", snapshot.nodes[name]) for name in snapshot.pool_of if name not in infos}
        names = [name for name in snapshot.pool_of if name in infos and name not in timers.draining]
        names = [name for name in names if name not in snapshot.incomplete]  # such a node stays
        self.utilization = {name: utilization(snapshot, infos[name]) for name in names}
        for name in sorted(names, key=lambda each: (each not in timers.unneeded, len(infos[each].pods))):
            try:
                blocker = next(self._node_blockers(name), None) or self._try_removal(infos[name])
            except Exception as error:
                unreadable.report(error, snapshot.nodes[name])
                continue
            if blocker:
                self.blockers[name] = blocker
            else:
                self.unneeded.append(name)

    def _node_blockers(self, name: str) -> Iterator[Blocker]:
        snapshot, node, pool = self.snapshot, self.snapshot.nodes[name], self.snapshot.pool_of[name]
        leaving = {*self.unneeded, *snapshot.timers.draining}.intersection(pool.nodes)
        if not snapshot.flags["scale-down-enabled"]:
            yield "ScaleDownDisabled", node
        if annotations_of(node).get(f"{PREFIX}scale-down-disabled") == "true":
            yield "ScaleDownDisabledAnnotation", node
        if pool.spec["replicas"] - len(leaving) <= pool.spec["minSize"]:
            yield "NodeGroupMinSizeReached", pool.obj
        if len(pool.nodes) > pool.spec["replicas"]:
            yield "AboveTargetSize", pool.obj
        if self.utilization[name] > snapshot.flags["scale-down-utilization-threshold"]:
            yield "NotUnderutilized", node
        for pod in snapshot.pods_to_evict(name):
            if annotations_of(pod).get(f"{PREFIX}safe-to-evict") != "true":
                yield from self._pod_blockers(pod)

    def _pod_blockers(self, pod: Obj) -> Iterator[Blocker]:
        flags, owner, budgets = self.snapshot.flags, controller_of(pod), self._budgets(pod)
        if not owner or (flags["skip-nodes-with-custom-controller-pods"] and owner["kind"] not in REPLICATED):
            yield "NotReplicated", pod
        if flags["skip-nodes-with-system-pods"] and key_of(pod).namespace == "kube-system" and not budgets:
            if self.snapshot.is_older(pod, flags["blocking-system-pod-distruption-timeout"]):
                return
            yield "UnmovableKubeSystemPod", pod
        if annotations_of(pod).get(f"{PREFIX}safe-to-evict") == "false":
            yield "NotSafeToEvictAnnotation", pod
        safe = annotations_of(pod).get(f"{PREFIX}safe-to-evict-local-volumes", "").split(",")
        for volume in pod["spec"].get("volumes", ()):
            is_local = "hostPath" in volume or ("emptyDir" in volume and volume["emptyDir"].get("medium") != "Memory")
            if is_local and flags["skip-nodes-with-local-storage"] and volume["name"] not in safe:
                yield "LocalStorageRequested", pod
        for budget in budgets:
            if budget.get("status", {}).get("disruptionsAllowed", 0) <= self.evictions[key_of(budget)]:
                yield "NotEnoughPdb", budget

    def _budgets(self, pod: Obj) -> list[Obj]:
        budgets = (each for each in self.snapshot.every(BUDGETS) if key_of(each).namespace == key_of(pod).namespace)
        return [each for each in budgets if matches(each["spec"].get("selector"), labels_of(pod))]

    def _try_removal(self, node: NodeInfo) -> Blocker | None:
        """Move a node's Pods to other existing nodes. If one does not fit, put everything back."""
        snapshot, pods = self.snapshot, list(node.pods.values())
        moving = [each.pod for each in pods if is_awaited(each.pod) and not each.terminating]
        snapshot.remove_node(node)
        others = [each for each in snapshot.cache.order if each.name in snapshot.nodes]
        for pod in moving:
            if not snapshot.place(on_node(pod), others):
                snapshot.cache.set_node(snapshot.nodes[node.name])
                for each in pods:
                    snapshot.cache.add_pod(each, node.name)
                return "NoPlaceToMovePods", pod
        self.evictions.update(key_of(budget) for pod in moving for budget in self._budgets(pod))
        return None
