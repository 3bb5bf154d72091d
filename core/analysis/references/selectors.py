"""References from selectors to the labels of Pods."""

from collections.abc import Iterator
from difflib import get_close_matches

from core.analysis.references.inputs import LABELS, PODS, Inputs, labels_field, template_of, workload_selector
from core.analysis.references.model import Field, Kind, Reference, State
from core.kubernetes.apiserver.tables.columns import selector_text
from core.kubernetes.controllers.network.endpointutil import is_headless, pods_behind
from core.lib.kube.checks import pod_labels
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, is_finished
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.selectors import matches
from core.lib.kube.services import selector_of, selects
from core.lib.language import phrase
from core.linux.network.objects import POLICIES
from core.linux.network.policy import FIELDS, Peer, admits, rules_of
from core.linux.network.servers import DNS, INGRESS

BUDGETS, SELECTOR = "poddisruptionbudgets.policy", ("spec", "selector")
NO_MATCH = phrase("No Pod matches {selector}.")
COMPARED_MAX = 50  # different sets of labels, among which a broken selector finds the nearest


def services(inputs: Inputs) -> Iterator[Reference]:
    """Yield each Service's selector. If it is met, it finds the Pods that belong in its EndpointSlices."""
    for service in inputs.sources("services"):
        if not (labels := selector_of(service)):
            continue
        selector = {"matchLabels": labels}
        pods = [pod for pod in inputs.selected(key_of(service).namespace, selector) if not is_finished(pod)]
        endpoints = pods_behind(service, pods)
        reference = _reference(
            inputs, Kind.SELECTOR, Field.of("services", service, SELECTOR), selector, endpoints or pods
        )
        if pods and not endpoints:
            reference = reference.unmet(phrase("The selected Pods have no IP address yet."), State.WAITING)
        yield reference


def service_names(inputs: Inputs) -> Iterator[Reference]:
    """Yield the `serviceName` of each StatefulSet whose Pods a headless Service selects."""
    for owner in (each for each in inputs.sources("statefulsets.apps") if each["spec"].get("serviceName")):
        source = Field.of("statefulsets.apps", owner, ("spec", "serviceName"), owner["spec"]["serviceName"])
        reference = inputs.by_name(Kind.SERVICE_NAME, source, ("services", source.namespace, source.value))
        headless = filter(is_headless, inputs.all("services", source.namespace))
        found = tuple(Field.of("services", each, (), key_of(each).name) for each in headless if selects(each, owner))
        if found:
            yield reference._replace(found=found) if reference.missing else reference


def workloads(inputs: Inputs) -> Iterator[Reference]:
    """Yield each workload's selector. It is always met, because the API server checks it against the template."""
    for resource, obj in inputs.workloads:
        if selector := workload_selector(resource, obj):
            text, pods = selector_text(selector), inputs.selected(key_of(obj).namespace, selector)
            source = Field.of(resource, obj, SELECTOR, text)
            yield Reference(Kind.WORKLOAD_SELECTOR, source, text, pod_labels(pods, selector), State.MET)


def budgets(inputs: Inputs) -> Iterator[Reference]:
    """Yield each PodDisruptionBudget's selector."""
    for budget in inputs.sources(BUDGETS):
        if (selector := (budget.get("spec") or {}).get("selector")) is not None:
            pods = inputs.selected(key_of(budget).namespace, selector)
            yield _reference(inputs, Kind.BUDGET_SELECTOR, Field.of(BUDGETS, budget, SELECTOR), selector, pods)


def policies(inputs: Inputs) -> Iterator[Reference]:
    """Yield each NetworkPolicy's `podSelector`. It is optional, because a policy often precedes its Pods."""
    for policy in inputs.sources(POLICIES):
        selector = (policy.get("spec") or {}).get("podSelector") or {}
        source = Field.of(POLICIES, policy, ("spec", "podSelector"))
        pods = inputs.selected(source.namespace, selector)
        yield _reference(inputs, Kind.POLICY_SELECTOR, source, selector, pods)._replace(is_optional=True)


def peers(inputs: Inputs) -> Iterator[Reference]:
    """Yield the peers of NetworkPolicies, except for address blocks. They are optional too."""
    for policy in inputs.sources(POLICIES):
        for direction, (rules, side) in FIELDS.items():
            for number, (_, entries) in enumerate(rules_of(policy, direction)):
                for index, entry in enumerate(entries):
                    if not entry.get("ipBlock"):
                        yield _peer(inputs, Field.of(POLICIES, policy, ("spec", rules, number, side, index)), entry)


def nearest_labels(inputs: Inputs, namespace: str, selector: Obj) -> tuple[Field, ...]:
    """Return the Pods of a namespace whose labels are most like a selector that matches none."""
    pods = inputs.all(PODS, namespace)
    fields = [field for field in pod_labels(pods, selector) if field.value]
    fields = fields or [labels_field(PODS, pod, labels_of(pod).keys() - {TEMPLATE_HASH}) for pod in pods]
    values = list(dict.fromkeys(field.value for field in fields))[:COMPARED_MAX]
    nearest = get_close_matches(selector_text(selector), values, n=1, cutoff=0)
    return tuple(field for field in fields if field.value in nearest)


def _peer(inputs: Inputs, source: Field, entry: Obj) -> Reference:
    selector, namespaces = entry.get("podSelector") or {}, entry.get("namespaceSelector")
    text, homes = _text(selector), [source.namespace]
    if namespaces is not None:
        text = f"{text} (namespace {_text(namespaces)})"
        homes = [key_of(each).name for each in inputs.all("namespaces")]
    candidates = [pod for home in homes for pod in inputs.selected(home, selector)]
    pods = [pod for pod in candidates if admits(inputs.index, [entry], source.namespace, Peer("", pod))]
    found = pod_labels(pods, selector)
    reference = Reference(Kind.POLICY_PEER, source._replace(value=text), text, found, State.MET, is_optional=True)
    if pods or any(admits(inputs.index, [entry], source.namespace, server.peer) for server in (DNS, INGRESS)):
        return reference
    if namespaces is None:
        return _reference(inputs, Kind.POLICY_PEER, source, selector, pods)._replace(is_optional=True)
    return reference._replace(found=pod_labels(candidates, selector)).unmet(NO_MATCH.format(selector=text))


def _reference(inputs: Inputs, kind: Kind, source: Field, selector: Obj, pods: list[Obj]) -> Reference:
    text = _text(selector)
    reference = Reference(kind, source._replace(value=text), text, pod_labels(pods, selector), State.MET)
    if pods or not selector:
        return reference
    templates = (
        template_of(resource, obj)
        for resource in WORKLOADS
        for obj in inputs.all(resource, source.namespace)
        if not controller_of(obj)
    )
    if found := tuple(each.field(LABELS, text) for each in templates if matches(selector, labels_of(each.pod))):
        return reference._replace(found=found).unmet(phrase("The matching workload has no Pods."), State.WAITING)
    nearest = nearest_labels(inputs, source.namespace, selector)
    return reference._replace(found=nearest).unmet(NO_MATCH.format(selector=text))


def _text(selector: Obj) -> str:
    return selector_text(selector) if any(selector.values()) else "*"
