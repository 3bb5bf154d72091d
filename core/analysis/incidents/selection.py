"""Which Pods and workloads a Service selects. Pure."""

from core.kubernetes.controllers.network.endpointutil import selector_of
from core.lib.kube.objects import Obj, key_of, labels_of


def template_of(obj: Obj) -> Obj:
    """Return the Pod template of a workload, or a Pod itself."""
    template: Obj = obj.get("spec", {}).get("jobTemplate", obj).get("spec", {}).get("template", obj)
    return {"metadata": {}} | template


def selects(service: Obj, obj: Obj) -> bool:
    """Return whether a Service selects a Pod, or the Pods of a workload."""
    selector = selector_of(service)
    if not selector or key_of(service).namespace != key_of(obj).namespace:
        return False
    return selector.items() <= labels_of(template_of(obj)).items()
