"""Calls through the workstation's localhost: `kubectl port-forward`, `kubectl proxy` and Docker's published ports."""

from collections.abc import Iterator

from core.analysis.why import balancer, target_port
from core.analysis.why.answer import Answer, Clause, answer, fails, holds
from core.analysis.why.calls import connections
from core.analysis.why.calls.stops import ports, services
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.formatting import short_list
from core.analysis.why.shared_sentences import NO_SERVER
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import listeners_of, port_assumption
from core.kubernetes.controllers.network import endpointutil
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.services import selects
from core.lib.language import marked, tr

LOCAL_PORT, PROXY_PORT = 8080, 8001
FORWARD = marked("Forward a local port with “{command}”, and call localhost:{local}.")
EXITS = marked("kubectl port-forward also ends by itself after a connection to the Pod has failed")
FORWARDS = marked("kubectl port-forward connects to port {port} of {pod}, which listens on {detail}")
NAMED_PORT = marked("The URL must name a port of the Service {service}. It has {ports}")


def forward_advice(kind: str, key: Key, port: int) -> str:
    """Return the advice that names a port-forward command."""
    namespace = "" if key.namespace == "default" else f"-n {key.namespace} "
    command = f"kubectl port-forward {namespace}{kind}/{key.name} {LOCAL_PORT}:{port} &"
    return tr(FORWARD, command=command, local=LOCAL_PORT)


def not_forwarded(stopped: StoppedCall) -> Answer:
    """The workstation also has the node ports, and the ports of load balancers and Ingresses."""
    if forwarded := stopped.detail:
        text = tr("These local ports were forwarded: {ports}", ports=forwarded)
        advice = tr("Call the local port, which is the number before the colon in LOCAL:REMOTE.")
        return stopped.explained(holds(text, ""), advice=advice)
    for service in stopped.view.objects.all("services"):
        subject = Subject(f"service/{key_of(service)}", "services", obj=service)
        has_port = any(each["port"] == stopped.call.port for each in service["spec"].get("ports") or ())
        if has_port and balancer.why(stopped.view, subject):
            text = tr(
                "The Service {name} gets this port of localhost once it has an external IP", name=subject.key.name
            )
            return stopped.explained(holds(text, subject.address, "status.loadBalancer"), because=subject.address)
    command = "kubectl proxy &" if stopped.call.port == PROXY_PORT else _forward_command(stopped)
    advice = tr(
        "Keep that command running while you call the port: use a second terminal, or “{command}”.", command=command
    )
    ends = () if stopped.call.port == PROXY_PORT else (holds(tr(EXITS), ""),)
    return stopped.explained(*ends, advice=advice)


def closed_port(stopped: StoppedCall) -> Answer | None:
    """The port can be the target port of a Service that the command named."""
    view, call, server = stopped.view, stopped.call, stopped.server
    if server is None or ports.is_open(stopped, server):
        return None
    if not stopped.detail:
        if is_ready(server):
            return stopped.explained(*port_assumption(view, server), advice=tr(NO_SERVER))
        return stopped.explained(because=f"pod/{call.pod}")
    clause = fails(stopped.text(FORWARDS), f"pod/{call.pod}", "spec.containers")
    if of_service := tuple(_wrong_target_port(stopped, server)):
        return answer(connections.UNCONNECTED, clause, *of_service)
    if number := ports.only_port(stopped):
        clause = clause._replace(advice=forward_advice("pod", key_of(server), number))
    return answer(connections.UNCONNECTED, clause, *port_assumption(view, server))


def closed_docker_port(stopped: StoppedCall) -> Answer:
    """The cluster does not know the container."""
    advice = tr("In docker run -p LOCAL:REMOTE, REMOTE must be a port on which the server listens at 0.0.0.0.")
    return stopped.explained(advice=advice)


def pod_gone(stopped: StoppedCall) -> Answer:
    """Forwarding to a Service or a Deployment does not follow its Pods."""
    return stopped.explained(advice=tr("Start kubectl port-forward again, so that it chooses a running Pod."))


def with_tls(stopped: StoppedCall) -> Answer:
    """The workstation does not know whether the server speaks TLS."""
    return stopped.explained(advice=tr("If the server speaks plain HTTP, use http://. Otherwise, call it from a Pod."))


def proxy_with_tls(stopped: StoppedCall) -> Answer:
    """The mistake is in the URL."""
    return stopped.explained(advice=tr("Use http:// in the URL."))


def docker_with_tls(stopped: StoppedCall) -> Answer:
    """No Pod can reach the container, so the only way is without TLS."""
    return stopped.explained(advice=tr("If the server speaks plain HTTP, use http://."))


def kubelet_unreachable(stopped: StoppedCall) -> Answer:
    """Continue with the node."""
    node = f"node/{stopped.call.stop_detail}"
    return stopped.explained(subject=node, because=node)


def no_proxy_port(stopped: StoppedCall) -> Answer | None:
    """Without a port in its URL, the proxy looks for a port that has no name."""
    if (service := stopped.service) is None:
        return None
    declared, asked = service["spec"].get("ports") or [], stopped.call.stop_detail
    names = [each.get("name") or str(each["port"]) for each in declared]
    if any(asked in (each.get("name", ""), str(each["port"])) for each in declared) or not declared:
        is_served = any(each.usable() for each in services.ports_of(stopped))
        return services.why_unserved(stopped) or (None if is_served else stopped.explained())
    clause = fails(stopped.text(NAMED_PORT, ports=short_list(names)), f"service/{stopped.service_key}", "spec.ports")
    path = f"services/{key_of(service).name}:{names[0]}/proxy/"
    advice = tr("Add the port to the Service's name in the URL: {path}", path=path)
    return answer(connections.UNCONNECTED, clause._replace(advice=advice))


def _forward_command(stopped: StoppedCall) -> str:
    """Return the command for the only server in the namespace default, or else one with placeholders."""
    view, local = stopped.view, stopped.call.port
    selecting = (each for each in view.objects.all("services", "default") if each["spec"].get("selector"))
    targets = [
        (f"service/{key_of(each).name}", one["port"]) for each in selecting for one in each["spec"].get("ports", ())
    ]
    if not targets:
        pods = view.objects.all("pods", "default")
        targets = [(f"pod/{key_of(pod).name}", each.port) for pod in pods for each in listeners_of(view, pod)]
    name, remote = targets[0] if len(targets) == 1 and targets[0][1] else ("NAME", "PORT")
    return f"kubectl port-forward {name} {local}:{remote} &"


def _wrong_target_port(stopped: StoppedCall, server: Obj) -> Iterator[Clause]:
    for service in stopped.view.objects.all("services", key_of(server).namespace):
        targets = (endpointutil.target_port(each, server) for each in service["spec"].get("ports") or ())
        if selects(service, server) and stopped.call.port in targets:
            subject = Subject(f"service/{key_of(service)}", "services", obj=service)
            if found := target_port.in_spec(stopped.view, subject):
                yield from found.clauses
                return
