"""The cluster's built-in servers, which run on no node. NetworkPolicies see two of them as the Pods that they stand for."""

from functools import cache

from core.lib.kube.controlplane import API_ADDRESS
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, PROXY_NAME
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.linux.network.addresses import CLUSTER_DNS, NODE_DNS, WEB_HOST
from core.linux.network.policy import Peer
from core.linux.network.topology import Server

DNS_PORTS = frozenset({("udp", 53), ("tcp", 53)})


def _pod(namespace: str, name: str, labels: dict[str, str], ports: dict[str, tuple[str, int]]) -> Obj:
    named = [{"name": each, "protocol": protocol, "containerPort": port} for each, (protocol, port) in ports.items()]
    meta = {"namespace": namespace, "name": name, "labels": labels}
    return {"metadata": meta, "spec": {"containers": [{"name": name, "ports": named}]}}


COREDNS = _pod("kube-system", "coredns", {"k8s-app": "kube-dns"}, {"dns": ("UDP", 53), "dns-tcp": ("TCP", 53)})
INGRESS_NGINX = _pod(
    "ingress-nginx",
    "ingress-nginx-controller",
    {f"app.kubernetes.io/{key}": "ingress-nginx" for key in ("name", "instance")}
    | {"app.kubernetes.io/component": "controller"},
    {"http": ("TCP", 80), "https": ("TCP", 443)},
)

DNS = Server("kube-dns", DNS_PORTS, Peer("10.244.0.2", COREDNS), answers_ping=False)
KIT_HOSTS = Server("course-kit", frozenset({("tcp", 80), ("tcp", 443)}), Peer(WEB_HOST))
UPSTREAM_DNS = Server("node-dns", DNS_PORTS, Peer(NODE_DNS))
API = Server("apiserver", frozenset({("tcp", API_SERVER_PORT)}), Peer(API_SERVER_ADDRESS))
API_BALANCER = Server(API.name, API.ports, Peer(API_ADDRESS))  # of the kubeadm layout
INGRESS = Server(PROXY_NAME, frozenset({("tcp", 80), ("tcp", 443)}), Peer(CONTROLLER_ADDRESS, INGRESS_NGINX))
GATEWAY = "gateway"  # the name of the server at the address of any Gateway

SERVERS = {
    CLUSTER_DNS: DNS,
    WEB_HOST: KIT_HOSTS,
    NODE_DNS: UPSTREAM_DNS,
    API_SERVER_ADDRESS: API,
    API_ADDRESS: API_BALANCER,
    CONTROLLER_ADDRESS: INGRESS,
}
"""By the address that clients connect to."""


@cache
def builtin_servers(*, has_dns: bool, has_ingress: bool) -> dict[str, Server]:
    """Return the servers of a cluster. It has no DNS server of this kind if CoreDNS runs in Pods."""
    absent = (None if has_dns else DNS, None if has_ingress else INGRESS)
    return {address: server for address, server in SERVERS.items() if server not in absent}
