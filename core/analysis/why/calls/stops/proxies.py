"""Requests to which an ingress controller or a Gateway responded itself."""

from core.analysis.references.model import Field
from core.analysis.why import ingress
from core.analysis.why.answer import Answer, answer, fails, holds
from core.analysis.why.calls import connections
from core.analysis.why.calls.stops import services
from core.analysis.why.calls.stops.stopped_call import FACTS, StoppedCall
from core.analysis.why.mismatches import with_field
from core.analysis.why.subjects import address_of
from core.lib.kube.addons import INGRESS
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.ingress_annotations import PREFIX, given, invalid_names
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.network.ingress import Backend
from core.linux.network.route_misses import closest_rule, controllers
from core.linux.programs.http import Request

RANGES = ("allowlist-source-range", "whitelist-source-range", "denylist-source-range")
ACCESS: dict[str, tuple[tuple[str, ...], str]] = {
    Stop.SOURCE_RANGE: (RANGES, marked("This may be intended. If it is not, allow the client's address there.")),
    Stop.LOGIN_REQUIRED: (
        ("auth-secret",),
        marked("Send a login that this Secret has, as with curl -u USER:PASSWORD."),
    ),
    Stop.AUTH_SERVICE: (
        ("auth-url",),
        marked("Send the credentials that this Service expects, or correct its URL."),
    ),
}
"""The annotations that decide, and the advice."""
OTHER_PROXY = {
    INGRESSES: marked(
        "The Ingress {name} has the rule {route}, but the request went to a Gateway, which reads only HTTPRoutes"
    ),
    HTTP_ROUTES: marked(
        "The HTTPRoute {name} has the rule {route}, but the request went to an ingress controller, "
        "which reads only Ingresses"
    ),
}


def no_route(stopped: StoppedCall) -> Answer | None:
    """An HTTPRoute can also match by method, header or query, which the call does not record."""
    if found := ingress.unrouted(stopped.view, stopped.call, stopped.caller):
        return found
    if stopped.call.stop_detail != HTTP_ROUTES and _chosen_ingress(stopped):
        return None
    if (rule := closest_rule(stopped.objects, stopped.call.target, stopped.call.stop_detail)) is None:
        advice = tr("Create an Ingress or an HTTPRoute with a rule for this host and path.")
        return stopped.explained(holds(tr("The cluster has no rule for this request"), ""), advice=advice)
    if stopped.call.stop_detail in ("", rule.resource):  # no field excludes it, so it is newer than the request
        return None
    text = tr(OTHER_PROXY[rule.resource], route=rule.text, name=key_of(rule.obj).name)
    return stopped.explained(holds(text, address_of(rule.resource, key_of(rule.obj))))


def no_backend(stopped: StoppedCall) -> Answer | None:
    """The rule names a missing Service or port, or the Service has no ready Pod."""
    if found := connections.explain(stopped.view, stopped.call, stopped.caller):
        return found
    if (service := stopped.service) is None:
        return stopped.explained()
    subject = f"service/{stopped.service_key}"
    if service["spec"].get("type") == "ExternalName":
        text = stopped.text(
            marked("The Service {service} has the type ExternalName, which the simulated proxy ignores")
        )
        return stopped.explained(holds(text, subject, "spec.type"))
    is_served = any(each.usable() for each in services.ports_of(stopped))
    return services.why_unserved(stopped) or (None if is_served else stopped.explained(subject=subject))


def access(stopped: StoppedCall) -> Answer | None:
    """The controller's ConfigMap can also have a source range."""
    names, advice = ACCESS[stopped.call.stop]
    owner = _chosen_ingress(stopped)
    if owner and (name := next(filter(given(owner).get, names), "")):
        return _at_annotation(stopped, owner, name, stopped.text(FACTS[stopped.call.stop]), tr(advice))
    return None if owner and stopped.call.stop != Stop.SOURCE_RANGE else stopped.explained()


def invalid_access(stopped: StoppedCall) -> Answer | None:
    """Name the annotation, or what its Secret lacks."""
    if (owner := _chosen_ingress(stopped)) is None:
        return stopped.explained()
    fact, settings = stopped.text(FACTS[stopped.call.stop]), given(owner)
    for name in (each for each in invalid_names(owner) if each.startswith("auth-") or each in RANGES):
        text = f"{fact}. " + tr("The annotation {name} has an invalid value", name=name)
        return _at_annotation(stopped, owner, name, text, tr("Correct the annotation."))
    namespace = key_of(owner).namespace
    name = settings.get("auth-secret", "").removeprefix(f"{namespace}/")
    keys = (stopped.view.objects.get("secrets", namespace, name) or {}).get("data") or {}
    is_usable = "auth" in keys or (keys and settings.get("auth-secret-type") == "auth-map")
    if is_usable or "auth-type" not in settings:
        return None
    lack = tr("The namespace {namespace} has no Secret {name} with the key auth", namespace=namespace, name=name or "–")
    advice = tr("Store the output of htpasswd under the key auth, in the Secret that auth-secret names.")
    return _at_annotation(stopped, owner, "auth-secret", f"{fact}. {lack}", advice)


def too_large(stopped: StoppedCall) -> Answer:
    """An Ingress has an annotation for the limit."""
    return ingress.unrouted(stopped.view, stopped.call, stopped.caller) or stopped.explained()


def _at_annotation(stopped: StoppedCall, owner: Obj, name: str, text: str, advice: str) -> Answer:
    value = given(owner).get(name, "")
    field = Field.of(INGRESSES, owner, ("metadata", "annotations", PREFIX + name), value)
    clause = fails(text, address_of(INGRESSES, key_of(owner)), "metadata.annotations", cited=[field.address])
    return answer(connections.UNCONNECTED, with_field(stopped.view, clause, field, value, "", advice))


def _chosen_ingress(stopped: StoppedCall) -> Obj | None:
    """Return the Ingress to which a controller would now give the request."""
    host, slash, path = (stopped.call.target or stopped.call.path).partition("/")
    request = Request(target=slash + path, headers=(("Host", host),))
    for proxy in controllers(stopped.objects, has_builtin=INGRESS not in stopped.view.cluster.missing_addons):
        if isinstance(backend := proxy.choose(request, is_tls=True), Backend) and backend.ingress:
            return backend.ingress
    return None
