"""PodResizeValidator: refuses a resize that the Pod's node could not hold even without other Pods.

Reference: plugin/pkg/admission/podresize.
"""

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.pods import node_of, requests_of
from core.lib.kube.quantities import counts


class PodResizeValidator(Plugin):
    """Rejects a Pod resize that exceeds the node's allocatable resources, which the kubelet would report as Infeasible."""

    name = "PodResizeValidator"
    resources = PODS
    verbs = frozenset({"update"})
    subresources = frozenset({"resize"})

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Compare changed requests with the node's allocatable resources."""
        pod, old = attempt.obj, attempt.old
        if pod is None or old is None or not node_of(pod) or (requests := requests_of(pod)) == requests_of(old):
            return None
        if (node := batch.find("nodes", "", node_of(pod))) is None:
            raise attempt.forbidden(f'node "{node_of(pod)}" not found')
        allocatable = counts((node.get("status") or {}).get("allocatable") or {})
        exceeded = [
            f"{name}, requested: {requests[name]}, allocatable: {allocatable.get(name, 0)}"
            for name in ("cpu", "memory")
            if requests.get(name, 0) > allocatable.get(name, 0)
        ]
        if exceeded:
            error = attempt.forbidden(f"node didn't have enough allocatable resources: {'; '.join(exceeded)}")
            error.details["causes"] = [{"reason": "NodeCapacity"}]
            raise error
        return None
