"""Finds the Services at which users enter the application."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from core.analysis.references.stores import store_of
from core.analysis.resilience.manifests.model import Document
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import workload_of
from core.simulator.engine.injection.traffic import NOT_HTTP

AUXILIARY = re.compile(r"(?:metrics|exporter|webhook|admission|injector)(?:-service|-svc|-server)?$")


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
