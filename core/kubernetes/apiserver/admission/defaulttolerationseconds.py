"""DefaultTolerationSeconds: makes a Pod tolerate a not-ready or unreachable node for five minutes, unless the Pod sets
its own tolerations for that.

Reference: plugin/pkg/admission/defaulttolerationseconds/admission.go.
"""

from typing import Any

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.taints import NO_EXECUTE, NOT_READY, UNREACHABLE
from core.lib.language import noted

SECONDS = 300
TAINTS = (NOT_READY, UNREACHABLE)


class DefaultTolerationSeconds(Plugin):
    """Adds the tolerations that keep a Pod on a failed node for five minutes before it is evicted."""

    name = "DefaultTolerationSeconds"
    resources = PODS
    verbs = frozenset({"create", "update"})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Add tolerations for the not-ready and unreachable taints, unless the Pod already has them."""
        assert attempt.obj is not None
        spec = attempt.obj["spec"]
        tolerations: list[dict[str, Any]] = list(spec.get("tolerations") or ())
        missing = [key for key in TAINTS if not any(_covers(entry, key) for entry in tolerations)]
        if not missing:
            return None
        tolerations += [
            {"key": key, "operator": "Exists", "effect": NO_EXECUTE, "tolerationSeconds": SECONDS} for key in missing
        ]
        spec["tolerations"] = tolerations
        return noted("tolerates {names} for {seconds} s", names=", ".join(missing), seconds=SECONDS)


def _covers(toleration: dict[str, Any], key: str) -> bool:
    return toleration.get("key") in (key, None, "") and toleration.get("effect") in (NO_EXECUTE, None, "")
