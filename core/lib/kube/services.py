"""Facts about a Service that several packages need."""

from core.lib.kube.objects import Key, Obj, labels_of
from core.lib.kube.pods import template_of
from core.lib.kube.selectors import Labels

HEADLESS = "None"  # the `clusterIP` of a headless Service


def has_virtual_ip(service: Obj) -> bool:
    """Return whether the Service has a cluster IP. Headless and ExternalName Services have none."""
    return (service.get("spec") or {}).get("clusterIP", "") not in ("", HEADLESS)


def selector_of(service: Obj) -> dict[str, str]:
    """Return the Service's Pod selector. It is empty for a Service without one, and for an ExternalName Service."""
    spec = service["spec"]
    return {} if spec.get("type") == "ExternalName" else spec.get("selector") or {}


def selects(service: Obj, obj: Obj) -> bool:
    """Return whether a Service selects a Pod, or the Pods of a workload."""
    is_near = service["metadata"].get("namespace") == obj["metadata"].get("namespace")
    return is_near and selects_labels(service, labels_of(template_of(obj)))


def selects_labels(service: Obj, labels: Labels) -> bool:
    """Return whether a Service selects the Pods with these labels in its namespace."""
    selector = selector_of(service)
    return bool(selector) and selector.items() <= labels.items()


def routed_endpoints(endpoint_slice: Obj) -> list[Obj]:
    """Return the endpoints of a slice that kube-proxy uses. Every Service is IPv4, so it ignores other address types."""
    is_ipv4 = endpoint_slice.get("addressType", "IPv4") == "IPv4"
    return (endpoint_slice.get("endpoints") or []) if is_ipv4 else []


def routed_ports(endpoint_slice: Obj, service_port: Obj) -> list[int]:
    """Return the numbers of a slice's ports to which kube-proxy forwards a Service's port. It skips one without a number."""
    wanted = port_label(service_port)
    return [
        each["port"] for each in endpoint_slice.get("ports") or () if each.get("port") and port_label(each) == wanted
    ]


def port_label(port: Obj) -> str:
    """Return what the ports of a Service and of its slices must have in common: `"http"/TCP`."""
    return f'"{port.get("name") or ""}"/{port.get("protocol", "TCP")}'


def needed_ports(service: Obj) -> list[str]:
    """Return the labels of which a slice must offer one. A headless Service has none, because DNS needs no ports."""
    return [port_label(port) for port in service["spec"].get("ports") or ()] if has_virtual_ip(service) else []


def offered_ports(endpoint_slice: Obj) -> list[str]:
    """Return the labels of a slice's ports that have a number."""
    return [port_label(port) for port in endpoint_slice.get("ports") or () if port.get("port")]


def uses_slice(service: Obj, endpoint_slice: Obj) -> bool:
    """Return whether a Service's traffic can reach one of its slices. The diagram compares the same two lists."""
    needed = needed_ports(service)
    return not needed or any(label in needed for label in offered_ports(endpoint_slice))


def service_endpoints(service: Obj, endpoint_slice: Obj) -> list[Obj]:
    """Return the endpoints that one of its slices gives a Service."""
    return routed_endpoints(endpoint_slice) if uses_slice(service, endpoint_slice) else []


def target_pod(endpoint: Obj, namespace: str) -> Key | None:
    """Return the Pod that an endpoint of a slice in `namespace` names, if any. Each field of `targetRef` is optional."""
    reference = endpoint.get("targetRef") or {}
    if reference.get("kind") != "Pod" or not reference.get("name"):
        return None
    return Key(reference.get("namespace") or namespace, reference["name"])
