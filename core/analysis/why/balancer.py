"""Load balancer pending: a Service of type LoadBalancer has no external IP yet."""

from core.analysis.why.answer import Answer, Next, answer, fails, waits
from core.analysis.why.availability import unavailability_of
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.cloud.service import wants_load_balancer
from core.lib.kube.addons import CLOUD
from core.lib.language import marked, tr

NO_ADDRESS = Symptom(marked("Why does it have no external IP?"), marked("{subject} has no external IP"))


def why(view: View, service: Subject) -> Answer | None:
    """The cloud provider assigns the address when the cloud controller manager requests a load balancer."""
    status = service.obj.get("status") or {}
    if not wants_load_balancer(service.obj) or (status.get("loadBalancer") or {}).get("ingress"):
        return None
    if CLOUD in view.status.get("without", ()):
        text = tr("This cluster has no cloud provider, so nothing creates a load balancer. Its node ports work")
        return answer(NO_ADDRESS, fails(text, service.address, "spec.type"))
    if unavailability := unavailability_of(view, "cloud-controller-manager"):
        text = tr("No load balancer is being requested from the cloud provider: {silence}", silence=unavailability)
        return answer(NO_ADDRESS, fails(text, unavailability.subject), because=unavailability.subject)
    text = tr("The cloud provider is provisioning a load balancer for it")
    later = Next(
        tr("the Service is reachable from outside once its status shows the IP address"), None, "controller/service"
    )
    return answer(NO_ADDRESS, waits(text, service.address, "status.loadBalancer"), then=later)
