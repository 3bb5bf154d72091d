"""Lists and indexes a cluster's objects once, for all the comparisons of one pass."""

from collections.abc import Iterable, Mapping
from functools import cached_property

from core.analysis.readmodel.history import Objects
from core.kubernetes.controllers.workloads.history import RESOURCE as REVISIONS
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import workload_of

DEPLOYMENTS, REPLICA_SETS, JOBS = "deployments.apps", "replicasets.apps", "jobs.batch"
SLICES = "endpointslices.discovery.k8s.io"
WORKLOADS = {
    "Deployment": DEPLOYMENTS,
    "ReplicaSet": REPLICA_SETS,
    "ReplicationController": "replicationcontrollers",
    "StatefulSet": "statefulsets.apps",
    "DaemonSet": "daemonsets.apps",
    "Job": JOBS,
}
"""The resource of each kind of workload."""

RESOURCES = frozenset({*WORKLOADS.values(), REVISIONS, SLICES, "pods", "nodes", "services", "namespaces"})
"""The resources whose changes can open or close a gap. Only the absence of a Lease's renewal can open one."""

_API_VERSIONS = frozenset({"v1", "apps/v1", "batch/v1"})


class Inventory:
    """The objects of one view."""

    def __init__(self, objects: Objects) -> None:
        self.objects = objects
        self._lists: dict[str, list[Obj]] = {}
        self._by_controller: dict[str, dict[str, list[Obj]]] = {}
        self._by_label: dict[tuple[str, str], dict[str | None, list[Obj]]] = {}

    def all(self, resource: str) -> list[Obj]:
        """Return the objects of a resource, ordered by key."""
        if resource not in self._lists:
            self._lists[resource] = self.objects.all(resource)
        return self._lists[resource]

    def by_controller(self, resource: str) -> Mapping[str, list[Obj]]:
        """Return the objects of a resource by the UID of their controller. Orphans are under the empty string."""
        if resource not in self._by_controller:
            self._by_controller[resource] = group_by(self.all(resource), _controller_uid)
        return self._by_controller[resource]

    def owned(self, owner: Obj, resource: str = "pods") -> list[Obj]:
        """Return the objects that name `owner` as their controller."""
        return self.by_controller(resource).get(owner["metadata"]["uid"], [])

    def orphans(self, owner: Obj, resource: str = "pods") -> list[Obj]:
        """Return the objects in the namespace of `owner` that have no controller."""
        namespace = owner["metadata"]["namespace"]
        return [obj for obj in self.by_controller(resource).get("", ()) if obj["metadata"]["namespace"] == namespace]

    def pods_labeled(self, namespace: str, label: str, value: str) -> list[Obj]:
        """Return the Pods of a namespace that have this label."""
        if (namespace, label) not in self._by_label:
            pods = self._pods_by_namespace.get(namespace, ())
            self._by_label[namespace, label] = group_by(pods, lambda pod: labels_of(pod).get(label))
        return self._by_label[namespace, label].get(value, [])

    @cached_property
    def _pods_by_namespace(self) -> Mapping[str, list[Obj]]:
        return group_by(self.all("pods"), lambda pod: pod["metadata"]["namespace"])

    def owner_of(self, obj: Obj) -> Obj | None:
        """Return the workload that controls an object, if it exists."""
        reference, resource = controller_of(obj), controller_resource(obj)
        if reference is None or not resource:
            return None
        owner = self.objects.get(resource, obj["metadata"]["namespace"], reference["name"])
        return owner if owner is not None and owner["metadata"]["uid"] == reference["uid"] else None

    def top_owner(self, pod: Obj) -> str:
        """Return the address of a Pod's top-level workload, which may be deleted. It is empty if there is none."""
        if owner := self.owner_of(pod):
            return workload_address(owner)
        kind, _, key = workload_of(pod).partition("/")
        return f"{WORKLOADS[kind]}/{key}" if controller_resource(pod) and kind in WORKLOADS else ""

    def is_in_terminating_namespace(self, obj: Obj) -> bool:
        """Return whether an object's namespace is being deleted, so that nothing can be created in it."""
        namespace = self.objects.get("namespaces", "", obj["metadata"]["namespace"])
        return namespace is not None and is_deleting(namespace)

    def workloads(self) -> Iterable[Obj]:
        """Yield the workloads of all kinds, including the ReplicaSets of Deployments."""
        for resource in WORKLOADS.values():
            yield from self.all(resource)


def controller_resource(obj: Obj) -> str:
    """Return the resource of an object's controller if that is a built-in workload, or else an empty string."""
    reference = controller_of(obj)
    is_built_in = reference is not None and reference.get("apiVersion") in _API_VERSIONS
    return WORKLOADS.get(reference["kind"], "") if reference and is_built_in else ""


def is_top_level(workload: Obj) -> bool:
    """Return whether a workload is anything but the ReplicaSet of a Deployment."""
    return workload["kind"] != "ReplicaSet" or controller_resource(workload) != DEPLOYMENTS


def workload_address(workload: Obj) -> str:
    """Return `resource/namespace/name` of a workload, or of its Deployment."""
    if is_top_level(workload):
        return f"{WORKLOADS[workload['kind']]}/{key_of(workload)}"
    return f"{DEPLOYMENTS}/{controller_key(workload)}"


def controller_key(obj: Obj) -> str:
    """Return the `namespace/name` of the controller of an object that has one."""
    return f"{obj['metadata']['namespace']}/{(controller_of(obj) or {})['name']}"


def _controller_uid(obj: Obj) -> str:
    reference = controller_of(obj)
    return reference["uid"] if reference else ""
