"""Autoscaler not scaling: the autoscaler has no metrics, has reached `maxReplicas`, or is within a stabilization
window."""

import re
from dataclasses import replace
from itertools import pairwise

from core.analysis.references.inputs import LABELS, Inputs, workload_selector
from core.analysis.references.model import Address, Field, Kind, Reference
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.availability import explained_by
from core.analysis.why.containers import reported
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.formatting import ago, capitalized, quoted, short_list
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.mismatches import (
    broken_references,
    editable_field,
    field_text,
    with_advice,
    with_correction,
    with_field,
    with_reference,
)
from core.analysis.why.rollout import LOOPS
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.actors import is_person
from core.kubernetes.client.agenda import next_multiple
from core.kubernetes.controllers.workloads.autoscaler.behavior import HELD_DOWN, HELD_UP, TOO_MANY, WINDOW_DOWN
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS, PERIOD
from core.lib.kube.apiservices import is_available
from core.lib.kube.consumption import METRICS
from core.lib.kube.objects import Key, Obj, condition, controller_of, is_deleting, key_of
from core.lib.kube.pods import serving_containers
from core.lib.kube.resources import API_SERVICES, REGISTRY
from core.lib.kube.selectors import selector_text
from core.lib.language import marked, tr
from core.lib.language.durations import span

CPU_REQUEST = "100m"
NO_REQUEST = marked(
    "A container of {pod} has no {resource} request, so the autoscaler cannot calculate its utilization"
)
FOREIGN_POD = marked(
    "The selector {selector} of its target also matches the Pod {pod} of {owner}. "
    "The autoscaler measures that Pod too, and finds no {request} there"
)
BARE_POD = marked(
    "The selector {selector} of its target also matches the Pod {pod}, which belongs to no workload. "
    "The autoscaler measures that Pod too, and finds no {request} there"
)
NOT_SCALING = Symptom(marked("Why is it not scaling?"), marked("{subject} is not scaling"))
AT_MAXIMUM = Symptom(marked("Why is it not scaling up?"), marked("{subject} is not scaling up"))
STABILIZING = Symptom(marked("Why has it not scaled yet?"), marked("{subject} has not scaled yet"))
OVERRIDDEN = Symptom(marked("Why did the number of Pods change?"), marked("{subject} was overridden"))


def why(view: View, scaler: Subject) -> Answer | None:
    """Name a recent write that overrode the autoscaler, and what its conditions report."""
    found, override = _from_conditions(view, scaler), _override(view, scaler)
    if override is None:
        return found
    return replace(found, clauses=(override, *found.clauses)) if found else answer(OVERRIDDEN, override)


def next_check(view: View) -> Next:
    """Return when the autoscalers decide again."""
    return Next(
        tr("the autoscaler checks the metrics again"),
        next_multiple(view.now, PERIOD) - view.now,
        "controller/horizontalpodautoscaler",
    )


def cannot_recover(view: View, scaler: Obj, found: Obj) -> bool:
    """Return whether a False condition lasts until a user acts, because of an unknown kind or a missing request."""
    target = scaler["spec"]["scaleTargetRef"]
    group = target.get("apiVersion", "").rpartition("/")[0]
    row = view.registry.find_by_group_kind(group, target["kind"])
    if row is None:
        return found.get("reason") == "FailedGetScale"
    status = (view.objects.get(row.name, key_of(scaler).namespace, target["name"]) or {}).get("status", {})
    is_rolling = status.get("updatedReplicas") != status.get("replicas")
    references = broken_references(view, (AUTOSCALERS, *key_of(scaler)), Kind.METRIC)
    lacking = (view.objects.get(*field.address) for each in references for field in each.found)
    return found["type"] == "ScalingActive" and not is_rolling and any(pod and not is_deleting(pod) for pod in lacking)


def _override(view: View, scaler: Subject) -> Clause | None:
    """`kubectl apply` resets `replicas` if the manifest has that field."""
    target = scaler.obj["spec"]["scaleTargetRef"]
    key = Key(scaler.key.namespace, target["name"])
    resource = next((each for each in LOOPS if REGISTRY[each].kind == target["kind"]), "")
    age_max = min(WINDOW_DOWN, (view.age(scaler.obj["metadata"].get("creationTimestamp")) or 0.0) - 1)
    for version, previous in pairwise(view.versions(resource, *key) if resource else ()):
        if version.age < age_max and is_person(version.actor):
            old, new = ((each.obj or {}).get("spec", {}).get("replicas") for each in (previous, version))
            if old and new and old != new:
                text = tr(
                    "{actor} overrode the autoscaler {ago}, and set replicas from {old} to {new}; "
                    "leave that field out of the manifest",
                    actor=version.actor,
                    ago=ago(version.age),
                    old=old,
                    new=new,
                )
                return waits(text, address_of(resource, key), "spec.replicas", view.now - version.age)
    return None


def _from_conditions(view: View, scaler: Subject) -> Answer | None:
    """Explain the autoscaler's conditions."""
    if unavailability := controller_unavailability(view, "horizontalpodautoscaler"):
        text = marked("The desired number of replicas is not being calculated: {silence}")
        return explained_by(unavailability, NOT_SCALING, text)
    look = next_check(view)
    found = {kind: condition(scaler.obj, kind) or {} for kind in ("AbleToScale", "ScalingActive", "ScalingLimited")}
    for kind in ("AbleToScale", "ScalingActive"):
        if found[kind].get("status") == "False":
            failure = _failure(view, scaler, kind, found[kind])
            because = "" if failure.mismatch else _metrics_service(view, found[kind])
            return answer(NOT_SCALING, failure, because=because, then=look)
    status = scaler.obj.get("status") or {}
    if not status.get("currentMetrics"):
        text = tr("It has not collected any metrics yet")
        return answer(NOT_SCALING, waits(text, scaler.address, "status.currentMetrics"), then=look)
    if found["ScalingLimited"].get("reason") == TOO_MANY[0]:
        most = tr(
            "The metrics call for more Pods than maxReplicas ({most}) allows", most=scaler.obj["spec"]["maxReplicas"]
        )
        return answer(AT_MAXIMUM, fails(most, scaler.address, "spec.maxReplicas"), then=look)
    held = found["AbleToScale"].get("reason")
    if held == HELD_UP[0]:
        text = tr("The metrics call for more Pods, but the stabilization window keeps the lowest recent recommendation")
        return answer(STABILIZING, waits(text, scaler.address, "spec.behavior.scaleUp"), then=look)
    if held == HELD_DOWN[0]:
        text = tr(
            "The metrics call for fewer Pods, but the stabilization window keeps the highest recommendation of "
            "the last {span}",
            span=span(WINDOW_DOWN),
        )
        return answer(STABILIZING, waits(text, scaler.address, "status.conditions[AbleToScale]"), then=look)
    return None


def _failure(view: View, scaler: Subject, kind: str, found: Obj) -> Clause:
    """Explain a condition that is False."""
    message, shown = found.get("message", ""), (scaler.address, f"status.conditions[{kind}]")
    needed = Kind.SCALE_TARGET if kind == "AbleToScale" else Kind.METRIC
    for reference in broken_references(view, scaler.source, needed):
        if reference.missing:
            target = scaler.obj["spec"]["scaleTargetRef"]
            text = tr("Its scale target, {kind} {name}, does not exist", kind=target["kind"], name=target["name"])
            is_known = view.registry.find(reference.missing.resource)
            advice = "" if is_known else tr("Correct the apiVersion and kind of the scale target.")
            return with_reference(view, fails(text, *shown, message=message), reference, advice)
        if needed == Kind.SCALE_TARGET:
            return _passed_over(view, reference, fails(reference.message.removesuffix("."), *shown, message=message))
        inputs = Inputs(view, None, reads_nodes=False)
        workload = inputs.address_of(scaler.obj["spec"]["scaleTargetRef"], scaler.key.namespace)
        field = next((each for each in reference.found if _belongs_to(view, each, workload)), None)
        if field is None:
            return _overlap(view, workload, reference, fails(message, *shown, message=message))
        if not field.path:
            text = tr("The metric names a container that {pod} does not have", pod=field.name)
            return with_field(view, fails(text, *shown), reference.source, "", "", tr("Correct the container's name."))
        clause = fails(tr(NO_REQUEST, pod=field.name, resource=field.path[-1]), *shown, fields=[reference.source])
        advice = tr("Set this request in each container.")
        clause = with_field(view, clause._replace(message=message), field, reference.desired, "", advice, reference)
        return _with_requests(view, clause, field) if field.path[-1] == "cpu" else clause
    if "did not receive metrics" in message:
        return fails(tr("Its Pods have no metrics yet: they have just started or are not ready"), *shown)
    failure = fails(quoted(capitalized(message.rstrip("."))), *shown, message=message)
    if found.get("reason") == "AmbiguousSelector":
        return _conflict(view, scaler, failure)
    for index, metric in enumerate(scaler.obj["spec"].get("metrics") or ()):
        if found.get("reason") == f"FailedGet{metric['type']}Metric" and not metric["type"].endswith("Resource"):
            advice = tr(
                "This metric needs a metrics adapter, which the cluster lacks. Remove it, and scale on CPU or memory."
            )
            return with_field(view, failure, scaler.field_at("spec", "metrics", index), metric["type"], "", advice)
    return failure


def _belongs_to(view: View, pod: Field, workload: Address) -> bool:
    owner = controller_of(view.find(*pod.address)) or {}
    is_child = (owner.get("kind"), owner.get("name")) == (REGISTRY[workload[0]].kind, workload[2])
    return is_child or editable_field(view, pod).address == workload


def _overlap(view: View, workload: Address, reference: Reference, failure: Clause) -> Clause:
    """An autoscaler measures each Pod that the selector matches. A request would only hide that this one is foreign."""
    pod, target = reference.found[0], view.find(*workload)
    selector = selector_text(workload_selector(workload[0], target))
    owner = editable_field(view, Field(*pod.address))._replace(path=())
    name = field_text(view, owner)
    sentence = BARE_POD if owner.address == pod.address else FOREIGN_POD
    text = tr(sentence, selector=selector, pod=pod.name, owner=name, request=reference.desired)
    failure = failure._replace(text=f"{text}.", fields=(reference.source, Field(*pod.address, LABELS)))
    advice = tr(
        "Change the labels of {owner}, or give the target a label that no other Pod has. "
        "To change a selector, recreate the workload.",
        owner=name,
    )
    return with_field(view, failure, Field(*workload, ("spec", "selector")), selector, name, advice)


def _with_requests(view: View, clause: Clause, lacking: Field) -> Clause:
    """Any CPU request lets the autoscaler work, so the correction uses a common amount."""
    pod = view.find(*lacking.address)
    paths = (each.path for each in reported(pod) if each.spec in serving_containers(pod["spec"]))
    requests = ((*path, "resources", "requests", "cpu") for path in paths)
    others = ((path, CPU_REQUEST) for path in requests if path != lacking.path and value_at(pod, path) is None)
    advice = tr(
        "Set this request in each container. Start with {amount}, and adjust it to what kubectl top shows.",
        amount=CPU_REQUEST,
    )
    return with_advice(with_correction(clause, lacking, CPU_REQUEST, *others), advice)


def _metrics_service(view: View, found: Obj) -> str:
    """Return the address of the Service behind the resource metrics API, if that API is what fails."""
    for api in view.objects.all(API_SERVICES) if "resource metrics API" in found.get("message", "") else ():
        if api["spec"].get("group") == METRICS and not is_available(api) and (service := api["spec"].get("service")):
            return address_of("services", Key(service["namespace"], service["name"]))
    return ""


def _passed_over(view: View, reference: Reference, failure: Clause) -> Clause:
    """The workload exists, but the reference has another API group, or misspells its kind."""
    source, meant = reference.source, view.registry.by_name[reference.found[0].resource]
    written = view.find(*source.address)["spec"]["scaleTargetRef"]
    right = {"apiVersion": meant.api_version, "kind": meant.kind}
    key = "apiVersion" if written["kind"] == meant.kind else "kind"
    changes = ", ".join(f"{name}: {value}" for name, value in right.items() if written.get(name) != value)
    advice = tr("Set {changes} in scaleTargetRef.", changes=changes)
    field = source._replace(path=(*source.path, key))
    clause = with_field(view, failure, field, written.get(key, ""), right[key], advice, reference)
    return with_correction(clause, source, written | right)


def _conflict(view: View, scaler: Subject, failure: Clause) -> Clause:
    """The controller's message names only two of the autoscalers, as `{name namespace}`."""
    namespace, target = scaler.key.namespace, scaler.obj["spec"]["scaleTargetRef"]
    others = [each for each in view.objects.all(AUTOSCALERS, namespace) if each["spec"]["scaleTargetRef"] == target]
    names = sorted({*re.findall(r"\{(\S+) ", failure.message), *(key_of(each).name for each in others)})
    text = tr("Several autoscalers control the same Pods, so none of them scales: {names}.", names=short_list(names))
    clause = failure._replace(text=text, cited=tuple((AUTOSCALERS, namespace, name) for name in names))
    advice = tr("Give each autoscaler its own target, or delete one of them.")
    found = f"{target['kind']} {target['name']}"
    newest = max(others, key=lambda each: each["metadata"]["creationTimestamp"])
    return with_field(view, clause, Field.of(AUTOSCALERS, newest, ("spec", "scaleTargetRef")), "", found, advice)
