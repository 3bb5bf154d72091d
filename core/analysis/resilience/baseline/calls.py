"""Finds the Services that a workload's configuration names, with the rules by which an import infers calls.

The report calculates the failures of such calls, and does not let stand-ins make them: their time and CPU cost are unknown.
It leaves out the calls that an import only guesses from names and roles, because a pipeline's verdict needs evidence.
"""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.hosts import service_key
from core.analysis.references.inference.application import Application, Edge, Service, Workload
from core.analysis.references.inference.named_calls import named_calls, waited_for
from core.analysis.resilience.baseline.applying import stored
from core.analysis.resilience.baseline.plan import Plan, template_of
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption
from core.lib.kube.objects import Obj
from core.lib.kube.services import has_virtual_ip
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, Evidence, stand_ins_in
from core.lib.language import noted
from core.simulator.jobs.runner import Runner

READ = {"Service": "services", "ConfigMap": "configmaps", "Secret": "secrets"}

CALLS = noted("The configuration of {object} names Service {name}. The report assumes that every request needs it.")
NO_SERVICE = noted("{name} in {object} names no Service. Correct it, or add the Service to the input.")
NO_PORT = noted("{object} calls Service {name}, but the Service does not have that port.")


class Address(NamedTuple):
    """An address as it is written in the variable or file `source`, at the field `path`."""

    service: Service | None
    port: int
    source: str
    path: str


class Configuration:
    """The workloads of a plan as the cluster has them. No message quotes a value, which can come from a Secret."""

    def __init__(self, runner: Runner, plan: Plan) -> None:
        self.plan = plan
        self.documents = {each.key: each for each in plan.of_kind(*RESOURCES)}
        objects = [{"kind": kind, **obj} for kind, resource in READ.items() for obj in runner.all(resource)]
        objects += [{"kind": each.kind, **obj} for each in self.documents.values() if (obj := stored(runner, each))]
        self.application = Application(objects)
        self.settings = stand_ins_in(self.application.get("configmaps", NAMESPACE, CONFIGMAP)).settings

    def assume_calls(self, running: set[str]) -> Iterator[tuple[str, tuple[str, ...]]]:
        """Yield each workload that has a stand-in with the `running` Services that it names, and record them."""
        for workload in self.application.workloads:
            has_own_calls = self.plan.is_live and workload.key in self.settings
            if has_own_calls or not workload.stand_ins:
                continue
            document = self.documents[workload.key]
            called = set()
            for service, path in self._named_by(workload):
                if str(service.key) in running and not _is_peer(workload, service):
                    called.add(str(service.key))
                    self.plan.assume(
                        document, path, CALLS, name=str(service.key).removeprefix(f"{workload.namespace}/")
                    )
            if called:
                yield workload.key, tuple(sorted(called))

    def missing_services(self) -> Iterator[Assumption]:
        """Yield a message for each variable whose host should be a Service, but is none."""
        for document, address in self._checked_addresses():
            if address.service is None:
                yield document.note(NO_SERVICE.format(name=address.source, object=document.title), address.path)

    def wrong_ports(self) -> Iterator[Assumption]:
        """Yield a message for each port that a Service lacks. The clients of a headless one can use any port."""
        for document, (service, port, _, path) in self._checked_addresses():
            if service and has_virtual_ip(service.obj) and port not in service.client_ports:
                yield document.note(NO_PORT.format(object=document.title, name=service.key.name), path)

    def _checked_addresses(self) -> Iterator[tuple[Document, Address]]:
        """The members of a store also name ports that only its Pods have, and the application works without a tool."""
        for workload in self.application.workloads:
            if not (workload.is_store or workload.is_tool):
                yield from ((self.documents[workload.key], each) for each in self._addresses(workload))

    def _named_by(self, workload: Workload) -> Iterator[tuple[Service, str]]:
        yield from ((each.service, each.path) for each in self._addresses(workload) if each.service)
        spec = template_of(self.documents[workload.key]).path
        for name, service in waited_for(self.application, workload):
            yield service, f"{spec}.initContainers[name={name}]"

    def _addresses(self, workload: Workload) -> Iterator[Address]:
        """An edge has the Service that was probably meant, so this looks up the one that is written."""
        for container in workload.spec["containers"]:
            env = {name: each.value for name, each in self.application.variables(workload, container).items()}
            for edge in named_calls(self.application, workload, container):
                if written := edge.call.address(env):
                    service = self.application.services.get(service_key(workload.namespace, written.host))
                    path = _path_of(self.documents[workload.key], container, edge)
                    yield Address(service, written.port, edge.call.source, path)


def _path_of(document: Document, container: Obj, edge: Edge) -> str:
    spec = template_of(document).path
    own = f"{spec}.containers[name={container['name']}]"
    if edge.call.evidence == Evidence.FILE:
        return f"{spec}.volumes"
    if edge.call.evidence == Evidence.ARGUMENT:
        return f"{own}.args" if "args" in container else f"{own}.command"
    is_listed = any(each["name"] == edge.call.source for each in container.get("env") or ())
    return f"{own}.env[name={edge.call.source}]" if is_listed else f"{own}.envFrom"


def _is_peer(workload: Workload, service: Service) -> bool:
    """The primary and the replicas of a store name each other."""
    return service.is_store and all(each.images[0] == workload.images[0] for each in service.workloads)
