"""What the checks read: the stored state of a cluster, and what its workers have in memory."""

from functools import cached_property
from typing import Any

import orjson

from core.journal.traffic import Totals, by_service, counts_between, totals_of
from core.kubernetes.kubelet.serving import container_id
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.logs import logs
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished
from core.simulator.engine.nodes.disks import load_disk
from tests.support.histories.instance import Instance

LOAD_WINDOW = 6.0  # virtual seconds


class Snapshot:
    """Reads each part when a check first needs it. `volume_text` is what the StatefulSet's volume must hold."""

    def __init__(self, instance: Instance, volume_text: str) -> None:
        self.instance, self.cluster, self.now = instance, instance.cluster, instance.now
        self.volume_text = volume_text
        self._objects: dict[str, list[Obj]] = {}

    def all(self, resource: str) -> list[Obj]:
        """Return the stored objects of a resource."""
        if resource not in self._objects:
            values = self.cluster.objects_now.filter(resource=resource).values_list("value", flat=True)
            self._objects[resource] = list(map(orjson.loads, values))
        return self._objects[resource]

    def pods(self, **labels: str) -> list[Obj]:
        """Return the Pods with these labels, without the finished ones, which Kubernetes keeps after an eviction."""
        active = (pod for pod in self.all("pods") if not is_finished(pod))
        return [pod for pod in active if labels.items() <= pod["metadata"].get("labels", {}).items()]

    @cached_property
    def components(self) -> list[Any]:
        return list(self.cluster.components.all())

    @cached_property
    def machines(self) -> list[str]:
        return sorted(row.node for row in self.components if row.kind == "node")

    @cached_property
    def disks(self) -> dict[str, Disk]:
        return {node: load_disk(self.cluster.pk, node) for node in self.machines}

    @cached_property
    def logs(self) -> dict[str, list[str]]:
        """The log lines of the Pods of `client` and `store`, by Pod."""
        return {pod["metadata"]["name"]: self._log(pod) for app in ("client", "store") for pod in self.pods(app=app)}

    @cached_property
    def members(self) -> list[Any]:
        return list(self.cluster.members.all())

    @cached_property
    def applied(self) -> list[tuple[int, int]]:
        """The index and term of every Raft entry that changed an object."""
        return list(self.cluster.revisions.filter(revision__gt=0).values_list("index", "term"))

    @cached_property
    def load(self) -> Totals:
        """The recent requests to the Service `web`."""
        counts = counts_between(self.cluster.pk, self.now - LOAD_WINDOW, self.now)
        return totals_of(by_service(counts).get("default/web", ()))

    @cached_property
    def cached_pods(self) -> dict[str, list[Obj]]:
        """The Pods in the informers of each role."""
        driver = self.instance.driver
        return {"worker": list(driver.host.informers("pods"))} if driver else {}

    def _log(self, pod: Obj) -> list[str]:
        disk = self.disks[pod["spec"]["nodeName"]]
        return logs(disk, container_id(pod, "main", previous=False), self.now).splitlines()
