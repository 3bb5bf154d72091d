"""Calls to an address that nothing has, or that does not work from where the client is."""

from core.analysis.why.answer import Answer, fails
from core.analysis.why.calls import stale_routes
from core.analysis.why.calls.connections import UNCONNECTED
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.calls.stops.tunnels import forward_advice
from core.lib.kube.addons import INGRESS
from core.lib.kube.ingresses import CONTROLLER_ADDRESS
from core.lib.kube.objects import Key, is_deleting
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr
from core.linux.network.addresses import CLUSTER_DNS
from core.linux.network.objects import services_by_address
from core.linux.programs import dns_messages

USE_NAME = marked("Call a Service by its name, which stays the same when addresses change.")
USE_ENTRY = marked("From outside the cluster, use a node port, a load balancer, an Ingress or kubectl port-forward.")
LOOK_UP = marked("Look up the current addresses with “kubectl get services,pods -o wide”.")
FROM_POD = marked("Or make the call from a Pod, with kubectl exec.")
ENDPOINT = marked("The Service {service} has an endpoint with the address {address}, which no Pod or node has")


def unknown(stopped: StoppedCall) -> Answer | None:
    """A Service can have led the call to that address."""
    view, call, service = stopped.view, stopped.call, stopped.service
    if service and (stale := stale_routes.explain(view, call, stopped.caller, service, UNCONNECTED)):
        return stale
    if _is_assigned(stopped):
        return None
    if service:
        return _at_endpoint(stopped)
    if call.address == CONTROLLER_ADDRESS and INGRESS in view.cluster.missing_addons:
        text = tr("It is the address of the built-in ingress controller, which this cluster does not have")
        return stopped.explained(fails(text, ""))
    if call.port == dns_messages.PORT:
        return stopped.explained(advice=tr("The cluster's DNS server has the address {address}.", address=CLUSTER_DNS))
    return stopped.explained(advice=tr(USE_NAME if call.client else LOOK_UP if call.node else USE_ENTRY))


def outside(stopped: StoppedCall) -> Answer:
    """The address can be right on a real cluster, so this gives no advice."""
    return stopped.explained()


def pod_from_outside(stopped: StoppedCall) -> Answer:
    """Name the command that reaches the Pod."""
    key = Key.parse(stopped.call.stop_detail)
    advice = f"{forward_advice('pod', key, stopped.call.port or 80)} {tr(FROM_POD)}"
    return stopped.explained(advice=advice, subject=f"pod/{key}")


def cluster_ip_from_outside(stopped: StoppedCall) -> Answer:
    """Name the command that reaches the Service."""
    key = Key.parse(stopped.call.stop_detail)
    if (service := stopped.view.objects.get("services", *key)) is None:
        return stopped.explained(advice=tr(USE_ENTRY))
    ports = [each["port"] for each in service["spec"].get("ports") or () if each.get("protocol", "TCP") == "TCP"]
    if not (ports and service["spec"].get("selector")):  # kubectl cannot forward to it
        return stopped.explained(advice=tr(USE_ENTRY), subject=f"service/{key}")
    port = stopped.call.port if stopped.call.port in ports else ports[0]
    return stopped.explained(advice=f"{forward_advice('service', key, port)} {tr(FROM_POD)}", subject=f"service/{key}")


def _at_endpoint(stopped: StoppedCall) -> Answer | None:
    """Only a Service without a selector keeps an endpoint that leads nowhere."""
    if stopped.call.address not in stale_routes.listed_pods(stopped.view, stopped.service_key):
        return None
    if stopped.service and stopped.service["spec"].get("selector"):
        return stopped.explained(subject=f"service/{stopped.service_key}")
    advice = tr("Correct the address in the Service's EndpointSlice or Endpoints.")
    clause = fails(stopped.text(ENDPOINT), f"service/{stopped.service_key}")
    return Answer(UNCONNECTED, (clause._replace(advice=advice),))


def _is_assigned(stopped: StoppedCall) -> bool:
    address = stopped.call.address
    pods = (each for each in stopped.view.objects.all("pods") if is_ready(each) and not is_deleting(each))
    has_pod = any((each.get("status") or {}).get("podIP") == address for each in pods)
    return has_pod or bool(stopped.objects.find("services", services_by_address, address))
