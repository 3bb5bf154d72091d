"""Converts Services and EndpointSlices into the Service ports and endpoints for which kube-proxy writes rules.

Headless and ExternalName Services have no virtual IP, so only DNS serves them.

Upstream: `ServicePortMap` and `EndpointsMap` in `pkg/proxy`. Ours supports only IPv4.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.services import routed_endpoints, routed_ports
from core.lib.kube.wellknown import SERVICE_NAME

CLIENT_IP_SECONDS = 10800  # the API server's default for sessionAffinityConfig


@dataclass(frozen=True, slots=True, order=True)
class Endpoint:
    """One backend of a Service port. Endpoints sort by `ip:port`, which determines the order of the rules."""

    address: str
    node: str
    ready: bool
    serving: bool
    terminating: bool

    @property
    def ip(self) -> str:
        """The endpoint's IP address, without the port."""
        return self.address.partition(":")[0]


@dataclass(frozen=True, slots=True)
class ServicePort:
    """One port of a Service, with its endpoints. `name` is `namespace/service`, plus `:port` for a named port."""

    name: str
    protocol: str
    cluster_ip: str
    port: int
    node_port: int
    external_ips: tuple[str, ...]
    load_balancer_ips: tuple[str, ...]
    affinity_seconds: int  # 0: none
    is_internal_local: bool
    is_external_local: bool
    health_check_port: int
    endpoints: tuple[Endpoint, ...]

    @property
    def is_external(self) -> bool:
        """Whether the Service port has a node port, an external IP or a load balancer IP."""
        return bool(self.node_port or self.external_ips or self.load_balancer_ips)

    @property
    def depends_on_node(self) -> bool:
        """Whether the rules differ from node to node: some traffic may only go to endpoints of the same node."""
        return self.is_internal_local or (self.is_external_local and self.is_external)

    def usable(self) -> list[Endpoint]:
        """Return the ready endpoints or, if there are none, those that are terminating but still serving."""
        return _usable(self.endpoints)

    def local(self, node: str) -> list[Endpoint]:
        """Return the endpoints on `node` that receive traffic under a Local traffic policy."""
        return _usable(endpoint for endpoint in self.endpoints if endpoint.node == node)


def _usable(endpoints: Iterable[Endpoint]) -> list[Endpoint]:
    listed = list(endpoints)
    ready = [endpoint for endpoint in listed if endpoint.ready]
    return ready or [endpoint for endpoint in listed if endpoint.serving and endpoint.terminating]


def service_ports(service: Obj, slices: Iterable[Obj]) -> Iterator[ServicePort]:
    """Yield a Service's ports with their endpoints, or nothing if it has no IPv4 cluster IP."""
    meta, spec = service["metadata"], service["spec"]
    cluster_ip = spec.get("clusterIP") or "None"
    if cluster_ip == "None" or spec.get("type") == "ExternalName" or ":" in cluster_ip:
        return
    own = list(slices)
    affinity = 0
    if spec.get("sessionAffinity") == "ClientIP":
        affinity = ((spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}).get(
            "timeoutSeconds", CLIENT_IP_SECONDS
        )
    ingress = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    for port in spec.get("ports") or ():
        name = f"{meta['namespace']}/{meta['name']}"
        yield ServicePort(
            name=f"{name}:{port['name']}" if port.get("name") else name,
            protocol=port.get("protocol", "TCP").lower(),
            cluster_ip=cluster_ip,
            port=port["port"],
            node_port=port.get("nodePort", 0),
            external_ips=tuple(spec.get("externalIPs") or ()),
            load_balancer_ips=tuple(
                each["ip"] for each in ingress if each.get("ip") and each.get("ipMode", "VIP") == "VIP"
            ),
            affinity_seconds=affinity,
            is_internal_local=spec.get("internalTrafficPolicy") == "Local",
            is_external_local=spec.get("externalTrafficPolicy") == "Local",
            health_check_port=spec.get("healthCheckNodePort", 0),
            endpoints=tuple(sorted(_endpoints(own, port))),
        )


def _endpoints(slices: Iterable[Obj], service_port: Obj) -> Iterator[Endpoint]:
    seen = set()
    for each in slices:
        for number in routed_ports(each, service_port):
            for endpoint in routed_endpoints(each):
                conditions = endpoint.get("conditions") or {}
                address = f"{endpoint['addresses'][0]}:{number}"
                if address in seen:
                    continue
                seen.add(address)
                # An unset condition counts as ready (discovery/v1 EndpointConditions).
                ready = conditions.get("ready") is not False
                serving = conditions.get("serving", ready) is not False
                yield Endpoint(
                    address, endpoint.get("nodeName", ""), ready, serving, bool(conditions.get("terminating"))
                )


def service_of_slice(obj: Obj) -> str:
    """Return the `namespace/name` of an EndpointSlice's Service, or an empty string if it has none."""
    name = labels_of(obj).get(SERVICE_NAME)
    return f"{obj['metadata']['namespace']}/{name}" if name else ""
