"""The hostPath provisioner controller: stands in for the local-path and minikube provisioners. It creates a hostPath
volume for each claim of their classes, and deletes released volumes whose reclaim policy is Delete.

The kubelet creates a volume's directory when it first mounts it. As in a minikube with several nodes, a minikube volume
has separate files on each node.

Upstream: `rancher/local-path-provisioner`, and the storage provisioner of minikube. This controller runs in no Pod,
starts no helper Pods, and uses the service account of the disk driver.
"""

from contextlib import suppress

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.csi.driver import DriverLoop
from core.kubernetes.cloud.provisioning import (
    FAILED,
    PROVISIONED,
    PROVISIONING,
    enqueue_claims_of_class,
    is_to_be_deleted,
    new_volume,
    provisioner_of,
    select_another_node,
)
from core.lib.kube.errors import AlreadyExists, NotFound
from core.lib.kube.hostpaths import DIRECTORIES, LOCAL_CLASSES, LOCAL_PATH, refusal
from core.lib.kube.objects import Obj, annotations_of, key_of, labels_of
from core.lib.kube.storage import CLAIMS, CLASSES, PROVISIONED_BY, SELECTED_NODE, VOLUMES, class_of
from core.lib.kube.wellknown import HOSTNAME
from core.lib.language import noted

CLASS_CREATED = 'cluster-viz created the StorageClass "{name}", which some clusters have from the start'
RECORD_NAMESPACE, RECORD_NAME = "kube-system", "known-storage-class.{name}"
CLASS_KEY = "class "  # the prefix of a StorageClass's queue key


def is_class_record(config_map: Obj) -> bool:
    """Return whether a ConfigMap records that the cluster has had a well-known StorageClass."""
    namespace, name = key_of(config_map)
    return namespace == RECORD_NAMESPACE and name.startswith(RECORD_NAME.format(name=""))


class HostPathProvisioner(Reconciler):
    """Creates and deletes hostPath volumes.

    A queue key is a claim's `namespace/name`, a volume's name, or `CLASS_KEY` and the name of a StorageClass.
    """

    name = component = "hostpath-provisioner"
    user = DriverLoop.user

    def start(self) -> None:
        """Watch the claims and volumes of the local-path and minikube provisioners, and StorageClasses."""
        self.nodes = self.informers("nodes")
        self.claims = self.watch(CLAIMS, self._on_claim)
        self.volumes = self.watch(VOLUMES, self._on_volume)
        self.classes = self.watch(CLASSES, self._on_class)

    def _on_class(self, event: WatchEvent) -> None:
        enqueue_claims_of_class(self, event)
        if event.type == "ADDED" and event.key.name in LOCAL_CLASSES:
            self.enqueue(f"{CLASS_KEY}{event.key.name}", event.revision)

    def _on_claim(self, event: WatchEvent) -> None:
        if provisioner_of(event.object) in DIRECTORIES or class_of(event.object) in LOCAL_CLASSES:
            self.enqueue(event.key, event.revision)

    def _on_volume(self, event: WatchEvent) -> None:
        if _is_own(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Provision a hostPath volume for a claim, or delete a released volume whose reclaim policy is Delete."""
        if key.startswith(CLASS_KEY):
            await self._record_class(key.removeprefix(CLASS_KEY))
            return None
        if "/" in key:
            claim = self.claims.by_key(key)
            if claim is not None and self._lacks_local_class(claim) and not await self._is_recorded(class_of(claim)):
                await self._create_class(claim)
            return await self._provision(claim) if claim is not None and provisioner_of(claim) in DIRECTORIES else None
        volume = self.volumes.get("", key)
        if volume is None or not _is_own(volume) or not is_to_be_deleted(volume):
            return None
        with suppress(NotFound):
            await self.client.delete(VOLUMES, "", key)
        return Result(note=noted("deleted {name}", name=key))

    def _lacks_local_class(self, claim: Obj) -> bool:
        """Return whether an unbound claim names a well-known local StorageClass that has to be created first.

        If existing volumes have that class name, it serves for static binding, which needs no StorageClass.
        """
        name = class_of(claim)
        if name not in LOCAL_CLASSES or claim["spec"].get("volumeName") or self.classes.get("", name) is not None:
            return False
        return all(class_of(volume) != name for volume in self.volumes)

    async def _is_recorded(self, name: str) -> bool:
        """Return whether the cluster has had a StorageClass. If it is missing now, a user has deleted it."""
        try:
            await self.client.get("configmaps", RECORD_NAMESPACE, RECORD_NAME.format(name=name))
        except NotFound:
            return False
        return True

    async def _create_class(self, claim: Obj) -> None:
        """Create the well-known local StorageClass that a claim names.

        These classes are created on demand, because many exercises create one with the same name.
        """
        name = class_of(claim)
        provisioner, mode = LOCAL_CLASSES[name]
        body = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name}}
        with suppress(AlreadyExists):
            await self.client.create(CLASSES, body | {"provisioner": provisioner, "volumeBindingMode": mode})
            self.events.normal(claim, "SimulatedStorageClass", CLASS_CREATED.format(name=name))

    async def _record_class(self, name: str) -> None:
        """Record a well-known StorageClass in a ConfigMap, also one that a user created, so that its deletion is final."""
        if await self._is_recorded(name):
            return
        metadata = {"namespace": RECORD_NAMESPACE, "name": RECORD_NAME.format(name=name)}
        with suppress(AlreadyExists):
            await self.client.create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})

    async def _provision(self, claim: Obj) -> Result | None:
        name, provisioner = f"pvc-{claim['metadata']['uid']}", provisioner_of(claim)
        storage_class = self.classes.get("", class_of(claim))
        if storage_class is None or self.volumes.get("", name) is not None:
            return None
        selected = annotations_of(claim).get(SELECTED_NODE, "")
        if error := refusal(provisioner, claim, selected):
            self.events.warning(claim, "ProvisioningFailed", FAILED.format(name=class_of(claim), why=error))
            return None
        node = self.nodes.get("", selected) if selected else None
        if selected and node is None:
            return await select_another_node(self, claim, selected)
        key = key_of(claim)
        source = {"path": DIRECTORIES[provisioner].format(volume=name, namespace=key.namespace, name=key.name)}
        topology = {}
        if provisioner == LOCAL_PATH and node is not None:
            source["type"] = "DirectoryOrCreate"
            topology = {HOSTNAME: labels_of(node).get(HOSTNAME, selected)}
        self.events.normal(claim, "Provisioning", PROVISIONING.format(claim=key))
        with suppress(AlreadyExists):
            await self.client.create(VOLUMES, new_volume(name, claim, storage_class, {"hostPath": source}, topology))
        self.events.normal(claim, "ProvisioningSucceeded", PROVISIONED.format(volume=name))
        return Result(note=noted("provisioned {name}", name=name))


def _is_own(volume: Obj) -> bool:
    return annotations_of(volume).get(PROVISIONED_BY) in DIRECTORIES
