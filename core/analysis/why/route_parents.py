"""Why a Gateway does not admit an HTTPRoute: the listener that comes closest, and the field that excludes the route."""

from functools import partial

from core.analysis.references.model import Field, Reference
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import field_text, with_correction, with_new_object, wrong_field
from core.analysis.why.view import View
from core.kubernetes.apiserver.tables.columns import selector_text
from core.lib.kube import nesting
from core.lib.kube.gateways import GATEWAYS, GROUP, HTTP_ROUTES, REFERENCE_GRANTS
from core.lib.kube.gateways.listeners import attach, listeners_of, supported_kinds
from core.lib.kube.gateways.references import Lookup, Problem, grant_problem, target_of
from core.lib.kube.gateways.specs import ROUTE, SELECTOR, read, spec_field
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.wellknown import LAST_APPLIED, NAMESPACE_NAME
from core.lib.language import marked, tr

ELSEWHERE = marked(
    "The HTTPRoute {route} looks for the Gateway {name} in the namespace {namespace}, but it is in {other}"
)
SET_PARENT = marked(
    "Add namespace: {other} to this entry of parentRefs. "
    "The allowedRoutes of the Gateway's listener must also admit the namespace {namespace}."
)
NO_GRANT = marked(
    "The {referrer} refers to the {kind} {name} in the namespace {namespace}, but no ReferenceGrant there permits that"
)
CREATE_GRANT = marked(
    "This may be intended. If it is not, create a ReferenceGrant in {namespace}, "
    "from the kind {source} in {home} to this {kind}."
)
NO_LISTENER = marked(
    "The HTTPRoute {route} asks for the listener {wanted}, but the Gateway {name} has only {listeners}"
)
OWN_NAMESPACE = marked(
    "The listener {listener} of the Gateway {name} admits only routes from its own namespace, "
    "but the HTTPRoute {route} is in {namespace}"
)
LABELED_NAMESPACES = marked(
    "The listener {listener} of the Gateway {name} admits only routes from namespaces with {labels}, "
    "but the HTTPRoute {route} is in {namespace}"
)
OTHER_HOSTNAME = marked(
    "The HTTPRoute {route} is for {hostnames}, but the listener {listener} of the Gateway {name} is only for {hostname}"
)


def refusing_gateway(view: View, reference: Reference) -> Clause | None:
    """Return the clause for a broken entry of `parentRefs`, or None if no Gateway has its name."""
    source, route = reference.source, view.find(*reference.source.address)
    parent = spec_field(route, ROUTE, "parentRefs")[source.path[-1]]
    gateway = view.objects.get(GATEWAYS, *target_of(route, parent))
    clause = _at_listeners(view, source, route, parent, gateway) if gateway else _elsewhere(view, reference)
    if clause is None or clause.mismatch is None:
        return None
    return clause._replace(mismatch=clause.mismatch._replace(reference=reference))


def _elsewhere(view: View, reference: Reference) -> Clause | None:
    source, missing = reference.source, reference.missing
    if not (missing and reference.found):
        return None
    homes = [each.namespace for each in reference.found]
    text = tr(ELSEWHERE, route=source.name, name=missing.name, namespace=missing.namespace, other=short_list(homes))
    advice = tr(SET_PARENT, other=short_list(homes), namespace=source.namespace)
    clause = wrong_field(view, text, advice, source, missing, found=short_list(homes))
    field = source._replace(path=(*source.path, "namespace"))
    return with_correction(clause, field, homes[0]) if len(homes) == 1 else clause


def _at_listeners(view: View, source: Field, route: Obj, parent: Obj, gateway: Obj) -> Clause | None:
    lookup, listeners = _lookup(view), listeners_of(gateway)
    results = [attach(lookup, route, parent, gateway, [each]) for each in listeners]
    reasons = [each.reason for each in results if isinstance(each, Problem)]
    if not listeners or len(reasons) < len(listeners):
        return None
    for reason, explain in (("NoMatchingListenerHostname", _other_hostname), ("NotAllowedByListeners", _not_allowed)):
        if reason in reasons:
            number = reasons.index(reason)
            field = Field.of(GATEWAYS, gateway, ("spec", "listeners", number))
            return explain(view, source, field, listeners[number])
    return _no_listener(view, source, parent, gateway)


def _other_hostname(view: View, source: Field, field: Field, listener: Obj) -> Clause:
    hostnames = short_list(spec_field(view.find(*source.address), ROUTE, "hostnames"))
    names = {"route": source.name, "listener": listener["name"], "name": field.name}
    text = tr(OTHER_HOSTNAME, hostnames=hostnames, hostname=listener["hostname"], **names)
    own, advice = source._replace(path=("spec", "hostnames"), value=hostnames), tr("Correct one of the two hostnames.")
    return wrong_field(view, text, advice, own, field, found=listener["hostname"])


def _not_allowed(view: View, source: Field, field: Field, listener: Obj) -> Clause | None:
    allowed = listener["allowedRoutes"]["namespaces"]
    if not supported_kinds(listener):
        return None
    names = {"route": source.name, "listener": listener["name"], "name": field.name, "namespace": source.namespace}
    field = field._replace(path=(*field.path, "allowedRoutes"), value=allowed["from"])
    if allowed["from"] != "Selector":
        advice = tr("Set the listener's allowedRoutes.namespaces.from to All or Selector, or move the route.")
        clause = wrong_field(view, tr(OWN_NAMESPACE, **names), advice, field, source, found=source.namespace)
        return _with_admission(view, clause, field, source.namespace)
    text = tr(LABELED_NAMESPACES, labels=selector_text(read(allowed["selector"], SELECTOR)), **names)
    labels = Field("namespaces", "", source.namespace, ("metadata", "labels"))
    advice = tr("Label the namespace {namespace}, or correct the listener's selector.", **names)
    return wrong_field(view, text, advice, field, source, labels, found=source.namespace)


def _with_admission(view: View, clause: Clause, field: Field, namespace: str) -> Clause:
    """Admit one more namespace, unless someone has chosen `Same`, or the route can be meant for another listener."""
    gateway = view.find(*field.address)
    has_open_listener = any(each["allowedRoutes"]["namespaces"]["from"] != "Same" for each in listeners_of(gateway))
    if has_open_listener or _may_have_chosen(gateway, field):
        return clause
    term = {"key": NAMESPACE_NAME, "operator": "In", "values": [field.namespace, namespace]}
    admitted = {"from": "Selector", "selector": {"matchExpressions": [term]}}
    return with_correction(clause, field._replace(path=(*field.path, "namespaces")), admitted)


def _may_have_chosen(gateway: Obj, field: Field) -> bool:
    """The API server fills in `Same`, so only the applied manifest shows whether someone wrote it."""
    try:
        applied = nesting.loads(annotations_of(gateway)[LAST_APPLIED])
    except KeyError, ValueError:
        return True
    return value_at(applied, (*field.path, "namespaces", "from")) is not None


def ungranted(view: View, reference: Reference) -> Clause | None:
    """Return the clause for a backend or a certificate in another namespace that has no ReferenceGrant."""
    source = reference.source
    if source.resource not in (GATEWAYS, HTTP_ROUTES) or reference.missing or not reference.found:
        return None
    referrer, target = view.find(*source.address), view.find(*reference.found[0].address)
    (namespace, name), kind = key_of(target), target["kind"]
    entry = {"group": "", "kind": kind, "name": name, "namespace": namespace}
    if kind not in ("Service", "Secret") or not grant_problem(_lookup(view), referrer["kind"], referrer, entry):
        return None
    names = {"kind": kind, "name": name, "namespace": namespace}
    text = tr(NO_GRANT, referrer=field_text(view, Field(*source.address)), **names)
    advice = tr(CREATE_GRANT, source=referrer["kind"], home=source.namespace, **names)
    grants = view.objects.all(REFERENCE_GRANTS, namespace)
    clause = wrong_field(view, text, advice, source, *(Field.of(REFERENCE_GRANTS, each, ("spec",)) for each in grants))
    if grants or kind == "Secret" or namespace.startswith("kube-"):  # the owner of the namespace chooses whom to admit
        return clause
    if view.objects.get("services", source.namespace, name):  # the route can be meant for its own Service
        return clause
    spec = {
        "from": [{"group": GROUP, "kind": referrer["kind"], "namespace": source.namespace}],
        "to": [{"group": "", "kind": kind, "name": name}],
    }
    metadata = {"name": name, "namespace": namespace}
    grant = {"apiVersion": f"{GROUP}/v1beta1", "kind": "ReferenceGrant", "metadata": metadata, "spec": spec}
    return with_new_object(clause, REFERENCE_GRANTS, grant)


def _lookup(view: View) -> Lookup:
    return Lookup(view.objects.get, partial(view.objects.all, REFERENCE_GRANTS))


def _no_listener(view: View, source: Field, parent: Obj, gateway: Obj) -> Clause:
    listeners, other = listeners_of(gateway), Field.of(GATEWAYS, gateway, ("spec", "listeners"))
    wanted = ":".join(str(each) for each in (parent["sectionName"], parent["port"]) if each)
    found = short_list([f"{each['name']}:{each['port']}" for each in listeners])
    text = tr(NO_LISTENER, route=source.name, wanted=wanted, name=other.name, listeners=found)
    advice = tr("Correct sectionName and port in parentRefs, or remove them.")
    clause = wrong_field(view, text, advice, source, other, found=found)
    if len(listeners) > 1:
        return clause
    right = {"sectionName": listeners[0]["name"], "port": listeners[0]["port"]}
    (path, value), *more = (((*source.path, key), value) for key, value in right.items() if parent[key])
    return with_correction(clause, source._replace(path=path), value, *more)
