"""Builds the request that deletes a Pod with a UID precondition."""

from typing import Any

from core.kubernetes.client.calls import delete_request
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request


def pod_deletion(pod: Obj, **options: Any) -> Request:
    """Build a delete request for `pod`. Its UID precondition protects a newer Pod with the same name."""
    meta = pod["metadata"]
    return delete_request("pods", meta["namespace"], meta["name"], preconditions={"uid": meta["uid"]}, **options)
