"""DefaultStorageClass: assigns the default StorageClass, if there is one, to a claim that specifies none.

Reference: plugin/pkg/admission/storage/storageclass/setdefault/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.storage import CLAIMS, CLASSES, default_class, names_no_class
from core.lib.language import noted


class DefaultStorageClass(Plugin):
    """For claims that name no class; one that names the empty class wants none."""

    name = "DefaultStorageClass"
    resources = frozenset({CLAIMS})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Of several defaults the newest."""
        assert attempt.obj is not None
        spec = attempt.obj.setdefault("spec", {})
        if not names_no_class(attempt.obj):
            return None
        if not (name := default_class(batch.all(CLASSES))):
            return None
        spec["storageClassName"] = name
        return noted("StorageClass {name}", name=name)
