"""Finds the work that an outage left undone, by comparing a cluster with itself after healing.

It uses nothing of `core.analysis`, and knows no rule of a controller.
"""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from core.kubernetes.runtime.records import Rules
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready, node_of
from core.lib.kube.wellknown import SERVICE_NAME
from core.simulator.engine.nodes.disks import load_disk
from tests.support.gaps.cases import WORKLOADS
from tests.support.kubernetes.controllers.changes import SLICES
from tests.support.world import World

DESTINATION = re.compile(r'--comment "?default/([\w-]+)"? .*--to-destination ([\d.]+):')

Route = tuple[str, str]  # a Service's name, and an IP address


class Undone(NamedTuple):
    """`work` is `pods` for a workload's controller, or else the kind of a gap. `name` is that of a workload or a Service."""

    work: str
    component: str
    name: str


@dataclass(frozen=True)
class State:
    """The Pods of the default namespace by UID, the ready endpoints, and the destinations of each worker's rules."""

    workloads: set[str]
    pods: dict[str, Obj]
    endpoints: dict[Route, str]  # the UID of each one's Pod
    rules: dict[str, set[Route]]

    def images(self, app: str) -> Counter[str]:
        """Count a workload's active Pods by their image."""
        pods = (pod for pod in self.pods.values() if app_of(pod) == app and not is_deleting(pod))
        return Counter(pod["spec"]["containers"][0]["image"] for pod in pods if not is_finished(pod))

    def is_serving(self, uid: str) -> bool:
        """Return whether a Pod exists, is ready, and is not being deleted."""
        return uid in self.pods and is_ready(self.pods[uid]) and not is_deleting(self.pods[uid])


def app_of(pod: Obj) -> str:
    """Return the name of a Pod's workload."""
    return labels_of(pod)["app"]


def state_of(world: World) -> State:
    """Read a cluster."""
    endpoints = {
        (labels_of(each)[SERVICE_NAME], endpoint["addresses"][0]): endpoint["targetRef"]["uid"]
        for each in world.all(SLICES, "default")
        for endpoint in each.get("endpoints") or ()
        if "targetRef" in endpoint and endpoint["conditions"]["ready"]
    }
    rules = {key_of(node).name: _destinations(world, key_of(node).name) for node in world.all("nodes")}
    workloads = {key_of(each).name for resource in WORKLOADS for each in world.all(resource, "default")}
    return State(workloads, {pod["metadata"]["uid"]: pod for pod in world.all("pods", "default")}, endpoints, rules)


def _destinations(world: World, node: str) -> set[Route]:
    rules = load_disk(world.cluster.pk, node).note(Rules)
    return {route for route in DESTINATION.findall(rules.text if rules else "") if route[0] != "kubernetes"}


def undone_work(before: State, after: State) -> set[Undone]:
    """Return the work that was done between two states, and whose input existed in the first.

    The input of `pods` is not checked: a rollout also waits for the scheduler and the kubelets.
    """
    workloads = (name for name in before.workloads if before.images(name) != after.images(name))
    return {
        *(Undone("pods", "controller-manager", name) for name in workloads),
        *_of_pods(before, after),
        *_of_endpoints(before, after),
        *_of_rules(before),
    }


def _of_pods(before: State, after: State) -> Iterator[Undone]:
    for uid, pod in before.pods.items():
        kubelet, later = f"kubelet/{node_of(pod)}", after.pods.get(uid)
        if is_deleting(pod):
            if later is None and not is_finished(pod):
                yield Undone("stop", kubelet, app_of(pod))
        elif later is not None and not node_of(pod) and node_of(later):
            yield Undone("binding", "scheduler", app_of(pod))
        elif later is not None and (pod["status"]["phase"], later["status"]["phase"]) == ("Pending", "Running"):
            yield Undone("start", kubelet, app_of(pod))


def _of_endpoints(before: State, after: State) -> Iterator[Undone]:
    listed_before, listed_after = (
        {(name, uid) for (name, _), uid in each.endpoints.items()} for each in (before, after)
    )
    for name, uid in listed_before ^ listed_after:
        if before.is_serving(uid) == after.is_serving(uid):
            yield Undone("endpoints", "controller-manager", name)


def _of_rules(state: State) -> Iterator[Undone]:
    """Healing can bring back an endpoint, and so make a stale rule right again. Compare with the endpoints instead."""
    for node, routes in state.rules.items():
        for name, _ in routes ^ state.endpoints.keys():
            yield Undone("rules", f"kube-proxy/{node}", name)
