"""The PersistentVolume controller: binds claims to volumes, and applies a volume's reclaim policy when its claim is
deleted.

A claim gets the volume that it names, the smallest matching volume, or a new one from the provisioner of its
StorageClass. With WaitForFirstConsumer, the controller waits until the scheduler has selected a node. It also maintains
the phases of claims and volumes.

Upstream: `pkg/controller/volume/persistentvolume`. This controller does not support the deprecated Recycle policy. Of
the volumes that no provisioner created, it can delete only a hostPath under `/tmp`.
"""

import re

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.volumes.binding import (
    AVAILABLE,
    BOUND,
    FAILED,
    LOST,
    PENDING,
    RELEASED,
    bind,
    set_claim_phase,
    set_volume_phase,
    unbind,
)
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import service_account
from core.lib.kube.storage import (
    BIND_COMPLETED,
    CLAIMS,
    CLASSES,
    PROVISIONED_BY,
    PROVISIONERS,
    SELECTED_NODE,
    VOLUMES,
    WAITS_FOR_CONSUMER,
    by_claim,
    claimed_by,
    class_of,
    default_class,
    names_no_class,
)
from core.lib.kube.volumematching import best_match, is_reserved_for, mismatch
from core.lib.language import noted

NO_CLASS = "no persistent volumes available for this claim and no storage class is set"
UNKNOWN_CLASS = 'storageclass.storage.k8s.io "{name}" not found'
FIRST_CONSUMER = "waiting for first consumer to be created before binding"
POD_SCHEDULED = "waiting for pod {pods} to be scheduled"
PODS_SCHEDULED = "waiting for pods {pods} to be scheduled"
EXTERNAL = (
    "Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually by the system "
    "administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
)
ALREADY_BOUND = 'volume "{volume}" already bound to a different claim.'
CANNOT_BIND = 'Cannot bind to requested volume "{volume}": {why}'
LOST_REFERENCE = "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!"
LOST_VOLUME = "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
MISBOUND = "Two claims are bound to the same volume, this one is bound incorrectly"
NO_RECYCLER = "No recycler plugin found for the volume!"
NO_DELETER = 'error getting deleter volume plugin for volume "{volume}": no deletable volume plugin matched'
ONLY_TEMPORARY = "host_path deleter only supports /tmp/.+ but received provided {path}"

UNBOUND = "unbound"


def by_binding(claim: Obj) -> list[str]:
    """Index function: return `["unbound"]` for a PersistentVolumeClaim whose binding is not complete."""
    return [] if BIND_COMPLETED in annotations_of(claim) else [UNBOUND]


def by_volume_name(claim: Obj) -> list[str]:
    """Index function: return the name of the volume that a PersistentVolumeClaim names, if any."""
    name = claim["spec"].get("volumeName")
    return [name] if name else []


def by_claim_ref(volume: Obj) -> list[str]:
    """Index function: return the `namespace/name` of the claim that a PersistentVolume names, if any."""
    claim = claimed_by(volume)
    return [claim] if claim else []


class PersistentVolumeController(Reconciler):
    """Binds claims to volumes, and reclaims released volumes.

    A queue key is a claim's `namespace/name` or a volume's name.
    """

    name = "persistentvolume"
    user = service_account("kube-system", "persistent-volume-binder")

    def start(self) -> None:
        """Watch PersistentVolumeClaims, PersistentVolumes, StorageClasses and Pods."""
        self.claims = self.watch(CLAIMS, self.on_claim, unbound=by_binding, volume_name=by_volume_name)
        self.volumes = self.watch(VOLUMES, self.on_volume, claim_ref=by_claim_ref)
        self.classes = self.watch(CLASSES, self.enqueue_unbound_claims)
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue the claim, the volume that it names, and the volumes that name it."""
        self.enqueue(event.key, event.revision)
        if volume := event.object["spec"].get("volumeName"):
            self.enqueue(volume, event.revision)
        for reserved in self.volumes.by_index("claim_ref", str(event.key)):
            self.enqueue(key_of(reserved), event.revision)

    def on_volume(self, event: WatchEvent) -> None:
        """Enqueue the volume and its claim, or all unbound claims if it has none. Also enqueue the claims that name it."""
        self.enqueue(event.key, event.revision)
        if claim := claimed_by(event.object):
            self.enqueue(claim, event.revision)
        else:
            self.enqueue_unbound_claims(event)
        for naming in self.claims.by_index("volume_name", event.key.name):
            self.enqueue(key_of(naming), event.revision)

    def enqueue_unbound_claims(self, event: WatchEvent) -> None:
        """Enqueue every unbound claim, because a changed volume or StorageClass may now satisfy it."""
        for claim in self.claims.by_index(UNBOUND, UNBOUND):
            self.enqueue(key_of(claim), event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the claims of a new Pod, so that their Events can name the Pod that they wait for."""
        if event.type == "ADDED":
            for key in by_claim(event.object):
                self.enqueue(key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """For a claim, bind it or verify its binding. For a volume, update its phase or reclaim it."""
        if "/" not in key:
            volume: Obj | None = self.volumes.get("", key)
            return await self._sync_volume(volume) if volume is not None else None
        claim: Obj | None = self.claims.by_key(key)
        if claim is None:
            return None
        if BIND_COMPLETED in annotations_of(claim):
            return await self._sync_bound_claim(claim)
        if is_deleting(claim):
            return None
        sync = self._sync_prebound_claim if claim["spec"].get("volumeName") else self._sync_unbound_claim
        return await sync(claim)

    # Claims.

    async def _sync_unbound_claim(self, claim: Obj) -> Result | None:
        """Bind a claim to the best matching volume. If there is none, request provisioning or record why the claim waits."""
        if names_no_class(claim) and (default := default_class(self.classes)):
            await self.client.update(CLAIMS, {**claim, "spec": {**claim["spec"], "storageClassName": default}})
            return Result(note=noted("StorageClass {name}", name=default))  # a retroactive default
        name = class_of(claim)
        storage_class = self.classes.get("", name) if name else None
        delays_binding = storage_class is not None and storage_class.get("volumeBindingMode") == WAITS_FOR_CONSUMER
        is_placed = SELECTED_NODE in annotations_of(claim)
        volume = best_match(self.volumes, claim, reserved_only=delays_binding)
        if volume is not None:
            await bind(self.client, volume, claim)
            return Result(note=noted("bound to {name}", name=volume["metadata"]["name"]))
        if delays_binding and not is_placed:
            self.events.normal(claim, *self._delayed_binding_event(claim))
        elif storage_class is not None:
            await self._provision_claim(claim, storage_class["provisioner"])
        elif name:
            self.events.warning(claim, "ProvisioningFailed", UNKNOWN_CLASS.format(name=name))
        else:
            self.events.normal(claim, "FailedBinding", NO_CLASS)
        await set_claim_phase(self.client, claim, PENDING)
        return None

    def _delayed_binding_event(self, claim: Obj) -> tuple[str, str]:
        """Return the reason and message of the Event for a claim that waits for a Pod to be created or scheduled."""
        pods = self.pods.by_index("claims", str(key_of(claim)))
        names = [pod["metadata"]["name"] for pod in pods if not node_of(pod)]
        if not names:
            return WAITS_FOR_CONSUMER, FIRST_CONSUMER
        message = POD_SCHEDULED if len(names) == 1 else PODS_SCHEDULED
        return "WaitForPodScheduled", message.format(pods=",".join(names))

    async def _provision_claim(self, claim: Obj, provisioner: str) -> None:
        """Request a volume from an external provisioner, by annotating the claim with the provisioner's name."""
        desired = dict.fromkeys(PROVISIONERS, provisioner)
        if not desired.items() <= annotations_of(claim).items():
            meta = claim["metadata"]
            await self.client.patch(CLAIMS, meta["namespace"], meta["name"], {"metadata": {"annotations": desired}})
        self.events.normal(claim, "ExternalProvisioning", EXTERNAL.format(provisioner=provisioner))

    async def _sync_prebound_claim(self, claim: Obj) -> Result | None:
        """Bind a claim to the volume in its `spec.volumeName`. Leave it Pending if that is missing, unsuitable or taken."""
        name = claim["spec"]["volumeName"]
        volume = self.volumes.get("", name)
        if volume is not None:
            why = "" if volume["spec"].get("claimRef") else mismatch(volume, claim)
            if why:
                self.events.warning(claim, "VolumeMismatch", CANNOT_BIND.format(volume=name, why=why))
            elif not volume["spec"].get("claimRef") or is_reserved_for(volume, claim):
                await bind(self.client, volume, claim)
                return Result(note=noted("bound to {name}", name=name))
            else:
                self.events.warning(claim, "FailedBinding", ALREADY_BOUND.format(volume=name))
        await set_claim_phase(self.client, claim, PENDING)
        return None

    async def _sync_bound_claim(self, claim: Obj) -> Result | None:
        """Verify the binding of a bound claim, and mark the claim as Lost if its volume is gone or belongs to another."""
        name = claim["spec"].get("volumeName")
        volume = self.volumes.get("", name) if name else None
        if volume is not None and (not volume["spec"].get("claimRef") or is_reserved_for(volume, claim)):
            await bind(self.client, volume, claim)
            return None
        if (claim.get("status") or {}).get("phase") != LOST:
            reason = "ClaimMisbound" if volume is not None else "ClaimLost"
            text = MISBOUND if volume is not None else LOST_VOLUME if name else LOST_REFERENCE
            self.events.warning(claim, reason, text)
            await set_claim_phase(self.client, claim, LOST)
        return None

    # Volumes.

    async def _sync_volume(self, volume: Obj) -> Result | None:
        """Set the volume's phase from its `claimRef`.

        Reclaim it if the claim is gone, or unbind it if that has another volume.
        """
        reference = volume["spec"].get("claimRef")
        if not reference or not reference.get("uid"):
            await set_volume_phase(self.client, volume, AVAILABLE)
            return None
        claim = self.claims.by_key(claimed_by(volume))
        if claim is None or claim["metadata"]["uid"] != reference["uid"]:
            return await self._reclaim_volume(volume)
        bound_to = claim["spec"].get("volumeName")
        if bound_to == volume["metadata"]["name"]:
            await set_volume_phase(self.client, volume, BOUND)
        elif bound_to:
            await unbind(self.client, volume)
        return None

    async def _reclaim_volume(self, volume: Obj) -> Result | None:
        """Mark a volume whose claim is gone as Released, and apply its reclaim policy."""
        if (volume.get("status") or {}).get("phase") not in (RELEASED, FAILED):
            volume = await set_volume_phase(self.client, volume, RELEASED)
        policy = volume["spec"].get("persistentVolumeReclaimPolicy")
        if policy == "Recycle":
            return await self._fail(volume, "VolumeFailedRecycle", NO_RECYCLER)
        if policy != "Delete" or PROVISIONED_BY in annotations_of(volume) or is_deleting(volume):
            return None  # it is retained, or its provisioner deletes it
        name, path = volume["metadata"]["name"], (volume["spec"].get("hostPath") or {}).get("path")
        if path is None:
            return await self._fail(volume, "VolumeFailedDelete", NO_DELETER.format(volume=name))
        if not re.match("/tmp/.+", path):
            return await self._fail(volume, "VolumeFailedDelete", ONLY_TEMPORARY.format(path=path))
        try:
            await self.client.delete(VOLUMES, "", name)
        except NotFound:
            return None
        return Result(note=noted("deleted {name}", name=name))

    async def _fail(self, volume: Obj, reason: str, why: str) -> Result | None:
        if (volume.get("status") or {}).get("phase") != FAILED:
            await set_volume_phase(self.client, volume, FAILED, why)
            self.events.warning(volume, reason, why)
        return None
