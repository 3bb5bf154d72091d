"""Asks the NetworkPolicies of some manifests about a call. A guess that they would drop must not become a failure."""

from collections.abc import Iterator

from core.analysis.references.inference.application import Application, Service, Workload
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.selectors import matches
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import EGRESS, INGRESS, Peer, decide, named_ports, rules_of

CLIENT, SERVER, DNS_PORT = "10.244.1.2", "10.244.2.2", 53  # any two addresses of Pods
DNS_POD = {
    "metadata": {"namespace": "kube-system", "name": "coredns", "labels": {"k8s-app": "kube-dns"}},
    "spec": {"containers": []},
}


class Policies:
    """The NetworkPolicies of an application, with the defaults that the API server would add."""

    def __init__(self, application: Application) -> None:
        self.policies = [
            _with_defaults(each, key.namespace) for key, each in application.by_kind["NetworkPolicy"].items()
        ]
        namespaces = [
            {"metadata": {"name": key.name, "labels": labels_of(each) | {NAMESPACE_NAME: key.name}}}
            for key, each in application.by_kind["Namespace"].items()
        ]
        listed = {POLICIES: self.policies, "namespaces": namespaces}
        self.objects = ListedObjects(lambda resource: listed.get(resource, ()))

    def allow(self, caller: Workload, service: Service) -> bool:
        """Return whether a workload can look up a Service, and connect to its main port."""
        if not (self.policies and service.workloads):
            return True
        client, server = _peer(caller, CLIENT), _peer(service.workloads[0], SERVER)
        main = service.ports[service.client_ports.index(service.main_port())]
        target = main.get("targetPort") or main["port"]
        port = next((number for name, _, number in named_ports(server) if name == target), target)
        lookup = decide(self.objects, EGRESS, client, Peer(SERVER, DNS_POD), "udp", DNS_PORT)
        decisions = (decide(self.objects, direction, client, server, "tcp", port) for direction in (EGRESS, INGRESS))
        return lookup.is_allowed and isinstance(port, int) and all(each.is_allowed for each in decisions)

    def naming(self, caller: Workload, callee: Workload) -> Iterator[str]:
        """Yield the policies that name both workloads by their labels."""
        for policy in self.policies:
            for direction, subject, peer in ((INGRESS, callee, caller), (EGRESS, caller, callee)):
                selectors = [each.get("podSelector") for _, peers in rules_of(policy, direction) for each in peers]
                is_near = policy["metadata"]["namespace"] == subject.namespace
                applies = is_near and _selects(policy["spec"].get("podSelector"), subject)
                if applies and any(_selects(selector, peer) for selector in selectors):
                    yield policy["metadata"]["name"]


def _with_defaults(policy: Obj, namespace: str) -> Obj:
    spec = policy.get("spec") or {}
    types = spec.get("policyTypes") or ([INGRESS, EGRESS] if spec.get("egress") else [INGRESS])
    return {"metadata": policy["metadata"] | {"namespace": namespace}, "spec": spec | {"policyTypes": types}}


def _peer(workload: Workload, address: str) -> Peer:
    metadata = {"namespace": workload.namespace, "name": workload.name, "labels": workload.labels}
    return Peer(address, {"metadata": metadata, "spec": workload.spec})


def _selects(selector: Obj | None, workload: Workload) -> bool:
    return bool(selector) and matches(selector, workload.labels)
