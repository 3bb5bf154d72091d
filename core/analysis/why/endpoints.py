"""No ready endpoints: a Service selects no ready Pod, or its EndpointSlices are out of date."""

from dataclasses import replace
from difflib import SequenceMatcher

from core.analysis.why.answer import Answer, Next, answer, fails, waits
from core.analysis.why.silence import silence_of
from core.analysis.why.spoken import some
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointslice import RESOURCE as SLICES
from core.kubernetes.controllers.network.endpointutil import pods_behind, ports_of, selector_of
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.wellknown import SERVICE_NAME
from core.lib.language import marked, tr, trc

NO_ENDPOINT = Symptom(marked("Why does it have no ready endpoints?"), marked("{subject} has no ready endpoints"))
CONTROLLER = "controller/endpoint-slice"


def why(view: View, service: Thing) -> Answer | None:
    """Whom its selector finds, and what these lack."""
    selector = selector_of(service.obj)
    if not selector or has_endpoint(view, service):
        return None  # without a selector others write its endpoints, or it is only a name
    pods = [pod for pod in view.objects.all("pods", service.key.namespace) if not is_finished(pod)]
    selected = [pod for pod in pods if selector.items() <= labels_of(pod).items()]
    if not selected:
        return _scaled_to_zero(view, service, selector) or unmatched(service, selector, pods)
    ready = [pod for pod in pods_behind(service.obj, selected) if is_ready(pod)]
    if not ready:
        first, names = address_of("pods", key_of(selected[0])), some([key_of(pod).name for pod in selected])
        text = tr("No Pod that matches the selector {labels} is ready: {pods}", labels=written(selector), pods=names)
        return answer(NO_ENDPOINT, waits(text, first, "status.conditions[Ready]"), because=first)
    if service.obj["spec"].get("ports") and not any(ports_of(service.obj, pod) for pod in ready):
        text = tr("Its targetPort is a port name that no container of {pod} defines", pod=key_of(ready[0]).name)
        return answer(NO_ENDPOINT, fails(text, service.address, "spec.ports"))
    if silence := silence_of(view, "controller-manager"):
        return answer(
            NO_ENDPOINT,
            fails(tr("Its EndpointSlices are not being updated: {silence}", silence=silence), silence.subject),
            because=silence.subject,
        )
    return answer(
        NO_ENDPOINT,
        waits(
            tr("Its Pods are ready, and the EndpointSlice controller is adding their endpoints"),
            CONTROLLER,
            trc("a proof", "its recent activity"),
        ),
    )


def _scaled_to_zero(view: View, service: Thing, selector: dict[str, str]) -> Answer | None:
    """The selector is then right, so another Pod's labels would mislead."""
    for resource in ("deployments.apps", "statefulsets.apps"):
        for workload in view.objects.all(resource, service.key.namespace):
            spec, key = workload["spec"], key_of(workload)
            if spec.get("replicas") == 0 and selector.items() <= labels_of(spec["template"]).items():
                text = tr("{kind} {name} is scaled to 0 replicas", kind=workload["kind"], name=key.name)
                found = unmatched(service, selector, [])
                return replace(found, clauses=(*found.clauses, fails(text, address_of(resource, key), "spec.replicas")))
    return None


def unmatched(service: Thing, selector: dict[str, str], pods: list[Obj]) -> Answer:
    """No pod has its labels; one may come close."""
    clauses = [
        fails(tr("No Pod matches the selector {labels}", labels=written(selector)), service.address, "spec.selector")
    ]
    if near := nearest(selector, pods):
        text = tr(
            "The closest match is {pod}, with {labels}", pod=key_of(near).name, labels=written(like(selector, near))
        )
        clauses.append(fails(text, address_of("pods", key_of(near)), "metadata.labels"))
    later = Next(tr("the Service gets an endpoint once a Pod with these labels is ready"), None, CONTROLLER)
    return answer(NO_ENDPOINT, *clauses, then=later)


def nearest(selector: dict[str, str], pods: list[Obj]) -> Obj | None:
    """The pod whose labels of the same keys read most like the selector: a slip of the pen is the usual reason."""

    def likeness(pod: Obj) -> float:
        return SequenceMatcher(None, written(selector), written(like(selector, pod))).ratio()

    return max((pod for pod in pods if like(selector, pod)), key=likeness, default=None)


def like(selector: dict[str, str], pod: Obj) -> dict[str, str]:
    """The pod's labels of the keys that the selector names."""
    return {key: value for key, value in labels_of(pod).items() if key in selector}


def has_endpoint(view: View, service: Thing) -> bool:
    """Whether connections lead to somebody; readiness that is not told counts as ready, as the API has it."""
    return any(
        (endpoint.get("conditions") or {}).get("ready") is not False
        for piece in view.objects.all(SLICES, service.key.namespace)
        if labels_of(piece).get(SERVICE_NAME) == service.key.name
        for endpoint in piece.get("endpoints") or ()
    )


def written(labels: dict[str, str]) -> str:
    """`app=web, tier=front`"""
    return ", ".join(f"{key}={value}" for key, value in labels.items())
