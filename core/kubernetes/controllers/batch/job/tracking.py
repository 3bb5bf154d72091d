"""The `job-tracking` finalizer, which keeps a Job's Pod from disappearing before the controller has counted it."""

from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request

TRACKING = "batch.kubernetes.io/job-tracking"


def is_tracked(pod: Obj) -> bool:
    """Return whether the Pod has the `job-tracking` finalizer."""
    return TRACKING in (pod["metadata"].get("finalizers") or ())


def remove_finalizer_patch(pod: Obj) -> Request:
    """Build the patch request that removes a Pod's tracking finalizer, regardless of its resource version."""
    meta = pod["metadata"]
    patch = {"metadata": {"uid": meta["uid"], "$deleteFromPrimitiveList/finalizers": [TRACKING]}}
    return Request("patch", "pods", meta["namespace"], meta["name"], body=patch, patch_type=PatchType.STRATEGIC)
