"""AlwaysPullImages: forces every container to pull its image, so that a Pod cannot use a cached image without
credentials for it.

Off by default, as in the real server. Reference: plugin/pkg/admission/alwayspullimages/admission.go.
"""

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.language import noted


class AlwaysPullImages(Plugin):
    """Forces image pulls, so that a Pod can use a private image only with its own credentials."""

    name = "AlwaysPullImages"
    resources = PODS
    verbs = frozenset({"create", "update"})
    on_by_default = False

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Set `imagePullPolicy: Always` on every container and init container."""
        assert attempt.obj is not None
        spec = attempt.obj["spec"]
        for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
            container["imagePullPolicy"] = "Always"
        return noted("set imagePullPolicy to Always")
