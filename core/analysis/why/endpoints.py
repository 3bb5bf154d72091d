"""No ready endpoints: a Service selects no ready Pod, or its EndpointSlices are out of date."""

import re
from collections.abc import Iterable
from dataclasses import replace
from difflib import SequenceMatcher

from core.analysis.gaps import GapKind
from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Clause, Mismatch, Next, answer, fails, waits
from core.analysis.why.availability import explained_by
from core.analysis.why.formatting import short_list
from core.analysis.why.held_work import controller_unavailability, held_gaps
from core.analysis.why.ingress import with_shadowed_rule
from core.analysis.why.manual_writes import endpoint_clauses
from core.analysis.why.mismatches import editable_field, reference_clause, wrong_field
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.target_port import closed_port
from core.analysis.why.view import Objects, View
from core.kubernetes.controllers.network.endpointslice import RESOURCE as SLICES
from core.kubernetes.controllers.network.endpointslicemirroring import (
    EndpointSliceMirroringController,
    desired_slices,
    should_mirror,
)
from core.kubernetes.controllers.network.endpointutil import pods_behind, ports_of
from core.lib.kube.objects import Key, Obj, is_deleting, is_true, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.resources import REGISTRY
from core.lib.kube.services import (
    needed_ports,
    offered_ports,
    routed_endpoints,
    selector_of,
    selects,
    selects_labels,
    service_endpoints,
    uses_slice,
)
from core.lib.kube.wellknown import SERVICE_NAME
from core.lib.language import marked, tr, trc

NO_ENDPOINT = Symptom(marked("Why does it have no ready endpoints?"), marked("{subject} has no ready endpoints"))
OTHER_PORTS = marked(
    "kube-proxy ignores the EndpointSlice {slice}, because none of its ports has the name and protocol of a port of the "
    "Service {name}. The Service has {wanted}, and the EndpointSlice has {found}"
)
OTHER_ADDRESSES = marked(
    "The EndpointSlice {slice} has addressType {type}, but the Service {name} uses only IPv4 addresses"
)
NOT_UPDATED = marked("Its EndpointSlices are not being updated: {silence}")
SIMILARITY_MIN = 0.6
CONTROLLER = "controller/endpoint-slice"


def why(view: View, service: Subject) -> Answer | None:
    """Whom its selector finds, and what these lack."""
    selector, slices = selector_of(service.obj), view.objects.all(SLICES, service.key.namespace)
    if service.obj["spec"].get("type") == "ExternalName" or service.key in served_services(view.objects, slices):
        return None
    if not selector:
        return _without_selector(view, service, [each for each in slices if _service_key(each) == service.key])
    pods = [pod for pod in view.objects.all("pods", service.key.namespace) if not is_finished(pod)]
    selected = sorted((pod for pod in pods if selects(service.obj, pod)), key=is_deleting)
    if not selected:
        found = _without_pods(view, service)
        return found and with_shadowed_rule(view, str(service.key), found)
    if all(_is_scaled_away(view, pod) for pod in selected):
        return _scaled_to_zero(editable_field(view, Field.of("pods", selected[0], ("spec",))))
    ready = [pod for pod in pods_behind(service.obj, selected) if is_ready(pod) and not is_deleting(pod)]
    if not ready:
        first = address_of("pods", key_of(selected[0]))
        names = short_list([key_of(pod).name + (" (Terminating)" if is_deleting(pod) else "") for pod in selected])
        text = tr("No Pod that matches the selector {labels} is ready: {pods}", labels=written(selector), pods=names)
        return answer(
            NO_ENDPOINT, waits(text, first, "status.conditions[Ready]"), because=_next_subject(view, selected[0])
        )
    if service.obj["spec"].get("ports") and not any(ports_of(service.obj, pod) for pod in ready):
        references = references_of(view, Kind.TARGET_PORT, sources=[("services", *service.key)], reads_nodes=False)
        if found := closed_port(view, service, (each._replace(is_optional=False) for each in references)):
            return replace(found, symptom=NO_ENDPOINT)
    if unavailability := controller_unavailability(view, "endpoint-slice"):
        gaps = (gap for gap, _ in held_gaps(view, GapKind.ENDPOINTS) if gap.key == str(service.key))
        writes = [clause for gap in gaps for clause in endpoint_clauses(view, gap)]
        return explained_by(unavailability, NO_ENDPOINT, NOT_UPDATED, *writes)
    text = tr("Its Pods are ready, and the EndpointSlice controller is adding their endpoints")
    return answer(NO_ENDPOINT, waits(text, CONTROLLER, trc("a proof", "its recent activity")))


def _without_selector(view: View, service: Subject, slices: list[Obj]) -> Answer | None:
    """A user writes the slices of such a Service, directly or as Endpoints."""
    if unusable := _unusable_slice(view, service, slices):
        return answer(NO_ENDPOINT, unusable)
    is_intended = service.key == ("default", "kubernetes") or not view.objects.all("pods", service.key.namespace)
    if is_intended:
        return None
    if waiting := _not_mirrored(view, service):
        return waiting
    if slices:
        return answer(NO_ENDPOINT, _unready_slice(view, max(slices, key=lambda each: len(routed_endpoints(each)))))
    text = tr("The Service {name} has no spec.selector, so it selects no Pods", name=service.key.name)
    advice = tr("Add a selector with the Pods' labels, or create an EndpointSlice yourself.")
    mismatch = Mismatch(Field.of("services", service.obj, ("spec", "selector")), "", "", advice=advice)
    return answer(NO_ENDPOINT, fails(text, service.address, "spec", mismatch=mismatch))


def _unusable_slice(view: View, service: Subject, slices: list[Obj]) -> Clause | None:
    """Explain a slice with other ports than the Service's, or else one with another address type if none is IPv4."""
    routed = [each for each in slices if routed_endpoints(each)]
    if unused := next((each for each in routed if not uses_slice(service.obj, each)), None):
        return _other_ports(view, service, unused)
    if routed or not (other := next((each for each in slices if each.get("endpoints")), None)):
        return None
    text = tr(OTHER_ADDRESSES, slice=key_of(other).name, type=other["addressType"], name=service.key.name)
    advice = tr("Replace the EndpointSlice with one that has addressType IPv4. You cannot change that field.")
    return wrong_field(view, text, advice, Field.of(SLICES, other, ("addressType",), other["addressType"]))


def _other_ports(view: View, service: Subject, unused: Obj) -> Clause:
    wanted, found = short_list(needed_ports(service.obj)), short_list(offered_ports(unused)) or "–"
    text = tr(OTHER_PORTS, slice=key_of(unused).name, name=service.key.name, wanted=wanted, found=found)
    advice = tr("Give the port the same name and protocol in the Service and in its EndpointSlice or Endpoints.")
    field = Field.of("services", service.obj, ("spec", "ports"), wanted)
    return wrong_field(view, text, advice, field, Field.of(SLICES, unused, ("ports",)), found=found)


def _not_mirrored(view: View, service: Subject) -> Answer | None:
    """Explain Endpoints that will give the Service a ready endpoint once they are copied to a slice."""
    endpoints = view.objects.get("endpoints", *service.key)
    if not endpoints or not should_mirror(endpoints, service.obj):
        return None
    if service.key not in served_services(view.objects, desired_slices(endpoints)):
        return None
    loop = EndpointSliceMirroringController.name
    if unavailability := controller_unavailability(view, loop):
        return explained_by(unavailability, NO_ENDPOINT, NOT_UPDATED)
    text = tr("A controller is mirroring its Endpoints to an EndpointSlice")
    return answer(NO_ENDPOINT, waits(text, f"controller/{loop}", trc("a proof", "its recent activity")))


def _unready_slice(view: View, endpoint_slice: Obj) -> Clause:
    name = key_of(endpoint_slice).name
    if endpoint_slice.get("endpoints"):
        text = tr("No endpoint in the EndpointSlice {slice} is ready", slice=name)
    else:
        text = tr("The EndpointSlice {slice} lists no endpoints", slice=name)
    advice = tr("The Service has no selector, so list a ready address in its EndpointSlice or Endpoints yourself.")
    return wrong_field(view, text, advice, Field.of(SLICES, endpoint_slice, ("endpoints",)))


def _is_scaled_away(view: View, pod: Obj) -> bool:
    """Return whether a Pod terminates and gets no replacement, because its workload wants none."""
    if not is_deleting(pod):
        return False
    owner = editable_field(view, Field.of("pods", pod, ("spec",)))
    workload = view.objects.get(*owner.address) or {}
    return bool(workload.get("spec", {}).get("replicas") == 0)


def _scaled_to_zero(field: Field) -> Answer:
    """Explain a Service by the workload that has this field."""
    subject = address_of(field.resource, Key(field.namespace, field.name))
    replicas = field._replace(path=("spec", "replicas"), value="0")
    names = {"kind": REGISTRY[field.resource].kind, "name": field.name}
    mismatch = Mismatch(replicas, "0", "", advice=tr("Scale the {kind} {name} to at least one replica.", **names))
    text = tr("{kind} {name} is scaled to 0 replicas", **names)
    return answer(NO_ENDPOINT, fails(text, subject, "spec.replicas", mismatch=mismatch), then=_next_endpoint())


def _next_endpoint() -> Next:
    return Next(tr("the Service gets an endpoint once a Pod with these labels is ready"), None, CONTROLLER)


def _next_subject(view: View, pod: Obj) -> str:
    """A terminating Pod is not the reason if its replacement is rejected."""
    owner = editable_field(view, Field.of("pods", pod, ("spec",)))
    if is_deleting(pod) and is_true(view.objects.get(*owner.address) or {}, "ReplicaFailure"):
        return address_of(owner.resource, Key(owner.namespace, owner.name))
    return address_of("pods", key_of(pod))


def _without_pods(view: View, service: Subject) -> Answer | None:
    """If a workload's template matches, the selector is right, and another Pod's labels would mislead."""
    later = _next_endpoint()
    for reference in references_of(view, Kind.SELECTOR, sources=[("services", *service.key)]):
        if reference.state == State.BROKEN:
            return answer(NO_ENDPOINT, _unmatched(view, service, reference), then=later)
        field = reference.found[0]
        workload = view.objects.get(*field.address) or {}
        subject = address_of(field.resource, Key(field.namespace, field.name))
        names = {"kind": REGISTRY[field.resource].kind, "name": field.name}
        if workload.get("spec", {}).get("replicas") == 0:
            return _scaled_to_zero(field)
        text = tr("The selector matches {kind} {name}, which has no running Pods", **names)
        return answer(NO_ENDPOINT, waits(text, subject, "status"), then=later, because=subject)
    return None


def _unmatched(view: View, service: Subject, reference: Reference) -> Clause:
    text = tr("No Pod matches the selector {labels}", labels=written(selector_of(service.obj)))
    advice = tr("Create a workload whose Pods have these labels, or correct the selector.")
    near = tuple(each for each in reference.found if _may_be_meant(view, reference, each))
    matching = [pod for pod in view.objects.all("pods") if selects_labels(service.obj, labels_of(pod))]
    if ended := [pod for pod in matching if key_of(pod).namespace == service.key.namespace]:
        text = tr("{pod} matches the selector, but its containers have exited", pod=key_of(ended[0]).name)
        return fails(text, f"pod/{key_of(ended[0])}", "status.phase")
    if matching and not any(_is_similar(reference, each) for each in near):
        near = ()
    if near:
        text += ". " + tr("The closest match is {pod}, with {labels}", pod=near[0].name, labels=near[0].value)
        advice = tr("Make the Service's selector and the Pods' labels agree. A Pod needs every label of the selector.")
    elif matching:
        text += ". " + tr(
            "Pods in the namespace {name} do, but a Service selects only in its own", name=key_of(matching[0]).namespace
        )
        advice = tr("If the Service is for those Pods, create both in the same namespace.")
    return reference_clause(view, reference._replace(found=near), text, advice)


def _may_be_meant(view: View, reference: Reference, labels: Field) -> bool:
    """A Pod with unrelated labels is no candidate if it has a Service of its own, or comes from `kubectl run`."""
    found = _values_in(labels.value)
    if _is_similar(reference, labels):
        return bool(found)
    own = labels_of(view.objects.get(*labels.address) or {"metadata": {}})
    selectors = filter(None, map(selector_of, view.objects.all("services", labels.namespace)))
    return bool(found) and own.keys() != {"run"} and not any(each.items() <= own.items() for each in selectors)


def _is_similar(reference: Reference, labels: Field) -> bool:
    ratio = SequenceMatcher(None, _values_in(reference.desired), _values_in(labels.value)).ratio()
    return ratio >= SIMILARITY_MIN or labels.name.startswith(reference.source.name)


def _values_in(labels: str) -> str:
    return re.sub(r"[^,=]*=", "", labels)


def served_services(objects: Objects, slices: Iterable[Obj]) -> set[Key]:
    """Return the Services that have a ready endpoint. As in the API, an endpoint without the condition is ready."""
    served = set()
    for each in slices:
        key = _service_key(each)
        service = objects.get("services", *key)
        endpoints = service_endpoints(service, each) if service else ()
        if any((endpoint.get("conditions") or {}).get("ready") is not False for endpoint in endpoints):
            served.add(key)
    return served


def _service_key(endpoint_slice: Obj) -> Key:
    return Key(endpoint_slice["metadata"]["namespace"], labels_of(endpoint_slice).get(SERVICE_NAME, ""))


def written(labels: dict[str, str]) -> str:
    """`app=web, tier=front`"""
    return ", ".join(f"{key}={value}" for key, value in labels.items())
