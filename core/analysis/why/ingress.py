"""Backend missing: an Ingress names a Service, a port or an IngressClass that does not exist."""

from functools import partial

from core.analysis.why.answer import Answer, answer, fails
from core.analysis.why.subjects import Thing
from core.analysis.why.symptoms import NOT_WORKING, Symptom
from core.analysis.why.view import Objects, View
from core.lib.kube.aliases import aliases_of
from core.lib.kube.ingresses import INGRESS_CLASSES, class_of, is_served, service_backends
from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr

NO_BACKEND = Symptom(marked("Why does a route have no backend?"), marked("{subject} has a route without a backend"))


def why(view: View, ingress: Thing) -> Answer | None:
    """Name the first backend that is missing, or else the class."""
    if missing := missing_backend(view.objects, ingress.obj):
        return answer(NO_BACKEND, fails(missing[1], ingress.address, "spec"))
    if lacks_class(view.objects, ingress.obj):
        text = tr("No controller serves it, because the IngressClass {name} does not exist", name=class_of(ingress.obj))
        return answer(NOT_WORKING, fails(text, ingress.address, "spec.ingressClassName"))
    return None


def lacks_class(objects: Objects, ingress: Obj) -> bool:
    """Return whether an Ingress names a class that does not exist, and that no controller assumes."""
    find_class = partial(objects.get, INGRESS_CLASSES, "")
    return not is_served(ingress, find_class, aliases_of(objects.get)) and find_class(class_of(ingress)) is None


def missing_backend(objects: Objects, ingress: Obj) -> tuple[str, str] | None:
    """Return the name of the first Service that cannot be a backend, and the reason."""
    for _, backend in service_backends(ingress):
        name, port = backend.get("name", ""), backend.get("port") or {}
        service = objects.get("services", key_of(ingress).namespace, name)
        if service is None:
            return name, tr("Service {name} not found", name=name)
        desired, ports = port.get("number") or port.get("name"), service["spec"].get("ports")
        if ports and not any(desired in (each["port"], each.get("name")) for each in ports):
            return name, tr("Service {name} has no port {port}", name=name, port=desired)
    return None
