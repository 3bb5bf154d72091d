"""Finds the routes of Ingresses that cannot work. The report's users would miss them, because they call the Services."""

from collections.abc import Iterator

from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.results import Assumption
from core.lib.kube.ingresses import INGRESSES, service_backends
from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted
from core.simulator.jobs.runner import Runner

ACTION = "use-annotation"  # as a port name, it selects an action of the AWS Load Balancer Controller

MISSING = noted("{object} routes to {backend}, but no Service has that name and port.")


def missing_backends(runner: Runner, plan: Plan) -> Iterator[Assumption]:
    """Yield a message for each backend whose Service or port does not exist."""
    documents = {each.key: each for each in plan.documents}
    namespaces = {each.namespace for each in plan.documents}
    for ingress in sorted(runner.all(INGRESSES), key=key_of):
        found = Document({"kind": "Ingress", **ingress})
        document = documents.get(found.key, found)
        for _, backend in service_backends(ingress) if document.namespace in namespaces else ():
            port = backend["port"].get("number") or backend["port"].get("name")
            service = runner.host.server.cache.get("services", document.namespace, backend["name"])
            if port != ACTION and not (service and _has_port(service["spec"], port)):
                yield document.note(MISSING.format(object=document.title, backend=f"{backend['name']}:{port}"))


def _has_port(spec: Obj, port: int | str) -> bool:
    ports = spec.get("ports") or ()
    return spec["type"] == "ExternalName" or any(port in (each["port"], each.get("name")) for each in ports)
