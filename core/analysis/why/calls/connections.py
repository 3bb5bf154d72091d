"""Why a connection is dropped or refused: a NetworkPolicy, or a port that the Service or the Pod does not have."""

from core.analysis.references.model import Field
from core.analysis.why import dns
from core.analysis.why.answer import Answer, Mismatch, answer, fails
from core.analysis.why.calls.lookups import unanswered
from core.analysis.why.formatting import short_list
from core.analysis.why.policies import caller_name
from core.analysis.why.request_paths import policy_clause, service_ports
from core.analysis.why.symptoms import Symptom
from core.analysis.why.target_port import other_ports
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr

UNCONNECTED = Symptom(marked("Why do connections fail?"), marked("{subject} has failing connections"))


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """A Service without endpoints, or with a closed target port, has a problem of its own."""
    if call.port == dns.PORT:
        return unanswered(view, caller)
    if call.policy:
        clause = policy_clause(view, call)
        return answer(UNCONNECTED, clause) if clause else None
    service = view.objects.get("services", *call.target.partition("/")[::2])
    server = view.objects.get("pods", *call.pod.partition("/")[::2])
    values = {"caller": caller_name(caller), "port": view.secrets.masked(caller, call.port)}
    if service and not call.pod and f"{call.port}/TCP" not in service_ports(service):
        ports = short_list(sorted(service_ports(service)))
        text = tr(
            "The Service {name} has no port {port}/TCP, which {caller} calls. Its spec.ports has {ports}",
            name=key_of(service).name,
            ports=ports,
            **values,
        )
        advice = tr("Change either the Service's port or the port that {caller} calls.", **values)
        mismatch = Mismatch(
            Field.of("services", service, ("spec", "ports"), ports), ports, f"{values['port']}/TCP", advice=advice
        )
        return answer(UNCONNECTED, fails(text, f"service/{call.target}", "spec.ports", mismatch=mismatch))
    is_direct = call.cause == Cause.REFUSED and (service is None or is_headless(service)) and call.pod != call.client
    if is_direct and server and is_ready(server) and (ports := other_ports(view, server, call.port)):
        text = tr(
            "{caller} connects directly to port {port} of {pod}, which listens on {ports}",
            pod=key_of(server).name,
            ports=ports,
            **values,
        )
        return answer(UNCONNECTED, fails(text, f"pod/{call.pod}", "spec.containers"))
    return None
