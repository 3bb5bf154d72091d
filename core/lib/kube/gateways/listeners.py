"""Which listeners of a Gateway work, and which routes attach to them."""

from collections.abc import Sequence

from core.lib.kube.gateways import GROUP
from core.lib.kube.gateways.references import Lookup, Problem, certificate_problem, target_of
from core.lib.kube.gateways.specs import GATEWAY, ROUTE, SELECTOR, read, spec_field
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.selectors import matches

PROTOCOLS = ("HTTP", "HTTPS")
HTTP_ROUTE = {"group": GROUP, "kind": "HTTPRoute"}
OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")


def listeners_of(gateway: Obj) -> list[Obj]:
    """Return the listeners of a Gateway, with all their fields."""
    found: list[Obj] = spec_field(gateway, GATEWAY, "listeners")
    return found


def protocol_problem(listener: Obj) -> Problem | None:
    """Return why the controller does not accept a listener."""
    if listener["protocol"] in PROTOCOLS:
        return None
    return Problem("UnsupportedProtocol", "The simulated controller supports only HTTP and HTTPS")


def conflict(listener: Obj, listeners: Sequence[Obj]) -> Problem | None:
    """Return why a connection to this listener could also be meant for another."""
    port = listener["port"]
    others = [each for each in listeners if each is not listener and each["port"] == port]
    if listener["protocol"] in PROTOCOLS and any(
        each["protocol"] in PROTOCOLS and each["protocol"] != listener["protocol"] for each in others
    ):
        return Problem("ProtocolConflict", f"Another listener uses port {port} for another protocol")
    if any((each["protocol"], each["hostname"]) == (listener["protocol"], listener["hostname"]) for each in others):
        return Problem("HostnameConflict", f"Another listener uses port {port} for the same hostname")
    return None


def working_listeners(lookup: Lookup, gateway: Obj) -> list[Obj]:
    """Return the listeners that accept connections."""
    listeners = listeners_of(gateway)
    return [
        each
        for each in listeners
        if not (protocol_problem(each) or conflict(each, listeners) or certificate_problem(lookup, gateway, each))
    ]


def supported_kinds(listener: Obj) -> list[Obj]:
    """Return the kinds of routes that can attach to a listener."""
    allowed = listener["allowedRoutes"]["kinds"] or [HTTP_ROUTE]
    return [HTTP_ROUTE] if listener["protocol"] in PROTOCOLS and HTTP_ROUTE in allowed else []


def gateway_of(route: Obj, parent: Obj) -> str:
    """Return the Gateway that one of a route's `parentRefs` names, as `namespace/name`. Return '' for another kind."""
    return str(target_of(route, parent)) if (parent["group"], parent["kind"]) == (GROUP, "Gateway") else ""


def attach(lookup: Lookup, route: Obj, parent: Obj, gateway: Obj, listeners: Sequence[Obj]) -> list[Obj] | Problem:
    """Return those of a Gateway's `listeners` to which a route attaches through `parent`, or why there is none."""
    named = [
        each
        for each in listeners
        if parent["sectionName"] in ("", each["name"]) and parent["port"] in (0, each["port"])
    ]
    if not named:
        return Problem("NoMatchingParent", "The Gateway has no listener with this sectionName and port")
    namespace = key_of(route).namespace
    allowing = [each for each in named if supported_kinds(each) and _allows(lookup, gateway, each, namespace)]
    if not allowing:
        return Problem("NotAllowedByListeners", f"No listener allows HTTPRoutes from the namespace {namespace}")
    hostnames = spec_field(route, ROUTE, "hostnames") or [""]
    return [
        each
        for each in allowing
        if any(covers(name, each["hostname"]) or covers(each["hostname"], name) for name in hostnames)
    ] or Problem("NoMatchingListenerHostname", "No hostname of the route matches the hostname of a listener")


def covers(pattern: str, host: str) -> bool:
    """Return whether a hostname includes a host. An empty one includes all, and `*.` stands for one or more labels."""
    return pattern in ("", host) or (pattern.startswith("*.") and host.endswith(pattern[1:]))


def specificity(pattern: str) -> tuple[bool, int]:
    """Sort key of the hostnames that cover one host: an exact one is the greatest, and then the longest wildcard."""
    return bool(pattern) and not pattern.startswith("*"), len(pattern)


def _allows(lookup: Lookup, gateway: Obj, listener: Obj, namespace: str) -> bool:
    allowed = listener["allowedRoutes"]["namespaces"]
    if allowed["from"] != "Selector":
        return allowed["from"] == "All" or namespace == key_of(gateway).namespace
    selector, found = read(allowed["selector"], SELECTOR), lookup.get("namespaces", "", namespace)
    is_valid = all(each["operator"] in OPERATORS for each in selector["matchExpressions"])
    return is_valid and allowed["selector"] is not None and found is not None and matches(selector, labels_of(found))
