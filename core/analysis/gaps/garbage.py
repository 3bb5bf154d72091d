"""Finds the ReplicaSets, Pods and EndpointSlices that the garbage collector must delete, because their owner is deleted."""

from collections.abc import Iterator

from core.analysis.gaps.inventory import REPLICA_SETS, SLICES, Inventory, controller_key, controller_resource
from core.analysis.gaps.model import Gap, GapKind, Reason, keys_of
from core.kubernetes.controllers.cluster.garbagecollector import GarbageCollector
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.objects import Obj, controller_of, finalizers_of, is_deleting
from core.lib.kube.wellknown import FOREGROUND

KINDS = {REPLICA_SETS: GapKind.REPLICA_SETS, "pods": GapKind.PODS, SLICES: GapKind.ENDPOINTS}


def garbage_gaps(inventory: Inventory) -> Iterator[Gap]:
    """Yield a gap for each deleted workload or Service that still has dependents."""
    for resource, kind in KINDS.items():
        for uid, dependents in inventory.by_controller(resource).items():
            first = dependents[0]
            owner_resource = _owner_resource(resource, first)
            if not owner_resource or not _is_deleted(inventory, owner_resource, controller_key(first), uid):
                continue
            if remaining := list(filter(_awaits_collection, dependents)):
                yield Gap(
                    kind=kind,
                    loop=GarbageCollector.name,
                    component=CONTROLLER_MANAGER,
                    resource=owner_resource,
                    key=controller_key(first),
                    workload=_workload(inventory, resource, first),
                    desired=0,
                    actual=len(remaining),
                    stale=keys_of(remaining),
                    reason=Reason.OWNER_DELETED,
                )


def _owner_resource(resource: str, dependent: Obj) -> str:
    if resource != SLICES:
        return controller_resource(dependent)
    reference = controller_of(dependent) or {}
    return "services" if (reference.get("apiVersion"), reference.get("kind")) == ("v1", "Service") else ""


def _is_deleted(inventory: Inventory, resource: str, key: str, uid: str) -> bool:
    namespace, _, name = key.partition("/")
    owner = inventory.objects.get(resource, namespace, name)
    if owner is None or owner["metadata"]["uid"] != uid:
        return True
    return is_deleting(owner) and FOREGROUND in finalizers_of(owner)


def _awaits_collection(dependent: Obj) -> bool:
    """An object with a second owner may stay."""
    return not is_deleting(dependent) and len(dependent["metadata"]["ownerReferences"]) == 1


def _workload(inventory: Inventory, resource: str, dependent: Obj) -> str:
    if resource == "pods":
        return inventory.top_owner(dependent)
    return f"{controller_resource(dependent)}/{controller_key(dependent)}" if resource == REPLICA_SETS else ""
