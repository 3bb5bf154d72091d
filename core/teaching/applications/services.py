"""Supplies the Services of an application whose author creates them with `kubectl expose`."""

from core.analysis.references.inference.application import Application
from core.analysis.references.inference.ports import declared_ports
from core.analysis.resilience.baseline.plan import Plan
from core.lib.language import noted

SUPPLIED = noted("{object} has no Service in the input. The simulator creates one for port {port}.")


def add_services(plan: Plan) -> None:
    """Only if the input exposes nothing but its databases. Otherwise, a missing Service is more likely a mistake."""
    application = Application([each.obj for each in plan.documents])
    of_stores = [each for each in application.services.values() if each.workloads and each.is_store]
    if plan.invalid or len(plan.of_kind("Service", "Ingress", "HTTPRoute")) > len(of_stores):
        return
    documents = {id(each.obj): each for each in plan.of_kind("Deployment")}
    for workload in application.workloads:
        document = documents.get(id(workload.obj))
        ports = declared_ports(workload.stand_ins[0]) if workload.can_call else []
        if document and ports and workload.labels and not plan.find("Service", workload.name, workload.namespace):
            cause = plan.assume(document, "", SUPPLIED, port=ports[0])
            spec = {"selector": dict(workload.labels), "ports": [{"port": ports[0]}]}
            plan.add(cause, "v1", "Service", {"name": workload.name, "namespace": workload.namespace}, spec=spec)
