"""ControllerRevisions: the templates that a DaemonSet or a StatefulSet has had, so that `kubectl rollout undo` can go back.

A Deployment keeps its history in old ReplicaSets; these two own their pods themselves and write each template down. A
template that comes back gets its old revision with a new, higher number. Reference: `pkg/controller/history`.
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
LIMIT = 10  # revisions kept if the owner does not say


class UpdateRevision(NamedTuple):
    """The revision of the owner's current template, and how many hashes collided on the way to it."""

    revision: Obj
    collisions: int


def claim_revisions(revisions: Informer, owner: Obj) -> ClaimResult:
    """The revisions that the owner controls, and those that it has to adopt or release."""
    meta = owner["metadata"]
    owned = revisions.by_index("controller_uid", meta["uid"])
    orphans = revisions.by_index("orphan_namespace", meta["namespace"])
    return claim_objects(owner, object_selector(owner["spec"]["selector"]), owned, orphans)


async def ensure_revision(client: Client, owner: Obj, known: Iterable[Obj], collisions: int) -> UpdateRevision:
    """The revision that says what the owner's template is now, written down if it was not."""
    revisions = sorted(known, key=number_of)
    data = {"spec": {"template": {**owner["spec"]["template"], "$patch": "replace"}}}
    last = number_of(revisions[-1]) if revisions else 0
    same = next((each for each in reversed(revisions) if _has_data(each, data)), None)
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
    """Delete the oldest revisions beyond `revisionHistoryLimit`; those named in `live` are in use and do not count."""
    limit = owner["spec"].get("revisionHistoryLimit")
    spare = sorted((each for each in known if each["metadata"]["name"] not in live), key=number_of)
    surplus = spare[: max(0, len(spare) - (LIMIT if limit is None else limit))]
    if surplus:
        # One that is gone already is as well; others come up again.
        await client.batch(
            [delete_request(RESOURCE, each["metadata"]["namespace"], each["metadata"]["name"]) for each in surplus]
        )


def template_of(revision: Obj) -> Obj:
    """The pod template that a revision wrote down."""
    return {name: value for name, value in revision["data"]["spec"]["template"].items() if name != "$patch"}


def number_of(revision: Obj) -> int:
    """0 for one that has none yet."""
    return int(revision.get("revision") or 0)


def hash_of(obj: Obj) -> str:
    """The hash of a revision, or of the one that a pod was made from."""
    return labels_of(obj).get(HASH_LABEL, "")


def _has_data(revision: Obj, data: Obj) -> bool:
    """An update corrects a stale `serviceAccount` from 0.2.0, which must not start a rollout."""
    if revision.get("data") == data:
        return True
    match revision.get("data"):
        case {"spec": {"template": {"spec": dict()} as template}}:
            return bool(with_current_account(template) == data["spec"]["template"])
    return False


def _new_revision(owner: Obj, data: Obj, number: int, collisions: int) -> Obj:
    """The revision takes the owner's annotations: `kubectl rollout history` reads the change cause there."""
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
