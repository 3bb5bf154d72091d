"""Finds the calls that stand-ins are assumed to make, and the Services at which users enter the application."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.hosts import host_references
from core.analysis.references.inputs import Inputs
from core.analysis.references.stores import store_of
from core.analysis.resilience.baseline.images import stand_ins_of
from core.analysis.resilience.baseline.plan import Plan, template_of
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.why.mismatches import path_text
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import workload_of
from core.lib.language import noted
from core.simulator.engine.injection.traffic import NOT_HTTP
from core.simulator.jobs.runner import Runner

AUXILIARY = re.compile(r"(?:metrics|exporter|webhook|admission|injector)(?:-service|-svc|-server)?$")

CALLS = noted("The configuration of {object} names Service {name}. The report assumes that every request needs it.")


@dataclass(slots=True)
class Service:
    """A Service with its ready Pods, and the requests that the report sends to it."""

    document: Document
    obj: Obj
    pods: list[Obj]
    path: str = "/"
    rate: int = 0

    @property
    def name(self) -> str:
        """`namespace/name`."""
        return str(key_of(self.obj))

    @property
    def pod_keys(self) -> set[Key]:
        """The keys of its ready Pods."""
        return set(map(key_of, self.pods))

    @property
    def is_store(self) -> bool:
        """Whether it leads to a database or a broker. An embedded database or a sidecar does not count."""
        main = {field: self.pods[0]["spec"]["containers"][0][field] for field in ("name", "image")}
        pod = {"kind": "Pod", "metadata": {"name": ""}, "spec": {"containers": [main]}}
        return bool(store_of(pod)) or any(port["port"] in NOT_HTTP for port in self.obj["spec"].get("ports", [])[:1])


def assume_calls(runner: Runner, plan: Plan, services: list[Service]) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each workload that has a stand-in with the Services that it names, and record the assumptions."""
    inputs = Inputs(ClusterView.bare(runner.cluster), None, reads_nodes=False)
    pods = {workload_of(each.pod): each for each in inputs.pods}
    by_name = {each.name: each for each in services if each.pods}
    for document in plan.of_kind(*RESOURCES):
        caller = pods.get(document.key)
        if not caller or not stand_ins_of(runner, template_of(Document({"kind": "Pod", **caller.pod}))):
            continue
        called = []
        for reference in host_references(inputs, [caller], reads_secrets=True):
            service = by_name.get(f"{reference.found[0].namespace}/{reference.desired}")
            if service and not _is_peer(caller.pod, service):
                path = path_text((template_of(document).path, *reference.source.path[1:]))
                plan.assume(document, path, CALLS, name=service.name.removeprefix(f"{document.namespace}/"))
                called.append(service.name)
        if called:
            yield document.key, tuple(sorted(called))


def _is_peer(pod: Obj, service: Service) -> bool:
    """The members of a workload name each other, and so do the primary and the replicas of a store."""
    images = {each["spec"]["containers"][0]["image"] for each in (pod, *service.pods)}
    return workload_of(pod) in map(workload_of, service.pods) or (service.is_store and len(images) == 1)


def entry_points(
    services: list[Service], kept: list[Service], calls: dict[str, list[Service]], is_exposed: Callable[[Service], bool]
) -> list[Service]:
    """Return the Services that need users in addition to `kept`. `calls` has the Services that each workload calls.

    A caller reaches more Pods than its callees, so it comes first. In a cycle, the first Service stands for the rest.
    """
    best = min(map(_rank, (*kept, *services)), default=None)
    reached = {each.name: _reached_pods(each, calls) for each in (*kept, *services)}
    chosen = list(kept)
    for each in sorted(services, key=lambda each: (not is_exposed(each), -len(reached[each.name]))):
        covered = (other.pod_keys if is_exposed(each) else reached[other.name] for other in chosen)
        if _rank(each) == best and each.pod_keys.difference(*covered):
            chosen.append(each)
    return chosen[len(kept) :]


def _rank(service: Service) -> tuple[bool, bool]:
    """Other Services come before stores, and stores before metrics and webhooks."""
    ports = (port.get("name") or str(port["targetPort"]) for port in service.obj["spec"]["ports"])
    return bool(AUXILIARY.search(service.name)) or all(map(AUXILIARY.search, ports)), service.is_store


def _reached_pods(service: Service, calls: dict[str, list[Service]]) -> set[Key]:
    reached: set[Key] = set()
    pending = list(service.pods)
    while pending:
        pod = pending.pop()
        if key_of(pod) not in reached:
            reached.add(key_of(pod))
            pending += [each for callee in calls.get(workload_of(pod), ()) for each in callee.pods]
    return reached
