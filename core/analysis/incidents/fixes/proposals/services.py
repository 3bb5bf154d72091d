"""The rules for the selectors and ports of Services."""

import re
from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.containers import (
    declared_numbers,
    declared_port,
    listening_ports,
    main_ports,
)
from core.analysis.incidents.fixes.proposals.model import Proposal, owner_of
from core.analysis.incidents.fixes.proposals.namespaces import misplaced_service
from core.analysis.incidents.fixes.proposals.texts import texts_of
from core.analysis.references.hosts import settings_of
from core.analysis.references.inputs import PODS, Inputs, PodSource, template_of
from core.analysis.references.model import Field, Reference
from core.analysis.references.selectors import SELECTOR
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.request_paths import pods_of
from core.analysis.why.similarity import corrected_labels, has_same_stem, is_near, is_typo
from core.kubernetes.controllers.network.endpointutil import target_port
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, serving_containers, workload_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.services import selector_of, selects, selects_labels

LOOPBACK_SETTING = re.compile(r"(^|\b(?:listen|bind|host|address|addr)[ =]+)(?:127\.0\.0\.1|localhost)\b")


def selector(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Correct a selector that matches no Pod."""
    service = inputs.get(*reference.source.address) or {}
    yield from list(meant_selector(inputs, service)) or misplaced_service(inputs, service)


def meant_selector(inputs: Inputs, service: Obj) -> Iterator[Proposal]:
    """Select the workload with near labels or the Service's name, or the only one on its port that has no Service."""
    source, written, near = Field.of("services", service), selector_of(service) or {}, set()
    pods = _pods(inputs, source.namespace)
    for pod in pods:
        is_similar = is_typo if _is_served(inputs, pod) else is_near
        if labels := corrected_labels(written, labels_of(pod), is_similar, by_value=True):
            near.add(workload_of(pod))
            yield Proposal(source.address, {SELECTOR: labels})
    namesakes = {} if near else {workload_of(pod): pod for pod in pods if _is_namesake(inputs, pod, service)}
    for pod in namesakes.values():
        labels = exclusive_labels(inputs, pod, written)
        yield Proposal(source.address, {SELECTOR: labels} if labels else {})
    unserved = _unserved(inputs, service)
    if len(unserved) == 1 and near.isdisjoint(unserved):
        (pod,) = unserved.values()
        others = (each for each in inputs.all("services", source.namespace) if key_of(each) != key_of(service))
        rivals = (each for each in others if selector_of(each) and not pods_of(inputs.view, each))
        if not any(_listens(inputs, pod, each) for each in rivals) and (
            labels := exclusive_labels(inputs, pod, written)
        ):
            yield Proposal(source.address, {SELECTOR: labels})


def only_listener(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Target the port on which the Pods listen, unless another port of the Service already does."""
    source = reference.source
    service = inputs.get(*source.address) or {}
    if _unserved(inputs, service):  # the selector may be wrong instead
        yield Proposal(source.address, {})
    for pod in pods_of(inputs.view, service):
        taken = {target_port(each, pod) for each in service["spec"]["ports"]}
        listening = listening_ports(inputs, pod)
        for port in listening & {value_at(service, (*source.path[:-1], "port"))} or main_ports(pod, listening):
            if port in taken:
                yield Proposal(source.address, {})
            else:
                yield declared_port(pod, source.value, port, Proposal(source.address, {source.path: port}))


def any_address(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Make a server that a Service selects listen on all addresses, if it listens only on the loopback address."""
    for found in reference.found:
        pod = inputs.get(*found.address) or {}
        if re.fullmatch(r"127\.0\.0\.1:\d+", found.value) and not _may_have_proxy(inputs, pod):
            places = [each for each in texts_of(inputs, pod) if LOOPBACK_SETTING.search(each.text)]
            for place in places:
                yield Proposal(place.address, {place.path: LOOPBACK_SETTING.sub(r"\g<1>0.0.0.0", place.text)})


def _may_have_proxy(inputs: Inputs, pod: Obj) -> bool:
    """Another container that accepts connections can be meant as the only way to a private server."""
    containers = serving_containers(pod["spec"])
    return len(containers) > 1 and any(listening_ports(inputs, pod, each["name"]) for each in containers)


def only_service_port(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Send a route to the port that its Service has."""
    source = reference.source
    for port in (int(each.value) for each in reference.found if each.path):
        if source.resource == INGRESSES:
            yield Proposal(source.address, {(*source.path, "service", "port"): {"number": port}})
        else:
            yield Proposal(source.address, {(*source.path, "port"): port})


def exclusive_labels(inputs: Inputs, pod: Obj, written: Obj) -> dict[str, str]:
    """Return labels that select a Pod's workload and no other, with the keys in `written` if those suffice."""
    address = owner_of(inputs, Field.of(PODS, pod).address)
    owner = inputs.get(*address)
    labels = dict(labels_of(template_of(address[0], owner).pod if owner and address[0] in WORKLOADS else pod))
    for keys in (written, value_at(owner, (*SELECTOR, "matchLabels")) or (), labels):
        chosen = {key: labels[key] for key in keys if key in labels}
        if chosen and set(map(workload_of, inputs.selected(address[1], {"matchLabels": chosen}))) == {workload_of(pod)}:
            return chosen
    return {}


def _unserved(inputs: Inputs, service: Obj) -> dict[str, Obj]:
    pods = (pod for pod in _pods(inputs, key_of(service).namespace) if not _is_served(inputs, pod))
    return {
        workload_of(pod): pod for pod in pods if _listens(inputs, pod, service) and not _calls(inputs, pod, service)
    }


def _is_namesake(inputs: Inputs, pod: Obj, service: Obj) -> bool:
    """A StatefulSet names its Service. The selector may also have been copied from the workload's own labels."""
    owner, name = inputs.get(*owner_of(inputs, Field.of(PODS, pod).address)) or pod, key_of(service).name
    if value_at(owner, ("spec", "serviceName")) == name:
        return True
    has_labels = bool(selector_of(service)) and selects_labels(service, labels_of(owner))
    is_free = not _is_served(inputs, pod) and not _calls(inputs, pod, service)
    return is_free and (has_labels or has_same_stem(name, key_of(owner).name))


def _calls(inputs: Inputs, pod: Obj, service: Obj) -> bool:
    settings = settings_of(inputs.view, PodSource(Field.of(PODS, pod), pod))
    return any(re.search(rf"://{key_of(service).name}(?![\w-])", text) for _, text, _ in settings)


def _listens(inputs: Inputs, pod: Obj, service: Obj) -> bool:
    targets = {target_port(each, pod) for each in service["spec"].get("ports") or ()}
    return bool(targets) and targets <= (listening_ports(inputs, pod) or declared_numbers(pod))


def _is_served(inputs: Inputs, pod: Obj) -> bool:
    return any(selects(each, pod) for each in inputs.all("services", key_of(pod).namespace))


def _pods(inputs: Inputs, namespace: str) -> list[Obj]:
    return [pod for pod in inputs.all(PODS, namespace) if not is_finished(pod) and not is_deleting(pod)]
