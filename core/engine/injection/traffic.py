"""The `load` fault: requests to a Service from outside the cluster.

kube-proxy picks endpoints at random, so each ready endpoint gets an equal share. The share is recorded on the listening
container, where it uses CPU time (`core.runtime.processor`). Only a sample of the requests is sent (`load_samples.py`).
"""

from collections.abc import Callable, Iterator, Mapping

from core.client import Informers
from core.engine.injection.load_samples import LoadSamples
from core.kube.objects import Key, Obj, labels_of
from core.kube.wellknown import SERVICE_NAME
from core.models import LOAD, Fault
from core.runtime import Disk
from core.runtime.cri import answer_requests
from core.runtime.records import Container

SLICES, BY_SERVICE = "endpointslices.discovery.k8s.io", "service"
Share = tuple[str, str]
"""A node and a container on it."""


class Traffic:
    """The load on one cluster's Services. `disks` are those of the nodes that this process runs."""

    def __init__(
        self,
        cluster_id: int,
        informers: Informers,
        disks: Mapping[str, Disk],
        now: Callable[[], float],
        samples: LoadSamples,
    ) -> None:
        self.cluster_id = cluster_id
        self.informers = informers
        self.disks = disks
        self.now = now
        self.samples = samples
        self.loads: dict[Key, float] = {}  # requests per second, by Service
        self.shares: dict[Share, float] | None = None  # as recorded; None until they are read from the disks
        self._is_sampling = False

    def follow(self) -> None:
        """Read the loads again."""
        rows = Fault.objects.filter(cluster_id=self.cluster_id, kind=LOAD, healed=None).values_list("target", "peer")
        self.loads = {Key(*target.split("/")[1:]): float(requests) for target, requests in rows}
        if self.shares is None:
            self.shares = {
                (disk.node, container.id): container.requests
                for disk in self.disks.values()
                for container in disk.containers
                if container.requests
            }
        self.spread()
        if self.loads and not self._is_sampling:
            self._is_sampling = True
            self._sample_at(self.now())

    def spread(self) -> None:
        """Update the shares to the current endpoints."""
        if not (self.loads or self.shares):
            return
        wanted = dict(self._wanted())
        before, self.shares = self.shares or {}, wanted
        for share in before.keys() | wanted.keys():
            node, name = share
            container = self.disks[node].containers.get(name) if node in self.disks else None
            if container is not None and container.requests != wanted.get(share, 0.0):
                answer_requests(self.disks[node], container, wanted.get(share, 0.0), self.now())

    def _sample_at(self, due: float) -> None:
        self.samples.agenda.at(due, lambda: self._sample(due))

    def _sample(self, due: float) -> None:
        """Send the requests of the next period, and those of the time by which this call is late."""
        self._is_sampling = bool(self.loads)
        if self.loads:
            until = self.samples.agenda.now + self.samples.period
            self.spread()  # a server can start to listen without a change to its endpoint
            self.samples.send(self.loads, until - due)
            self._sample_at(until)

    def _wanted(self) -> Iterator[tuple[Share, float]]:
        slices = self.informers(SLICES, **{BY_SERVICE: _by_service})
        for service, requests in self.loads.items():
            listening = [
                (node, container.id)
                for piece in slices.indexed(BY_SERVICE, str(service))
                for node, container in self._listening(piece)
            ]
            for share in listening:
                yield share, requests / len(listening)

    def _listening(self, piece: Obj) -> Iterator[tuple[str, Container]]:
        """Yield the containers that listen behind the ready endpoints of a slice, each with its node."""
        port = next((entry.get("port") for entry in piece.get("ports") or ()), None)
        for endpoint in piece.get("endpoints") or ():
            pod, disk = endpoint.get("targetRef") or {}, self.disks.get(endpoint.get("nodeName", ""))
            if disk is None or pod.get("kind") != "Pod" or (endpoint.get("conditions") or {}).get("ready") is False:
                continue
            for container in disk.containers.of_pod(f"{pod['namespace']}/{pod['name']}"):
                if container.task is not None and any(each.accepts(port or 0) for each in container.task.listeners):
                    yield disk.node, container
                    break


def _by_service(piece: Obj) -> list[str]:
    """Index function: the Service of an EndpointSlice."""
    name = labels_of(piece).get(SERVICE_NAME)
    return [str(Key(piece["metadata"]["namespace"], name))] if name else []
