"""Finds the Pod that the API server reaches when it calls a webhook. No address or name is looked up on the host.

In the kubeadm layout, the API server connects from its node to the Service's cluster IP. A managed control plane has no
kube-proxy, so it picks a ready endpoint itself, as with `--enable-aggregator-routing`. Neither uses the cluster's DNS.
"""

import random
from urllib.parse import urlsplit

from core.lib.impairments.links import combined
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.webhooks import Post
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import NO_INTERNET, TCP, Route
from core.linux.kernel.task import LOOPBACK
from core.linux.network.addresses import is_in_cluster
from core.linux.network.ingress import Backend
from core.linux.programs.dns_messages import is_address
from core.simulator.engine.nodes import impaired_traffic
from core.simulator.engine.nodes.network import ClusterNetwork

HTTPS = 443
NO_HOST = "dial tcp: lookup {host}: no such host"


class Unresolved(Exception):
    """There is no address to connect to. The message is that of kube-apiserver."""


def find_route(network: ClusterNetwork, post: Post, draw: random.Random) -> tuple[str, Route]:
    """Return the `address:port` that the API server dials, and where that leads. Raises Unresolved."""
    try:
        url = urlsplit(post.url)
        host, port = url.hostname or "", url.port or HTTPS
    except ValueError:
        raise Unresolved("dial tcp: invalid port") from None
    node = next(filter(is_control_plane, network.running_nodes), "")
    if post.service:
        host, port = _resolve_service(network, post.service, port, draw, has_proxy=bool(node))
    elif host == "localhost":
        host = "127.0.0.1"
    elif not is_address(host):
        hint = "the API server does not use the cluster's DNS" if ".svc" in host else NO_INTERNET
        raise Unresolved(f"{NO_HOST.format(host=host)} (cluster-viz: {hint})")
    route = network.route_from_node(node, host, port, draw) if node else _from_outside(network, host, port, draw)
    return f"{host}:{port}", route._replace(service=route.service or post.service)


def _resolve_service(
    network: ClusterNetwork, key: str, port: int, draw: random.Random, *, has_proxy: bool
) -> tuple[str, int]:
    namespace, _, name = key.partition("/")
    service = network.objects.get("services", namespace, name)
    if service is None:
        raise Unresolved(f'service "{name}" not found')
    spec = service["spec"]
    if spec.get("type") == "ExternalName":
        raise Unresolved(NO_HOST.format(host=spec.get("externalName", "")))
    if has_proxy and not has_virtual_ip(service):
        raise Unresolved('cannot route to service with ClusterIP "None"')
    if all(each["port"] != port for each in spec.get("ports") or ()):
        raise Unresolved(f'no service port {port} found for service "{name}"')
    if has_proxy:
        return spec["clusterIP"], port
    endpoints = network.servers.proxy.endpoints(Backend(key, port, ""))
    if not endpoints:
        raise Unresolved(f'no endpoints available for service "{name}"')
    return draw.choice(endpoints)


def _from_outside(network: ClusterNetwork, address: str, port: int, draw: random.Random) -> Route:
    """Route from a managed control plane, through the faults of its link to the Pod's node."""
    if address.startswith(LOOPBACK):
        return Route(Errno.ECONNREFUSED)
    if not is_in_cluster(address):
        return Route(Errno.ENETUNREACH, notice=NO_INTERNET)
    route, links = network.route_from_api_server(address, port, draw), network.sources.links
    pod = network.objects.get("pods", *route.pod_name.split("/")) if route.pod_name and links else None
    node = pod["spec"].get("nodeName", "") if pod else ""
    if node and (faults := links.api_faults(node) + links.api_faults(node, toward_node=True)):
        return impaired_traffic.with_handshake(route, combined(faults), TCP, draw)
    return route
