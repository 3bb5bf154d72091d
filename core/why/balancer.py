"""Balancer without address: a Service of type LoadBalancer can be reached from inside only."""

from core.cloud.service import wants_load_balancer
from core.language import marked, tr
from core.why.answer import Answer, Next, answer, fails, waits
from core.why.silence import silence_of
from core.why.subjects import Thing
from core.why.symptoms import Symptom
from core.why.view import View

NO_ADDRESS = Symptom(marked("Why has it no address outside?"), marked("{subject} has no address outside"))


def why(view: View, service: Thing) -> Answer | None:
    """The cloud gives it one, if its controller manager asks."""
    status = service.obj.get("status") or {}
    if not wants_load_balancer(service.obj) or (status.get("loadBalancer") or {}).get("ingress"):
        return None
    if silence := silence_of(view, "cloud-controller-manager"):
        nobody = fails(tr("Nobody asks the cloud for one: {silence}", silence=silence), silence.subject)
        return answer(NO_ADDRESS, nobody, because=silence.subject)
    text = tr("The cloud sets a load balancer up for it")
    later = Next(tr("it can be reached as soon as its status has the address"), None, "controller/service")
    return answer(NO_ADDRESS, waits(text, service.address, "status.loadBalancer"), then=later)
