"""Adopting and releasing: how a controller comes to own what its selector matches (`controller_ref_manager.go`).

An owner reference with `controller: true` says who manages an object; there is at most one. A controller adopts an object
that matches its selector and has no controller, and releases one that it controls but that matches no more: the object
lives on, for somebody else to adopt. Both are patches that carry the object's uid and resourceVersion, so that two
controllers that want the same orphan cannot both have it. A controller that is being deleted adopts nothing.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from core.kubernetes.client import Client
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, controller_of, finalizers_of, is_deleting, labels_of, owner_reference
from core.lib.kube.requests import PatchType, Request

Matches = Callable[[Mapping[str, str]], bool]


class ClaimResult(NamedTuple):
    """What is owned now, what there is to adopt and what to release."""

    kept: list[Obj]
    adopt: list[Obj]
    release: list[Obj]

    @property
    def is_settled(self) -> bool:
        """Whether nothing needs to be written before the owner's real work."""
        return not self.adopt and not self.release


def claim_objects(owner: Obj, matches: Matches, owned: Sequence[Obj], orphans: Sequence[Obj]) -> ClaimResult:
    """Sort `owned` (controlled by `owner`) and `orphans` (controlled by nobody) by whether the selector matches."""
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
    """Write what `found` asks for, and add `finalizer` to each adopted object.

    Raises the first error; an object that is gone needs nothing.
    """
    requests = []
    for child in claimed.adopt:
        request = _set_owners(resource, child, [*_other_owners(child, owner), owner_reference(owner)])
        if finalizer and finalizer not in finalizers_of(child):
            request.body["metadata"]["finalizers"] = [*finalizers_of(child), finalizer]
        requests.append(request)
    requests += [_set_owners(resource, child, _other_owners(child, owner)) for child in claimed.release]
    for response in await client.batch(requests):
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response


def _other_owners(child: Obj, owner: Obj) -> list[Obj]:
    references = child["metadata"].get("ownerReferences") or ()
    return [entry for entry in references if entry["uid"] != owner["metadata"]["uid"]]


def _set_owners(resource: str, child: Obj, owners: list[Obj]) -> Request:
    meta = child["metadata"]
    precondition = {"uid": meta["uid"], "resourceVersion": meta["resourceVersion"]}
    patch = {"metadata": precondition | {"ownerReferences": owners or None}}
    return Request("patch", resource, meta["namespace"], meta["name"], body=patch, patch_type=PatchType.MERGE)


def by_orphan_namespace(obj: Obj) -> list[str]:
    """Index function: the namespace of an object that no controller owns."""
    return [] if controller_of(obj) else [obj["metadata"].get("namespace", "")]
