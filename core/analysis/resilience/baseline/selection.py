"""Selects the objects that the simulated cluster can run, and checks them against the schema."""

import re
from dataclasses import replace

from core.analysis.resilience.baseline.applying import located, typed
from core.analysis.resilience.baseline.plan import Plan, resource_of, spec_of
from core.analysis.resilience.manifests.model import BadInput, Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption
from core.lib.apimachinery.schema import conform
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import annotations_of
from core.lib.kube.registry import BUILT_IN
from core.lib.kube.resources import find_by_kind
from core.lib.language import noted
from core.terminal.kubectl.cli.kustomize.items import maps_at
from core.terminal.kubectl.manifest.checking import schema_errors
from core.terminal.kubectl.manifest.documents import UNKNOWN_KIND

PRERELEASE = re.compile(r"/v\d(?:alpha|beta)\d$")
EXTENSIONS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "APIService", "PodSecurityPolicy")
WITHOUT_PODS = frozenset(
    {"ServiceMonitor", "PodMonitor", "PrometheusRule", "PodMonitoring", "Certificate", "Issuer", "ClusterIssuer"}
    | {"ExternalSecret", "SealedSecret", "SecretStore", "ClusterSecretStore", "SecretProviderClass"}
    | {"Gateway", "Route", "HTTPRoute", "GRPCRoute", "IngressRoute", "Middleware", "BackendConfig", "FrontendConfig"}
    | {"ManagedCertificate", "VirtualService", "DestinationRule", "ServiceEntry", "PeerAuthentication"}
)
"""Well-known custom resources for which no operator creates Pods of the application."""
BACKENDS = ("spec.rules.backendRefs", "spec.to", "spec.routes.services")  # Gateway API, OpenShift, Traefik
HOOK = "helm.sh/hook"

NO_OPERATOR = noted("{object} needs an operator that is not simulated. Any Pods that it would create are untested.")
NO_EFFECT = noted("{object} has no effect here, because the program that implements it is not simulated.")
CONVERTED = noted("Kubernetes no longer serves {old}. {object} is deployed as {new}.")
NOT_CONVERTED = noted("Kubernetes no longer serves {old}. To run {object}, convert it to {new}.")
SKIPPED_HOOK = noted("{object} is a Helm hook that an installation does not run, so it is skipped.")
IGNORED_FIELD = noted("As with helm install, this field is ignored: {verbatim}")


def select(plan: Plan) -> None:
    """Keep only objects of built-in kinds, whose fields then have the right types. List the invalid ones."""
    kept = []
    for document in list(plan.documents):
        try:
            if _is_served(plan, document) and _is_installed(plan, document):
                kept.append(document)
        except BadInput as error:
            plan.reject(document, error.problems)
    plan.documents = kept


def _is_served(plan: Plan, document: Document) -> bool:
    group = document.api_version.rpartition("/")[0]
    if document.kind == "CustomResourceDefinition":
        return False
    if document.kind in EXTENSIONS or document.kind in WITHOUT_PODS:
        plan.assume(document, "", NO_EFFECT)
        backends = (each for path in BACKENDS for each in maps_at(document.obj, path))
        plan.routed.update(f"{each.get('namespace', document.namespace)}/{each.get('name')}" for each in backends)
        return False
    if "." in group and group not in BUILT_IN.by_group:
        plan.untested.append(document.note(NO_OPERATOR.format(object=document.title)))
        return False
    if not find_by_kind(document.api_version, document.kind) and not _convert(plan, document):
        return False
    _conform(plan, document)
    return True


def _convert(plan: Plan, document: Document) -> bool:
    """Move an object from a removed API version to the current one, if its fields are the same there."""
    old = document.api_version
    new = next((row.api_version for row in BUILT_IN.served if row.kind == document.kind), None)
    if new is None or not PRERELEASE.search(old):
        message = UNKNOWN_KIND.format(kind=document.kind, version=old)
        raise BadInput([document.note(message, "apiVersion" if new else "kind")])
    document.obj["apiVersion"] = new
    if document.kind in RESOURCES:
        for labels in maps_at(document.obj, "spec.template.metadata.labels") if not _errors(document) else ():
            spec_of(document).setdefault("selector", {"matchLabels": dict(labels)})
    elif _errors(document):
        plan.untested.append(document.note(NOT_CONVERTED.format(object=document.title, old=old, new=new), "apiVersion"))
        return False
    plan.assume(document, "apiVersion", CONVERTED, old=old, new=new)
    return True


def _errors(document: Document) -> list[Assumption]:
    return located(document, schema_errors(typed(document)))


def _conform(plan: Plan, document: Document) -> None:
    """kubectl refuses an unknown field, but Helm only warns."""
    phase = next(maps_at(document.obj, "status"), {}).get("phase")
    document.obj.pop("status", None)
    if document.kind == "Pod" and isinstance(phase, str):
        document.obj["status"] = {"phase": phase}
    errors = _errors(document)
    try:
        conform(resource_of(document), document.obj)
    except BadRequest:
        raise BadInput(errors) from None
    if errors and not document.is_from_helm:
        raise BadInput(errors)
    plan.assumptions += [replace(error, text=IGNORED_FIELD.format(verbatim=error.text)) for error in errors]
    if not resource_of(document).namespaced:
        document.obj["metadata"].pop("namespace", None)


def _is_installed(plan: Plan, document: Document) -> bool:
    if "install" in annotations_of(document.obj).get(HOOK, "install"):
        return True
    plan.assume(document, "metadata.annotations", SKIPPED_HOOK)
    return False
