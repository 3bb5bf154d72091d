"""VolumeBinding: a pod's persistent volumes must be reachable from its node, and may have to wait for the choice of it.

A claim that is bound has a volume, and the volume may name the nodes it can be reached from. A claim that is not bound is
either one whose volume comes by itself (`Immediate`): the pod waits until it has; or one that waits for its first
consumer (`WaitForFirstConsumer`): then the scheduler decides. On each node a free volume must do, or the class's
provisioner must be able to make one there. What is chosen is kept for the pod (Reserve) and written down (PreBind): into
the volume that it is the claim's, or into the claim where its volume is to be made
(`volume.kubernetes.io/selected-node`). The pod is bound once its claims are. Reference:
`pkg/scheduler/framework/plugins/volumebinding`.

Simplified: the real plugin holds the pod assumed on its node while the volume is made. Here it goes back into the queue,
and what was written holds the decision; so nothing is lost if the scheduler dies meanwhile. Capacities of storage are not
tracked.
"""

from dataclasses import dataclass, field

from core.kubernetes.client import Client
from core.kubernetes.scheduler.events import NODE, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreBind, PreFilter, Reserve, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.storage import (
    CLAIMS,
    CLASSES,
    NO_PROVISIONER,
    SELECTED_NODE,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    allows,
    class_of,
    is_bound,
    is_reachable,
)
from core.lib.kube.volumematching import best_match

NOT_FOUND = 'persistentvolumeclaim "{claim}" not found'
BEING_DELETED = 'persistentvolumeclaim "{claim}" is being deleted'
LOST = 'persistentvolumeclaim "{claim}" bound to non-existent persistentvolume "{volume}"'
UNBOUND_IMMEDIATE = "pod has unbound immediate PersistentVolumeClaims"
NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity"
BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind"
NO_VOLUME = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
BINDING = "waiting for PersistentVolumeClaims to be bound"


@dataclass(slots=True)
class PodVolumes:
    """What a pod needs: the volumes it has, the claims without one, and by node the free volumes these would get there."""

    volumes: list[Obj] = field(default_factory=list)
    waiting: list[Obj] = field(default_factory=list)
    is_missing: bool = False  # a claim's volume is gone
    found: dict[str, dict[str, Obj]] = field(default_factory=dict)


class VolumeBinding(PreFilter, Filter, Reserve, PreBind):
    """Making volumes is a provisioner's affair. Memory that may be lost: which free volumes are about to be somebody's."""

    name = "VolumeBinding"
    interests = (Interest(VOLUME, Action.ADD), Interest(NODE, Action.ADD | Action.LABELS))

    def __init__(self, handle: Handle) -> None:
        self.handle = handle
        self.taken: dict[str, str] = {}  # volume → key of the pod

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Find the pod's volumes, and the claims that wait for the choice of its node."""
        if not pod.claims:
            return SKIP
        needs = PodVolumes()
        for key in pod.claims:
            name = key.partition("/")[2]
            claim = self.handle.lookup(CLAIMS, pod.namespace, name)
            if claim is None:
                return self._rejected(NOT_FOUND.format(claim=name))
            if is_deleting(claim):
                return self._rejected(BEING_DELETED.format(claim=name))
            volume = claim["spec"].get("volumeName", "")
            if (claim.get("status") or {}).get("phase") == "Lost":
                return self._rejected(LOST.format(claim=name, volume=volume))
            if is_bound(claim):
                found = self.handle.lookup(VOLUMES, "", volume)
                needs.volumes += [found] if found is not None else []
                needs.is_missing |= found is None
            elif not volume and self._waits_for_consumer(claim):
                needs.waiting.append(claim)
            else:
                return self._rejected(UNBOUND_IMMEDIATE)
        state.data[self.name] = needs
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Each volume must be reachable from the node, and each claim without one find one there, or get a new one."""
        needs: PodVolumes = state.data[self.name]
        if needs.is_missing:
            return self._rejected(NO_VOLUME)
        if not all(is_reachable(volume, node.name, node.labels) for volume in needs.volumes):
            return self._rejected(NODE_CONFLICT)
        found = needs.found[node.name] = {}
        for claim in needs.waiting:
            if SELECTED_NODE in annotations_of(claim):
                if annotations_of(claim)[SELECTED_NODE] != node.name:
                    return self._rejected(BIND_CONFLICT)
                continue
            taken = self.taken.keys() | {volume["metadata"]["name"] for volume in found.values()}
            volume = best_match(self.handle.every(VOLUMES), claim, (node.name, node.labels), taken=taken)
            if volume is not None:
                found[claim["metadata"]["name"]] = volume
            elif not self._can_provision(claim, node):
                return self._rejected(BIND_CONFLICT)
        return None

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Nobody else is to count on the volumes that were found."""
        if (needs := state.data.get(self.name)) is not None:
            self.taken |= {volume["metadata"]["name"]: pod.key for volume in needs.found.get(node, {}).values()}
        return None

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """What PreBind wrote stays: from then on the volumes are not free."""
        self.taken = {volume: key for volume, key in self.taken.items() if key != pod.key}

    async def pre_bind(self, client: Client, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Write down what was chosen for the claims without a volume; then the pod has to wait, too."""
        needs: PodVolumes = state.data.get(self.name) or PodVolumes()
        for claim in needs.waiting:
            meta = claim["metadata"]
            volume = needs.found.get(node, {}).get(meta["name"])
            if volume is not None:
                reference = {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}
                reference |= {part: meta[part] for part in ("namespace", "name", "uid", "resourceVersion")}
                await client.update(VOLUMES, {**volume, "spec": {**volume["spec"], "claimRef": reference}})
            elif SELECTED_NODE not in annotations_of(claim):
                patch = {"metadata": {"annotations": {SELECTED_NODE: node}}}
                await client.patch(CLAIMS, meta["namespace"], meta["name"], patch)
        return Status(Code.UNSCHEDULABLE, (BINDING,), self.name) if needs.waiting else None

    def _rejected(self, why: str) -> Status:
        return Status(Code.UNRESOLVABLE, (why,), self.name)

    def _waits_for_consumer(self, claim: Obj) -> bool:
        storage_class = self.handle.lookup(CLASSES, "", class_of(claim))
        return storage_class is not None and storage_class.get("volumeBindingMode") == WAITS_FOR_CONSUMER

    def _can_provision(self, claim: Obj, node: NodeInfo) -> bool:
        storage_class = self.handle.lookup(CLASSES, "", class_of(claim))
        return (
            storage_class is not None
            and storage_class["provisioner"] != NO_PROVISIONER
            and allows(storage_class, node.labels)
        )
