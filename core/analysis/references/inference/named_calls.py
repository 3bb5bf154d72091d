"""Finds the calls that a container's variables, arguments and mounted files name."""

import re
from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher

from core.analysis.references.hosts import HAS_ADDRESS, hosts_in, service_key
from core.analysis.references.inference.application import Application, Edge, Service, Variable, Workload
from core.kubernetes.kubelet.pod.projected import sources_of
from core.lib.kube.addresses import STORE_PORTS, WEB_PORTS, Address, address_in, port_in, store_port
from core.lib.kube.objects import Key, Obj
from core.lib.kube.stand_ins import Call, Evidence, is_call

NOT_NEEDED = re.compile(
    r"otel|otlp|jaeger|zipkin|trac(?:e|ing)|statsd|metrics|prometheus|sentry|datadog|logstash|loki|smtp|mail_|"
    r"advertise|listen|bind|front|cors|redirect|callback|allowed|trusted|proxy$|^client_|virtual_host|vhost",
    re.IGNORECASE,
)
"""Variables for telemetry, and for the addresses of the server itself or of its clients."""
FOR_BROWSERS = re.compile(r"^(?:REACT_APP|VITE|VUE_APP)_|PUBLIC|EXTERNAL", re.IGNORECASE)
HOST_SUFFIX = re.compile(r"(?:host(?:_?name)?|server|addr(?:ess)?|endpoint|service(?:_name)?|ur[il])s?$", re.IGNORECASE)
DATABASE = re.compile(r"(?<![a-z])(?:db|pg|pma|sql)|database|datasource|broker", re.IGNORECASE)
NO_HOST = re.compile(r"localhost|true|false|none|null|\d+|.*(?:placeholder|change-?me|replace|your|example|_).*")
SIMILARITY_MIN = 0.75
TEXT_MAX = 100_000  # characters of a file in which to look for hosts


def named_calls(application: Application, workload: Workload, container: Obj) -> list[Edge]:
    """Return one call for each Service and port that a container's configuration names, other than its own."""
    variables = application.variables(workload, container)
    reader = _Reader(application, workload, container["name"], variables)
    edges = [edge for name in variables if not NOT_NEEDED.search(name) for edge in reader.of_variable(name)]
    edges += reader.of_arguments(container)
    for name, text in _files(application, workload, container):
        edges += reader.of_text(text, Evidence.FILE, name)
    named = {edge.service for edge in edges}
    edges += [edge for name in variables if (edge := reader.of_missing_service(name, named))]
    env = {name: each.value for name, each in variables.items()}
    distinct: dict[tuple[Key, int], Edge] = {}
    for edge in edges:
        address = edge.call.address(env) if is_call(edge.call.url) else None
        if address and edge.service not in workload.services:
            distinct.setdefault((service_key(workload.namespace, address.host), address.port), edge)
    return list(distinct.values())


class _Reader:
    """Reads the settings of one container."""

    def __init__(
        self, application: Application, workload: Workload, container: str, variables: Mapping[str, Variable]
    ) -> None:
        self.application, self.workload, self.container, self.variables = application, workload, container, variables

    def of_variable(self, name: str) -> Iterator[Edge]:
        """A call keeps its variable, unless the value has the address among other words, as `JAVA_OPTS` has."""
        value = self.variables[name].value
        text, address = f"{name}={value}", address_in(value)
        is_host = address is not None and (address.scheme or address.host in hosts_in(text.lower()))
        if address and is_host and (service := self._service(address.host)):
            is_named = HAS_ADDRESS.search(text) or service.is_store or HOST_SUFFIX.search(name)
            is_outside = FOR_BROWSERS.search(name) and address.usual_port not in (0, *service.client_ports)
            if is_named and not is_outside:
                yield self._variable_edge(name, address, service)
        elif "//" in value or ":" in value:
            yield from self.of_text(text, Evidence.VARIABLE, name)

    def of_arguments(self, container: Obj) -> Iterator[Edge]:
        """A word counts only with its option, because a subcommand can have the name of a Service."""
        words = [str(word) for part in ("command", "args") for word in container.get(part) or ()]
        for before, word in zip(["", *words], words, strict=False):
            text = f"{before} {word}" if before.startswith("--") else word
            if "//" in text or re.search(r"\w[: ]\d\d|--\S*(?:host|addr|url|server)", text):
                yield from self.of_text(text, Evidence.ARGUMENT, "")

    def of_text(self, text: str, evidence: Evidence, source: str) -> Iterator[Edge]:
        """Yield a call for each Service that a text names, with the port that follows its name."""
        for host in hosts_in(text[:TEXT_MAX]):
            if service := self._service(host):
                written = re.search(rf"(?<![\w.-]){re.escape(host)}:(\d+)", text)
                port = (port_in(written[1]) if written else 0) or service.main_port()
                call = Call(f"{service.scheme}://{host}:{port}", evidence, source)
                yield Edge(self.workload, self.container, call, service)

    def of_missing_service(self, name: str, named: set[Service | None]) -> Edge | None:
        """Return the call of a variable whose host should be a Service of the application, but names none."""
        variable = self.variables[name]
        address = address_in(variable.value)
        if address is None or NOT_NEEDED.search(name) or FOR_BROWSERS.search(name) or NO_HOST.fullmatch(address.host):
            return None
        is_address = bool(address.scheme) or (bool(HOST_SUFFIX.search(name)) and not variable.is_secret)
        key = service_key(self.workload.namespace, address.host)
        if not is_address or key in self.application.by_kind["Service"] or not self._is_in_cluster(address.host, key):
            return None
        if address.scheme.startswith(("sqlite", "file", "unix", "s3", "gs")):
            return None
        port = address.port or self._port_value(name) or store_port(address.scheme) or store_port(name)
        is_store = port in STORE_PORTS.values() or (address.scheme not in WEB_PORTS and bool(DATABASE.search(name)))
        meant = self._meant(key, port, named, is_store=is_store)
        return self._variable_edge(name, address, meant) if meant or is_store else None

    def _service(self, host: str) -> Service | None:
        return self.application.services.get(service_key(self.workload.namespace, host))

    def _is_in_cluster(self, host: str, key: Key) -> bool:
        namespaces = {"default", *(each.namespace for each in self.application.by_kind["Service"])}
        return key.namespace in namespaces or ".svc" in host

    def _meant(self, key: Key, port: int, named: set[Service | None], *, is_store: bool) -> Service | None:
        """Return the Service with the most similar name, or else the only one that fits the port or the role."""
        others = [each for each in self.application.services.values() if each not in (*named, *self.workload.services)]

        def similarity(service: Service) -> float:
            name = service.key.name
            is_part = name.startswith(f"{key.name}-") or key.name.startswith(f"{name}-")
            return max(SequenceMatcher(None, name, key.name).ratio(), SIMILARITY_MIN * is_part)

        closest = max(others, key=similarity, default=None)
        if closest and similarity(closest) >= SIMILARITY_MIN:
            return closest
        fitting = [each for each in others if each.is_store == is_store and (not port or port in each.client_ports)]
        is_telling = is_store or port not in (0, *WEB_PORTS.values())
        return fitting[0] if fitting and is_telling and (is_store or len(fitting) == 1) else None

    def _variable_edge(self, name: str, address: Address, service: Service | None) -> Edge:
        port_variable = self._port_variable(name)
        if port_variable and not address.port:
            port = f":${port_variable}"
        elif address.usual_port:
            port = ""
        elif service:
            port = f":{service.main_port(store_port(name))}"
        else:
            port = f":{store_port(name) or STORE_PORTS['postgres']}"
        scheme = service.scheme if service else "tcp"
        call = Call(f"{scheme}://${name}{port}", Evidence.VARIABLE, name)
        is_doubtful = self.variables[name].is_from_whole_source or FOR_BROWSERS.search(name) is not None
        return Edge(self.workload, self.container, call, service, is_doubtful)

    def _port_variable(self, name: str) -> str:
        """Return `DB_PORT` for `DB_HOST`, if the container sets it. `PORT` alone is the server's own."""
        prefix = HOST_SUFFIX.sub("", name)
        for candidate in (f"{prefix}PORT", f"{prefix}port", f"{prefix}Port", f"{prefix}PORT_NUMBER") if prefix else ():
            variable = self.variables.get(candidate)
            if variable and not variable.is_secret and port_in(variable.value):
                return candidate
        return ""

    def _port_value(self, name: str) -> int:
        variable = self._port_variable(name)
        return port_in(self.variables[variable].value) if variable else 0


def waited_for(application: Application, workload: Workload) -> Iterator[tuple[str, Service]]:
    """Yield the name of each init container with each Service that it names."""
    for container in workload.spec.get("initContainers") or ():
        words = [str(word) for part in ("command", "args") for word in container.get(part) or ()]
        hosts = hosts_in(" ".join(" ".join(words).split()))
        services = [application.services.get(service_key(workload.namespace, host)) for host in hosts]
        services += [edge.service for edge in named_calls(application, workload, container)]
        yield from ((container["name"], each) for each in services if each and each not in workload.services)


def _files(application: Application, workload: Workload, container: Obj) -> Iterator[tuple[str, str]]:
    """Yield the key and text of each file that the container mounts from a ConfigMap or a Secret."""
    mounted = {each.get("name") for each in container.get("volumeMounts") or ()}
    for volume in workload.spec.get("volumes") or ():
        for source in sources_of(volume) if volume.get("name") in mounted else ():
            values = application.values(source.resource, workload.namespace, source.name) if source.resource else {}
            for key, text in values.items():
                if HAS_ADDRESS.search(f"{key} {text[:TEXT_MAX]}") and not key.endswith((".sql", ".html", ".md")):
                    yield key, text
