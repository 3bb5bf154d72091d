"""StorageObjectInUseProtection: adds a finalizer to new claims and volumes that prevents their deletion while they are
in use.

The protection controllers (`core/kubernetes/controllers/volumes`) take it off. Reference:
plugin/pkg/admission/storage/storageobjectinuseprotection/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.objects import finalizers_of
from core.lib.kube.storage import CLAIM_PROTECTION, CLAIMS, VOLUME_PROTECTION, VOLUMES
from core.lib.language import noted

FINALIZERS = {CLAIMS: CLAIM_PROTECTION, VOLUMES: VOLUME_PROTECTION}


class StorageObjectInUseProtection(Plugin):
    """Protects a claim or a volume with a finalizer from its creation on, before any controller sees it."""

    name = "StorageObjectInUseProtection"
    resources = frozenset(FINALIZERS)

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Add the `pvc-protection` or `pv-protection` finalizer."""
        assert attempt.obj is not None
        finalizer, known = FINALIZERS[attempt.row.name], finalizers_of(attempt.obj)
        if finalizer in known:
            return None
        attempt.obj["metadata"]["finalizers"] = [*known, finalizer]
        return noted("finalizer {finalizer}", finalizer=finalizer)
