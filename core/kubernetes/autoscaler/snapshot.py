"""The cluster as one scan sees it, in which the autoscaler tries out changes with the scheduler's filters."""

from collections.abc import Callable, Iterable
from math import floor, inf

from core.kubernetes.autoscaler.daemon_pods import DaemonPods
from core.kubernetes.autoscaler.flags import NAME, NAMESPACE, parse_flags
from core.kubernetes.autoscaler.timers import STATUS, Timers, stored_timers
from core.kubernetes.scheduler.diagnosis import Diagnosis
from core.kubernetes.scheduler.framework import CycleState
from core.kubernetes.scheduler.isolation import isolated
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo, pod_info
from core.lib.kube import taints, unreadable
from core.lib.kube.node_pools import NODE_POOLS, PENDING, machines_in, template_node
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, is_deleting, is_true, key_of
from core.lib.kube.pods import grace_period, is_awaited, node_of
from core.lib.kube.times import parse_date_time, parse_timestamp

PREFIX = "cluster-autoscaler.kubernetes.io/"
UNREADY_TAINTS = (taints.NOT_READY, taints.DISK_PRESSURE, taints.NETWORK_UNAVAILABLE, taints.UNINITIALIZED)
Getter = Callable[..., Obj | None]


class Pool:
    """A node pool, and the state of its machines."""

    def __init__(self, snapshot: Snapshot, obj: Obj) -> None:
        self.obj, self.name, self.spec = obj, key_of(obj).name, obj["spec"]
        self.deleted, timeout = self.spec.get("deleteMachines", ()), snapshot.flags["max-node-provision-time"]
        machines = [each for each in machines_in(obj) if each["name"] not in self.deleted]
        self.nodes = [each["name"] for each in machines if each["name"] in snapshot.nodes]
        self.not_started = [name for name in self.nodes if snapshot.readiness[name] == "notStarted"]
        self.unregistered = [each for each in machines if each["name"] not in snapshot.nodes]
        self.refused = [each for each in self.unregistered if each["phase"] == PENDING and each.get("reason")]
        created = [each for each in self.unregistered if each not in self.refused]
        since = {each["name"]: parse_date_time(each.get("nodeDeletedAt") or each["createdAt"]) for each in created}
        self.overdue = [each for each in created if snapshot.has_passed(since[each["name"]] + timeout)]
        self.failed = self.refused + self.overdue
        self.upcoming = max(0, self.spec["replicas"] - len(self.nodes) + len(self.not_started) - len(self.failed))
        self.backoff = snapshot.timers.backoffs.get(self.name, {})
        self.is_backed_off = not snapshot.has_passed(self.backoff.get("until", 0))


class Snapshot(Diagnosis):
    """Leaves out expendable Pods. `wake_at` is the next time at which a decision can change by itself."""

    def __init__(self, get: Getter, every: Callable[[str], list[Obj]], now: float, timers: Timers | None = None):
        self.every, self.now, self.wake_at = every, floor(now), inf
        self.timers = timers or stored_timers(get("configmaps", NAMESPACE, STATUS))
        self.flags, self.errors = parse_flags((get("configmaps", NAMESPACE, NAME) or {}).get("data") or {})
        expendable = {key_of(pod) for pod in unreadable.select(self.is_expendable, every("pods"))}
        self.pods = [pod for pod in every("pods") if key_of(pod) not in expendable]  # an unreadable Pod keeps its node
        super().__init__(get, every, self.pods)
        self.nodes = {key_of(node).name: node for node in every("nodes")}
        for name in self.nodes:
            for pod in self.cache.nominated.get(name, {}).values():
                self.cache.add_pod(pod, name)
        self.daemon_pods = DaemonPods(every("daemonsets.apps"), self.pods, self.timers.daemon_requests)
        states = unreadable.read_each(self._readiness, self.nodes.values(), instead=lambda node: "unknown")
        self.readiness = dict(zip(self.nodes, states, strict=True))
        pools = [obj for obj in sorted(every(NODE_POOLS), key=key_of) if not is_deleting(obj)]
        self.pools = list(unreadable.read_each(lambda obj: Pool(self, obj), pools))
        self.pool_of = {name: pool for pool in self.pools for name in pool.nodes}
        for name in (name for pool in self.pools for name in pool.not_started):
            self.remove_node(self.cache.nodes[name])  # it counts as upcoming instead

    def has_passed(self, time: float) -> bool:
        """Return whether a time has come. If not, ask for a scan at that time."""
        if time > self.now:
            self.wake_at = min(self.wake_at, time)
        return time <= self.now

    def is_older(self, obj: Obj, seconds: float) -> bool:
        """Return whether an object has reached this age."""
        return self.has_passed(parse_timestamp(obj["metadata"]["creationTimestamp"]) + seconds)

    def is_expendable(self, pod: Obj) -> bool:
        """Return whether a Pod's priority is too low to add or keep a node."""
        return bool(pod["spec"].get("priority", 0) < self.flags["expendable-pods-priority-cutoff"])

    def is_healthy(self, pool: Pool | None = None) -> bool:
        """Return whether few enough nodes are unready. In a pool, only a scale-up excuses starting nodes."""
        nodes = pool.nodes if pool else self.nodes
        states = ("unready", "notStarted") if pool and pool.name not in self.timers.requested else ("unready",)
        limit = max(self.flags["ok-total-unready-count"], self.flags["max-total-unready-percentage"] * len(nodes) / 100)
        return sum(self.readiness[name] in states for name in nodes) <= limit

    def pods_to_evict(self, node: str) -> list[Obj]:
        """Return the Pods that must leave a node before it is deleted, except those that are stuck terminating."""
        return [pod for pod in self.pods if node_of(pod) == node and is_awaited(pod) and not self.is_stuck(pod)]

    def is_stuck(self, pod: Obj) -> bool:
        """Return whether a Pod has been terminating for so long that it no longer keeps its node."""
        extra = grace_period(pod["spec"]) + 30
        return is_deleting(pod) and self.has_passed(parse_timestamp(pod["metadata"]["deletionTimestamp"]) + extra)

    def add_node(self, pool: Pool) -> NodeInfo:
        """Add a node from the pool's template, with its DaemonSet Pods."""
        name = f"template-node-for-{pool.name}-{len(self.cache.nodes)}"
        node = template_node(pool.obj, name)
        info = self.cache.set_node(node)
        for owner in self.every("daemonsets.apps"):
            try:
                spec = owner["spec"]["template"]["spec"]
                is_tolerated = not taints.first_untolerated(info.hard_taints, spec.get("tolerations", ()))
                if is_tolerated and is_wanted_node(spec, node):
                    self.cache.add_pod(pod_info(self.daemon_pods.pod_for(owner, name)), name)
            except Exception as error:
                unreadable.report(error, owner)
        return info

    def remove_node(self, node: NodeInfo) -> None:
        """Remove a node and its Pods."""
        for uid in list(node.pods):
            self.cache.remove_pod(uid)
        self.cache.remove_node(node.name)

    def place(self, pod: PodInfo, nodes: Iterable[NodeInfo]) -> NodeInfo | None:
        """Put a Pod on the first node that passes all filters, and return that node."""
        candidates = list(nodes)
        try:
            node = isolated(self.handle, pod, lambda: self._first_fit(pod, candidates))
        except Exception as error:
            unreadable.report(error, pod.pod)
            return None
        if node is not None:
            self.cache.add_pod(pod, node.name)
        return node

    def _first_fit(self, pod: PodInfo, nodes: Iterable[NodeInfo]) -> NodeInfo | None:
        state = CycleState()
        rejection = self.profile.pre_filter(state, pod)
        filters = self.profile.filters_for(state)
        for node in () if rejection else nodes:
            if node.name not in self.cache.hidden and not any(each.filter(state, pod, node) for each in filters):
                return node
        return None

    def _readiness(self, node: Obj) -> str:
        if is_true(node, "Ready") and not any(taints.is_tainted(node, key) for key in UNREADY_TAINTS):
            return "ready"
        return "unready" if self.is_older(node, self.flags["max-node-startup-time"]) else "notStarted"


def on_node(pod: Obj, node: str = "") -> PodInfo:
    """Return a copy of a Pod that is assigned to `node`, by default to none."""
    return pod_info(pod | {"spec": pod["spec"] | {"nodeName": node}})
