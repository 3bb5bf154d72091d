"""Provides the add-ons that the author's cluster had: ingress and Gateway controllers, certificates and storage.

The metrics server and load balancers need no step, because every new cluster has them.
"""

from collections.abc import Iterable, Sequence

from core.analysis.resilience.baseline.misspellings import may_supply, named
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests import Document
from core.analysis.resilience.results import Assumption
from core.lib.kube import gateways, ingresses
from core.lib.kube.hostpaths import LOCAL_PATH
from core.lib.kube.objects import Obj
from core.lib.kube.storage import WAITS_FOR_CONSUMER
from core.lib.kube.wellknown import IS_DEFAULT_CLASS, NAMESPACE_NAME, TLS_SECRET
from core.lib.language import noted
from core.teaching.applications.secret_values import new_certificate
from core.terminal.kubectl.cli.kustomize.items import maps_at
from core.terminal.workstation.addons import addon_objects

GATEWAY_VERSION = f"{gateways.GROUP}/v1"
DEFAULT_CLASS = "standard"
CERTIFICATES_MAX = 50

GATEWAY_API = noted("The Gateway API is installed.")
SERVED = noted("The simulated controller serves {kind} {name}. It ignores the annotations of other controllers.")
LABELED = noted("The simulator assumes that the ingress controller's namespace {name} has these labels: {verbatim}")
NEW_GATEWAY = noted("Gateway {name} is not in the input. The simulator creates it with an HTTP listener.")
NEW_CERTIFICATE = noted("Secret {name} is not in the input. The simulator creates it with a self-signed certificate.")


def is_of_gateway_api(document: Document) -> bool:
    """Return whether the simulated Gateway controller implements an object."""
    return document.api_version.startswith(f"{gateways.GROUP}/") and document.kind in gateways.KINDS


def local_default_class(documents: Sequence[Document]) -> list[Document]:
    """Return a default StorageClass like that of kind, unless the input has its own.

    A cloud disk has `lost+found`, which stops PostgreSQL, and attaches to one node, which stops a second replica.
    Manifests that name no cloud class were mostly written for minikube or kind, where neither happens.
    """
    classes = [each for each in documents if each.kind == "StorageClass"]
    if any(each.name == DEFAULT_CLASS or _is_default(each) for each in classes):
        return []
    metadata = {"name": DEFAULT_CLASS, "annotations": {IS_DEFAULT_CLASS: "true"}}
    fields = {"provisioner": LOCAL_PATH, "volumeBindingMode": WAITS_FOR_CONSUMER}
    return [Document({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": metadata, **fields})]


def _is_default(storage_class: Document) -> bool:
    return any(each.get(IS_DEFAULT_CLASS) == "true" for each in maps_at(storage_class.obj, "metadata.annotations"))


def serve_ingresses(plan: Plan) -> list[Assumption]:
    """Have the simulated controller serve each class that an Ingress uses, and return the assumptions."""
    classes = {each.name: each.obj for each in plan.of_kind("IngressClass")}
    built_in = (ingresses.NGINX_CLASS, ingresses.CLASS_NAME)
    used = {named("IngressClass", ingresses.class_of(each.obj)).key for each in plan.of_kind("Ingress")}
    notes: dict[str, Assumption] = {}
    for ingress in plan.of_kind("Ingress"):
        name, path = ingresses.class_of(ingress.obj), "spec.ingressClassName"
        is_served = name == ingresses.CLASS_NAME or ingresses.is_served(ingress.obj, classes.get)
        if is_served and name not in notes:
            continue
        if name not in classes and not may_supply(plan, ingress, path, named("IngressClass", name), used, built_in):
            continue
        notes.setdefault(name, ingress.note(SERVED.format(kind="IngressClass", name=name), path))
        if name not in classes:
            classes[name] = _add(plan, notes[name], "networking.k8s.io/v1", "IngressClass", name)
        classes[name]["spec"] = {"controller": ingresses.CONTROLLER}
        _convert_wildcards(ingress)
    return list(notes.values())


def _convert_wildcards(ingress: Document) -> None:
    """The load balancers of AWS and Google read the path `/api/*` as a prefix."""
    for route in maps_at(ingress.obj, "spec.rules.http.paths"):
        if route.get("pathType") == "ImplementationSpecific" and str(route.get("path")).endswith("/*"):
            route.update(path=route["path"].removesuffix("*"), pathType="Prefix")


def label_controller_namespace(plan: Plan) -> None:
    """Give the ingress controller's namespace the labels by which NetworkPolicies admit it, such as `name`."""
    name = ingresses.PROXY_NAME
    if not plan.of_kind("Ingress") or plan.find("Namespace", name):
        return
    for policy in plan.of_kind("NetworkPolicy"):
        for labels in maps_at(policy.obj, "spec.ingress.from.namespaceSelector.matchLabels"):
            if name in labels.values() and NAMESPACE_NAME not in labels:
                text = ", ".join(f"{key}={value}" for key, value in labels.items())
                cause = plan.assume(policy, "spec.ingress", LABELED, name=name, verbatim=text)
                plan.add(cause, "v1", "Namespace", {"name": name, "labels": dict(labels)})
                return


def serve_gateways(plan: Plan) -> list[Assumption]:
    """Install the Gateway API if the plan uses it, serve its classes, add missing Gateways, and return the assumptions."""
    documents = list(filter(is_of_gateway_api, plan.documents))
    if not documents:
        return []
    notes = [documents[0].note(GATEWAY_API)]
    plan.documents += [Document(obj) for obj in addon_objects("gateway-api.yaml")]
    for document in documents:
        is_grant = document.kind == "ReferenceGrant"
        document.obj["apiVersion"] = f"{gateways.GROUP}/v1beta1" if is_grant else GATEWAY_VERSION
    for gateway in plan.of_kind("Gateway"):
        name = next(maps_at(gateway.obj, "spec"), {}).get("gatewayClassName")
        if isinstance(name, str) and name != gateways.CLASS_NAME:
            notes += _serve_gateway_class(plan, gateway, name)
    _add_gateways(plan)
    return list({note.text: note for note in notes}.values())


def _serve_gateway_class(plan: Plan, gateway: Document, name: str) -> list[Assumption]:
    path, defined = "spec.gatewayClassName", plan.find("GatewayClass", name)
    if not defined and not may_supply(plan, gateway, path, named("GatewayClass", name), ()):
        return []
    note = gateway.note(SERVED.format(kind="GatewayClass", name=name), path)
    obj = defined.obj if defined else _add(plan, note, GATEWAY_VERSION, "GatewayClass", name)
    obj["spec"] = {"controllerName": gateways.CONTROLLER}
    return [note]


def _add_gateways(plan: Plan) -> None:
    """A platform team often owns the Gateway, so the application has only its routes."""
    parents = [
        (route, parent, named("Gateway", str(parent.get("name")), str(parent.get("namespace", route.namespace))))
        for route in plan.of_kind("HTTPRoute")
        for parent in maps_at(route.obj, "spec.parentRefs")
        if parent.get("kind", "Gateway") == "Gateway"
    ]
    used = {needed.key for _, _, needed in parents}
    for route, parent, needed in parents:
        name, namespace, path = needed.name, needed.namespace, "spec.parentRefs"
        if plan.find("Gateway", name, namespace) or not may_supply(plan, route, path, needed, used):
            continue
        listener = {"name": parent.get("sectionName", "http"), "port": parent.get("port", 80), "protocol": "HTTP"}
        listener["allowedRoutes"] = {"namespaces": {"from": "All"}}
        spec = {"gatewayClassName": gateways.CLASS_NAME, "listeners": [listener]}
        cause = plan.assume(route, path, NEW_GATEWAY, name=name)
        plan.add(cause, GATEWAY_VERSION, "Gateway", {"name": name, "namespace": namespace}, spec=spec)


def add_certificates(plan: Plan, now: float) -> None:
    """Add the TLS Secrets that a command or cert-manager would create."""
    uses = list(_certificate_uses(plan))[:CERTIFICATES_MAX]
    used = {named("Secret", name, user.namespace).key for user, _, name, _ in uses}
    for user, path, name, host in uses:
        needed = named("Secret", name, user.namespace)
        if plan.find("Secret", name, user.namespace) or not may_supply(plan, user, path, needed, used):
            continue
        pair = new_certificate(host, needed.key, now)
        fields = {"type": TLS_SECRET, "stringData": {"tls.crt": pair.certificate, "tls.key": pair.key}}
        cause = plan.assume(user, path, NEW_CERTIFICATE, name=name)
        plan.add(cause, "v1", "Secret", {"name": name, "namespace": user.namespace}, **fields)


def _certificate_uses(plan: Plan) -> Iterable[tuple[Document, str, str, str]]:
    """Yield each object that names a TLS Secret in its namespace, with the field's path, the name and a host."""
    for ingress in plan.of_kind("Ingress"):
        for entry in maps_at(ingress.obj, "spec.tls"):
            if name := entry.get("secretName"):
                yield ingress, "spec.tls", name, next(iter(entry.get("hosts") or ()), "")
    for gateway in plan.of_kind("Gateway"):
        for listener in maps_at(gateway.obj, "spec.listeners"):
            for reference in maps_at(listener, "tls.certificateRefs"):
                if reference.get("name") and reference.get("namespace", gateway.namespace) == gateway.namespace:
                    yield gateway, "spec.listeners", str(reference["name"]), str(listener.get("hostname", ""))


def _add(plan: Plan, cause: Assumption, api_version: str, kind: str, name: str) -> Obj:
    """Add a class, which counts as a part of its add-on and not as a supplied object."""
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}}
    plan.documents.append(Document(obj, cause.file))
    return obj
