"""VolumeRestrictions: allows only one Pod in the cluster to use a ReadWriteOncePod claim.

Upstream: `pkg/scheduler/framework/plugins/volumerestrictions`. Ours omits the conflict rules for inline disks of
in-tree drivers, which are not simulated.
"""

from collections.abc import Iterator

from core.kubernetes.scheduler.events import ASSIGNED_POD, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Rule, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check, Field
from core.lib.kube.storage import CLAIMS, ONE_POD_ONLY

IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)


class VolumeRestrictions(PreFilter, Filter):
    """The Filter plugin that enforces ReadWriteOncePod. Preemption can resolve its rejections."""

    name = "VolumeRestrictions"
    interests = (Interest(ASSIGNED_POD, Action.DELETE), Interest(VOLUME, Action.ADD))
    REJECTED = Status(Code.UNSCHEDULABLE, (IN_USE,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Record whether another Pod uses one of this Pod's ReadWriteOncePod claims. Skip the filter if it has none."""
        exclusive = {key for key in pod.claims if self._is_exclusive(pod.namespace, key.partition("/")[2])}
        if not exclusive:
            return SKIP
        nodes = self.handle.cache.nodes.values()
        state.data[self.name] = any(exclusive & node.claims.keys() for node in nodes)
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject every node if another Pod uses one of this Pod's ReadWriteOncePod claims."""
        return self.REJECTED if state.data[self.name] else None

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Yield each ReadWriteOncePod claim that is in use, with the Pod that uses it."""
        for key in (each for each in pod.claims if self._is_exclusive(*each.split("/", 1))):
            users = (each.info.pod for each in self.handle.cache.pods.values() if key in each.info.claims)
            found = tuple(Field.of("pods", each, ("spec", "volumes")) for each in users)
            yield Check(Rule.EXCLUSIVE_CLAIM, ("spec", "volumes"), key.partition("/")[2], found, not found)

    def _is_exclusive(self, namespace: str, name: str) -> bool:
        claim = self.handle.lookup(CLAIMS, namespace, name)
        return claim is not None and ONE_POD_ONLY in claim["spec"]["accessModes"]
