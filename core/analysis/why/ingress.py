"""Route broken: an Ingress, a Gateway or an HTTPRoute names something that does not exist, or lacks a rule."""

from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus

from core.analysis.references.model import Address, Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why import route_rules
from core.analysis.why.answer import Answer, Clause, answer
from core.analysis.why.formatting import NAMED_MAX, short_list
from core.analysis.why.mismatches import CORRECT_NAME, field_text, nearest_names, reference_clause, wrong_field
from core.analysis.why.route_parents import refusing_gateway, ungranted
from core.analysis.why.shared_sentences import SAME_NAMESPACE
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import NOT_WORKING, Symptom
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingress_annotations import PREFIX
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.users import users_of
from core.lib.language import marked, tr
from core.linux.kernel.limits import STRING_MAX
from core.linux.network.ingress_rules import is_too_large, settings_of
from core.linux.network.objects import ListedObjects
from core.linux.network.route_misses import closest_rule, empty_host, missed_rule

NO_BACKEND = Symptom(marked("Why does a route have no backend?"), marked("{subject} has a route without a backend"))
UNROUTED = Symptom(marked("Why do requests get status 404?"), marked("{subject} has requests that match no rule"))
NO_PATH = marked(
    "The Ingress {ingress} passes the path {path} on to {name}, which has no such path and responds with 404"
)
MISSED = marked("{path} goes to {name}, which responds with 404. The rule {route} (pathType: {kind}) does not match it")
ELSEWHERE = marked("It is in the namespace {other}, but must be in {namespace}")
REWRITE = marked("Set the annotation {name} to a path that the server has, or change the rule's path.")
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
    namespace, _, name = service.partition("/")
    ingresses = view.objects.all(INGRESSES, namespace)
    proxies = route_rules.proxies_of(view, ListedObjects(view.objects.all)) if ingresses else []
    shadows = (shadow for each in ingresses for shadow in route_rules.shadowed_rules(view, proxies, each))
    clause = next((clause for backend, _, clause in shadows if backend == name), None)
    return replace(found, clauses=(clause, *found.clauses)) if clause and clause not in found.clauses else found


def broken_routes(view: View, sources: list[Address] | None = None) -> list[Reference]:
    """Return the broken references of these `ROUTES`, or of all.

    An Ingress works without its certificate, which is often issued later, so that counts only if the Secret is misplaced
    or malformed.
    """
    references = references_of(view, Kind.BACKEND, Kind.PARENT, Kind.CLASS, Kind.TLS, sources=sources)
    broken = (each for each in references if each.is_problem)
    return [each for each in broken if each.found or (each.kind, each.source.resource) != (Kind.TLS, INGRESSES)]


def _clause(view: View, reference: Reference) -> Clause:
    if reference.kind == Kind.PARENT and not view.hidden and (refusal := refusing_gateway(view, reference)):
        return refusal
    if not view.hidden and (refusal := ungranted(view, reference)):
        return refusal
    text, missing = f"{field_text(view, reference.source)}: {reference.message.removesuffix('.')}", reference.missing
    if missing and missing.namespace and reference.found:
        other = short_list([each.namespace for each in reference.found])
        text += ". " + tr(ELSEWHERE, other=other, namespace=missing.namespace)
        return reference_clause(view, reference, text, tr(SAME_NAMESPACE))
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
    url, objects = call.target or call.path, ListedObjects(view.objects.all)
    proxies = route_rules.proxies_of(view, objects)
    rule = closest_rule(objects, url, call.stop_detail, proxies)
    is_matched = rule is not None and rule.has_host and rule.has_path and not rule.taken_by
    for proxy in () if call.status or is_matched or call.stop_detail == HTTP_ROUTES else proxies:
        if empty := empty_host(proxy, url.partition("/")[0]):
            because = address_of(INGRESSES, key_of(empty.ingress))
            return answer(UNROUTED, route_rules.host_without_paths(view, empty), because=because)
    if rule is None:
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
    if call.status == HTTPStatus.INTERNAL_SERVER_ERROR and is_matched and rule.resource == HTTP_ROUTES:
        clause = route_rules.rule_without_backends(view, rule.obj, int(rule.path[2]))
        return clause and answer(NO_BACKEND, clause, because=subject)
    request = view.secrets.masked(caller, url) if caller else url
    clause = None if call.status else route_rules.passed_over(view, rule, request)
    return clause and answer(UNROUTED, clause, because=subject)


def broken_certificates(view: View, host: str) -> Iterator[Clause]:
    """Yield what is wrong with the TLS Secrets that Ingresses name for a host, or with the hosts that they are for."""
    for reference in (each for each in references_of(view, Kind.TLS) if each.is_problem):
        entries = view.find(*reference.source.address)["spec"].get("tls") or ()
        if any(each.get("secretName") == reference.source.value and host in each.get("hosts", ()) for each in entries):
            yield _clause(view, reference)
    for proxy in route_rules.proxies_of(view, ListedObjects(view.objects.all)):
        for ingress in () if proxy.tls_of(host) else proxy.rules_for(host)[1]:
            yield from route_rules.unused_tls_hosts(view, proxy, ingress)


def unrouted_users(view: View, ingress: Subject) -> Answer | None:
    """Explain why the requests of an Ingress's own simulated users match no rule."""
    hosts = {rule.get("host", "") for rule in ingress.obj["spec"].get("rules") or ()}
    for call in (each.call for each in view.failure_series.get("", ()) if each.is_lasting):
        host, slash, path = call.target.partition("/")
        is_own = hosts & {host, ""} and slash + path in (each.path for each in users_of(ingress.obj))
        if call.cause == Cause.NO_RULE and is_own:
            return unrouted(view, call)
    return None


def _invalid_backend(view: View, service: str) -> Clause | None:
    """Explain why an HTTPRoute cannot use the Service `namespace/name`."""
    address = ("services", *service.split("/"))
    for reference in references_of(view, Kind.BACKEND):
        is_named = any(field and field.address == address for field in (reference.missing, *reference.found))
        if is_named and reference.is_problem and reference.source.resource == HTTP_ROUTES:
            return _clause(view, reference)
    return None


def at_backend(view: View, call: FailedCall, path: str) -> Clause | None:
    """Explain an invalid backend of a Gateway or an Ingress, or an Ingress's backend that does not have `path`."""
    kind, namespace, name = call.via.split("/")
    service = call.target.partition("/")[2]
    if kind == "Gateway" and not call.pod:
        return _invalid_backend(view, call.target)
    if kind != "Ingress" or (ingress := view.objects.get(INGRESSES, namespace, name)) is None:
        return None
    rewrite = annotations_of(ingress).get(REWRITE_TARGET)
    references = references_of(view, Kind.BACKEND, sources=[(INGRESSES, namespace, name)])
    for reference in (each for each in references if each.desired.startswith(f"{service}:")):
        if reference.is_problem and not call.pod:
            return _clause(view, reference)
        passed = "/" + reference.source.value.partition("/")[2]
        objects = ListedObjects(view.objects.all)
        missed = missed_rule(objects, reference.source.value, path, route_rules.proxies_of(view, objects))
        if call.status == HTTPStatus.NOT_FOUND and missed and not rewrite:
            text = tr(MISSED, path=path, name=service, route=missed.text, kind=missed.path_type)
            advice = tr("Exact matches the whole path, and Prefix whole segments. Correct the rule or the URL.")
            clause = wrong_field(view, text, advice, Field.of(INGRESSES, missed.obj, missed.path, missed.text))
            return route_rules.with_path_mistake(clause, missed, path)
        if call.status == HTTPStatus.NOT_FOUND and (rewrite or passed != "/"):
            rule = reference.source._replace(path=(*reference.source.path[:-1], "path"), value=rewrite or passed)
            note = rule._replace(path=("metadata", "annotations", REWRITE_TARGET))
            text = tr(NO_PATH, ingress=name, path=path or rule.value, name=service)
            fields = (note, rule) if rewrite else (rule, note)
            clause = wrong_field(view, text, tr(REWRITE, name=REWRITE_TARGET), *fields)
            return route_rules.with_ignored_rewrite(clause, ingress)
    return None
