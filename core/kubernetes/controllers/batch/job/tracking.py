"""The finalizer by which each pod of a Job is counted once, whoever deletes it."""

from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request

TRACKING = "batch.kubernetes.io/job-tracking"


def is_tracked(pod: Obj) -> bool:
    """Whether the pod has still to be counted."""
    return TRACKING in (pod["metadata"].get("finalizers") or ())


def remove_finalizer_patch(pod: Obj) -> Request:
    """The patch that takes the finalizer off, whatever else has happened to the pod meanwhile."""
    meta = pod["metadata"]
    patch = {"metadata": {"uid": meta["uid"], "$deleteFromPrimitiveList/finalizers": [TRACKING]}}
    return Request("patch", "pods", meta["namespace"], meta["name"], body=patch, patch_type=PatchType.STRATEGIC)
