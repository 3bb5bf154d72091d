"""Route broken: an Ingress, a Gateway or an HTTPRoute names something that does not exist, or lacks a rule."""

from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus
from itertools import product

from core.analysis.references.model import Address, Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Clause, answer
from core.analysis.why.corrections.routes import with_rewrite
from core.analysis.why.formatting import NAMED_MAX, short_list
from core.analysis.why.mismatches import CORRECT_NAME, field_text, nearest_names, reference_clause, wrong_field
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_WORKING, Symptom
from core.analysis.why.view import View
from core.lib.kube.addons import INGRESS
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingress_annotations import PREFIX
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET, backend_fields
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.users import users_of
from core.lib.language import marked, tr
from core.linux.kernel.limits import STRING_MAX
from core.linux.network.ingress_rules import is_too_large, settings_of
from core.linux.network.objects import ListedObjects
from core.linux.network.route_misses import closest_rule, controllers, missed_rule

NO_BACKEND = Symptom(marked("Why does a route have no backend?"), marked("{subject} has a route without a backend"))
UNROUTED = Symptom(marked("Why do requests get status 404?"), marked("{subject} has requests that match no rule"))
NO_RULE = marked("No rule matches {request}. The closest is {route} (pathType: {kind}) in the {name}")
NO_PATH = marked(
    "The Ingress {ingress} passes the path {path} on to {name}, which has no such path and responds with 404"
)
MISSED = marked("{path} goes to {name}, which responds with 404. The rule {route} (pathType: {kind}) does not match it")
ELSEWHERE = marked("It is in the namespace {other}, but must be in {namespace}")
REWRITE = marked("Set the annotation {name} to a path that the server has, or change the rule's path.")
SHADOWS = marked("The Ingress {other} also has a rule for {route}, but the older Ingress {name} sends it to {service}")
TOO_LARGE = marked("The ingress controller rejected the request's body as too large. The Ingress {name} allows {limit}")
ROUTES = (INGRESSES, HTTP_ROUTES, GATEWAYS)


def why(view: View, route: Subject) -> Answer | None:
    """Name the first broken reference."""
    for reference in broken_routes(view, [(route.kind, *route.key)]):
        found = answer(NO_BACKEND if reference.kind == Kind.BACKEND else NOT_WORKING, _clause(view, reference))
        return with_shadowed_rule(view, f"{route.key.namespace}/{reference.desired.partition(':')[0]}", found)
    return unrouted_users(view, route) if route.kind == INGRESSES else None


def with_shadowed_rule(view: View, service: str, found: Answer) -> Answer:
    """Begin an answer with the rule by which a Service gets the requests that a newer Ingress sends elsewhere."""
    objects, (namespace, _, name) = ListedObjects(view.objects.all), service.partition("/")
    rules = ((each, *field) for each in view.objects.all(INGRESSES, namespace) for field in backend_fields(each))
    for ingress, path, route, _backend in (each for each in rules if each[3].get("name") == name):
        proxies = controllers(objects, has_builtin=INGRESS not in view.cluster.missing_addons)
        for proxy, is_exact in product(proxies, (False, True)):
            backends = list(proxy.backends_for(route, is_exact=is_exact))
            others = [key_of(each.ingress or {}) for each in backends if each.service != service]
            if others and backends[0].ingress == ingress and others[0] != key_of(ingress):
                names = {"name": key_of(ingress), "other": others[0], "route": route, "service": name}
                advice = tr("If {other} should serve {route}, delete the Ingress {name} or its rule.", **names)
                clause = wrong_field(view, tr(SHADOWS, **names), advice, Field.of(INGRESSES, ingress, path[:-1], route))
                return found if clause in found.clauses else replace(found, clauses=(clause, *found.clauses))
    return found


def broken_routes(view: View, sources: list[Address] | None = None) -> list[Reference]:
    """Return the broken references of these `ROUTES`, or of all.

    An Ingress works without its certificate, which is often issued later, so that counts only if the Secret is misplaced
    or malformed.
    """
    references = references_of(view, Kind.BACKEND, Kind.PARENT, Kind.CLASS, Kind.TLS, sources=sources)
    broken = (each for each in references if each.is_problem)
    return [each for each in broken if each.found or (each.kind, each.source.resource) != (Kind.TLS, INGRESSES)]


def _clause(view: View, reference: Reference) -> Clause:
    text, missing = f"{field_text(view, reference.source)}: {reference.message.removesuffix('.')}", reference.missing
    if missing and missing.namespace and reference.found:
        other = short_list([each.namespace for each in reference.found])
        text += ". " + tr(ELSEWHERE, other=other, namespace=missing.namespace)
        return reference_clause(view, reference, text, tr("Create both objects in the same namespace."))
    if missing and missing.namespace:
        names = nearest_names(view, missing)[:NAMED_MAX]
        reference = reference._replace(found=tuple(missing._replace(name=name, value=name) for name in names))
    if values := short_list([each.value for each in reference.found if each.value]):
        text += ". " + tr("Available: {names}", names=values)
    if reference.kind == Kind.CLASS and not missing:
        return reference_clause(view, reference, text, tr("Set ingressClassName to the class of a running controller."))
    advice = tr(CORRECT_NAME, name=missing.name) if missing else tr("Change one of the two objects so that they agree.")
    return reference_clause(view, reference, text, advice)


def unrouted(view: View, call: FailedCall, caller: Obj | None = None) -> Answer | None:
    """Explain a request to which the proxy itself responds, by the closest rule."""
    url = call.target or call.path
    if (rule := closest_rule(ListedObjects(view.objects.all), url, call.stop_detail)) is None:
        return None
    field = Field.of(rule.resource, rule.obj, rule.path, rule.text)
    subject = address_of(rule.resource, key_of(rule.obj))
    is_limited = rule.resource == INGRESSES and is_too_large(settings_of(rule.obj, {}), STRING_MAX)
    if call.status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE and is_limited and rule.has_host:
        field = field._replace(path=("metadata", "annotations", key := f"{PREFIX}proxy-body-size"), value="")
        limit = annotations_of(rule.obj).get(key) or tr("the controller's limit, which is 1m by default")
        advice = tr("Set the annotation {name} to a larger size.", name=key)
        return answer(NOT_WORKING, wrong_field(view, tr(TOO_LARGE, name=field.name, limit=limit), advice, field))
    kinds = (Kind.BACKEND,) if call.status else (Kind.CLASS, Kind.PARENT)
    for reference in references_of(view, *kinds, sources=[field.address]):
        if rule.has_host and reference.state == State.BROKEN:
            return answer(NO_BACKEND if call.status else UNROUTED, _clause(view, reference), because=subject)
    if call.status or (rule.has_host and rule.has_path):
        return None
    request, name = view.secrets.masked(caller, url) if caller else url, field_text(view, field._replace(path=()))
    text = tr(NO_RULE, request=request, route=rule.text, kind=rule.path_type, name=name)
    advice = tr("Correct the rule's host, path or pathType, or the client's URL.")
    if not rule.has_host:
        field = field._replace(path=(*rule.path[:3], "host") if rule.resource == INGRESSES else ("spec", "hostnames"))
        advice = tr("The request's Host header must match the rule's host. Correct one of them.")
    return answer(UNROUTED, wrong_field(view, text, advice, field, found=request), because=subject)


def broken_certificates(view: View, host: str) -> Iterator[Clause]:
    """Yield what is wrong with the TLS Secrets that Ingresses name for a host."""
    for reference in (each for each in references_of(view, Kind.TLS) if each.is_problem):
        entries = view.find(*reference.source.address)["spec"].get("tls") or ()
        if any(each.get("secretName") == reference.source.value and host in each.get("hosts", ()) for each in entries):
            yield _clause(view, reference)


def unrouted_users(view: View, ingress: Subject) -> Answer | None:
    """Explain why the requests of an Ingress's own simulated users match no rule."""
    hosts = {rule.get("host", "") for rule in ingress.obj["spec"].get("rules") or ()}
    for call in (each.call for each in view.failure_series.get("", ()) if each.is_lasting):
        host, slash, path = call.target.partition("/")
        is_own = hosts & {host, ""} and slash + path in (each for _, each in users_of(ingress.obj))
        if call.cause == Cause.NO_RULE and is_own:
            return unrouted(view, call)
    return None


def at_backend(view: View, call: FailedCall, path: str) -> Clause | None:
    """Explain an Ingress's backend that does not exist, or that does not have `path`."""
    kind, namespace, name = call.via.split("/")
    service = call.target.partition("/")[2]
    if kind != "Ingress" or (ingress := view.objects.get(INGRESSES, namespace, name)) is None:
        return None
    rewrite = annotations_of(ingress).get(REWRITE_TARGET)
    references = references_of(view, Kind.BACKEND, sources=[(INGRESSES, namespace, name)])
    for reference in (each for each in references if each.desired.startswith(f"{service}:")):
        if reference.is_problem and not call.pod:
            return _clause(view, reference)
        passed = "/" + reference.source.value.partition("/")[2]
        missed = missed_rule(ListedObjects(view.objects.all), reference.source.value, path)
        if call.status == HTTPStatus.NOT_FOUND and missed and not rewrite:
            text = tr(MISSED, path=path, name=service, route=missed.text, kind=missed.path_type)
            advice = tr("Exact matches the whole path, and Prefix whole segments. Correct the rule or the URL.")
            return wrong_field(view, text, advice, Field.of(INGRESSES, missed.obj, missed.path, missed.text))
        if call.status == HTTPStatus.NOT_FOUND and (rewrite or passed != "/"):
            rule = reference.source._replace(path=(*reference.source.path[:-1], "path"), value=rewrite or passed)
            note = rule._replace(path=("metadata", "annotations", REWRITE_TARGET))
            text = tr(NO_PATH, ingress=name, path=path or rule.value, name=service)
            fields = (note, rule) if rewrite else (rule, note)
            return with_rewrite(
                wrong_field(view, text, tr(REWRITE, name=REWRITE_TARGET), *fields), ingress, path or passed
            )
    return None
