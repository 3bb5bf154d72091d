"""Deploys all designs to one namespace, and places their Pods."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import yaml

from core.lib.kube.objects import Obj
from tests.support.compare.nodes.case_files import resource_of
from tests.support.compare.nodes.clusters import Cluster
from tests.support.compare.nodes.runner import is_ready, workers
from tests.support.compare.resilience.recordings import DESIGNS

TIMEOUT_S = 300


def is_available(pod: Obj) -> bool:
    return is_ready(pod) and "deletionTimestamp" not in pod["metadata"]


class Designs:
    """Faults affect `node`, the last worker. Requests enter through the first of the `other_nodes`."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        *self.other_nodes, self.node = workers(cluster)
        self.workloads: dict[str, Obj] = {}
        for design, path in DESIGNS.items():
            manifests = list(yaml.safe_load_all(path.read_text()))
            self.workloads[design] = manifests[0]
            for manifest in manifests:
                cluster.api("create", resource_of(manifest), namespace, body=manifest)

    def address(self, design: str) -> tuple[str, int]:
        addresses = self.cluster.api("get", "nodes", name=self.other_nodes[0])["status"]["addresses"]
        host = next(each["address"] for each in addresses if each["type"] == "InternalIP")
        return host, self.cluster.api("get", "services", self.namespace, design)["spec"]["ports"][0]["nodePort"]

    def pods(self) -> dict[str, list[Obj]]:
        pods = self.cluster.api("list", "pods", self.namespace)["items"]
        return {design: [pod for pod in pods if pod["metadata"]["labels"]["app"] == design] for design in DESIGNS}

    def on_node(self, pods: list[Obj]) -> list[Obj]:
        return [pod for pod in pods if pod["spec"].get("nodeName") == self.node]

    def is_complete(self, design: str, pods: list[Obj]) -> bool:
        return len(pods) == self.workloads[design]["spec"]["replicas"] and all(map(is_available, pods))

    def are_complete(self) -> bool:
        return all(self.is_complete(design, pods) for design, pods in self.pods().items())

    def wait(self, is_done: Callable[[], bool]) -> None:
        deadline = self.cluster.now() + TIMEOUT_S
        while not is_done():
            if self.cluster.now() > deadline:
                raise TimeoutError(f"the designs in {self.namespace} did not reach the expected state")
            self.cluster.sleep(1)

    def place(self) -> None:
        """Move Pods until the node has exactly one of each design."""
        self.wait(self.are_complete)
        groups = self.pods().values()
        self._replace([pod for pods in groups for pod in self.on_node(pods)[1:]], avoiding=[self.node])
        self._replace([pods[0] for pods in groups if not self.on_node(pods)], avoiding=self.other_nodes)
        assert all(len(self.on_node(pods)) == 1 for pods in self.pods().values())

    def remove_lost_node(self) -> None:
        """Delete the Pods of the lost node by force, and make the next worker the `node`."""
        lost = [pod for pods in self.pods().values() for pod in self.on_node(pods)]
        self.node = self.other_nodes.pop()
        self._replace(lost, avoiding=self.other_nodes, options={"gracePeriodSeconds": 0})

    @contextmanager
    def cordoned(self, nodes: list[str]) -> Iterator[None]:
        try:
            for node in nodes:
                self.cluster.api("patch", "nodes", name=node, body={"spec": {"unschedulable": True}})
            yield
        finally:
            for node in nodes:
                self.cluster.api("patch", "nodes", name=node, body={"spec": {"unschedulable": None}})

    def _replace(self, pods: list[Obj], avoiding: list[str], options: Obj | None = None) -> None:
        with self.cordoned(avoiding):
            self.cluster.sleep(2)  # The scheduler has to see the change first.
            for pod in pods:
                self.cluster.api("delete", "pods", self.namespace, pod["metadata"]["name"], options)
            self.wait(self.are_complete)
