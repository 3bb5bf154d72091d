"""The warning for a workload that asks for more pods than its cluster may have (`core.models.limits`).

The workload is stored, as it is under a ResourceQuota; its controller then reports FailedCreate for the pods beyond.
"""

from core.lib.kube.objects import Obj

SCALED = ("deployments.apps", "replicasets.apps", "statefulsets.apps", "replicationcontrollers")


def warnings(resource: str, obj: Obj, limit: float) -> list[str]:
    """One warning if the object asks for more than `limit` pods at a time, else none."""
    field, count = _requested(resource, obj)
    if type(count) is not int or count <= limit:
        return []
    return [
        f"{field} is {count}, but cluster-viz limits this cluster to {limit:g} pods; the others will not be created"
    ]


def _requested(resource: str, obj: Obj) -> tuple[str, object]:
    """The field that sets the number of pods, and its value. The object has not been validated yet."""
    spec = obj.get("spec") or {}
    if resource in SCALED:
        return "spec.replicas", spec.get("replicas")
    if resource == "horizontalpodautoscalers.autoscaling":
        return "spec.maxReplicas", spec.get("maxReplicas")
    if resource == "jobs.batch":
        return "spec.parallelism", spec.get("parallelism")
    if resource == "cronjobs.batch":
        return "spec.jobTemplate.spec.parallelism", _requested("jobs.batch", spec.get("jobTemplate") or {})[1]
    return "", None
