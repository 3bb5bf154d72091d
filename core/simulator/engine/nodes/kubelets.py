"""The API server's connection to the kubelets. This is the only direction in which the API server is the client.

A running kubelet responds from its node's disk, which any process can read. If the kubelet or its node is down, the
caller gets the error message of Go's dialer.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from typing import Any

from django.db.models import QuerySet, Sum, TextField
from django.db.models.functions import Cast, Length

from core.journal.events import UsageSampled
from core.journal.reading import newest
from core.kubernetes.apiserver.availability import serving_settings
from core.kubernetes.apiserver.store.kubelets import Find
from core.kubernetes.kubelet.metrics import Scrape, page
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.kubelet.serving import PORT, container_id, read_log
from core.kubernetes.kubelet.stats import MIB
from core.kubernetes.kubelet.summary import ClaimedVolume, summary, use_of
from core.lib.kube.addons import METRICS_SERVER
from core.lib.kube.consumption import NodeUse, Used
from core.lib.kube.controlplane import REJECTED_BY_KUBELETS
from core.lib.kube.errors import ApiError, Unauthorized
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogOptions, LogPiece
from core.lib.kube.quantities import whole
from core.lib.kube.storage import CLAIMS, DISK_DRIVER, VOLUMES, claims_of, driver_of
from core.models import Cluster, Component, Container, Fault, State
from core.models.prepared import prepared
from core.models.store import store
from core.simulator.engine.nodes.account_files import stored_object
from core.simulator.engine.nodes.disks import load_container, load_disk
from core.simulator.engine.nodes.image_store import ImageStore
from core.simulator.engine.nodes.image_warnings import image_warnings, stand_in_image
from core.simulator.engine.nodes.volume_contents import volumes_beside

UNREACHABLE = 'Get "https://{address}/{path}": dial tcp {address}: {why}'
NO_CREDENTIALS = "the server has asked for the client to provide credentials ( pods/log {pod})"
NO_HOST, REFUSED, TIMEOUT = "connect: no route to host", "connect: connection refused", "i/o timeout"
LOADED_MAX = 256 << 10  # characters in the stored containers of a node: about 60 usual ones, or one fork bomb


class Kubelets:
    """`now`: the virtual time of a cluster."""

    def __init__(self, cluster_id: int, now: Callable[[Cluster], float]) -> None:
        self.cluster_id = cluster_id
        self.now = now
        self.logs_begin = 0.0  # the virtual time before which the logs seem empty
        self._paused_totals: tuple[object, dict[str, Used]] = None, {}

    def image_warnings(
        self, resource: str, new: Obj, old: Obj | None, find: Callable[[str, str, str], Obj | None]
    ) -> list[str]:
        """Return the warnings about the images that an object adds."""
        return image_warnings(resource, new, old, find, ImageStore(self.cluster_id))

    def stand_in_image(self, spec: Obj, namespace: str, find: Find) -> str:
        """Return the first image of a Pod spec in whose place a stand-in runs, or nothing."""
        return stand_in_image(spec, namespace, find, ImageStore(self.cluster_id))

    def container_logs(self, pod: Obj, container: str, options: LogOptions) -> LogPiece:
        """What a container of a bound pod printed. Raises ApiError: the kubelet's refusal, or that it is not reached."""
        node, meta = pod["spec"]["nodeName"], pod["metadata"]
        self._reach(node, f"containerLogs/{meta['namespace']}/{meta['name']}/{container}")
        cluster = store.cluster(self.cluster_id)
        if cluster.is_kubeadm and (serving_settings(cluster) or {}).get(REJECTED_BY_KUBELETS):
            raise Unauthorized(NO_CREDENTIALS.format(pod=meta["name"]))
        wanted = container_id(pod, container, previous=options.previous)
        disk = load_container(self.cluster_id, node, wanted)
        if options.after is not None and not disk.containers:
            disk = load_disk(self.cluster_id, node, "notes")
        options = replace(options, since=max(options.since, self.logs_begin))
        return read_log(disk, wanted, options, self.now(cluster), volumes_beside(self.cluster_id, disk))

    def summary(self, node: str) -> Obj:
        """`/stats/summary` of a node. Raises ApiError when its kubelet is not reached."""
        self._reach(node, "stats/summary")
        disk = load_disk(self.cluster_id, node)
        volumes = volumes_beside(self.cluster_id, disk)
        return summary(disk, volumes, self._moment(), lambda pod: dict(self._claimed(pod, self._object)))

    def metrics(self, node: str, path: str, offset: int, find: Find) -> str:
        """A page of a node's metrics. Raises ApiError when its kubelet is not reached."""
        self._reach(node, path)
        disk = load_disk(self.cluster_id, node)
        scrape = Scrape(
            disk,
            volumes_beside(self.cluster_id, disk),
            self._moment(),
            offset,
            find_pod=lambda pod: find("pods", *pod.split("/")),
            claims=lambda pod: dict(self._claimed(pod, find)),
            cluster_started=store.cluster(self.cluster_id).started,
        )
        return page(path, scrape)

    def uses(self, nodes: Iterable[str]) -> dict[str, NodeUse]:
        """What is used on the nodes whose kubelets are reached."""
        now = self._moment()
        disks = [load_disk(self.cluster_id, node, "containers", "notes") for node in self._reachable(nodes)]
        return {disk.node: use_of(disk, volumes_beside(self.cluster_id, disk), now) for disk in disks}

    def totals(self, nodes: Iterable[str]) -> dict[str, Used]:
        """Return `uses` for whole nodes. A node whose containers take long to load has the figures of its last sample."""
        names = set(nodes)
        if not names:
            return {}
        large = names & {node for node, size in _stored_sizes(self.cluster_id) if size > LOADED_MAX}
        return self._loaded_totals(names - large) | (self._large_totals(large) if large else {})

    def _loaded_totals(self, nodes: set[str]) -> dict[str, Used]:
        return {node: use.whole for node, use in self.uses(nodes).items()}

    def _large_totals(self, nodes: set[str]) -> dict[str, Used]:
        """No sample is taken while the clock is paused, so the containers are then loaded, once."""
        cluster = store.cluster(self.cluster_id)
        if cluster.stands:
            key = (self.now(cluster), cluster.topology, nodes)
            if self._paused_totals[0] != key:
                self._paused_totals = key, self._loaded_totals(nodes)
            return self._paused_totals[1]
        return {
            node: Used(entry.event.cpu, entry.event.memory * MIB)
            for node in self._reachable(nodes)
            for entry in newest(self.cluster_id, [UsageSampled], 1, node=node)
        }

    def has_metrics_server(self) -> bool:
        """Whether the cluster has the add-on that serves `metrics.k8s.io`."""
        return METRICS_SERVER not in store.cluster(self.cluster_id).missing_addons

    def _claimed(self, pod: str, find: Find) -> Iterator[tuple[str, ClaimedVolume]]:
        """The simulated disks that a pod has claimed: a kubelet knows them from the API server."""
        namespace, _, name = pod.partition("/")
        found = find("pods", namespace, name)
        for volume, claim in claims_of(found).items() if found is not None else ():
            wanted = find(CLAIMS, namespace, claim)
            bound = find(VOLUMES, "", wanted["spec"].get("volumeName", "")) if wanted is not None else None
            if bound is not None and driver_of(bound) == DISK_DRIVER:
                capacity = whole(bound["spec"]["capacity"]["storage"])
                yield bound["spec"]["csi"]["volumeHandle"], ClaimedVolume(volume, f"{namespace}/{claim}", capacity)

    def _object(self, resource: str, namespace: str, name: str) -> Obj | None:
        return stored_object(self.cluster_id, resource, namespace, name)

    def _moment(self) -> float:
        return self.now(store.cluster(self.cluster_id))

    def _reach(self, node: str, path: str) -> None:
        """Raises ApiError, in the words of whoever wanted to get `path`."""
        if why := self.obstacle(node):
            address = f"{internal_ip(node)}:{PORT}"
            raise ApiError(UNREACHABLE.format(address=address, path=path, why=why), code=500, reason="")

    def obstacle(self, node: str) -> str:
        """Why the kubelet of `node` cannot be reached; empty when it can."""
        return self._obstacle(node, Fault.links(self.cluster_id).unreachable_nodes())

    def _reachable(self, nodes: Iterable[str]) -> list[str]:
        cut_off = Fault.links(self.cluster_id).unreachable_nodes()
        return [node for node in nodes if not self._obstacle(node, cut_off)]

    def _obstacle(self, node: str, cut_off: Collection[str]) -> str:
        states = dict(_states(self.cluster_id, node))
        if states.get("node", State.STOPPED) == State.STOPPED:
            return NO_HOST
        if states.get("kubelet", State.STOPPED) == State.STOPPED:
            return REFUSED
        return TIMEOUT if node in cut_off or State.PAUSED in states.values() else ""


@prepared
def _stored_sizes(cluster_id: int) -> QuerySet[Container, Any]:
    by_node = Container.objects.filter(cluster_id=cluster_id).values("node")
    return by_node.annotate(size=Sum(Length(Cast("data", TextField())))).values_list("node", "size")


@prepared
def _states(cluster_id: int, node: str) -> QuerySet[Component, tuple[str, str]]:
    rows = Component.objects.filter(cluster_id=cluster_id, node=node, kind__in=("node", "kubelet"))
    return rows.values_list("kind", "state")
