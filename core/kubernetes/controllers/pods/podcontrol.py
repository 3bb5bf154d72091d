"""Creates and deletes the Pods of a workload, and records the Events for it.

Both functions return the first error instead of raising it, so that the controller writes its status before it retries.

Upstream: `RealPodControl` in `pkg/controller/controller_utils.go`, and `slowStartBatch`.
"""

from collections.abc import Sequence
from typing import NamedTuple

from core.kubernetes.client import Reconciler
from core.kubernetes.client.calls import create_request
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.lib.kube.errors import NAMESPACE_TERMINATING, ApiError, NotFound
from core.lib.kube.objects import Obj

CREATED = "Created pod: {name}"
DELETED = "Deleted pod: {name}"
NOT_CREATED = "Error creating: {why}"
NOT_DELETED = "Error deleting: {why}"


class Outcome(NamedTuple):
    """The result of creating or deleting several Pods: those for which it succeeded, and the first error."""

    pods: list[Obj]
    error: ApiError | None = None


async def create_pods(controller: Reconciler, owner: Obj, pods: Sequence[Obj]) -> Outcome:
    """Create pods in batches of 1, 2, 4, … until a request fails, so that a bad template costs few requests."""
    created: list[Obj] = []
    error, size = None, 1
    while error is None and len(created) < len(pods):
        batch = pods[len(created) : len(created) + size]
        for response in await controller.client.batch([create_request("pods", pod) for pod in batch]):
            if not isinstance(response, ApiError):
                created.append(response)
                controller.events.normal(owner, "SuccessfulCreate", CREATED.format(name=response["metadata"]["name"]))
                continue
            error = error or response
            if not response.has_cause(NAMESPACE_TERMINATING):
                controller.events.warning(owner, "FailedCreate", NOT_CREATED.format(why=response.message))
        size *= 2
    return Outcome(created, error)


async def delete_pods(controller: Reconciler, owner: Obj, pods: Sequence[Obj]) -> Outcome:
    """Delete pods in one batch. A pod that is already gone counts as deleted."""
    deleted: list[Obj] = []
    error = None
    responses = await controller.client.batch([pod_deletion(pod) for pod in pods]) if pods else ()
    for pod, response in zip(pods, responses, strict=True):
        if not isinstance(response, ApiError):
            controller.events.normal(owner, "SuccessfulDelete", DELETED.format(name=pod["metadata"]["name"]))
        elif not isinstance(response, NotFound):
            error = error or response
            controller.events.warning(owner, "FailedDelete", NOT_DELETED.format(why=response.message))
            continue
        deleted.append(pod)
    return Outcome(deleted, error)
