"""Runs the objects of `wired.yaml` in one cluster, together with many of their variants."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import closing, suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import yaml

from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import definition_of
from core.lib.kube.errors import AlreadyExists, ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import Resource
from core.simulator.faults import act
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.hostile.lives import Place, ask
from tests.support.hostile.samples import NAMES, NAMESPACE, STORED, sample
from tests.support.hostile.variants import Change, changes_of, value_at
from tests.support.world import World, played_once

OPTIONS = ClusterOptions(autoscale=(2, 3), starvation=True, pod_cidr="10.244.0.0/16")
DRY_RUN = {"dryRun": ["All"]}
INGRESSES, GATEWAYS = "ingresses.networking.k8s.io", "gateways.gateway.networking.k8s.io"


@dataclass(frozen=True)
class Variant:
    """One change to the sample at `place`."""

    place: Place
    change: Change
    is_of_status: bool  # written through the subresource

    def __str__(self) -> str:
        resource, _, name = self.place
        return f"{resource}/{name} {self.change}"


@played_once
def empty_cluster(name: str) -> World:
    """Return a cluster with every optional feature and add-on, shortly before a CronJob is due."""
    world = World(name, members=1, workers=2, options=OPTIONS)
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.run("kubectl apply -f /usr/share/addons/gateway-api.yaml -f /usr/share/addons/chaos-mesh.yaml")
    world.create("namespaces", {"metadata": {"name": NAMESPACE}})
    world.run(50 - world.now % 60)
    return world


class WiredCluster:
    """A cluster with the samples and some of their variants. `stored` has those that the API server has accepted."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.stored: dict[Place, Variant] = {}
        self._waiting_statuses: dict[Place, Variant] = {}

    def create(self, variants: Iterable[Variant]) -> None:
        """Create the objects. The first variant of a sample replaces it, and the others are copies of it."""
        of_sample = defaultdict(list)
        for variant in variants:
            of_sample[variant.place].append(variant)
        for place, obj in samples(self.world).items():
            for number, variant in enumerate(of_sample[place]):
                self._create_variant(variant, _renamed(obj, f"{place[2]}-{number}") if number else obj)
            if place not in self.stored | self._waiting_statuses:
                self._replace(place[0], obj)

    def settle(self) -> None:
        """Let the Pods start, and let a client call every Service and Gateway."""
        self.world.run(6)
        ask(self.world, "create", "pods", NAMESPACE, body=_client(self.world))
        self.world.run(12)

    def write_statuses(self, statuses: dict[Place, Obj]) -> None:
        """Write the variants of the samples' `statuses`."""
        for place, variant in self._waiting_statuses.items():
            if not isinstance(_write_status(self.world, place, variant.change, statuses[variant.place]), ApiError):
                self.stored[place] = variant

    def disturb(self) -> None:
        """Run without the kubelets, which would correct the statuses at once. Then restart them, and drain a node."""
        kubelets = ("kubelet/worker-1", "kubelet/worker-2")
        for verb, seconds in (("kill", 16), ("restart", 3)):
            for kubelet in kubelets:
                act(self.world.cluster, verb, kubelet, now=self.world.clock.now)
            self.world.run(seconds)
        for pod in self.world.all("pods", NAMESPACE):
            if pod["spec"].get("nodeName") == "worker-1":
                eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": key_of(pod).name}}
                with suppress(ApiError):  # as in Kubernetes, a Pod with two budgets gets the status 500
                    self.world.api("create", "pods", *key_of(pod), eviction, subresource="eviction")
        self.world.run(2)

    def delete_variants(self) -> None:
        for place in self.stored:
            ask(self.world, "delete", *place)
        self.world.run(3)

    def _create_variant(self, variant: Variant, obj: Obj) -> None:
        resource = variant.place[0]
        if resource in NAMES and key_of(obj).name != NAMES[resource]:
            return  # the name follows from the content, so there can be no copy
        created = self._replace(resource, obj if variant.is_of_status else variant.change.applied_to(obj))
        if isinstance(created, ApiError):
            return
        place = (resource, *key_of(created))
        (self._waiting_statuses if variant.is_of_status else self.stored)[place] = variant
        if resource == "endpoints":  # only a Service of the same name uses them
            service = {"metadata": {"name": place[2]}, "spec": {"ports": [{"name": "http", "port": 80}]}}
            ask(self.world, "create", "services", NAMESPACE, body=service)

    def _replace(self, resource: str, obj: Obj) -> Obj | ApiError:
        created = ask(self.world, "create", resource, key_of(obj).namespace, body=obj)
        if isinstance(created, AlreadyExists):
            ask(self.world, "delete", resource, *key_of(obj))
            return ask(self.world, "create", resource, key_of(obj).namespace, body=obj)
        return created


@played_once
def settled_samples() -> World:
    """Return a cluster in which the samples run unchanged."""
    wired = WiredCluster(empty_cluster("samples"))
    wired.create([])
    wired.settle()
    return wired.world


def statuses_of(world: World) -> dict[Place, Obj]:
    """Return the status of each sample that has such a subresource."""
    places = (place for place in samples(world) if "status" in _row(world, place[0]).subresources)
    return {place: world.get(*place).get("status", {}) for place in places}


def all_variants(world: World) -> list[Variant]:
    """Return the variants of the samples that run in `world`, and of their statuses there. Many are invalid."""
    statuses, variants = statuses_of(world), []
    extended: dict[str, set[tuple[str, str]]] = defaultdict(set)
    for place, obj in samples(world).items():
        row = _row(world, place[0])
        schema = row.schema if isinstance(row, CustomResource) else definition_of(row)
        whole = obj | {"status": statuses[place]} if place in statuses else obj
        for change in changes_of(whole, schema, extended[row.name]):
            is_of_status = place in statuses and change.path[0] == "status"
            variants.append(Variant(place, change, is_of_status))
    return variants


def valid_variants(world: World, variants: Iterable[Variant]) -> Iterator[Variant]:
    """Yield the variants that the API server accepts in a dry run, and does not turn back into the sample."""
    objects, statuses = samples(world), statuses_of(world)
    for variant in variants:
        resource, namespace, name = variant.place
        if variant.is_of_status:
            response = _write_status(world, variant.place, variant.change, statuses[variant.place], options=DRY_RUN)
        else:
            obj = _renamed(variant.change.applied_to(objects[variant.place]), NAMES.get(resource, f"{name}-new"))
            response = ask(world, "create", resource, namespace, body=obj, options=DRY_RUN)
        if isinstance(response, AlreadyExists) or (
            not isinstance(response, ApiError) and variant.change.shows_in(response)
        ):  # validation comes first
            yield variant


def samples(world: World) -> dict[Place, Obj]:
    """Return at least one object of every stored kind, in the order of creation."""
    world.host.server.cache.catch_up()
    found = {}
    for obj in _wired_objects():
        row = world.host.server.cache.registry.find_by_kind(obj["apiVersion"], obj["kind"])
        assert row, obj["kind"]
        metadata = {"namespace": NAMESPACE} | obj["metadata"] if row.namespaced else obj["metadata"]
        found[row.name, metadata.get("namespace", ""), metadata["name"]] = obj | {"metadata": metadata}
    wired = {resource for resource, _, _ in found}
    for resource in STORED:
        if resource not in wired:
            obj = sample(resource)
            found[resource, *key_of(obj)] = obj
    return found


@cache
def _wired_objects() -> list[Obj]:
    return list(yaml.safe_load_all(Path(__file__).with_name("wired.yaml").read_text()))


def _row(world: World, resource: str) -> Resource:
    return world.host.server.cache.registry.by_name[resource]


def _renamed(obj: Obj, name: str) -> Obj:
    return obj | {"metadata": obj["metadata"] | {"name": name}}


def _write_status(world: World, place: Place, change: Change, status: Obj, **more: Obj) -> Obj | ApiError:
    current = ask(world, "get", *place)
    if isinstance(current, ApiError):
        return current
    changed = change.applied_to({"status": status}).get("status", {})
    return ask(world, "update", *place, current | {"status": changed}, subresource="status", **more)


def _client(world: World) -> Obj:
    """Return a Pod that keeps looking up and calling every Service, Ingress and Gateway."""
    names = [key_of(service).name for service in world.all("services", NAMESPACE)]
    balancers = [value_at(each, ("status", "loadBalancer", "ingress")) or () for each in world.all(INGRESSES)]
    gateways = [value_at(each, ("status", "addresses")) or () for each in world.all(GATEWAYS)]
    addresses = {entry["ip"] for entries in balancers for entry in entries}
    addresses |= {entry["value"] for entries in gateways for entry in entries}
    urls = [*names, *(f"{address}{path}" for address in sorted(addresses) for path in ("/", "/old", "/manual"))]
    lookups = [f"nslookup {name}; nslookup -type=srv _http._tcp.{name}.{NAMESPACE}.svc.cluster.local" for name in names]
    fetch = "wget -T 1 -O /dev/null --header 'Host: shop.test'"
    calls = [f"({fetch} http://{url} && echo loaded {url}) &" for url in urls]
    script = "\n".join(["while true; do", *lookups, "nslookup 10.244.2.2", *calls, "sleep 15; done"])
    container = {"name": "c", "image": "busybox", "command": ["sh", "-c", script]}
    return {"metadata": {"name": "client", "labels": {"app": "client"}}, "spec": {"containers": [container]}}
