"""The workloads and Services of some manifests, with the role that each workload probably has."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from core.analysis.references.stores import is_idle, store_of
from core.kubernetes.kubelet.environment import expand, source_values
from core.kubernetes.runtime.images import PullError, description_for, is_stand_in_server, resolve
from core.lib.kube import unreadable
from core.lib.kube.addresses import STORE_PORTS
from core.lib.kube.ingresses import service_backends
from core.lib.kube.objects import Key, Obj, controller_of
from core.lib.kube.pods import template_of
from core.lib.kube.services import selects_labels
from core.lib.kube.stand_ins import SERVER_KINDS, Call, Evidence

BATCH_KINDS = ("Job", "CronJob")
STORED = {"ConfigMap": "configmaps", "Secret": "secrets"}
FRONT_END = re.compile(r"front|client|react|angular|vue|nginx|(?<![a-z])(?:ui|fe|web|www|site|website|webapp)(?![a-z])")
BACK_END = re.compile(r"back|(?<![a-z])(?:api|be|server|rest)(?![a-z])")
ADMIN_TOOL = re.compile(r"mongo-?express|phpmyadmin|pgadmin|adminer|redis-?(?:commander|insight)|kafdrop|kafka-ui")
MONITORING = re.compile(
    r"prometheus|grafana|alertmanager|exporter|metrics|jaeger|zipkin|otel|opentelemetry|loki|promtail|tempo\b|fluent|"
    r"kibana|logstash|filebeat|mailhog|mailpit|load-?gen|locust|webhook|operator|controller|jenkins|argocd|sonarqube"
)


class Variable(NamedTuple):
    """The value of an environment variable. An import replaces most values that come from a Secret."""

    value: str
    is_secret: bool = False
    is_from_whole_source: bool = False  # by `envFrom`


@dataclass(eq=False)
class Workload:
    """A workload or a Pod without an owner. `stand_ins` are its containers in whose place a stand-in runs."""

    obj: Obj
    namespace: str
    name: str
    spec: Obj
    labels: dict[str, str]
    stand_ins: list[Obj] = field(default_factory=list)
    services: list[Service] = field(default_factory=list)

    @property
    def key(self) -> str:
        """`Kind/namespace/name`."""
        return f"{self.obj['kind']}/{self.namespace}/{self.name}"

    @property
    def images(self) -> list[str]:
        """The images of its main containers."""
        return [each.get("image") or "" for each in self.spec["containers"]]

    @property
    def is_batch(self) -> bool:
        """Whether its Pods run to completion."""
        return self.obj["kind"] in BATCH_KINDS

    @cached_property
    def is_store(self) -> bool:
        """Whether it is a database or a broker, also in an image of the user's. An embedded database does not count."""
        first = {"name": self.spec["containers"][0]["name"], "image": self.images[0]}
        pod = {"kind": "Pod", "metadata": {"name": self.name}, "spec": {"containers": [first]}}
        has_store_port = any(service.ports[0]["port"] in STORE_PORTS.values() for service in self.services)
        return has_store_port or store_of(pod) is not None

    @property
    def is_back_end(self) -> bool:
        """Whether its name is that of an API."""
        return BACK_END.search(self.name) is not None

    @property
    def is_front_end(self) -> bool:
        """Whether its name is that of a server of pages."""
        return FRONT_END.search(self.name) is not None and not self.is_back_end

    @cached_property
    def is_monitoring(self) -> bool:
        """Whether it observes or deploys the application, which works without it."""
        return MONITORING.search(f"{self.name} {self.images[0].rpartition('/')[2]}") is not None

    @cached_property
    def is_tool(self) -> bool:
        """Whether it is no part of the application that users see."""
        return self.is_monitoring or ADMIN_TOOL.search(f"{self.name} {self.images[0]}") is not None or is_idle(self.obj)

    @property
    def can_call(self) -> bool:
        """Whether its stand-ins get calls."""
        return bool(self.stand_ins) and not (self.is_batch or self.is_store or self.is_monitoring)


@dataclass(eq=False)
class Service:
    """A Service with a selector and TCP ports, and the workloads that it selects."""

    obj: Obj
    key: Key
    ports: list[Obj]
    workloads: list[Workload] = field(default_factory=list)

    @property
    def is_store(self) -> bool:
        """Whether it leads to a database or a broker."""
        return self.ports[0]["port"] in STORE_PORTS.values() or any(each.is_store for each in self.workloads)

    @property
    def client_ports(self) -> list[int]:
        """The ports to which its clients connect. Those of a headless Service connect to the Pods directly."""
        is_headless = self.obj["spec"].get("clusterIP") == "None"
        targets = [each.get("targetPort") if is_headless else None for each in self.ports]
        return [
            target if isinstance(target, int) else each["port"]
            for target, each in zip(targets, self.ports, strict=True)
        ]

    @property
    def scheme(self) -> str:
        """How a stand-in calls it. Only a stand-in is sure to serve `/`, so a call to another server just connects."""
        has_stand_in = any(each.spec["containers"][0] in each.stand_ins for each in self.workloads)
        return "http" if has_stand_in and not self.is_store else "tcp"

    def call_from(self, caller: Workload, evidence: Evidence, source: str = "") -> Call:
        """Return a call to its main port."""
        host = self.key.name if self.key.namespace == caller.namespace else f"{self.key.name}.{self.key.namespace}"
        return Call(f"{self.scheme}://{host}:{self.main_port()}", evidence, source)

    def main_port(self, usual: int = 0) -> int:
        """Return `usual` if the Service has that port, or else a store's usual port, or else its first one."""
        likely = (port for port in (usual, *STORE_PORTS.values()) if port in self.client_ports)
        return next(likely, self.client_ports[0])


class Edge(NamedTuple):
    """A workload's need for a Service. `service` is the one that the call names or probably means, if there is one.

    It `is_doubtful` if its variable may be meant for a browser or, coming through `envFrom`, for another workload.
    """

    caller: Workload
    container: str
    call: Call
    service: Service | None
    is_doubtful: bool = False


class Application:
    """The index of some manifests. An object without a namespace is in `default`."""

    def __init__(self, objects: Sequence[Obj]) -> None:
        self.by_kind: dict[str, dict[Key, Obj]] = defaultdict(dict)
        for obj in objects:
            metadata = obj.get("metadata") or {}
            if metadata.get("name"):
                self.by_kind[obj["kind"]][Key(metadata.get("namespace") or "default", metadata["name"])] = obj
        owners = [obj for kind in (*SERVER_KINDS, *BATCH_KINDS) for obj in self.by_kind[kind].values()]
        self.workloads = [each for each in unreadable.read_each(self._workload, owners) if each]
        services = unreadable.read_each(self._service, self.by_kind["Service"].values())
        self.services = {each.key: each for each in services if each}

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return a ConfigMap or a Secret. A Secret's `stringData` stays as it is written."""
        kind = next(kind for kind, plural in STORED.items() if plural == resource)
        return self.by_kind[kind].get(Key(namespace, name))

    def values(self, resource: str, namespace: str, name: str) -> dict[str, str]:
        """Return the texts of a ConfigMap or a Secret, or nothing if it is missing or cannot be decoded."""
        obj = self.get(resource, namespace, name) or {}
        try:
            values = source_values(resource, {}, lambda *_: obj) or {}
        except ValueError, TypeError:
            values = {}
        return {key: value for key, value in (values | (obj.get("stringData") or {})).items() if isinstance(value, str)}

    def variables(self, workload: Workload, container: Obj) -> dict[str, Variable]:
        """Return a container's own variables, without Service links and those whose source is missing."""
        return container_variables(container, lambda resource, name: self.values(resource, workload.namespace, name))

    @cached_property
    def exposed(self) -> set[Service]:
        """The Services that users can reach: by their type, or through an Ingress or an HTTPRoute."""
        routed = {
            Key(key.namespace, backend.get("name", ""))
            for key, ingress in self.by_kind["Ingress"].items()
            for _, backend in service_backends(ingress)
        }
        routed |= {
            Key(backend.get("namespace") or key.namespace, backend.get("name", ""))
            for key, route in self.by_kind["HTTPRoute"].items()
            for rule in (route.get("spec") or {}).get("rules") or ()
            for backend in rule.get("backendRefs") or ()
        }
        return {
            each
            for each in self.services.values()
            if each.key in routed or each.obj["spec"].get("type") in ("NodePort", "LoadBalancer")
        }

    def _workload(self, obj: Obj) -> Workload | None:
        template, metadata = template_of(obj), obj["metadata"]
        owner = (controller_of(obj) or {}).get("kind")
        if owner in (*SERVER_KINDS, *BATCH_KINDS, "Node") or not template["spec"].get("containers"):
            return None
        namespace, labels = metadata.get("namespace") or "default", template["metadata"].get("labels") or {}
        workload = Workload(obj, namespace, metadata["name"], template["spec"], labels)
        workload.stand_ins = [each for each in workload.spec["containers"] if runs_stand_in(each, namespace, self.get)]
        return workload

    def _service(self, obj: Obj) -> Service | None:
        spec, metadata = obj.get("spec") or {}, obj["metadata"]
        ports = [each for each in spec.get("ports") or () if each.get("protocol", "TCP") == "TCP" and each.get("port")]
        if not (ports and spec.get("selector")) or spec.get("type") == "ExternalName":
            return None
        service = Service(obj, Key(metadata.get("namespace") or "default", metadata["name"]), ports)
        for workload in self.workloads:
            if workload.namespace == service.key.namespace and selects_labels(obj, workload.labels):
                service.workloads.append(workload)
                workload.services.append(service)
        return service


def runs_stand_in(container: Obj, namespace: str, get: Callable[[str, str, str], Obj | None]) -> bool:
    """Return whether a container's server is neither simulated nor described. `get` is as in `description_for`."""
    reference = container.get("image") or ""
    try:
        return is_stand_in_server(resolve(reference)) and not description_for(reference, namespace, get)
    except PullError:
        return False


def container_variables(container: Obj, values_of: Callable[[str, str], dict[str, str]]) -> dict[str, Variable]:
    """Resolve a container's variables. `values_of` returns the data of a ConfigMap or Secret, by resource and name."""
    found: dict[str, Variable] = {}
    for source in container.get("envFrom") or ():
        for resource, reference in _references(source, "Ref"):
            values = values_of(resource, reference.get("name", ""))
            prefix = source.get("prefix") or ""
            for name, value in values.items():
                found[prefix + name] = Variable(value, resource == "secrets", is_from_whole_source=True)
    for each in container.get("env") or ():
        if each.get("value"):
            known = {name: variable.value for name, variable in found.items()}
            found[each["name"]] = Variable(expand(str(each["value"]), known))
        for resource, reference in _references(each.get("valueFrom") or {}, "KeyRef"):
            values = values_of(resource, reference.get("name", ""))
            if reference.get("key") in values:
                found[each["name"]] = Variable(values[reference["key"]], resource == "secrets")
    return found


def _references(source: Obj, suffix: str) -> Iterator[tuple[str, Obj]]:
    for resource, kind in (("configmaps", "configMap"), ("secrets", "secret")):
        if source.get(kind + suffix):
            yield resource, source[kind + suffix]


def stored_sources(container: Obj) -> set[tuple[str, str]]:
    """Return the resource and name of each ConfigMap and Secret from which a container gets variables."""
    references = [each for source in container.get("envFrom") or () for each in _references(source, "Ref")]
    for variable in container.get("env") or ():
        references += _references(variable.get("valueFrom") or {}, "KeyRef")
    return {(resource, reference.get("name", "")) for resource, reference in references}
