"""Resolves the references of routes to Services and of listeners to Secrets, with ReferenceGrants."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.lib.kube.gateways import GROUP
from core.lib.kube.gateways.specs import GRANT, read
from core.lib.kube.objects import Key, Obj, key_of


class Lookup(NamedTuple):
    """`get(resource, namespace, name)` returns an object, and `grants(namespace)` the ReferenceGrants of a namespace."""

    get: Callable[[str, str, str], Obj | None]
    grants: Callable[[str], Iterable[Obj]]


class Problem(NamedTuple):
    """The reason and the message of a condition that reports a failure."""

    reason: str
    message: str


def target_of(referrer: Obj, reference: Obj) -> Key:
    """Return the object that a reference names. Its default namespace is that of the referrer."""
    return Key(reference["namespace"] or key_of(referrer).namespace, reference["name"])


def backend_problem(lookup: Lookup, route: Obj, backend: Obj) -> Problem | None:
    """Return why a route cannot use one of its `backendRefs`."""
    target = target_of(route, backend)
    if (backend["group"], backend["kind"]) != ("", "Service"):
        return Problem("InvalidKind", f"The backend {target} is not a Service")
    if problem := grant_problem(lookup, "HTTPRoute", route, backend):
        return problem
    if (service := lookup.get("services", *target)) is None:
        return Problem("BackendNotFound", f"The Service {target} does not exist")
    if service["spec"].get("type") == "ExternalName":
        return Problem("InvalidKind", f"The Service {target} has the type ExternalName, which is not supported")
    if all(each["port"] != backend["port"] for each in service["spec"].get("ports") or ()):
        return Problem("BackendNotFound", f"The Service {target} has no port {backend['port']}")
    return None


def certificate_problem(lookup: Lookup, gateway: Obj, listener: Obj) -> Problem | None:
    """Return why a listener for HTTPS cannot use its certificates."""
    if listener["protocol"] != "HTTPS":
        return None
    if not listener["tls"]["certificateRefs"]:
        return Problem("InvalidCertificateRef", "The listener has no certificateRefs")
    for reference in listener["tls"]["certificateRefs"]:
        target = target_of(gateway, reference)
        if (reference["group"], reference["kind"]) != ("", "Secret"):
            return Problem("InvalidCertificateRef", f"The certificate {target} is not a Secret")
        if problem := grant_problem(lookup, "Gateway", gateway, reference):
            return problem
        if (secret := lookup.get("secrets", *target)) is None:
            return Problem("InvalidCertificateRef", f"The Secret {target} does not exist")
        if not all(map((secret.get("data") or {}).get, ("tls.crt", "tls.key"))):
            return Problem("InvalidCertificateRef", f"The Secret {target} lacks tls.crt or tls.key")
    return None


def grant_problem(lookup: Lookup, kind: str, referrer: Obj, reference: Obj) -> Problem | None:
    """Return a problem if a reference crosses namespaces without a ReferenceGrant."""
    namespace, target = key_of(referrer).namespace, target_of(referrer, reference)
    if target.namespace == namespace:
        return None
    source = {"group": GROUP, "kind": kind, "namespace": namespace}
    targets = [{"group": "", "kind": reference["kind"], "name": name} for name in ("", target.name)]
    for grant in lookup.grants(target.namespace):
        spec = read(grant.get("spec"), GRANT)
        if source in spec["from"] and any(each in spec["to"] for each in targets):
            return None
    return Problem("RefNotPermitted", f"No ReferenceGrant permits the reference to the {reference['kind']} {target}")
