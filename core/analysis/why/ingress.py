"""Route broken: an Ingress, a Gateway or an HTTPRoute names something that does not exist, or lacks a rule."""

from difflib import SequenceMatcher
from functools import partial

from core.analysis.references.model import Field, Kind, Reference
from core.analysis.why.answer import Answer, Clause, Mismatch, answer, fails
from core.analysis.why.formatting import NAMED_MAX, short_list
from core.analysis.why.mismatches import CORRECT_NAME, broken_references, field_text, reference_clause
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_WORKING, Symptom
from core.analysis.why.view import Objects, View
from core.lib.kube.aliases import aliases_of
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingresses import (
    INGRESS_CLASSES,
    INGRESSES,
    REWRITE_TARGET,
    backend_fields,
    class_of,
    is_served,
    service_backends,
)
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.users import users_of
from core.lib.language import marked, tr

NO_BACKEND = Symptom(marked("Why does a route have no backend?"), marked("{subject} has a route without a backend"))
UNROUTED = Symptom(marked("Why do requests get status 404?"), marked("{subject} has requests that match no rule"))
ROUTES = (INGRESSES, HTTP_ROUTES, GATEWAYS)


def why(view: View, route: Subject) -> Answer | None:
    """Name the first broken reference."""
    for reference in broken_routes(view, route.kind, route.obj):
        return answer(NO_BACKEND if reference.kind == Kind.BACKEND else NOT_WORKING, _clause(view, reference))
    return unrouted_users(view, route) if route.kind == INGRESSES else None


def broken_routes(view: View, resource: str, obj: Obj) -> list[Reference]:
    """Return the broken references of one of `ROUTES`.

    An Ingress works without its certificate, which is often issued later, so that counts only if the Secret is misplaced
    or malformed.
    """
    found = broken_references(view, (resource, *key_of(obj)), Kind.BACKEND, Kind.PARENT, Kind.CLASS, Kind.TLS)
    return [each for each in found if each.found or (each.kind, resource) != (Kind.TLS, INGRESSES)]


def _clause(view: View, reference: Reference) -> Clause:
    text, missing = f"{field_text(view, reference.source)}: {reference.message.removesuffix('.')}", reference.missing
    if missing and missing.namespace and reference.found:
        text += ". " + tr(
            "It is in the namespace {other}, but must be in {namespace}",
            other=short_list([each.namespace for each in reference.found]),
            namespace=missing.namespace,
        )
        advice = tr("Create both objects in the same namespace.")
        return reference_clause(view, reference, text, advice)
    if missing and missing.namespace:
        others = (
            each for each in view.objects.all(missing.resource, missing.namespace) if key_of(each).name != "kubernetes"
        )
        fields = [Field.of(missing.resource, each, (), key_of(each).name) for each in others]
        fields.sort(key=lambda each: -SequenceMatcher(None, each.name, missing.name).ratio())
        reference = reference._replace(found=tuple(fields[:NAMED_MAX]))
    if values := short_list([each.value for each in reference.found if each.value]):
        text += ". " + tr("Available: {names}", names=values)
    advice = tr(CORRECT_NAME, name=missing.name) if missing else tr("Change one of the two objects so that they agree.")
    return reference_clause(view, reference, text, advice)


def unrouted(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """Explain a Pod's requests that match no rule."""
    return _unrouted(view.secrets.masked(caller, call.target), view.objects.all(INGRESSES))


def unrouted_users(view: View, ingress: Subject) -> Answer | None:
    """Explain why the requests of an Ingress's own simulated users match no rule."""
    hosts = {rule.get("host", "") for rule in ingress.obj["spec"].get("rules") or ()}
    for call in (each.call for each in view.failure_series.get("", ()) if each.is_lasting):
        host, slash, path = call.target.partition("/")
        if (
            call.cause == Cause.NO_RULE
            and hosts & {host, ""}
            and slash + path in (each for _, each in users_of(ingress.obj))
        ):
            return _unrouted(call.target, [ingress.obj])
    return None


def _unrouted(request: str, ingresses: list[Obj]) -> Answer | None:
    rules = [(each, path, route) for each in ingresses for path, route, _ in backend_fields(each) if route != "*"]
    if not rules:
        return None
    ingress, path, route = max(rules, key=lambda rule: SequenceMatcher(None, rule[2], request).ratio())
    kind = ingress["spec"]["rules"][path[2]]["http"]["paths"][path[5]].get("pathType", "")
    text = tr(
        "No rule matches {request}. The closest is {route} (pathType: {kind}) in the Ingress {name}",
        request=request,
        route=route,
        kind=kind,
        name=key_of(ingress).name,
    )
    mismatch = Mismatch(
        Field.of(INGRESSES, ingress, path[:-1], route),
        route,
        request,
        advice=tr("Correct the rule's host, path or pathType, or the client's URL."),
    )
    subject = address_of(INGRESSES, key_of(ingress))
    return answer(UNROUTED, fails(text, subject, "spec.rules", mismatch=mismatch), because=subject)


def forwarded_path(view: View, service: Subject) -> Clause | None:
    """Return the clause for an Ingress that passes on a path that the server lacks, if all its requests to it fail."""
    for edge in view.recent_traffic.edges:
        kind, _, key = edge.via.partition("/")
        is_failing = kind == "Ingress" and edge.target == f"Service/{service.key}" and edge.failed == edge.requests
        if is_failing and (ingress := view.objects.get(INGRESSES, *key.partition("/")[::2])):
            return _forwarded(ingress, service.key.name)
    return None


def _forwarded(ingress: Obj, service: str) -> Clause | None:
    rewrite = annotations_of(ingress).get(REWRITE_TARGET)
    for place, route, backend in backend_fields(ingress):
        path = rewrite or "/" + route.partition("/")[2]
        if backend.get("name") == service and path != "/":
            text = tr(
                "The Ingress {ingress} passes the path {path} on to {name}, which has no such path and responds with 404",
                ingress=key_of(ingress).name,
                path=path,
                name=service,
            )
            advice = tr(
                "Set the annotation {name} to a path that the server has, or change the rule's path.",
                name=REWRITE_TARGET,
            )
            field = Field.of(
                INGRESSES,
                ingress,
                ("metadata", "annotations", REWRITE_TARGET) if rewrite else (*place[:-1], "path"),
                path,
            )
            return fails(
                text,
                address_of(INGRESSES, key_of(ingress)),
                "spec.rules",
                cited=[field.address],
                mismatch=Mismatch(field, path, "", advice=advice),
            )
    return None


def lacks_class(objects: Objects, ingress: Obj) -> bool:
    """Return whether an Ingress names a class that does not exist, and that no controller assumes."""
    find_class = partial(objects.get, INGRESS_CLASSES, "")
    return not is_served(ingress, find_class, aliases_of(objects.get)) and find_class(class_of(ingress)) is None


def missing_backend(objects: Objects, ingress: Obj) -> tuple[str, str] | None:
    """Return the name of the first Service that cannot be a backend, and the reason."""
    for _, backend in service_backends(ingress):
        name, port = backend.get("name", ""), backend.get("port") or {}
        service = objects.get("services", key_of(ingress).namespace, name)
        if service is None:
            return name, tr("Service {name} not found", name=name)
        desired, ports = port.get("number") or port.get("name"), service["spec"].get("ports")
        if ports and not any(desired in (each["port"], each.get("name")) for each in ports):
            return name, tr("Service {name} has no port {port}", name=name, port=desired)
    return None
