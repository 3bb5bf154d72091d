"""Tracks the desired Pods that are not ready, and whether etcd accepts writes."""

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from core.analysis.incidents.impact.cluster_state import ClusterState
from core.analysis.incidents.impact.records import DEPLOYMENTS, PODS, REPLICASETS, WORKLOADS, Records, Write
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting
from core.lib.kube.pods import is_ready, node_of

ETCD, ETCD_WRITES = "etcd", "etcd writes"
KINDS = {
    "ReplicaSet": REPLICASETS,
    "StatefulSet": "statefulsets.apps",
    "ReplicationController": "replicationcontrollers",
}


class Workload(NamedTuple):
    """A workload, which prints as `default/web`."""

    resource: str
    key: Key

    def __str__(self) -> str:
        return str(self.key)


class Shortfall(NamedTuple):
    """The workload `of` has `there` ready Pods of `wanted`. For etcd, the leader counts as one of one."""

    of: str
    there: int
    wanted: int


class ShortfallTracker:
    """Counts ready Pods. A Pod on a stopped node does not count, whatever its status reports."""

    def __init__(self, records: Records, state: ClusterState) -> None:
        self._state = state
        self._pods: dict[Key, Obj] = dict(records.objects.get(PODS, {}))
        self._workloads: dict[Workload, Obj] = {
            Workload(resource, key): obj
            for resource in WORKLOADS
            for key, obj in records.objects.get(resource, {}).items()
        }
        self._ready: Counter[Workload] = Counter()
        self.recount()

    def recount(self) -> None:
        """Count again after a node has stopped or started."""
        self._ready = Counter(owner for pod in self._pods.values() if (owner := self._owner_if_ready(pod)))

    def write(self, write: Write) -> None:
        """Apply a write."""
        if write.resource == PODS:
            old = self._pods.pop(write.key, None)
            if old is not None and (owner := self._owner_if_ready(old)):
                self._ready[owner] -= 1
            if write.obj is not None:
                self._pods[write.key] = write.obj
                if owner := self._owner_if_ready(write.obj):
                    self._ready[owner] += 1
        elif write.resource in WORKLOADS:
            workload = Workload(write.resource, write.key)
            if write.obj is None:
                self._workloads.pop(workload, None)
            else:
                self._workloads[workload] = write.obj

    @property
    def now(self) -> tuple[Shortfall, ...]:
        """The current shortfalls."""
        lacks = [] if self._state.can_write else [Shortfall(ETCD, 0, 1)]
        if not lacks and (self._state.is_held or self._state.is_full):
            lacks.append(Shortfall(ETCD_WRITES, 0, 1))
        for workload, obj in self._workloads.items():
            wanted = 0 if _has_deployment(workload, obj) else int(obj["spec"].get("replicas", 1))
            if self._ready[workload] < wanted:
                lacks.append(Shortfall(str(workload), self._ready[workload], wanted))
        return tuple(sorted(lacks))

    def _owner_if_ready(self, pod: Obj) -> Workload | None:
        """Return the Pod's workload if the Pod can serve."""
        if is_deleting(pod) or not is_ready(pod) or not self._state.has_node(node_of(pod)):
            return None
        return workload_of(pod, self._workloads)


def workload_of(pod: Obj, workloads: Mapping[Workload, Obj]) -> Workload | None:
    """Return the Pod's workload. For a Pod of a Deployment, that is the Deployment."""
    reference, namespace = controller_of(pod), pod["metadata"]["namespace"]
    if reference is None or reference["kind"] not in KINDS:
        return None
    found = Workload(KINDS[reference["kind"]], Key(namespace, reference["name"]))
    above = controller_of(workloads[found]) if found in workloads else None
    return found if above is None else Workload(DEPLOYMENTS, Key(namespace, above["name"]))


def _has_deployment(workload: Workload, obj: Obj) -> bool:
    """Return whether the workload is a ReplicaSet whose controller sets its replicas."""
    return workload.resource == REPLICASETS and controller_of(obj) is not None
