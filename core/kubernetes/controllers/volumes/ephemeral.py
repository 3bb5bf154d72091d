"""The ephemeral volume controller: creates a PersistentVolumeClaim for each generic ephemeral volume of a Pod. Owns
those claims.

Watches pods and claims. Desired: for each volume of a pod with a `volumeClaimTemplate`, a claim named after pod and volume
that the pod owns, so that it goes with the pod; actual: the claims there are. One of that name that is not the pod's own is
left alone, and the pod waits. Behaves like the real one's `pkg/controller/volume/ephemeral/controller.go`.
"""

from contextlib import suppress

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import Obj, is_deleting, owner_reference
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIMS


class EphemeralVolumeController(Reconciler):
    """One key a pod."""

    name = "ephemeral-volume"
    user = service_account("kube-system", "ephemeral-volume-controller")

    def start(self) -> None:
        """A claim that is deleted is not made anew: its pod has lost it."""
        self.claims = self.informers(CLAIMS)
        self.pods = self.watch("pods", self.on_pod)

    def on_pod(self, event: WatchEvent) -> None:
        """Most pods have no such volume."""
        if event.type == "ADDED" and _templates(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Create what is missing. Raises ApiError."""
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
    """By the names of the volumes that have one."""
    volumes = pod["spec"].get("volumes") or ()
    return {each["name"]: each["ephemeral"]["volumeClaimTemplate"] for each in volumes if "ephemeral" in each}
