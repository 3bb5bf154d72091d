"""VolumeBinding: selects nodes that can reach a Pod's persistent volumes, and starts the binding of delayed claims.

A bound claim restricts the Pod by its volume's node affinity. An unbound `Immediate` claim keeps the Pod pending. A
`WaitForFirstConsumer` claim needs an available volume on the node, or a StorageClass that can provision one there.
Reserve holds the chosen volumes. PreBind writes their `claimRef`, or annotates the claim with
`volume.kubernetes.io/selected-node`.

Upstream: `pkg/scheduler/framework/plugins/volumebinding`. Both keep the Pod assumed on its node during provisioning.
Upstream waits in PreBind. Ours requeues the Pod until its claims are bound, and does not track storage capacity.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from core.kubernetes.client import Client
from core.kubernetes.client.calls import update_request
from core.kubernetes.scheduler.events import NODE, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    Filter,
    PreBind,
    PreFilter,
    Reserve,
    Rule,
    Status,
)
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check
from core.lib.kube.nodeselectors import node_check
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.storage import (
    CLAIMS,
    CLASSES,
    NO_PROVISIONER,
    PROVISIONERS,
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
PROVISIONING_FAILED = 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "{claim}"'


def selected_nodes(handle: Handle, pod: PodInfo) -> dict[str, str]:
    """Return the node of each claim that awaits provisioning. It is empty if the provisioner has rejected the node."""
    claims = (handle.lookup(CLAIMS, pod.namespace, key.partition("/")[2]) for key in pod.claims)
    return {
        claim["metadata"]["name"]: annotations_of(claim).get(SELECTED_NODE, "")
        for claim in claims
        if claim
        and not claim["spec"].get("volumeName")
        and annotations_of(claim).keys() & {SELECTED_NODE, *PROVISIONERS}
    }


@dataclass(slots=True)
class PodVolumes:
    """A Pod's bound volumes, its WaitForFirstConsumer claims, and the volumes that match those claims on each node."""

    volumes: list[Obj] = field(default_factory=list)
    waiting: list[Obj] = field(default_factory=list)
    is_missing: bool = False  # a claim's volume is gone
    found: dict[str, dict[str, Obj]] = field(default_factory=dict)

    def requests(self, node: str) -> Iterator[Request]:
        """Yield the writes that pre-bind a volume to each unbound claim, or request provisioning on `node`."""
        for claim in self.waiting:
            meta = claim["metadata"]
            volume = self.found.get(node, {}).get(meta["name"])
            if volume is not None:
                reference = {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}
                reference |= {part: meta[part] for part in ("namespace", "name", "uid", "resourceVersion")}
                yield update_request(VOLUMES, {**volume, "spec": {**volume["spec"], "claimRef": reference}})
            elif SELECTED_NODE not in annotations_of(claim):
                patch = {"metadata": {"annotations": {SELECTED_NODE: node}}}
                yield Request("patch", CLAIMS, meta["namespace"], meta["name"], body=patch, patch_type=PatchType.MERGE)


class VolumeBinding(PreFilter, Filter, Reserve, PreBind):
    """The plugin that matches a Pod's claims to nodes and volumes. It keeps its reservations only in memory."""

    name = "VolumeBinding"
    interests = (Interest(VOLUME, Action.ADD), Interest(NODE, Action.ADD | Action.LABELS))

    def __init__(self, handle: Handle) -> None:
        self.handle = handle
        self.taken: dict[str, str] = {}  # volume → key of the pod

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Collect the Pod's bound volumes and WaitForFirstConsumer claims. Reject the Pod if a claim is unusable."""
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
        """Reject a node that cannot reach a bound volume, or on which an unbound claim cannot get a volume."""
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

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Compare a rejected node with the volumes that the Pod has or could get elsewhere, and with their classes."""
        needs: PodVolumes = state.data[self.name]
        if self.filter(state, pod, node) is None:
            return
        unmatched = [each for each in needs.waiting if each["metadata"]["name"] not in needs.found.get(node.name, ())]
        for volume in (*needs.volumes, *(best_match(self.handle.every(VOLUMES), each) for each in unmatched)):
            if volume and not is_reachable(volume, node.name, node.labels):
                terms = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"]
                check = node_check(Rule.VOLUME_NODE, ("spec", "volumes"), terms, node.node or {})
                yield check._replace(key=volume["metadata"]["name"])
        for each in filter(None, (self.handle.lookup(CLASSES, "", class_of(claim)) for claim in unmatched)):
            if not allows(each, node.labels):
                rules = (term.get("matchLabelExpressions") or () for term in each["allowedTopologies"])
                terms = [{"matchExpressions": [rule | {"operator": "In"} for rule in term]} for term in rules]
                check = node_check(Rule.CLASS_TOPOLOGY, ("spec", "volumes"), terms, node.node or {})
                yield check._replace(key=each["metadata"]["name"])

    def reserve(self, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Reserve the PersistentVolumes that were matched on `node`, so that no other Pod selects them."""
        if (needs := state.data.get(self.name)) is not None:
            self.taken |= {volume["metadata"]["name"]: pod.key for volume in needs.found.get(node, {}).values()}
        return None

    def unreserve(self, state: CycleState, pod: PodInfo, node: str) -> None:
        """Release the Pod's reserved PersistentVolumes. This does not undo the API writes of `pre_bind`."""
        self.taken = {volume: key for volume, key in self.taken.items() if key != pod.key}

    async def pre_bind(self, client: Client, state: CycleState, pod: PodInfo, node: str) -> Status | None:
        """Pre-bind a volume to each unbound claim, or request provisioning on `node`. The Pod then waits for its claims."""
        needs: PodVolumes = state.data.get(self.name) or PodVolumes()
        for request in needs.requests(node):
            await client.request(request)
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
