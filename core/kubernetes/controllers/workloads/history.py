"""Stores the Pod templates of DaemonSets and StatefulSets as ControllerRevisions, for `kubectl rollout undo`.

A rollback reuses the template's old ControllerRevision, with a new, higher number.

Upstream: `pkg/controller/history`.
"""

from collections.abc import Collection, Iterable
from typing import Any, NamedTuple

from core.kubernetes.client import Client, Informer
from core.kubernetes.client.calls import delete_request
from core.kubernetes.controllers.pods.ownership import ClaimResult, claim_objects
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.names import template_hash
from core.lib.kube.numbers import following, saturated
from core.lib.kube.objects import Obj, annotations_of, labels_of, owner_reference
from core.lib.kube.pods import with_current_account
from core.lib.kube.selectors import object_selector

RESOURCE = "controllerrevisions.apps"
HASH_LABEL = "controller-revision-hash"
STATEFUL_SET_HASH_LABEL = "controller.kubernetes.io/hash"
LIMIT = 10  # revisions kept by default


class UpdateRevision(NamedTuple):
    """The ControllerRevision of a workload's current template, and the workload's new `collisionCount`."""

    revision: Obj
    collisions: int


def claim_revisions(revisions: Informer, owner: Obj) -> ClaimResult:
    """Return the ControllerRevisions that `owner` keeps, should adopt and should release."""
    meta = owner["metadata"]
    owned = revisions.by_index("controller_uid", meta["uid"])
    orphans = revisions.by_index("orphan_namespace", meta["namespace"])
    return claim_objects(owner, object_selector(owner["spec"]["selector"]), owned, orphans)


def find_revision(owner: Obj, revisions: Iterable[Obj]) -> Obj | None:
    """Return the newest ControllerRevision that stores the owner's current template, or None."""
    data, ordered = revision_data(owner), sorted(revisions, key=number_of)
    return next((each for each in reversed(ordered) if _has_data(each, data)), None)


async def ensure_revision(client: Client, owner: Obj, known: Iterable[Obj], collisions: int) -> UpdateRevision:
    """Find or create the ControllerRevision for the owner's current template, and give it the highest revision number."""
    revisions = sorted(known, key=number_of)
    data = revision_data(owner)
    last = number_of(revisions[-1]) if revisions else 0
    same = find_revision(owner, revisions)
    if same is not None:
        if number_of(same) == last:
            return UpdateRevision(same, collisions)
        return UpdateRevision(await client.update(RESOURCE, {**same, "revision": saturated(last + 1)}), collisions)
    while True:
        revision = _new_revision(owner, data, saturated(last + 1), collisions)
        try:
            return UpdateRevision(await client.create(RESOURCE, revision), collisions)
        except AlreadyExists:
            meta = revision["metadata"]
            taken = await client.get(RESOURCE, meta["namespace"], meta["name"])
            if taken.get("data") == data:
                return UpdateRevision(taken, collisions)
            collisions = following(collisions)


async def truncate_history(client: Client, owner: Obj, known: Iterable[Obj], live: Collection[str]) -> None:
    """Delete the oldest ControllerRevisions that exceed `revisionHistoryLimit`. Those named in `live` are exempt."""
    limit = owner["spec"].get("revisionHistoryLimit")
    spare = sorted((each for each in known if each["metadata"]["name"] not in live), key=number_of)
    surplus = spare[: max(0, len(spare) - (LIMIT if limit is None else limit))]
    if surplus:
        # The next reconciliation retries failed deletions.
        await client.batch(
            [delete_request(RESOURCE, each["metadata"]["namespace"], each["metadata"]["name"]) for each in surplus]
        )


def revision_data(owner: Obj) -> Obj:
    """Return what a ControllerRevision stores for the owner's current template."""
    return {"spec": {"template": {**owner["spec"]["template"], "$patch": "replace"}}}


def template_of(revision: Obj) -> Obj:
    """Return the Pod template that a ControllerRevision stores."""
    return {name: value for name, value in revision["data"]["spec"]["template"].items() if name != "$patch"}


def number_of(revision: Obj) -> int:
    """Return the number of a ControllerRevision, or 0 if it has none."""
    return int(revision.get("revision") or 0)


def hash_of(obj: Obj) -> str:
    """Return the `controller-revision-hash` label of a Pod or ControllerRevision."""
    return labels_of(obj).get(HASH_LABEL, "")


def _has_data(revision: Obj, data: Obj) -> bool:
    """Return whether a ControllerRevision stores the template in `data`.

    A stale `serviceAccount` field in data from 0.2.0 is ignored, so that correcting it starts no rollout.
    """
    if revision.get("data") == data:
        return True
    match revision.get("data"):
        case {"spec": {"template": {"spec": dict()} as template}}:
            return bool(with_current_account(template) == data["spec"]["template"])
    return False


def _new_revision(owner: Obj, data: Obj, number: int, collisions: int) -> Obj:
    """Build a ControllerRevision. It inherits the owner's annotations, which hold the change cause."""
    meta: dict[str, Any] = owner["metadata"]
    digest = template_hash(data, collisions)
    label = STATEFUL_SET_HASH_LABEL if owner["kind"] == "StatefulSet" else HASH_LABEL
    labels = labels_of(owner["spec"]["template"]) | {label: digest}
    return {
        "apiVersion": "apps/v1",
        "kind": "ControllerRevision",
        "metadata": {
            "name": f"{meta['name']}-{digest}",
            "namespace": meta["namespace"],
            "labels": labels,
            **({"annotations": annotations_of(owner)} if annotations_of(owner) else {}),
            "ownerReferences": [owner_reference(owner)],
        },
        "data": data,
        "revision": number,
    }
