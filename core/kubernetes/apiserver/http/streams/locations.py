"""Finds the address behind the proxy subresource of a Pod or a Service.

Reference: `ResourceLocation` in kubernetes `pkg/registry/core/pod/strategy.go` and `service/storage/storage.go`.
"""

import secrets

from core.kubernetes.apiserver.http.streams.portforward import parse_port
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.errors import BadRequest, Unavailable, not_found
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.streams import Dial
from core.lib.kube.wellknown import SERVICE_NAME

SLICES = "endpointslices.discovery.k8s.io"
INVALID = 'invalid {kind} request "{id}"'
NO_PORT = 'no service port {port} found for service "{name}"'
NO_ENDPOINTS = 'no endpoints available for service "{id}"'
BAD_PORT = "error trying to reach service: dial tcp: lookup tcp/{port}: unknown port"


class NoEndpoint(Unavailable):
    """The proxy has found no endpoint for the `port` in the URL, of the Service `namespace/name`."""

    def __init__(self, message: str, service: Obj, port: str) -> None:
        super().__init__(message)
        self.service, self.port = str(key_of(service)), port


def locate(cache: WatchCache, resource: str, namespace: str, id: str) -> Dial:
    """Return where `[SCHEME:]NAME[:PORT]` leads. Raises ApiError."""
    parts = id.split(":")
    scheme, name, port = parts if len(parts) == 3 else ["", *parts, ""][:3]
    if len(parts) > 3 or not name or scheme not in ("", "http", "https"):
        raise BadRequest(INVALID.format(kind=resource.removesuffix("s"), id=id))
    found = cache.get(resource, namespace, name)
    if found is None:
        raise not_found(resource, name)
    is_tls = scheme == "https"
    address, number = _of_pod(found, port) if resource == "pods" else _of_service(cache, found, port, id)
    return Dial(address, number or (443 if is_tls else 80), is_tls)


def _of_pod(pod: Obj, port: str) -> tuple[str, int]:
    address = (pod.get("status") or {}).get("podIP")
    if not address:
        raise BadRequest("address not allowed")
    if port and not parse_port(port):
        raise Unavailable(BAD_PORT.format(port=port))
    declared = (
        each["containerPort"] for container in pod["spec"]["containers"] for each in container.get("ports") or ()
    )
    return address, parse_port(port) or next(declared, 0)


def _of_service(cache: WatchCache, service: Obj, port: str, id: str) -> tuple[str, int]:
    meta, asked = service["metadata"], port
    if number := parse_port(port):
        names = [each.get("name", "") for each in service["spec"].get("ports") or () if each["port"] == number]
        if not names:
            raise NoEndpoint(NO_PORT.format(port=number, name=meta["name"]), service, asked)
        port = names[0]
    ready = [
        (endpoint["addresses"][0], each["port"])
        for group in cache.all(SLICES, meta["namespace"])
        if (group["metadata"].get("labels") or {}).get(SERVICE_NAME) == meta["name"]
        for each in group.get("ports") or ()
        if (each.get("name") or "") == port and each.get("port")
        for endpoint in group.get("endpoints") or ()
        if (endpoint.get("conditions") or {}).get("ready") is not False and _is_pod(cache, meta["namespace"], endpoint)
    ]
    if not ready:
        raise NoEndpoint(NO_ENDPOINTS.format(id=id), service, asked)
    return secrets.choice(ready)


def _is_pod(cache: WatchCache, namespace: str, endpoint: Obj) -> bool:
    """Return whether an endpoint's `targetRef` is a Pod that has its address. The proxy follows only such endpoints."""
    reference = endpoint.get("targetRef") or {}
    pod = cache.get("pods", reference.get("namespace") or namespace, reference.get("name") or "")
    return pod is not None and [(pod.get("status") or {}).get("podIP")] == endpoint["addresses"][:1]
