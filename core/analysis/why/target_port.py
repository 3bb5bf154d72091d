"""Target port closed: a Service has ready Pods, but none of them listens on the port to which it forwards."""

from core.analysis.references.model import DNS_METRICS
from core.analysis.why.answer import Answer, answer, fails
from core.analysis.why.spoken import some
from core.analysis.why.subjects import Thing
from core.analysis.why.symptoms import Symptom
from core.analysis.why.unknown_image import port_assumption
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import pods_behind, ports_of, selector_of
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.secret_values import SecretValues
from core.lib.language import marked, tr
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.state import Listener

REFUSES = Symptom(marked("Why are connections refused?"), marked("{subject} refuses connections"))
PODS_MAX = 3  # that are examined, because each may need its node's disk


def why(view: View, service: Thing) -> Answer | None:
    """Of the past, nobody knows the open ports."""
    if view.is_past or not (selector := selector_of(service.obj)):
        return None
    pods = [
        pod for pod in view.objects.all("pods", service.key.namespace) if selector.items() <= labels_of(pod).items()
    ]
    ready = [pod for pod in pods_behind(service.obj, pods) if is_ready(pod)][:PODS_MAX]
    listeners = [each for pod in ready for each in _listeners(view, pod)]
    if not listeners:
        return None  # also where the simulator itself serves the port, as for the cluster's DNS
    for _, port, protocol, _ in ports_of(service.obj, ready[0]):
        if (
            protocol == "TCP"
            and (service.key, port) != DNS_METRICS
            and not any(each.accepts(port) for each in listeners)
        ):
            if ports := some([str(each) for each in sorted({each.port for each in listeners if each.port})]):
                for pod in ready:
                    ports = SecretValues(view.versions).masked(pod, ports)
                text = tr("It forwards to port {port}, but its Pods listen on {ports}", port=port, ports=ports)
            else:  # only a stand-in listens, which leaves this port to the container that declares it
                text = tr("It forwards to port {port}, but no process in its Pods listens on that port", port=port)
            return answer(REFUSES, fails(text, service.address, "spec.ports"), *port_assumption(ready[0]))
    return None


def _listeners(view: View, pod: Obj) -> list[Listener]:
    tasks = (each.task for each in view.disk(node_of(pod)).containers.of_pod(str(key_of(pod))))
    return [each for task in tasks if task is not None for each in task.listeners if each.protocol == TCP]
