"""Why a proxy passes over a rule of an Ingress or an HTTPRoute: its host, its path, or a dash that splits it in two."""

from collections.abc import Iterator
from itertools import product

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import field_text, with_correction, wrong_field
from core.analysis.why.similarity import is_typo
from core.analysis.why.view import View
from core.lib.kube.addons import INGRESS
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.specs import MATCH, ROUTE, raw_field, read, spec_field
from core.lib.kube.ingress_annotations import PREFIX, is_canary
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET, USE_REGEX, backend_fields
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.language import marked, tr
from core.linux.network.ingress import Proxy, host_patterns
from core.linux.network.objects import ListedObjects
from core.linux.network.route_misses import EmptyHost, RouteRule, controllers

ANNOTATIONS = "metadata", "annotations"
NO_RULE = marked("No rule matches {request}. The closest is {route} (pathType: {kind}) in the {name}")
TAKEN = marked(
    "No rule matches {request}. The rule {route} in the {name} has this path, but the controller uses only the rules "
    "with the host {host}"
)
NO_PATHS = marked("In the Ingress {name}, rules[{number}] has the host {host} but no paths, so its requests get 404")
STRAY_HTTP = marked("The paths are in rules[{number}], which has no host, because a dash starts a new rule")
NO_BACKENDS = marked("In the HTTPRoute {name}, rules[{number}] has no backendRefs, so its requests get 500")
STRAY_BACKENDS = marked("They are in rules[{number}], which matches every path, because a dash starts a new rule")
CONDITIONAL = marked(
    "The rule {route} in the {name} has this host and path, but a request must also match its {fields}"
)
CANARY = marked("The {name} has a rule for {request}, but it is a canary, and no main Ingress has that rule")
SHADOWS = marked("The Ingress {other} also has a rule for {route}, but the older Ingress {name} sends it to {service}")
UNUSED_TLS = marked("In the Ingress {name}, tls[{number}] is for {host}, but no rule has that host")
IGNORED = marked("The controller ignores the annotation {written}, because it reads only {name}")


def proxies_of(view: View, objects: ListedObjects) -> list[Proxy]:
    """Return the proxies of the cluster's ingress controllers."""
    return list(controllers(objects, has_builtin=INGRESS not in view.cluster.missing_addons))


def passed_over(view: View, rule: RouteRule, request: str) -> Clause | None:
    """Return the field that excludes the closest rule from a request, or None if none does."""
    field = Field.of(rule.resource, rule.obj, rule.path, rule.text)
    name = field_text(view, field._replace(path=()))
    values = {"request": request, "route": rule.text, "kind": rule.path_type, "name": name}
    host = field._replace(path=(*rule.path[:3], "host") if rule.resource == INGRESSES else ("spec", "hostnames"))
    if not rule.has_host:
        advice = tr("The request's Host header must match the rule's host. Correct one of them.")
        return wrong_field(view, tr(NO_RULE, **values), advice, host, found=request)
    if not rule.has_path:
        advice = tr("Correct the rule's host, path or pathType, or the client's URL.")
        clause = wrong_field(view, tr(NO_RULE, **values), advice, field, found=request)
        return with_path_mistake(clause, rule, "/" + request.partition("/")[2])
    if rule.taken_by:
        advice = tr("Add this path to the rules for {host}.", host=rule.taken_by)
        return wrong_field(view, tr(TAKEN, host=rule.taken_by, **values), advice, host, found=request)
    if rule.conditions:
        text = tr(CONDITIONAL, fields=short_list(rule.conditions), **values)
        advice = tr("Correct the request, or add a rule without these conditions.")
        return wrong_field(view, text, advice, field, found=request)
    if rule.resource == INGRESSES and is_canary(rule.obj):
        advice = tr("Create a main Ingress with the same host and path, or remove the canary annotations.")
        return wrong_field(view, tr(CANARY, **values), advice, field._replace(path=(*ANNOTATIONS, f"{PREFIX}canary")))
    return None


def with_path_mistake(clause: Clause, rule: RouteRule, asked: str) -> Clause:
    """Add why a rule's path misses the path of a request that it was evidently meant for."""
    field, path = Field.of(rule.resource, rule.obj, rule.path), rule.url_path
    is_ingress = rule.resource == INGRESSES
    type_path = (*rule.path, "pathType") if is_ingress else (*rule.path, "path", "type")
    value_path = (*rule.path, "path") if is_ingress else (*rule.path, "path", "value")
    prefix_type, stem = "Prefix" if is_ingress else "PathPrefix", path.removesuffix("*").rstrip("/")
    is_below = f"{asked}/".startswith(f"{stem}/")
    if is_below and path.endswith("*"):
        text = tr("A “*” in a path is no wildcard")
        advice = tr("Use the path {path} with the type {kind}.", path=stem or "/", kind=prefix_type)
        clause = _extended(clause, text, advice)
        return with_correction(clause, field._replace(path=value_path), stem or "/", (type_path, prefix_type))
    if is_below and rule.path_type == "Exact":
        advice = tr("If the rule should also cover the paths below {path}, use {kind}.", path=path, kind=prefix_type)
        clause = _extended(clause, tr("Exact matches only the whole path"), advice)
        return with_correction(clause, field._replace(path=type_path), prefix_type)
    if not rule.needs_regex:
        return clause
    advice = tr('Set the annotation {regex} to "true", or set {rewrite}.', regex=USE_REGEX, rewrite=REWRITE_TARGET)
    clause = _extended(clause, tr("Without an annotation, the path is plain text and no regular expression"), advice)
    if _ignored_rewrite(rule.obj) or "(" in path:  # a group is there for a rewrite, whose target only the user knows
        return with_ignored_rewrite(clause, rule.obj)
    regex = field._replace(path=(*ANNOTATIONS, USE_REGEX))
    return with_correction(clause, regex, "true", (type_path, "ImplementationSpecific"))


def with_ignored_rewrite(clause: Clause, ingress: Obj) -> Clause:
    """Add the annotation that was meant as the controller's `rewrite-target`, if an Ingress has one."""
    if not (written := _ignored_rewrite(ingress)):
        return clause
    advice = tr("Rename {written} to {name}.", written=written, name=REWRITE_TARGET)
    clause = _extended(clause, tr(IGNORED, written=written, name=REWRITE_TARGET), advice)
    field = Field.of(INGRESSES, ingress, (*ANNOTATIONS, REWRITE_TARGET))
    return with_correction(clause, field, annotations_of(ingress)[written], ((*ANNOTATIONS, written), None))


def _ignored_rewrite(ingress: Obj) -> str:
    annotations, name = annotations_of(ingress), REWRITE_TARGET.removeprefix(PREFIX)
    near = (key for key in annotations if key.rpartition("/")[2] == name or is_typo(key, REWRITE_TARGET))
    return "" if REWRITE_TARGET in annotations else next(near, "")


def _extended(clause: Clause, text: str, advice: str) -> Clause:
    mismatch = clause.mismatch and clause.mismatch._replace(advice=advice)
    return clause._replace(text=f"{clause.text} {text}.", mismatch=mismatch)


def host_without_paths(view: View, empty: EmptyHost) -> Clause:
    """Return the clause for a rule that has only a host. A dash before `http` or `host` splits a rule in this way."""
    rules = empty.ingress["spec"]["rules"]
    field = Field.of(INGRESSES, empty.ingress, ("spec", "rules", empty.number), empty.host)
    text, partners = tr(NO_PATHS, name=field.name, number=empty.number, host=empty.host), _split_rules(rules)
    if empty.number not in partners:
        return wrong_field(view, text, tr("Add http.paths to the rule."), field)
    text += ". " + tr(STRAY_HTTP, number=partners[empty.number])
    advice = tr("Remove the dash between host and http, so that they form one rule.")
    joined = [
        rule | rules[partners[number]] | {"host": rule["host"]} if number in partners else rule
        for number, rule in enumerate(rules)
        if number not in partners.values()
    ]
    whole = field._replace(path=("spec", "rules"))
    return with_correction(wrong_field(view, text, advice, field, whole), whole, joined)


def _split_rules(rules: list[Obj]) -> dict[int, int]:
    """Pair the number of each rule that has only a host with that of its neighbor that has only paths."""
    hosts = [number for number, rule in enumerate(rules) if rule.get("host") and not rule.get("http")]
    paths = {number for number, rule in enumerate(rules) if rule.get("http") and not rule.get("host")}
    following, preceding = ({each: each + step for each in hosts if each + step in paths} for step in (1, -1))
    return max(following, preceding, key=len)


def rule_without_backends(view: View, route: Obj, number: int) -> Clause | None:
    """Return the clause for a rule of an HTTPRoute that neither forwards nor redirects."""
    rules = spec_field(route, ROUTE, "rules")
    rule, following = rules[number], rules[number + 1 : number + 2]
    if rule["backendRefs"] or any(each["type"] in ("RequestRedirect", "ExtensionRef") for each in rule["filters"]):
        return None
    field = Field.of(HTTP_ROUTES, route, ("spec", "rules", number))
    text = tr(NO_BACKENDS, name=field.name, number=number)
    if not any(each["backendRefs"] and each["matches"] in ([], [read({}, MATCH)]) for each in following):
        return wrong_field(view, text, tr("Add backendRefs to the rule."), field)
    text += ". " + tr(STRAY_BACKENDS, number=number + 1)
    clause = wrong_field(view, text, tr("Remove the dash before backendRefs, so that both form one rule."), field)
    first, second = raw_field(route, "spec", "rules")[number : number + 2]
    return with_correction(clause, field, second | first, (("spec", "rules", number + 1), None))


def unused_tls_hosts(view: View, proxy: Proxy, ingress: Obj) -> Iterator[Clause]:
    """Yield the TLS hosts that no rule has, if a rule of the Ingress is left without a certificate."""
    hosts = {rule.get("host", "") for rule in ingress["spec"].get("rules") or ()}
    bare = sorted(host for host in hosts if not proxy.tls_of(host))
    used = {rule.get("host", "") for each in view.objects.all(INGRESSES) for rule in each["spec"].get("rules") or ()}
    unused = [
        Field.of(INGRESSES, ingress, ("spec", "tls", number, "hosts", index), host)
        for number, entry in enumerate(ingress["spec"].get("tls") or ())
        for index, host in enumerate(entry.get("hosts") or ())
        if not any(host in host_patterns(each) or each in host_patterns(host) for each in used)
    ]
    for field in unused if bare else ():
        text = tr(UNUSED_TLS, name=field.name, number=field.path[2], host=field.value)
        found = short_list([host or "*" for host in bare])
        text += ". " + tr("No entry of tls covers the rules for {hosts}", hosts=found)
        clause = wrong_field(view, text, tr("Use the same host in tls and in the rule."), field, found=found)
        is_misspelled = len(bare) == 1 and is_typo(field.value, bare[0])
        yield with_correction(clause, field, bare[0]) if is_misspelled else clause


def shadowed_rules(view: View, proxies: list[Proxy], ingress: Obj) -> Iterator[tuple[str, Obj, Clause]]:
    """Yield the Service of each rule that takes the requests of a newer Ingress, that Ingress, and the clause."""
    for (path, route, backend), proxy, is_exact in product(backend_fields(ingress), proxies, (False, True)):
        name, backends = backend.get("name", ""), list(proxy.backends_for(route, is_exact=is_exact))
        others = [each.ingress for each in backends if each.service != f"{key_of(ingress).namespace}/{name}"]
        other = others[0] if others and backends[0].ingress == ingress else None
        if other and other != ingress:
            names = {"name": key_of(ingress), "other": key_of(other), "route": route, "service": name}
            advice = tr("If {other} should serve {route}, delete the Ingress {name} or its rule.", **names)
            field = Field.of(INGRESSES, ingress, path[:-1], route)
            yield name, other, wrong_field(view, tr(SHADOWS, **names), advice, field)
