"""The Services that a Pod's configuration names. Probes, database clients and failed lookups leave no request counts."""

import re
from collections.abc import Iterator

from core.analysis.incidents.inputs import ANY_NAMESPACE, NO_CREATION, NO_FIELD, Fields, is_quoted
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.network.endpointutil import ports_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.services import selects
from core.linux.network.objects import ListedObjects
from core.linux.network.policy import EGRESS, INGRESS, Peer, decide

ROUTING = r"^spec\.(selector|ports\[[^]]*\]\.(port|targetPort|protocol)$|externalName|\w+TrafficPolicy)"


def is_dependency(pod: Obj, text: str, service: Obj) -> bool:
    """Return whether `text` has a host name under which a Pod reaches the Service of other Pods."""
    namespace, name = key_of(service)
    host = name if namespace == key_of(pod).namespace else f"{name}.{namespace}"
    return is_quoted(host, text) and not selects(service, pod)


def of_hosts(pod: Obj, text: str, reached: frozenset[str] = frozenset()) -> Iterator[Fields]:
    """Yield the Services and namespaces of the host names in `text`. `reached` has the keys of Services to leave out."""

    def is_used(service: Obj) -> bool:
        return str(key_of(service)) not in reached and is_dependency(pod, text, service)

    def is_domain(namespace: Obj) -> bool:
        return bool(re.search(rf"\w\.{re.escape(key_of(namespace).name)}(?![\w-])", text))

    yield Fields("services", ANY_NAMESPACE, is_used, ROUTING, actions=NO_CREATION)
    yield Fields("namespaces", "", is_domain, NO_FIELD, actions=NO_CREATION)


def blocking_policy(view: ClusterView, client: Obj, service: Obj, server: Obj) -> str:
    """Return a NetworkPolicy that keeps a Pod from every port of a Service's backend, or an empty string."""
    objects = ListedObjects(view.objects.all)
    source, target = (Peer(pod["status"].get("podIP", ""), pod) for pod in (client, server))
    for direction in (EGRESS, INGRESS) if source.address and target.address else ():
        decisions = [
            decide(objects, direction, source, target, protocol.lower(), port)
            for _, port, protocol, _ in ports_of(service, server)
        ]
        if decisions and not any(each.is_allowed for each in decisions):
            return decisions[0].policies[0]
    return ""
