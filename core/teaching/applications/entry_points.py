"""Chooses where simulated users enter an application, and which paths they request. It reads the stored objects."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.hosts import host_references, settings_of
from core.analysis.references.inputs import Inputs, PodSource, template_of
from core.analysis.references.proxied_paths import example_of, proxied_paths
from core.analysis.references.stores import store_of
from core.analysis.resilience.baseline.entry_points import AUXILIARY
from core.analysis.resilience.baseline.stand_ins import MILLIS_PER_REQUEST
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.gateways.listeners import gateway_of
from core.lib.kube.gateways.references import target_of
from core.lib.kube.gateways.specs import ROUTE, spec_field
from core.lib.kube.grouping import group_by
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET, service_backends
from core.lib.kube.objects import Key, Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.quantities import milli
from core.lib.kube.services import has_virtual_ip, selects_labels
from core.lib.kube.users import GROUP, GROUPS_MAX, users_of
from core.linux.network.objects import POLICIES
from core.simulator.engine.injection.traffic import NOT_HTTP
from core.teaching.applications.stand_ins import stand_in_containers

RATE = 5  # requests per second for one path
TOTAL_RATE = 40  # for all paths, so that no estimated capacity of a shared backend is reached
TLS_PORTS = frozenset({443, 8443})  # the users of a Service speak plain HTTP


@dataclass(frozen=True, slots=True)
class EntryPoint:
    """A Service, an Ingress or a Gateway, and the paths that its users request. A path can start with a host."""

    resource: str
    key: Key
    paths: tuple[str, ...]


class Route(NamedTuple):
    """A request that an Ingress or a Gateway passes to a Service. If `is_rewritten`, that gets another path."""

    backend: Key
    host: str
    path: str
    is_rewritten: bool

    @property
    def target(self) -> str:
        """The host and the path, for the annotation."""
        return self.host.replace("*", "www") + self.path


def annotations_for(view: ClusterView, namespaces: set[str]) -> dict[EntryPoint, str]:
    """Return the value of the users' annotation for each entry point that has none."""
    entries = list(Application(view, namespaces).entry_points())
    paths = sum(len(each.paths) for each in entries)
    rate = max(1, min(RATE, _total_rate(view, namespaces) // max(paths, 1)))
    return {entry: "; ".join(f"{rate} {path}" for path in entry.paths) for entry in entries}


def _total_rate(view: ClusterView, namespaces: set[str]) -> int:
    """Return a rate that the container with the lowest CPU limit could serve alone, with room to spare."""
    pods = (pod for namespace in namespaces for pod in view.objects.all("pods", namespace))
    limits = (each.get("resources", {}).get("limits", {}) for pod in pods for each in pod["spec"]["containers"])
    rates = (int(milli(each["cpu"]) / MILLIS_PER_REQUEST) for each in limits if milli(each.get("cpu", 0)))
    return min([TOTAL_RATE, *rates])


class Application:
    """The Services, routes and Pod templates of some namespaces."""

    def __init__(self, view: ClusterView, namespaces: set[str]) -> None:
        self.view, self.namespaces = view, namespaces
        self.inputs = Inputs(view, None, reads_nodes=False)
        self.services = {key_of(each): each for each in self._all("services") if each["spec"].get("selector")}
        bare_pods = [each for each in self.inputs.pods if not controller_of(each.pod)]
        templates = [template_of(resource, obj) for resource, obj in self.inputs.workloads]
        self.templates = [each for each in (*bare_pods, *templates) if each.root.namespace in namespaces]
        by_namespace = group_by(self.templates, lambda each: each.root.namespace)
        self.backends = {
            key: [each for each in by_namespace.get(key.namespace, ()) if selects_labels(service, labels_of(each.pod))]
            for key, service in self.services.items()
        }

    def entry_points(self) -> Iterator[EntryPoint]:
        """Yield the Ingresses and Gateways, and then the Services."""
        routed: set[Key] = set()
        direct: dict[Key, list[str]] = {}
        for resource, proxy, routes in self._proxies():
            routes = [each for each in routes if not (each.backend in self.services and self._is_store(each.backend))]
            targets = _usable([each.target for each in routes])
            routed.update(each.backend for each in routes if each.target in targets)
            if routes and not users_of(proxy):
                yield EntryPoint(resource, key_of(proxy), targets)
            for route in routes:
                if route.backend not in routed:  # the annotation has no room for it
                    direct.setdefault(route.backend, []).append("/" if route.is_rewritten else route.path)
        for key, service in self.services.items():
            if service["spec"]["type"] != "ClusterIP":
                direct.setdefault(key, []).extend(self._paths_at(key, "/"))
        direct = {key: paths for key, paths in direct.items() if self._can_have_users(key)}
        direct |= {key: self._paths_at(key, "/") for key in self._fronts(routed | direct.keys())}
        for key, paths in direct.items():
            if not users_of(self.services[key]):
                yield EntryPoint("services", key, _usable(paths))

    def _all(self, resource: str) -> list[Obj]:
        return [each for each in self.view.objects.all(resource) if key_of(each).namespace in self.namespaces]

    def _proxies(self) -> Iterator[tuple[str, Obj, list[Route]]]:
        """Yield each Ingress and Gateway with its resource and its routes."""
        for ingress in self._all(INGRESSES):
            yield INGRESSES, ingress, list(self._routes_of_ingress(ingress))
        for gateway in self._all(GATEWAYS):
            yield GATEWAYS, gateway, list(self._routes_of_gateway(gateway))

    def _routes_of_ingress(self, ingress: Obj) -> Iterator[Route]:
        """The annotation need not name the first host."""
        implied = (host_of_users(ingress), "*")
        for rule, backend in service_backends(ingress):
            host, _, pattern = rule.partition("/")
            key, path = Key(key_of(ingress).namespace, backend["name"]), example_of(f"/{pattern}")
            is_rewritten = REWRITE_TARGET in annotations_of(ingress) and path != "/"
            yield from self._with_proxied(Route(key, "" if host in implied else host, path, is_rewritten))

    def _routes_of_gateway(self, gateway: Obj) -> Iterator[Route]:
        """A route counts even if the Gateway does not accept it, so that its users fail."""
        for route in self._all(HTTP_ROUTES):
            parents = (gateway_of(route, each) for each in spec_field(route, ROUTE, "parentRefs"))
            if str(key_of(gateway)) not in parents:
                continue
            host = next(iter(spec_field(route, ROUTE, "hostnames")), "")
            for rule in spec_field(route, ROUTE, "rules"):
                is_rewritten = any(each["type"] == "URLRewrite" for each in rule["filters"])
                for path, backend in product(_plain_paths(rule), rule["backendRefs"]):
                    yield from self._with_proxied(Route(target_of(route, backend), host, path, is_rewritten))

    def _with_proxied(self, route: Route) -> list[Route]:
        paths = [route.path] if route.is_rewritten else self._paths_at(route.backend, route.path)
        return [route._replace(path=path) for path in paths]

    def _paths_at(self, service: Key, prefix: str) -> list[str]:
        """Return the prefix, and the paths below it that an nginx behind the Service passes on."""
        proxied = (path for pod in self.backends.get(service, ()) for path in self._proxied_paths(pod))
        return [prefix, *(path for path in proxied if path.startswith(prefix))]

    def _proxied_paths(self, pod: PodSource) -> Iterator[str]:
        for _, text, stored in settings_of(self.view, pod):
            yield from proxied_paths(text) if stored else ()

    def _is_store(self, key: Key) -> bool:
        """An embedded database or a sidecar does not count."""
        port: Obj = next(iter(self.services[key]["spec"].get("ports") or ()), {})
        mains = (each.pod["spec"]["containers"][0] for each in self.backends[key])
        containers = [{"name": each["name"], "image": each.get("image", "")} for each in mains]
        has_store = store_of({"kind": "Pod", "metadata": {"name": ""}, "spec": {"containers": containers}})
        return bool(has_store) or not NOT_HTTP.isdisjoint((port.get("port"), port.get("targetPort")))

    def _can_have_users(self, key: Key) -> bool:
        if key not in self.services or not has_virtual_ip(self.services[key]):
            return False
        port = self.services[key]["spec"]["ports"][0]
        return port["protocol"] == "TCP" and port["targetPort"] not in TLS_PORTS and not self._is_store(key)

    @cached_property
    def _calls(self) -> list[tuple[PodSource, Key]]:
        """Each Pod template with a Service that its configuration names, or that its stand-in is assumed to call."""
        calls = [
            (pod, Key(reference.found[0].namespace, reference.found[0].name))
            for pod in self.templates
            for reference in host_references(self.inputs, [pod], reads_secrets=True)
        ]
        by_name = {(each.root.namespace, each.root.name): each for each in self.templates}
        for found in stand_in_containers(self.view, self.namespaces):
            namespace = found.workload.namespace
            hosts = (address.host.split(".") for _, address in found.calls if address)
            if pod := by_name.get((namespace, found.workload.name)):
                calls += [(pod, Key([*labels, namespace][1], labels[0])) for labels in hosts]
        return calls

    def _fronts(self, exposed: set[Key]) -> Iterator[Key]:
        """Yield the Services that nothing leads to.

        Beside an exposed Service, only those count that call another. A front end often has their address in its image.
        """
        serving = {pod.root for pods in self.backends.values() for pod in pods}
        called = {key for pod, key in self._calls if pod.root in serving}
        callers = {pod.root for pod, _ in self._calls}
        reached = {pod.root for key in exposed | called for pod in self.backends.get(key, ())}
        exposed_namespaces = {key.namespace for key in exposed}
        for key, pods in self.backends.items():
            roots = {pod.root for pod in pods}
            is_needed = key.namespace not in exposed_namespaces or bool(roots & callers)
            is_front = key not in exposed | called and roots.isdisjoint(reached) and not AUXILIARY.search(key.name)
            if is_front and is_needed and self._can_have_users(key) and not self._has_policy(key):
                reached |= roots
                yield key

    def _has_policy(self, key: Key) -> bool:
        """Its author has not exposed this Service, so a NetworkPolicy may rightly refuse users."""
        return bool(self.view.objects.all(POLICIES, key.namespace))


def host_of_users(ingress: Obj) -> str:
    """Return the host for which the users of an Ingress ask: that of its first rule, if any."""
    rules = ingress["spec"].get("rules")
    return str(rules[0].get("host", "")) if rules else ""


def _plain_paths(rule: Obj) -> list[str]:
    """Return the paths of an HTTPRoute's rule that match a GET request without headers and parameters."""
    plain = (each for each in rule["matches"] if not (each["headers"] or each["queryParams"]))
    paths = [example_of(each["path"]["value"]) for each in plain if each["method"] in ("", "GET")]
    return paths if rule["matches"] else ["/"]


def _usable(paths: list[str]) -> tuple[str, ...]:
    return tuple(path for path in dict.fromkeys(paths) if GROUP.fullmatch(f"1 {path}"))[:GROUPS_MAX] or ("/",)
