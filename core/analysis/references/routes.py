"""References of Ingresses, Gateways and HTTPRoutes."""

from collections.abc import Iterator
from functools import partial

from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Field, Kind, Reference, State
from core.lib.kube.addons import INGRESS
from core.lib.kube.gateways import GATEWAY_CLASSES, GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS
from core.lib.kube.gateways.classes import is_own_class
from core.lib.kube.gateways.listeners import attach, gateway_of, listeners_of
from core.lib.kube.gateways.references import Lookup, Problem, backend_problem, certificate_problem, target_of
from core.lib.kube.gateways.specs import GATEWAY, ROUTE, spec_field
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES, backend_fields, class_of, is_backend_port
from core.lib.kube.objects import Key, Obj
from core.lib.language import phrase
from core.linux.network.route_misses import controllers


def backends(inputs: Inputs) -> Iterator[Reference]:
    """Yield the backends of Ingresses and HTTPRoutes. The source's value is the route, such as `shop.example/`."""
    for ingress in inputs.sources(INGRESSES):
        for path, text, service in backend_fields(ingress):
            source, port = Field.of(INGRESSES, ingress, path, text), service.get("port") or {}
            key = Key(source.namespace, service.get("name", ""))
            yield _backend(inputs, source, key, port.get("name") or port.get("number", 0))
    for route in inputs.sources(HTTP_ROUTES):
        for number, rule in enumerate(spec_field(route, ROUTE, "rules")):
            text = ", ".join(match["path"]["value"] for match in rule["matches"]) or "/"
            for index, backend in enumerate(rule["backendRefs"]):
                source = Field.of(HTTP_ROUTES, route, ("spec", "rules", number, "backendRefs", index), text)
                reference = _backend(inputs, source, target_of(route, backend), backend["port"])
                yield _unless(backend_problem(_lookup(inputs), route, backend), reference)


def parents(inputs: Inputs) -> Iterator[Reference]:
    """Yield the Gateways of HTTPRoutes, with the listeners to which they attach."""
    for route in inputs.sources(HTTP_ROUTES):
        for index, parent in enumerate(spec_field(route, ROUTE, "parentRefs")):
            if not gateway_of(route, parent):
                continue
            source = Field.of(HTTP_ROUTES, route, ("spec", "parentRefs", index), parent["name"])
            namespace, name = target_of(route, parent)
            reference = inputs.by_name(Kind.PARENT, source, (GATEWAYS, namespace, name))
            desired = ":".join(str(part) for part in (name, parent["sectionName"], parent["port"]) if part)
            reference = reference._replace(desired=desired)
            if gateway := inputs.get(GATEWAYS, namespace, name):
                listeners = listeners_of(gateway)
                result = attach(_lookup(inputs), route, parent, gateway, listeners)
                found = tuple(
                    Field.of(GATEWAYS, gateway, ("spec", "listeners", number), f"{each['name']}:{each['port']}")
                    for number, each in enumerate(listeners)
                    if isinstance(result, Problem) or each in result
                )
                reference = _unless(result if isinstance(result, Problem) else None, reference._replace(found=found))
            yield reference


def classes(inputs: Inputs) -> Iterator[Reference]:
    """Yield the classes of Ingresses and Gateways. A class that a simulated controller assumes need not exist."""
    yield from filter(None, (_ingress_class(inputs, each) for each in inputs.sources(INGRESSES)))
    for gateway in inputs.sources(GATEWAYS):
        name = spec_field(gateway, GATEWAY, "gatewayClassName")
        source = Field.of(GATEWAYS, gateway, ("spec", "gatewayClassName"), name)
        yield class_reference(inputs, Kind.CLASS, source, GATEWAY_CLASSES, is_assumed=is_own_class(inputs.get, name))


def _ingress_class(inputs: Inputs, ingress: Obj) -> Reference | None:
    """A class that exists is optional, because its controller may not be simulated."""
    source = Field.of(INGRESSES, ingress, ("spec", "ingressClassName"), class_of(ingress))
    proxies = partial(controllers, inputs.index, has_builtin=INGRESS not in inputs.view.cluster.missing_addons)
    is_served = any(each.serves(ingress) for each in proxies())
    reference = class_reference(inputs, Kind.CLASS, source, INGRESS_CLASSES, is_assumed=is_served)
    if is_served:
        return reference if source.value else None
    if not reference.missing:
        return reference._replace(is_optional=True).unmet(phrase("No ingress controller here serves this class."))
    if not (reference.found or any(proxies())):
        return reference._replace(missing=None).unmet(phrase("The cluster has no ingress controller. Install one."))
    unset = reference._replace(missing=None).unmet(phrase("No class is set, so the controller ignores this Ingress."))
    return reference if source.value else unset


def class_reference(inputs: Inputs, kind: Kind, source: Field, resource: str, *, is_assumed: bool) -> Reference:
    """Return a reference to the class in the source's value. A broken one finds the classes that exist."""
    reference = inputs.by_name(kind, source, (resource, "", source.value))
    if not reference.missing:
        return reference
    if is_assumed:
        return Reference(kind, source, source.value, (), State.MET)
    others = (Field.of(resource, each, (), each["metadata"]["name"]) for each in inputs.all(resource))
    return reference._replace(found=tuple(others))


def certificates(inputs: Inputs) -> Iterator[Reference]:
    """Yield the TLS Secrets of Ingresses and Gateways."""
    for ingress in inputs.sources(INGRESSES):
        for index, entry in enumerate((ingress.get("spec") or {}).get("tls") or ()):
            if name := entry.get("secretName"):
                source = Field.of(INGRESSES, ingress, ("spec", "tls", index, "secretName"), name)
                yield _certificate(inputs, source, source.namespace)
    for gateway in inputs.sources(GATEWAYS):
        for number, listener in enumerate(listeners_of(gateway)):
            for index, entry in enumerate(listener["tls"]["certificateRefs"]):
                path = ("spec", "listeners", number, "tls", "certificateRefs", index)
                source = Field.of(GATEWAYS, gateway, path, entry["name"])
                problem = certificate_problem(
                    _lookup(inputs), gateway, listener | {"tls": {"certificateRefs": [entry]}}
                )
                yield _unless(problem, _certificate(inputs, source, target_of(gateway, entry).namespace))


def _certificate(inputs: Inputs, source: Field, namespace: str) -> Reference:
    target = "secrets", namespace, source.value
    reference, secret = inputs.by_name(Kind.TLS, source, target), inputs.get(*target)
    if secret and not {"tls.crt", "tls.key"} <= set(secret.get("data") or ()):
        return reference.unmet(phrase("Secret {name} lacks tls.crt or tls.key.", name=source.value))
    return reference


def _backend(inputs: Inputs, source: Field, key: Key, port: int | str) -> Reference:
    target = "services", key.namespace, key.name
    reference = inputs.by_name(Kind.BACKEND, source, target)._replace(desired=f"{key.name}:{port}")
    service = inputs.get(*target)
    if service is None or not (ports := service["spec"].get("ports")):
        return reference
    fields = [Field(*target, ("spec", "ports", index, "port"), str(each["port"])) for index, each in enumerate(ports)]
    if found := [field for field, each in zip(fields, ports, strict=True) if is_backend_port(each, port)]:
        return reference._replace(found=(found[0],))
    reason = phrase("Service {name} has no port {port}.", name=key.name, port=port)
    return reference._replace(found=tuple(fields)).unmet(reason)


def _unless(problem: Problem | None, reference: Reference) -> Reference:
    if problem is None or reference.state != State.MET:
        return reference
    return reference.unmet(phrase("The Gateway controller rejects it: {message}.", message=problem.message))


def _lookup(inputs: Inputs) -> Lookup:
    return Lookup(inputs.get, partial(inputs.all, REFERENCE_GRANTS))
