"""The host calls of CoreDNS's plugin `kubernetes`. Any Pod can get the same records by asking the cluster's DNS."""

from core.kubernetes.apiserver.access.authorization import Attributes, forbidden
from core.lib.kube.requests import service_account
from core.linux.network import dns
from core.simulator.engine.host_calls.call import Call

WATCHED = (
    ("", "services", "Service"),
    ("discovery.k8s.io", "endpointslices", "EndpointSlice"),
    ("", "namespaces", "Namespace"),
)


def access(call: Call) -> str:
    """Return why the caller's ServiceAccount cannot list the objects that the records come from, or an empty string."""
    namespace, _, name = call.task.pod.name.partition("/")
    pod = call.engine.informers("pods").get(namespace, name)
    user = service_account(namespace, (pod or {}).get("spec", {}).get("serviceAccountName", "default"))
    for group, resource, kind in WATCHED:
        attributes = Attributes("list", group, resource)
        if not call.engine.server.authorizer.decide(user, attributes).allowed:
            return f"failed to list *v1.{kind}: {forbidden(user, attributes).message}"
    return ""


def lookup(call: Call, *, type: str, question: str) -> str:
    """Return the encoded response for a name in the cluster's domain."""
    network = call.engine.network
    return dns.answer(network.objects, type, question, network.servers.kit.has_host).encode()
