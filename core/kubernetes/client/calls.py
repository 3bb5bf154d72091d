"""The API client, whose verbs are coroutines that do no I/O.

`await client.create(…)` yields a `Call` to the engine. The engine collects the calls of all suspended reconciliations,
executes them in one transaction, and resumes each reconciliation with its response.

Upstream: client-go `dynamic`.
"""

from collections.abc import Generator, Sequence
from dataclasses import dataclass
from typing import Any

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import ADMIN, PatchType, Request, User

Responses = list[Obj | ApiError]
STATUS_UPDATE_FIELDS = ("apiVersion", "kind", "metadata", "status")


@dataclass(slots=True)
class Call:
    """An awaitable batch of API requests. The engine executes it, and sends back an object or an error for each."""

    requests: Sequence[Request]

    def __await__(self) -> Generator[Call, Responses, Responses]:
        return (yield self)


class Client:
    """An API client that acts as one user. Resources have their kubectl names, such as `deployments.apps`.

    Every method except `batch` raises the server's ApiError, such as NotFound or Conflict. Returned objects are shared
    with the cache, so `clone` one before you change it.
    """

    def __init__(self, user: User) -> None:
        self.user = user

    async def batch(self, requests: Sequence[Request]) -> Responses:
        """Send several requests together, and return an object or an ApiError for each, without raising it."""
        for request in requests:
            request.user = self.user
        return await Call(requests)

    async def request(self, request: Request) -> Obj:
        """Send one request, and return the response object. Raises ApiError."""
        (response,) = await self.batch([request])
        if isinstance(response, ApiError):
            raise response
        return response

    async def get(self, resource: str, namespace: str, name: str, subresource: str = "") -> Obj:
        """Read an object, or a subresource such as `scale`, from the API server."""
        return await self.request(Request("get", resource, namespace, name, subresource))

    async def list(self, resource: str, namespace: str = "", **options: Any) -> Obj:
        """Return a List of the resource's objects. `options` are query parameters, such as `labelSelector`."""
        return await self.request(Request("list", resource, namespace, options=options))

    async def create(self, resource: str, obj: Obj, *, name: str = "", subresource: str = "") -> Obj:
        """Create `obj`, or post it to a subresource of the object `name` (binding, eviction, token)."""
        return await self.request(create_request(resource, obj, name=name, subresource=subresource))

    async def update(self, resource: str, obj: Obj, subresource: str = "") -> Obj:
        """Replace the object; its resourceVersion is the precondition. `subresource="status"` replaces the status only."""
        return await self.request(update_request(resource, obj, subresource))

    async def update_status(self, resource: str, obj: Obj) -> Obj:
        """Replace the object's `status` subresource. Changes to its spec are ignored."""
        return await self.update(resource, obj, "status")

    async def patch(
        self,
        resource: str,
        namespace: str,
        name: str,
        patch: Any,
        *,
        subresource: str = "",
        patch_type: PatchType = PatchType.MERGE,
    ) -> Obj:
        """Patch an object, and return the result. A `resourceVersion` or `uid` in the patch is a precondition."""
        return await self.request(Request("patch", resource, namespace, name, subresource, patch, patch_type))

    async def delete(self, resource: str, namespace: str, name: str, **options: Any) -> Obj:
        """Delete an object. `options` are fields of DeleteOptions, such as `gracePeriodSeconds` or `preconditions`."""
        return await self.request(delete_request(resource, namespace, name, **options))


def create_request(resource: str, obj: Obj, *, name: str = "", subresource: str = "") -> Request:
    """Build a create request for `Client.batch`."""
    return Request("create", resource, obj["metadata"].get("namespace", ""), name, subresource, obj)


def update_request(resource: str, obj: Obj, subresource: str = "") -> Request:
    """Build an update request for `Client.batch`. A status update omits the object's spec."""
    meta = obj["metadata"]
    if subresource == "status":
        obj = {name: obj[name] for name in STATUS_UPDATE_FIELDS if name in obj}
    return Request("update", resource, meta.get("namespace", ""), meta["name"], subresource, obj)


def delete_request(resource: str, namespace: str, name: str, **options: Any) -> Request:
    """Build a delete request for `Client.batch`. `options` are fields of DeleteOptions."""
    return Request("delete", resource, namespace, name, options=options)


def eviction(pod: Obj) -> Request:
    """Build a request that evicts a Pod. `Client.batch` replaces its user."""
    key = key_of(pod)
    metadata = {"namespace": key.namespace, "name": key.name}
    body = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": metadata}
    return Request("create", "pods", key.namespace, key.name, subresource="eviction", body=body, user=ADMIN)
