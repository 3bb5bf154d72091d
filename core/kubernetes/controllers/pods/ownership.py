"""Adopts and releases objects, so that a controller owns exactly those that its selector matches.

An object has at most one owner reference with `controller: true`. An owner adopts a matching object that has none, and
releases one that no longer matches. Both patches include the object's UID and resource version, so two owners cannot
adopt the same orphan. An owner that is being deleted adopts nothing.

Upstream: `pkg/controller/controller_ref_manager.go`.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from core.kubernetes.client import Client
from core.kubernetes.client.reconciler import by_controller_uid
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.objects import Obj, controller_of, finalizers_of, is_deleting, labels_of, owner_reference
from core.lib.kube.requests import PatchType, Request

Matches = Callable[[Mapping[str, str]], bool]


class ClaimResult(NamedTuple):
    """The objects that an owner keeps, the orphans that it should adopt, and the objects that it should release."""

    kept: list[Obj]
    adopt: list[Obj]
    release: list[Obj]

    @property
    def is_settled(self) -> bool:
        """Whether there is nothing to adopt or release."""
        return not self.adopt and not self.release


def claim_objects(owner: Obj, matches: Matches, owned: Sequence[Obj], orphans: Sequence[Obj]) -> ClaimResult:
    """Decide which `owned` objects to keep or release, and which `orphans` to adopt, by the owner's selector."""
    if is_deleting(owner):
        return ClaimResult([child for child in owned if matches(labels_of(child))], [], [])
    kept: list[Obj] = []
    release: list[Obj] = []
    for child in owned:
        if matches(labels_of(child)):
            kept.append(child)
        elif not is_deleting(child):
            release.append(child)
    adopt = [child for child in orphans if not is_deleting(child) and matches(labels_of(child))]
    return ClaimResult(kept, adopt, release)


async def adopt_and_release(
    client: Client, resource: str, owner: Obj, claimed: ClaimResult, finalizer: str = ""
) -> None:
    """Patch the owner references of the objects to adopt and release, and add `finalizer` to the adopted ones.

    Raises the first API error other than NotFound.
    """
    requests = []
    for child in claimed.adopt:
        request = adoption_request(resource, child, owner)
        if finalizer and finalizer not in finalizers_of(child):
            request.body["metadata"]["finalizers"] = [*finalizers_of(child), finalizer]
        requests.append(request)
    requests += [release_request(resource, child, owner) for child in claimed.release]
    await send_ignoring_not_found(client, requests)


def adoption_request(resource: str, child: Obj, owner: Obj) -> Request:
    """Build the request that makes `owner` the controller of `child`."""
    return owners_patch(resource, child, [*_other_owners(child, owner), owner_reference(owner)])


def release_request(resource: str, child: Obj, owner: Obj) -> Request:
    """Build the request that removes `owner` from the owners of `child`."""
    return owners_patch(resource, child, _other_owners(child, owner))


def _other_owners(child: Obj, owner: Obj) -> list[Obj]:
    references = child["metadata"].get("ownerReferences") or ()
    return [entry for entry in references if entry["uid"] != owner["metadata"]["uid"]]


def owners_patch(resource: str, obj: Obj, owners: list[Obj]) -> Request:
    """Build the request that replaces an object's owner references. It fails if the object has changed since it was read."""
    meta = obj["metadata"]
    precondition = {"uid": meta["uid"], "resourceVersion": meta["resourceVersion"]}
    patch = {"metadata": precondition | {"ownerReferences": owners or None}}
    namespace = meta.get("namespace", "")
    return Request("patch", resource, namespace, meta["name"], body=patch, patch_type=PatchType.MERGE)


def by_orphan_namespace(obj: Obj) -> list[str]:
    """Index function: return the namespace of an object that has no controller."""
    return [] if controller_of(obj) else [obj["metadata"].get("namespace", "")]


OWNER_INDEXES: dict[str, Any] = {"controller_uid": by_controller_uid, "orphan_namespace": by_orphan_namespace}
"""The informer indexes with which a controller finds the objects that it owns, and those that it can adopt."""
