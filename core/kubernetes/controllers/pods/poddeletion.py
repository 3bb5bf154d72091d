"""Deleting one particular pod: by name and uid, so that a namesake made meanwhile is left alone."""

from typing import Any

from core.kubernetes.client.calls import delete_request
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request


def pod_deletion(pod: Obj, **options: Any) -> Request:
    """The request that deletes `pod` and no successor of its name; `options` as of `delete_request`."""
    meta = pod["metadata"]
    return delete_request("pods", meta["namespace"], meta["name"], preconditions={"uid": meta["uid"]}, **options)
