"""PersistentVolumeClaimResize: allows a claim to grow only if its StorageClass allows volume expansion.

Reference: plugin/pkg/admission/storage/persistentvolume/resize/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.quantities import compare
from core.lib.kube.storage import CLAIMS, CLASSES, class_of
from core.lib.language import noted

NOT_RESIZABLE = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


class PersistentVolumeClaimResize(Plugin):
    """Checks updates that increase the storage request of a PersistentVolumeClaim."""

    name = "PersistentVolumeClaimResize"
    resources = frozenset({CLAIMS})
    verbs = frozenset({"update"})

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Reject the expansion of a bound claim unless its StorageClass sets `allowVolumeExpansion`."""
        if attempt.obj is None or attempt.old is None:
            return None
        size, previous = (claim["spec"]["resources"]["requests"]["storage"] for claim in (attempt.obj, attempt.old))
        if compare(size, previous) <= 0 or (attempt.old.get("status") or {}).get("phase") != "Bound":
            return None
        found = batch.find(CLASSES, "", class_of(attempt.old))
        if found is None or not found.get("allowVolumeExpansion"):
            raise attempt.forbidden(NOT_RESIZABLE)
        return noted("StorageClass {name} allows volume expansion", name=found["metadata"]["name"])
