"""The scheduler's cache of nodes, and of the Pods that are assigned to them.

The scheduler *assumes* a Pod on its selected node before it writes the Binding, so that the next cycle counts it. The
watch event of the binding confirms the Pod, and a failed binding removes it.

Upstream: `pkg/scheduler/backend/cache`. Ours needs no snapshot, because nothing else runs during a cycle. It also holds
the nominated Pods.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import zip_longest

from core.kubernetes.scheduler.memo import NodeMemo
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.pod_counts import PodCounts
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj


@dataclass(slots=True)
class PodState:
    """A cached Pod and its node. `is_assumed` is true until the informer reports the binding."""

    info: PodInfo
    node: str
    is_assumed: bool


class Cache:
    """The nodes, and the assigned, assumed and nominated Pods, from which the scheduler makes its decisions."""

    def __init__(self) -> None:
        self.nodes: dict[str, NodeInfo] = {}
        self.pods: dict[str, PodState] = {}  # by uid
        self.tallies = PodCounts(self._assigned_pods)
        self.memo = NodeMemo()
        self.image_nodes: dict[str, int] = {}  # image name → nodes that have it
        self.nominated: dict[str, dict[str, PodInfo]] = {}  # node → its nominated Pods, by key
        self.hidden: Collection[str] = ()  # the nodes that `order` leaves out
        self._order: list[NodeInfo] | None = None

    @property
    def order(self) -> Sequence[NodeInfo]:
        """All nodes, interleaved by zone, so that a cycle that evaluates only some nodes still covers every zone."""
        if self._order is None:
            zones: dict[str, list[NodeInfo]] = {}
            for info in self.nodes.values():
                if info.node is not None and info.name not in self.hidden:
                    zones.setdefault(info.zone, []).append(info)
            rounds = zip_longest(*zones.values())
            self._order = [info for one_of_each in rounds for info in one_of_each if info is not None]
        return self._order

    # Nodes.

    def set_node(self, node: Obj) -> NodeInfo:
        """Add or update a Node, and return its `NodeInfo`, which may already contain Pods."""
        name = node["metadata"]["name"]
        info = self.nodes.get(name)
        if info is None:
            info = self.nodes[name] = NodeInfo(name)
        is_new, zone = info.node is None, info.zone
        self._count_images(info, -1)
        info.set_node(node)
        self.memo.invalidate(info)
        self._count_images(info, 1)
        if is_new or zone != info.zone:
            self._order = None
        return info

    def remove_node(self, name: str) -> None:
        """Remove a deleted Node. Its `NodeInfo` remains until its Pods are deleted too."""
        info = self.nodes[name]
        self.memo.invalidate(info)
        self._count_images(info, -1)
        self._order = None
        if info.pods:
            info.node, info.images = None, {}  # its pods go when they are deleted
        else:
            del self.nodes[name]

    @contextmanager
    def hiding(self, names: Collection[str]) -> Iterator[None]:
        """Temporarily leave nodes out of `order`, so that no plugin sees them."""
        self.hidden, self._order = names, None
        try:
            yield
        finally:
            self.hidden, self._order = (), None

    # Pods.

    def assume_pod(self, info: PodInfo, node: str) -> None:
        """Count a Pod on its selected node before the Binding is written."""
        self.pods[info.uid] = PodState(info, node, is_assumed=True)
        self._add_to_node(info, node)

    def forget_pod(self, uid: str) -> None:
        """Remove an assumed Pod whose binding failed. A Pod that the informer has confirmed stays."""
        placed = self.pods.get(uid)
        if placed is not None and placed.is_assumed:
            self.remove_pod(uid)

    def confirm(self, pod: Obj) -> bool:
        """Mark a cached Pod as bound. Return False if the cache does not have it on its `spec.nodeName`."""
        placed = self.pods.get(pod["metadata"]["uid"])
        if placed is None or placed.node != pod["spec"]["nodeName"]:
            return False
        placed.is_assumed = False
        placed.info.pod = pod
        return True

    def add_pod(self, info: PodInfo, node: str) -> None:
        """Add a bound Pod to its node, and replace any earlier entry with the same UID."""
        if info.uid in self.pods:
            self.remove_pod(info.uid)
        self.pods[info.uid] = PodState(info, node, is_assumed=False)
        self._add_to_node(info, node)

    def remove_pod(self, uid: str) -> PodState | None:
        """Remove a Pod from the cache, and return its entry, or None if it had none."""
        placed = self.pods.pop(uid, None)
        if placed is not None:
            self._remove_from_node(placed.info, placed.node)
            node = self.nodes[placed.node]
            if node.node is None and not node.pods:
                del self.nodes[placed.node]
        return placed

    @contextmanager
    def without(self, victims: Sequence[PodInfo], node: str) -> Iterator[None]:
        """Temporarily remove `victims` from a node, for a dry run of preemption."""
        for victim in victims:
            self._remove_from_node(victim, node)
        try:
            yield
        finally:
            for victim in victims:
                self._add_to_node(victim, node)

    @contextmanager
    def only_counting(self, pod: PodInfo, node: str) -> Iterator[None]:
        """Temporarily hide a Pod from the plugins, but keep it in its node's totals."""
        with self.without([pod], node):
            self.nodes[node].count(pod, 1)
            try:
                yield
            finally:
                self.nodes[node].count(pod, -1)

    @contextmanager
    def including(self, pods: Sequence[PodInfo], node: str) -> Iterator[None]:
        """Temporarily add nominated Pods to a node, so that the filters count them."""
        for pod in pods:
            self._add_to_node(pod, node)
        try:
            yield
        finally:
            for pod in pods:
                self._remove_from_node(pod, node)

    # Nominations.

    def nominate(self, info: PodInfo, node: str) -> None:
        """Record `node` as the Pod's nominated node, and replace any earlier nomination."""
        self.clear_nomination(info.key)
        self.nominated.setdefault(node, {})[info.key] = info

    def nominated_ahead_of(self, pod: PodInfo, node: NodeInfo) -> list[PodInfo]:
        """Return the other Pods that are nominated for `node` and have at least the priority of `pod`."""
        return [
            each
            for each in self.nominated.get(node.name, {}).values()
            if each.priority >= pod.priority and each.uid != pod.uid and each.uid not in node.pods
        ]

    def clear_nomination(self, key: str) -> None:
        """Remove the node nomination of the Pod with this key, if it has one."""
        for node, pods in list(self.nominated.items()):
            if pods.pop(key, None) is not None and not pods:
                del self.nominated[node]

    def _assigned_pods(self) -> Iterator[tuple[PodInfo, str]]:
        # Through the nodes and not through `pods`: within `without` and `including` the two differ.
        return ((pod, node.name) for node in self.nodes.values() for pod in node.pods.values())

    def _add_to_node(self, info: PodInfo, node: str) -> None:
        target = self.nodes.get(node)
        if target is None:
            target = self.nodes[node] = NodeInfo(node)
        target.add(info)
        self.memo.invalidate(target)
        self.tallies.change(info, node, 1)

    def _remove_from_node(self, info: PodInfo, node: str) -> None:
        self.nodes[node].remove(info)
        self.memo.invalidate(self.nodes[node])
        self.tallies.change(info, node, -1)

    def _count_images(self, info: NodeInfo, by: int) -> None:
        for name in info.images:
            count = self.image_nodes.get(name, 0) + by
            if count:
                self.image_nodes[name] = count
            else:
                del self.image_nodes[name]
