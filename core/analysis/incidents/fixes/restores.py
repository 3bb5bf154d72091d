"""Turns users' changes into the edits that revert them, and keeps their later changes of other fields."""

from collections.abc import Collection, Iterable

from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.deadlines import SETTLE_SECONDS, created
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.operations import IRREPLACEABLE
from core.analysis.readmodel.cluster_view import Objects
from core.lib.chaos_mesh.kinds import RESOURCES as EXPERIMENTS
from core.lib.kube.edits import reverted, single_edits
from core.lib.kube.manifests import configuration_of, manifest_of
from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.storage import CLAIMS, VOLUMES

OBSTACLES = frozenset({
    *("NetworkPolicy", "ResourceQuota", "LimitRange", "PodDisruptionBudget", "PriorityClass", *EXPERIMENTS),
    *("ValidatingWebhookConfiguration", "ValidatingAdmissionPolicyBinding", "HorizontalPodAutoscaler"),
    *("MutatingWebhookConfiguration", "MutatingAdmissionPolicyBinding"),
})  # fmt: skip
"""The only kinds that a fix deletes for good."""


def can_restore(change: Change, affected: Collection[Obj]) -> bool:
    """An obstacle that was created before or with the `affected` objects is part of their design."""
    if not change.resource or controller_of(change.before or change.after):
        return False
    if change.action == Action.CREATE:
        is_later = all(created(each) + SETTLE_SECONDS < change.time for each in affected)
        return change.kind in OBSTACLES and is_later
    return change.action == Action.UPDATE or change.resource not in (*IRREPLACEABLE, CLAIMS, VOLUMES)  # now empty


def restoring_edits(objects: Objects, changes: Iterable[Change]) -> list[Edit]:
    """Return one edit for each setting that would be different without these changes."""
    edits: dict[tuple[str, str, str], Edit] = {}
    for change in sorted(changes, key=lambda each: -each.number):
        address = change.resource, change.namespace, change.name
        current = objects.get(*address)
        edit = edits.get(address) or Edit(*address, current, current)
        edits[address] = edit._replace(after=_without(change, edit.after))
    return [edit._replace(after=each) for edit in edits.values() for each in single_edits(edit.before, edit.after)]


def merged(edits: Iterable[Edit]) -> list[Edit]:
    """Return one edit for each object."""
    found: dict[tuple[str, str, str], Edit] = {}
    for edit in edits:
        first = found.get(edit[:3], edit)
        after = reverted(edit.after, edit.before, first.after) if first is not edit else edit.after
        found[edit[:3]] = first._replace(after=after, remedy=first.remedy or edit.remedy)
    return list(found.values())


def with_later_edit(creation: Edit, later: Edit) -> Edit:
    """Return the creation of an object that already has a later edit."""
    return creation._replace(after=manifest_of(later.after or {}))


def _without(change: Change, current: Obj | None) -> Obj | None:
    if change.action == Action.DELETE:
        return current or change.before
    if change.action == Action.CREATE or current is None:
        return None
    before, after = configuration_of(change.before), configuration_of(change.after)
    if change.before["metadata"]["uid"] != change.after["metadata"]["uid"]:
        before, after = manifest_of(before), manifest_of(after)
    restored: Obj = reverted(before, after, current)
    return restored
