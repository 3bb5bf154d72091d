"""Proposes goals about the objects that the author has created, changed or deleted. Pure."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import Any

from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, workload_of
from core.lib.kube.resources import WORKLOADS
from core.teaching.material.proposals.differences import removed_fields, set_fields, settings_of
from core.teaching.material.proposals.field_weights import weight_of
from core.teaching.material.proposals.goal_fields import (
    ANY,
    GoalField,
    contains,
    fields_of,
    is_list_of_mappings,
    leaves,
)
from core.teaching.material.proposals.loose_fields import loose
from core.teaching.material.proposals.recorded_step import (
    DEPLOYMENTS,
    READY_RESOURCES,
    Candidate,
    Change,
    RecordedStep,
    Weight,
    candidates,
    find,
    goal_about,
    selected_pods,
)
from core.teaching.material.proposals.stated_values import is_name_stated, is_stated

FIELDS_MAX = 40  # of one object
AUTOSCALERS, BUDGETS = "horizontalpodautoscalers.autoscaling", "poddisruptionbudgets.policy"
UNREFERENCED = (
    *(AUTOSCALERS, BUDGETS, "resourcequotas", "limitranges", "persistentvolumes"),
    *("networkpolicies.networking.k8s.io", "ingresses.networking.k8s.io", "httproutes.gateway.networking.k8s.io"),
    *(f"{name}.rbac.authorization.k8s.io" for name in ("roles", "rolebindings", "clusterroles", "clusterrolebindings")),
)
"""An object of these resources has the same effect under any name."""
KEYED = ("labels", "annotations", "data", "nodeSelector", "limits", "requests", "hard")


def object_candidates(step: RecordedStep, change: Change) -> list[Candidate]:
    """Return the candidates for one object. There are none if it came and went."""
    old, new = change.old, change.new
    if new is None:
        is_named = old is not None and not _is_generated(old)
        return list(candidates(goal_about("absent", change.resource, old), Weight.CHOSEN)) if old and is_named else []
    name = name_pattern(step, change)
    found = [*_set(step, change, old, new, name), *_removed(step, change, name)]
    if old is None:
        exists = goal_about("exists", change.resource, new, name)
        has_chosen = any(each.weight == Weight.CHOSEN for each in found)
        return [*candidates(exists, Weight.INCIDENTAL if has_chosen else Weight.CHOSEN), *found]
    if found:
        return [*found, *_kept(change, new, name, found)]
    return list(_undone(step, change, old, new, name))


def _kept(change: Change, new: Obj, name: str, found: list[Candidate]) -> Iterator[Candidate]:
    """An `absent` goal also holds if a student deletes the whole object. For a workload, `ready` prevents that."""
    chosen = [each for each in found if each.weight == Weight.CHOSEN] or found
    if change.resource not in READY_RESOURCES and all("absent" in each.source for each in chosen):
        yield from candidates(goal_about("exists", change.resource, new, name), chosen[0].weight)


def name_pattern(step: RecordedStep, change: Change) -> str:
    """Return the name of an object, with ANY for what is generated or free."""
    obj = change.obj
    if _is_generated(obj):
        workload = workload_of(obj).rpartition("/")[2] if change.resource == "pods" and controller_of(obj) else ""
        return f"{workload}-{ANY}" if workload else _generated_prefix(obj) + ANY
    is_named = is_name_stated(obj["kind"], key_of(obj).name, step.text)
    is_free = change.old is None and change.resource in UNREFERENCED and not is_named
    return ANY if is_free else key_of(obj).name


def _is_generated(obj: Obj) -> bool:
    owner = (controller_of(obj) or {}).get("kind")
    is_scheduled = owner == "CronJob" and key_of(obj).name.rpartition("-")[2].isdecimal()
    return is_scheduled or owner == "Deployment" or ("generateName" in obj["metadata"] and owner != "StatefulSet")


def _generated_prefix(obj: Obj) -> str:
    """Of `web-5d4f8c7b9-x2k4q`, the hash of the template is generated too."""
    prefix = obj["metadata"].get("generateName") or f"{key_of(obj).name.rpartition('-')[0]}-"
    template_hash = labels_of(obj).get(TEMPLATE_HASH, "")
    return str(prefix.removesuffix(f"{template_hash}-") if template_hash else prefix)


def _set(step: RecordedStep, change: Change, old: Obj | None, new: Obj, name: str, **fields: Any) -> list[Candidate]:
    """Return the candidates for the fields that differ in the version `new`."""
    resource = change.resource
    tree = loose(set_fields(resource, old, new), resource, old, new, step.mask)
    tree = _with_expected_fields(step, change, tree) if old is None else tree
    if not tree:
        return []
    goal = goal_about("exists", resource, new, name, has=tree, **fields)
    earlier = {path for _, path, _ in leaves(settings_of(old))} if old else set()
    first = settings_of(next(each for each in change.versions if each is not None))
    found = []
    for field in islice(fields_of(goal), FIELDS_MAX):
        is_as_created = old is None and resource != "namespaces" and contains(first, field.goal["has"])
        weight = weight_of(field, step, is_new_object=is_as_created, is_new_field=field.path[1:] not in earlier)
        found.append(Candidate(field, goal, _weight_in_object(step, change, field, weight)))
    return found


def _with_expected_fields(step: RecordedStep, change: Change, tree: Obj) -> Obj:
    """Add what a new object has by default or in its status, and a wrong solution would not have."""
    settled = find(step.after, change.resource, change.obj) or {}
    status = settled.get("status") or {}
    if change.resource == "services":
        return tree | {"spec": {"type": change.obj["spec"]["type"]} | tree.get("spec", {})}
    if change.resource in (DEPLOYMENTS, "statefulsets.apps"):
        return tree | {"spec": {"replicas": change.obj["spec"]["replicas"]} | tree.get("spec", {})}
    if change.resource == BUDGETS and status.get("expectedPods"):
        return tree | {"status": {"expectedPods": status["expectedPods"]}}
    if change.resource == "persistentvolumeclaims" and status.get("phase") == "Bound":
        return tree | {"status": {"phase": "Bound"}}
    return tree


def _weight_in_object(step: RecordedStep, change: Change, field: GoalField, weight: Weight) -> Weight:
    """Correct the weight of a field where it depends on the rest of the object or on the cluster."""
    path, obj = field.path[1:], change.obj
    if change.resource == "services" and (path[1:2] == ("selector",) or path[-1] == "targetPort"):
        has_several_ports = path[-1] == "targetPort" and len(obj["spec"]["ports"]) > 1
        return weight if selected_pods(step.after, obj) and not has_several_ports else Weight.CHOSEN
    if change.resource == BUDGETS and path[1:3] == ("selector", "matchLabels"):
        return Weight.CHOSEN if _is_only_label(step, obj, path[-1], field.value) else weight
    if change.old is not None or change.resource not in WORKLOADS:
        return weight
    if (path, field.value) == (("spec", "replicas"), 1):
        return Weight.CHOSEN if is_stated(1, step.text) else Weight.INCIDENTAL
    is_also_on_pods = path[0] == "metadata" and contains(obj["spec"].get("template"), field.goal["has"])
    return Weight.INCIDENTAL if is_also_on_pods else weight


def _is_only_label(step: RecordedStep, obj: Obj, key: str, value: str) -> bool:
    """Return whether the Pods with a label have no other one by which a student could select them."""
    nearby = (labels_of(pod) for pod in step.after("pods") if key_of(pod).namespace == key_of(obj).namespace)
    return all(labels.keys() <= {key, TEMPLATE_HASH} for labels in nearby if labels.get(key) == value)


def _removed(step: RecordedStep, change: Change, name: str) -> Iterator[Candidate]:
    """Yield a goal for each setting that the object must no longer have."""
    old, new = change.old, change.new
    if old is None or new is None or ANY in name:
        return
    tree = loose(removed_fields(change.resource, old, new), change.resource, old, old, step.mask)
    seen = []
    for pruned, path, value in islice(leaves(tree) if tree else (), FIELDS_MAX):
        setting = _removed_setting(pruned, settings_of(new))
        if setting not in seen:
            seen.append(setting)
            goal = goal_about("absent", change.resource, new, name, has=setting)
            field = GoalField(goal, ("has", *path), value)
            is_reference = "volumes" in path or path[-1] == "nodePort"
            weight = weight_of(field, step, is_new_object=False, is_new_field=False)
            yield from candidates(goal, Weight.INCIDENTAL if is_reference else weight)


def _removed_setting(leaf: Any, current: Any, key: str = "") -> Any:
    """Shorten the path to a removed value to the outermost thing that is gone, such as a probe or a taint."""
    if is_list_of_mappings(leaf):
        item = leaf[0]
        if key in ("taints", "tolerations") and "key" in item:
            return [{"key": item["key"]}]
        if key == "env" and "name" in item:
            return [{"name": item["name"]} | {name: ANY for name in item if name != "name"}]
        is_only = is_list_of_mappings(current) and len(current) == 1 and key == "containers"
        return [_removed_setting(item, current[0]) if is_only else item]
    if not isinstance(leaf, dict) or len(leaf) != 1:
        return leaf
    ((name, child),) = leaf.items()
    is_gone = isinstance(current, dict) and name not in current
    if key in KEYED or (is_gone and name.endswith(("Probe", "ffinity"))):
        return {name: ANY}
    return {name: _removed_setting(child, current.get(name) if isinstance(current, dict) else None, name)}


def _undone(step: RecordedStep, change: Change, old: Obj, new: Obj, name: str) -> Iterator[Candidate]:
    """Yield what the object had at some time, and that it is as before."""
    if change.has_deletion and not controller_of(old):
        yield from candidates(goal_about("absent", change.resource, old, name, once=True), Weight.CHOSEN)
        yield from candidates(goal_about("exists", change.resource, old, name), Weight.CHOSEN)
        return
    for version in filter(None, change.versions):
        if meanwhile := _set(step, change, old, version, name, once=True):
            yield from meanwhile
            back = replace(change, old=version)
            yield from _set(step, back, version, new, name)
            yield from _removed(step, back, name)
            return
