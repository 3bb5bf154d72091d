"""Tells the objects and fields that a user wrote from those that the cluster added."""

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import chain
from typing import Self

from core.lib.chaos_mesh import kinds as chaos_mesh
from core.lib.kube import bootstraptokens
from core.lib.kube.bootstraptokens import SIGNATURE
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Obj, annotations_of, clone, labels_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import LEASES, Resource
from core.lib.kube.storage import BOUND_BY_CONTROLLER, PROVISIONED_BY
from core.teaching.drills.guard_rails import reference
from core.teaching.drills.setup import DERIVED, IN_EVERY_NAMESPACE
from core.teaching.history_scripts.history import History, Write
from core.teaching.history_scripts.object_commands import (
    AUTHORITY,
    CLUSTER_INFO,
    argument_of,
    name_of,
)
from core.teaching.scripts.virtual_cluster import VirtualCluster

AUTHORITY_DATA = re.compile(r"certificate-authority-data: ([A-Za-z0-9+/=]+)")
HELM_RELEASE = "helm.sh/release.v1"
GENERATED_SECRETS = (bootstraptokens.TYPE, HELM_RELEASE)
ADDRESS_FIELDS = ("clusterIP", "clusterIPs", "healthCheckNodePort")
USUALLY_DERIVED = DERIVED - {"Namespace"} | {"Node"}
"""The kinds whose objects a component creates without an owner."""


class UserObjects:
    """Reads the authors from the history. For an older object, `managedFields` shows that a client wrote it."""

    def __init__(self, resources: Mapping[str, Resource], writes: Collection[Write] = ()) -> None:
        self.resources = resources
        self._with_status = {row.kind for row in self.resources.values() if "status" in row.subresources}
        self._created = {uid_of(each.obj): each.obj for each in writes if each.before is None}
        self._changed = {uid_of(each.obj) for each in writes}

    @classmethod
    def of(cls, cluster: VirtualCluster, history: History) -> Self:
        """Read the resources of a cluster, and all writes of its history."""
        return cls(cluster.look().registry.by_name, [*history.earlier_writes, *history.writes])

    def without_owner(self, cluster: VirtualCluster) -> dict[str, Obj]:
        """Return the objects that no controller has created, including the built-in ones."""
        objects = _objects_of(cluster, self.resources)
        return {name: obj for name, obj in objects.items() if not is_generated_secret(obj)}

    def usually_derived(self, cluster: VirtualCluster) -> dict[str, Obj]:
        """Return the objects that a user has created in place of a component, such as Endpoints."""
        names = (name for name, row in self.resources.items() if row.kind in USUALLY_DERIVED - {"Event"})
        found = ((name, obj) for name in names for obj in self.typed(cluster, name) if not owners_of(obj))
        return {argument_of(obj): obj for name, obj in found if self._is_handwritten(name, obj)}

    def typed(self, cluster: VirtualCluster, resource: str) -> Iterator[Obj]:
        """Yield the objects of a resource, each with its kind."""
        row = self.resources[resource]
        for obj in () if row.stored_as else cluster.all(resource):
            yield {"apiVersion": row.api_version, "kind": row.kind, **obj}

    def is_created(self, obj: Obj) -> bool:
        """Return whether the history shows that a user created the object."""
        return uid_of(obj) in self._created

    def has_own_status(self, obj: Obj) -> bool:
        """Return whether the status is an ordinary field, as in a custom resource without that subresource."""
        return obj["kind"] not in self._with_status

    def manifest(self, obj: Obj, *, keeps_address: bool = True) -> Obj:
        """Return a manifest with every field that a user can have written."""
        manifest, spec = manifest_of(obj), obj.get("spec") or {}
        if "status" in obj and self.has_own_status(obj):
            manifest["status"] = clone(obj["status"])
        _restore_labels(obj, manifest)
        match obj["kind"] if obj["apiVersion"] == "v1" else "":
            case "Service" if keeps_address:  # the history cannot tell a chosen address from an allocated one
                manifest["spec"] |= {name: spec[name] for name in ADDRESS_FIELDS if name in spec}
            case "Pod" if node_of(obj) and self._has_chosen_node(obj):
                manifest["spec"]["nodeName"] = node_of(obj)
            case "PersistentVolume" if claim := _reservation(obj):
                manifest["spec"]["claimRef"] = claim
        return manifest

    def _is_handwritten(self, resource: str, obj: Obj) -> bool:
        is_unrecorded = resource in ("endpoints", LEASES) and uid_of(obj) not in self._changed
        return self.is_created(obj) or (is_unrecorded and "managedFields" in obj["metadata"])

    def _has_chosen_node(self, pod: Obj) -> bool:
        if self.is_created(pod):
            return bool(node_of(self._created[uid_of(pod)]))
        entries = (each for each in pod["metadata"].get("managedFields", ()) if not each.get("subresource"))
        return "f:nodeName" in chain.from_iterable(each.get("fieldsV1", {}).get("f:spec", ()) for each in entries)


def _objects_of(cluster: VirtualCluster, resources: Mapping[str, Resource]) -> dict[str, Obj]:
    """Return the objects that no controller has created, by their name in a kubectl command."""
    objects = {
        name_of(obj): _without_controller_fields(obj) if row.kind == "Node" else obj
        for resource, row in resources.items()
        if not row.stored_as and (row.kind not in DERIVED or row.kind == "Namespace")
        for obj in ({"apiVersion": row.api_version, "kind": row.kind, **each} for each in cluster.all(resource))
        if not obj["metadata"].get("ownerReferences")
        and PROVISIONED_BY not in obj["metadata"].get("annotations", ())
        and reference(obj) not in IN_EVERY_NAMESPACE
        and name_of(obj) != "configmap/cluster-autoscaler-status -n kube-system"
    }
    if CLUSTER_INFO in objects:
        objects[CLUSTER_INFO] = _without_own_keys(objects[CLUSTER_INFO], cluster)
    return objects


def _without_own_keys(cluster_info: Obj, cluster: VirtualCluster) -> Obj:
    """Remove the signatures from `cluster-info`, and replace the CA of its oldest version with AUTHORITY."""
    data = {key: text for key, text in cluster_info.get("data", {}).items() if not key.startswith(SIGNATURE)}
    versions = cluster.cluster.revisions.filter(
        key__endswith="/configmaps/kube-public/cluster-info", value__isnull=False
    )
    oldest = versions.order_by("pk").values_list("value", flat=True).first()
    if authority := AUTHORITY_DATA.search(oldest or ""):
        data = {key: text.replace(authority[1], AUTHORITY) for key, text in data.items()}
    return cluster_info | {"data": data}


def _without_controller_fields(node: Obj) -> Obj:
    spec = {key: value for key, value in node["spec"].items() if key not in ("podCIDR", "podCIDRs")}
    taints = [each for each in spec.pop("taints", ()) if not each["key"].endswith("ClusterAutoscaler")]
    return node | {"spec": spec | ({"taints": taints} if taints else {})}


def _restore_labels(obj: Obj, manifest: Obj) -> None:
    """An orphaned ReplicaSet selects by `pod-template-hash`. Only a Job gets new labels from the API server."""
    if (obj["apiVersion"], obj["kind"]) == ("batch/v1", "Job"):
        return
    holders = [(obj, manifest)]
    if obj["apiVersion"] == "apps/v1" and "spec" in obj:
        holders.append((obj["spec"]["template"], manifest["spec"]["template"]))
    for source, target in holders:
        if labels := labels_of(source):
            target["metadata"]["labels"] = dict(labels)


def _reservation(volume: Obj) -> Obj:
    """A released volume keeps the UID of its deleted claim, so that no other claim binds to it."""
    claim, is_released = volume["spec"].get("claimRef") or {}, volume.get("status", {}).get("phase") == "Released"
    if BOUND_BY_CONTROLLER in annotations_of(volume) and not is_released:
        return {}
    kept = ("namespace", "name", "uid") if is_released else ("namespace", "name")
    return {name: claim[name] for name in kept if name in claim}


def uid_of(obj: Obj) -> str:
    """Return an object's UID."""
    uid: str = obj["metadata"]["uid"]
    return uid


def owners_of(obj: Obj) -> list[Obj]:
    """Return an object's owner references."""
    return obj["metadata"].get("ownerReferences") or []


def is_generated_secret(obj: Obj) -> bool:
    """Return whether the object is a bootstrap token or Helm's record of a release."""
    return obj["kind"] == "Secret" and obj.get("type") in GENERATED_SECRETS


def is_of_chaos_mesh(obj: Obj) -> bool:
    """Return whether the object is an experiment of Chaos Mesh, or one of its definitions."""
    is_definition = obj["kind"] == "CustomResourceDefinition" and obj["spec"]["group"] == chaos_mesh.GROUP
    return is_definition or chaos_mesh.is_chaos_mesh(obj)
