"""Applies the faults of Pods that the network does not apply, and ends the faults of deleted Pods.

The driver of the nodes compares the rows with the containers and the Pod objects, so it continues after a restart
and in a fork. While no Pod has a fault, it has no watch and no timer.
"""

from collections.abc import Callable

from core.kubernetes.client import Agenda, Informers, Reconciler
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.runtime.tasks import Tasks
from core.lib.impairments import Links
from core.lib.impairments.links import Active
from core.lib.kube.requests import Request
from core.models import Cluster
from core.simulator.engine.injection.node_drain import Execute
from core.simulator.engine.injection.pod_failure import image_patch
from core.simulator.engine.injection.pod_stress import sync_stressors
from core.simulator.faults.pods import Now, end_for_deleted_pods

RETRY_SECONDS = 5.0


class PodFaults:
    """The Pod faults of one cluster. It does nothing until the host calls `follow`."""

    def __init__(
        self,
        cluster_id: int,
        informers: Informers,
        tasks: Tasks,
        agenda: Agenda[Reconciler],
        execute: Execute,
        now: Now,
    ) -> None:
        self._cluster_id = cluster_id
        self._informers = informers
        self._tasks = tasks
        self._agenda = agenda
        self._execute = execute
        self._now = now
        self._links = Links()
        self._is_idle = False  # a fault can have ended while no driver ran
        self._due: float | None = None
        self._stop_watch: Callable[[], None] | None = None

    def follow(self, links: Links, now: float, *, has_api: bool) -> None:
        """Apply the active faults, and remove the effects of those that have ended."""
        if self._is_idle and not links.on_pods:
            return
        self._links = links
        self._is_idle = has_api and not links.on_pods
        sync_stressors(self._tasks, links, now)
        if links.on_pods and self._stop_watch is None:
            self._stop_watch = self._informers("pods").add_event_handler(self._on_pod_event)
        elif not links.on_pods and self._stop_watch is not None:
            self._stop_watch()
            self._stop_watch = None
        if self._patches() or any(map(self._is_orphaned, links.on_pods)):
            self._schedule(self._agenda.now)

    def _on_pod_event(self, event: WatchEvent) -> None:
        faults = self._links.faults_at(f"pod/{event.key}")
        if faults and (any(map(self._is_orphaned, faults)) or image_patch(event.object, self._links)):
            self._schedule(self._agenda.now)

    def _schedule(self, time: float) -> None:
        if self._due is None or time < self._due:
            self._due = time
            self._agenda.at(time, self._reconcile)

    def _reconcile(self) -> None:
        if self._due is None or self._due > self._agenda.now:  # an earlier timer has replaced this one
            return
        self._due = None
        if any(map(self._is_orphaned, self._links.on_pods)):
            end_for_deleted_pods(Cluster.read(self._cluster_id), self._now)
        if patches := self._patches():
            self._execute(patches)
            self._schedule(self._agenda.now + RETRY_SECONDS)

    def _patches(self) -> list[Request]:
        pods = self._informers("pods").objects.values()
        patches = filter(None, (image_patch(pod, self._links) for pod in pods))
        return sorted(patches, key=lambda request: (request.namespace, request.name))

    def _is_orphaned(self, fault: Active) -> bool:
        pod = self._informers("pods").get(*fault.target.split("/")[1:])
        return bool(fault.settings.uid) and (pod is None or pod["metadata"]["uid"] != fault.settings.uid)
