"""Decides how to make an edit, and which Pods must be replaced for it to take effect."""

import re
from collections.abc import Collection, Iterator, Sequence
from typing import Any

from core.analysis.incidents.fixes.applying import Execute, recreation_manifest
from core.analysis.incidents.fixes.model import Edit, Operation, Verb
from core.analysis.incidents.objects import JOBS, pod_warn_at, workload_of
from core.analysis.incidents.repairs import failing_objects
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.names import FIELDS
from core.analysis.why.corrections.fields import value_at
from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.edits import changed_fields
from core.lib.kube.errors import Invalid
from core.lib.kube.objects import Obj, clone, controller_of, is_deleting, is_true, key_of
from core.lib.kube.pods import container_statuses, is_finished, is_mirror, template_of
from core.lib.kube.requests import DRY_RUN, PatchType, Request
from core.lib.kube.resources import REGISTRY
from core.lib.kube.secret_uses import config_sources
from core.lib.kube.storage import CLAIMS, phase_of
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import RESTARTED
from core.terminal.kubectl.manifest.threeway import create_patch

DEPLOYMENTS, STATEFUL_SETS = "deployments.apps", "statefulsets.apps"
WITH_ROLLOUTS = (DEPLOYMENTS, STATEFUL_SETS, "daemonsets.apps")
UNMERGED_ITEM = re.compile(r"\[\d+\]|(subjects|httpHeaders|options|sysctls)\[")
IRREPLACEABLE = ("namespaces", "nodes", "customresourcedefinitions.apiextensions.k8s.io")


def operation_for(edit: Edit, execute: Execute) -> Operation:
    """Return the operation that makes an edit. A dry run shows whether a field is immutable. Raises ApiError."""
    if edit.after is None:
        return Operation(Verb.DELETE, edit)
    if edit.before is None:
        return Operation(Verb.CREATE, edit, recreation_manifest(edit.after))
    patch, patch_type = _patch(edit)
    try:
        execute(Request("patch", *edit[:3], body=clone(patch), patch_type=patch_type, options=DRY_RUN))
    except Invalid:
        if edit.resource in IRREPLACEABLE or phase_of(edit.before) in ("Bound", "Released"):
            raise
        return Operation(Verb.REPLACE, edit, recreation_manifest(edit.after))
    return Operation(Verb.PATCH, edit, patch, patch_type)


def _patch(edit: Edit) -> tuple[Any, PatchType]:
    """A strategic merge patch that replaces a list would erase later work. A JSON patch tests the old values first."""
    resource, before, after = edit.resource, edit.before or {}, edit.after or {}
    if resource in REGISTRY and not any(map(UNMERGED_ITEM.search, edit.fields)):
        patch = _without_order(create_patch(REGISTRY[resource], before, after, before))
        if apply_patch(REGISTRY[resource], PatchType.STRATEGIC, before, patch) == after:
            return patch, PatchType.STRATEGIC
    steps = []
    for path, old, new in changed_fields(before, after):
        pointer = "".join("/" + str(step).replace("~", "~0").replace("/", "~1") for step in path)
        write = {"op": "remove"} if new is None else {"op": "add" if old is None else "replace", "value": new}
        steps += [{"path": pointer, "op": "test", "value": old}, {"path": pointer} | write]
    return steps, PatchType.JSON


def _without_order(patch: Any) -> Any:
    if isinstance(patch, dict):
        return {key: _without_order(value) for key, value in patch.items() if not key.startswith("$setElementOrder")}
    return list(map(_without_order, patch)) if isinstance(patch, list) else patch


def readers_of(view: ClusterView, resource: str, namespace: str, name: str) -> Iterator[Obj]:
    """Yield the Pods that read an object, if it is a ConfigMap or Secret."""
    keys = [key for key, target in FIELDS.items() if target == resource]
    for pod in view.objects.all("pods", namespace) if keys else ():
        entries = (source.get(key) or {} for source in config_sources(pod["spec"]) for key in keys)
        if not is_finished(pod) and any(name == each.get("name", each.get("secretName")) for each in entries):
            yield pod


def _affected_readers(view: ClusterView, edit: Edit) -> Iterator[Obj]:
    """Leave out the Pods whose variables read only keys that stay as they are."""
    old, new = ((each or {}).get("data") or {} for each in (edit.before, edit.after))
    unchanged = {key for key in old if old[key] == new.get(key)}
    fields = [key for key, target in FIELDS.items() if target == edit.resource]
    for pod in readers_of(view, *edit[:3]):
        entries = (source.get(field) or {} for source in config_sources(pod["spec"]) for field in fields)
        own = (each for each in entries if edit.name == each.get("name", each.get("secretName")))
        if any(each.get("key") not in unchanged for each in own):
            yield pod


def pod_replacements(
    view: ClusterView, operations: Sequence[Operation], subjects: Collection[str], outdated: Sequence[Obj] = ()
) -> Iterator[Operation]:
    """Yield what replaces the Pods that have read old values, and those that would be slow to recover or never would."""
    edits = {each.edit[:3]: each.edit for each in operations}
    readers = [*outdated, *(pod for each in edits.values() if each.before for pod in _affected_readers(view, each))]
    owners = (workload_of(view.objects, "pods", pod) for pod in readers)
    reading = {(resource, *key_of(owner)) for resource, owner in owners}
    failing = {(resource, *key) for resource, key in failing_objects(subjects)}
    replaced = {each.edit[:3] for each in operations if each.verb != Verb.PATCH}
    for edit in (each for each in edits.values() if each.resource == STATEFUL_SETS):
        yield from (each for each in _claim_replacements(view, edit) if each.edit[:3] not in edits)
    for address in sorted((reading | failing | edits.keys()) - replaced):
        if workload := view.objects.get(*address):
            edit = edits.get(address) or Edit(*address, workload, workload)
            yield from _of_workload(view, edit, list(edits.values()), is_reading=address in reading)


def _claim_replacements(view: ClusterView, edit: Edit) -> Iterator[Operation]:
    """A StatefulSet reuses its claims, so delete those that are still Pending. It creates them from the new template."""
    old, new = (
        {each["metadata"]["name"]: each["spec"] for each in value_at(obj, ("spec", "volumeClaimTemplates")) or ()}
        for obj in (edit.before, edit.after)
    )
    for name in sorted(old.keys() & new.keys()):
        for claim in view.objects.all(CLAIMS, edit.namespace):
            is_own = key_of(claim).name.rpartition("-")[0] == f"{name}-{edit.name}"
            if is_own and phase_of(claim) == "Pending" and old[name] != new[name]:
                yield Operation(Verb.DELETE, Edit(CLAIMS, *key_of(claim), claim, None))


def _of_workload(view: ClusterView, edit: Edit, edits: list[Edit], *, is_reading: bool) -> Iterator[Operation]:
    before, after = edit.before or {}, edit.after or {}
    pods = [
        pod
        for pod in view.objects.all("pods", edit.namespace)
        if workload_of(view.objects, "pods", pod)[1] is before and not (is_deleting(pod) or is_mirror(pod))
    ]
    failing = [pod for pod in pods if pod_warn_at(pod, view.now) is not None]
    has_old_defaults = any(each.resource == "limitranges" for each in edits)
    stuck = [pod for pod in failing if has_old_defaults or _is_backing_off(pod)]
    if edit.resource in ("pods", JOBS):
        owner = "cronjobs.batch", edit.namespace, (controller_of(before) or {}).get("name")
        if cronjob := next((each.after for each in edits if each[:3] == owner), None):
            job = after | {"spec": cronjob["spec"]["jobTemplate"]["spec"]}
            yield Operation(Verb.REPLACE, edit, recreation_manifest(job))
        elif is_reading or is_true(before, "Failed") or any(before is after or is_finished(pod) for pod in stuck):
            yield Operation(Verb.REPLACE, edit, recreation_manifest(after))
        return
    has_new_template = bool(pods) and template_of(before) != template_of(after)
    if edit.resource not in WITH_ROLLOUTS:
        stuck = pods if has_new_template or is_reading else stuck
    else:
        is_rejected = is_true(before, "ReplicaFailure") or not pods  # its controller can wait for minutes
        restarts = template_of(before) == template_of(after) and (is_reading or (is_rejected and before is after))
        if restarts:
            template = {"metadata": {"annotations": {RESTARTED: timestamp(view.now + 1)}}}
            yield Operation(Verb.RESTART, edit, {"spec": {"template": template}}, PatchType.STRATEGIC)
        if edit.resource == STATEFUL_SETS:  # its rollout waits until the failing Pod is ready
            stuck = failing
        elif restarts or has_new_template:
            stuck = []
    yield from (Operation(Verb.DELETE, Edit("pods", *key_of(pod), pod, None)) for pod in stuck)


def _is_backing_off(pod: Obj) -> bool:
    """The kubelet waits for up to five minutes before it retries a pull, a mount or a container."""
    statuses = container_statuses(pod).values()
    return is_finished(pod) or any(each.get("restartCount") or "waiting" in each.get("state", ()) for each in statuses)
