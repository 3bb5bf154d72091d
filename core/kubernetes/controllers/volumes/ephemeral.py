"""The ephemeral volume controller: creates a PersistentVolumeClaim for each generic ephemeral volume of a Pod. Owns
those claims.

The claim is named `POD-VOLUME` and owned by the Pod, so it is deleted with the Pod. If an unrelated claim has that
name, the controller leaves it alone, and the Pod waits.

Upstream: `pkg/controller/volume/ephemeral`. This controller records no FailedBinding Event.
"""

from contextlib import suppress

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import Obj, is_deleting, key_of, owner_reference
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIMS, by_claim


class EphemeralVolumeController(Reconciler):
    """Creates the PersistentVolumeClaims for the generic ephemeral volumes of each Pod."""

    name = "ephemeral-volume"
    user = service_account("kube-system", "ephemeral-volume-controller")

    def start(self) -> None:
        """Watch Pods and PersistentVolumeClaims."""
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)
        self.claims = self.watch(CLAIMS, self.on_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue the Pods that use a deleted claim, because one of them may need it for an ephemeral volume."""
        if event.type == "DELETED":
            for pod in self.pods.by_index("claims", str(event.key)):
                self.enqueue(key_of(pod), event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue a new Pod that has a generic ephemeral volume."""
        if event.type == "ADDED" and _templates(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create the missing claims for the Pod's ephemeral volumes. Raises ApiError."""
        pod: Obj | None = self.pods.by_key(key)
        if pod is None or is_deleting(pod):
            return None
        namespace, pod_name = pod["metadata"]["namespace"], pod["metadata"]["name"]
        for volume, template in _templates(pod).items():
            name = f"{pod_name}-{volume}"
            if self.claims.get(namespace, name) is not None:
                continue
            given = template.get("metadata") or {}
            meta = {part: given[part] for part in ("labels", "annotations") if given.get(part)}
            meta |= {"name": name, "namespace": namespace, "ownerReferences": [owner_reference(pod)]}
            claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": template["spec"]}
            with suppress(AlreadyExists):
                await self.client.create(CLAIMS, claim)
        return None


def _templates(pod: Obj) -> dict[str, Obj]:
    """Return the `volumeClaimTemplate` of each ephemeral volume of the Pod, by volume name."""
    volumes = pod["spec"].get("volumes") or ()
    return {each["name"]: each["ephemeral"]["volumeClaimTemplate"] for each in volumes if "ephemeral" in each}
