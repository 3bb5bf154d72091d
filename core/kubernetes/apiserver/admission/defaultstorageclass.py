"""DefaultStorageClass: assigns the default StorageClass, if there is one, to a claim that specifies none.

Reference: plugin/pkg/admission/storage/storageclass/setdefault/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.storage import CLAIMS, CLASSES, default_class, names_no_class
from core.lib.language import noted


class DefaultStorageClass(Plugin):
    """Sets the class of a claim that omits `storageClassName`. An empty name means no class, and is kept."""

    name = "DefaultStorageClass"
    resources = frozenset({CLAIMS})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Set `storageClassName` to the default StorageClass, or to the newest of several defaults."""
        assert attempt.obj is not None
        spec = attempt.obj.setdefault("spec", {})
        if not names_no_class(attempt.obj):
            return None
        if not (name := default_class(batch.all(CLASSES))):
            return None
        spec["storageClassName"] = name
        return noted("StorageClass {name}", name=name)
