"""Webhook unavailable: the API server cannot call an admission webhook that fails closed."""

import re
from collections.abc import Iterator

from core.analysis.why import impairments, leases
from core.analysis.why.answer import Answer, Clause, answer, fails
from core.analysis.why.availability import outage
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_WORKING, Symptom
from core.analysis.why.view import View
from core.kubernetes.client.leaderelection import NAMESPACE
from core.lib.impairments import Links
from core.lib.kube.events import failed_creation
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.selectors import matches
from core.lib.kube.webhooks import CALL_FAILED, WEBHOOK_CONFIGURATIONS
from core.lib.language import marked, tr

FAILED = re.compile(CALL_FAILED.format(webhook='([^"]+)', why=""))
UNTRUSTED = re.compile("failed to verify certificate|unable to load root certificates")
REJECTED = marked("The API server rejects its Pods: {message}")
RENEWAL = {"operations": "UPDATE", "apiGroups": "coordination.k8s.io", "resources": "leases"}
BLOCKS = Symptom(marked("Why are writes rejected?"), marked("{subject} blocks writes"))


def why(view: View, configuration: Subject) -> Answer | None:
    """Name the first webhook that fails closed and has no running server."""
    for webhook in configuration.obj.get("webhooks") or ():
        if webhook.get("failurePolicy") != "Ignore" and (because := _missing_server(view, webhook)):
            return answer(BLOCKS, _clause(configuration.kind, configuration.obj, webhook["name"]), because=because)
    return None


def without_lease(view: View, kind: str) -> Answer | None:
    """Explain a scheduler or controller manager whose renewals a webhook rejects, or delays until they time out."""
    webhooks = [each for each in all_webhooks(view) if _covers_renewals(view, each[2])]
    if not webhooks or outage(view) or (lost := leases.lost_lease(view, kind)) is None:
        return None
    resource, configuration, webhook = min(webhooks, key=lambda each: not _missing_server(view, each[2]))
    rejected = _clause(resource, configuration, webhook["name"])
    because, faults = _missing_server(view, webhook), list(_faults(view, webhook))
    if not because and not faults:
        text = tr("The webhook {webhook} intercepts each renewal of that Lease", webhook=webhook["name"])
        return answer(NOT_WORKING, lost, fails(text, *rejected.evidence))
    if webhook.get("failurePolicy") != "Ignore":
        return answer(NOT_WORKING, lost, rejected, *faults, because=because)
    text = tr(
        "Each renewal of a Lease waits up to {seconds} s for the webhook {webhook} and times out, "
        "although its failurePolicy is Ignore",
        seconds=webhook.get("timeoutSeconds", 10),
        webhook=webhook["name"],
    )
    return answer(NOT_WORKING, lost, fails(text, *rejected.evidence), *faults, because=because)


def all_webhooks(view: View) -> Iterator[tuple[str, Obj, Obj]]:
    """Yield each webhook, after the resource and the object that configure it."""
    for resource in WEBHOOK_CONFIGURATIONS:
        for configuration in view.objects.all(resource):
            yield from ((resource, configuration, each) for each in configuration.get("webhooks") or ())


def _covers_renewals(view: View, webhook: Obj) -> bool:
    namespace = view.objects.get("namespaces", "", NAMESPACE)
    is_selected = namespace and matches(webhook.get("namespaceSelector") or {}, labels_of(namespace))
    rules = (webhook.get("rules") or ()) if is_selected else ()
    return any(all({"*", "*/*", value} & set(rule.get(key) or ()) for key, value in RENEWAL.items()) for rule in rules)


def _faults(view: View, webhook: Obj) -> Iterator[Clause]:
    reference = webhook["clientConfig"].get("service")
    if service := reference and view.objects.get("services", reference["namespace"], reference["name"]):
        yield from impairments.clauses(Links.of_status(view.status["faults"]).faults_at(_service_of(webhook)))
        for pod in pods_of(view, service):
            yield from impairments.of_pod(view, str(key_of(pod)))
            yield from impairments.of_api_link(view, node_of(pod))


def _missing_server(view: View, webhook: Obj) -> str:
    """Return the Service that has no ready Pod, or the stopped node of a Pod that is still reported as ready."""
    if not (reference := webhook["clientConfig"].get("service")) or not webhook.get("rules"):
        return ""
    service = view.objects.get("services", reference["namespace"], reference["name"])
    if service and not service["spec"].get("selector"):
        return ""
    nodes = [f"node/{node_of(pod)}" for pod in pods_of(view, service) if is_ready(pod)] if service else []
    if any(node in view.parts and view.parts[node].runs for node in nodes):
        return ""
    return nodes[0] if nodes else _service_of(webhook)


def failing_webhook(view: View, message: str) -> tuple[tuple[Clause, ...], str]:
    """Return a clause about the webhook whose failure `message` reports, and the address of its Service, if any."""
    for resource, configuration, webhook in all_webhooks(view):
        if webhook["name"] in FAILED.findall(message)[:1] and webhook.get("failurePolicy") != "Ignore":
            clause = _clause(resource, configuration, webhook["name"])
            if UNTRUSTED.search(message):
                text = tr("The API server cannot verify the server's certificate with the webhook's caBundle")
                return (clause, fails(text, *clause.evidence)), ""
            return (clause,), _service_of(webhook)
    return (), ""


def rejected_creation(view: View, owner: Obj) -> str:
    """Return why a workload's newest Pod was rejected, unless the reason is a webhook that no longer fails closed."""
    message = failed_creation(view.objects.all("events", key_of(owner).namespace), owner)
    return message if not FAILED.search(message) or failing_webhook(view, message)[0] else ""


def _clause(resource: str, configuration: Obj, webhook: str) -> Clause:
    text = tr(
        "The API server cannot call the webhook {webhook} of the {kind} {name}, and its failurePolicy is Fail",
        webhook=webhook,
        kind=configuration["kind"],
        name=configuration["metadata"]["name"],
    )
    return fails(text, address_of(resource, key_of(configuration)), "webhooks")


def _service_of(webhook: Obj) -> str:
    service = webhook["clientConfig"].get("service")
    return address_of("services", Key(service["namespace"], service["name"])) if service else ""
