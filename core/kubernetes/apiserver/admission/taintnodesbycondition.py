"""TaintNodesByCondition: taints a new node as not ready, so that no Pods are scheduled on it until the node controller
removes the taint.

Reference: plugin/pkg/admission/nodetaint/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.taints import NO_SCHEDULE, NOT_READY
from core.lib.language import noted

TAINT = {"key": NOT_READY, "effect": NO_SCHEDULE}


class TaintNodesByCondition(Plugin):
    """Keeps Pods off a new Node until the node controller has seen it ready."""

    name = "TaintNodesByCondition"
    resources = frozenset({"nodes"})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Add the `not-ready:NoSchedule` taint to a new Node. The node controller removes it."""
        assert attempt.obj is not None
        spec = attempt.obj.setdefault("spec", {})
        taints = spec.get("taints") or []
        if any(TAINT.items() <= taint.items() for taint in taints):
            return None
        spec["taints"] = [*taints, dict(TAINT)]
        return noted("added the taint {taint}", taint=f"{NOT_READY}:{NO_SCHEDULE}")
