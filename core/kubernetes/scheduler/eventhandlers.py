"""The scheduler's event handlers, which put pending Pods into the queue, and nodes and assigned Pods into the cache.

They also requeue the unschedulable Pods that a change may help.

Upstream: `pkg/scheduler/eventhandlers.go`.
"""

from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.changes import node_change, pod_change
from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, THIS_POD, VOLUME, Action, ClusterEvent
from core.kubernetes.scheduler.podinfo import assigned_info, pod_info
from core.kubernetes.scheduler.queue import QueuedPod, SchedulingQueue
from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.pods import is_finished


class EventHandlers:
    """Updates the scheduler's cache and queue from watch events. Only Pods for `scheduler_name` are queued."""

    def __init__(self, cache: Cache, queue: SchedulingQueue, scheduler_name: str) -> None:
        self.cache = cache
        self.queue = queue
        self.scheduler_name = scheduler_name
        self.namespace_labels: dict[str, dict[str, str]] = {}

    def on_namespace(self, event: WatchEvent) -> None:
        """Track a Namespace's labels, for the `namespaceSelector` of affinity terms."""
        if event.type == "DELETED":
            self.namespace_labels.pop(event.key.name, None)
        else:
            self.namespace_labels[event.key.name] = labels_of(event.object)

    def on_volume(self, event: WatchEvent) -> None:
        """Requeue the Pods that wait for storage when a claim, a volume or another storage object changes."""
        self.queue.move(ClusterEvent(VOLUME, Action.ADD, event.old, event.object))

    def on_node(self, event: WatchEvent) -> None:
        """Update a Node in the cache, and requeue the Pods that the change may help. Heartbeats are ignored."""
        name = event.key.name
        if event.type == "DELETED":
            if name in self.cache.nodes:
                self.cache.remove_node(name)
            self.queue.move(ClusterEvent(NODE, Action.DELETE, event.object, None))
            return
        known = self.cache.nodes.get(name)
        old = known.node if known else None
        action = node_change(old, event.object)
        if action:
            self.cache.set_node(event.object)
            self.queue.move(ClusterEvent(NODE, action, old, event.object))

    def on_pod(self, event: WatchEvent) -> None:
        """Put a pending Pod into the queue and an assigned Pod into the cache, and remove a deleted or finished one."""
        pod, key = event.object, str(event.key)
        uid = pod["metadata"]["uid"]
        is_gone = event.type == "DELETED" or is_finished(pod)
        if event.old is not None and event.old["metadata"]["uid"] != uid:
            # The Pod was deleted and recreated with the same name, and a relist reports only the new one.
            self._delete_from_cache(event.old, event.old["metadata"]["uid"])
        waiting = self.queue.pods.get(key)
        if waiting is not None and (is_gone or waiting.info.uid != uid or pod["spec"].get("nodeName")):
            self.cache.clear_nomination(key)
            self.queue.remove(key)
            waiting = None
        if is_gone:
            self._delete_from_cache(pod, uid)
        elif pod["spec"].get("nodeName"):
            self._update_in_cache(pod, uid)
        elif pod["spec"].get("schedulerName", self.scheduler_name) == self.scheduler_name and (
            uid not in self.cache.pods or (waiting and waiting.info.claims)  # it is assumed while it waits for a volume
        ):
            self._update_in_queue(pod, waiting, event.revision)

    def _delete_from_cache(self, pod: Obj, uid: str) -> None:
        if self.cache.remove_pod(uid) is not None:
            self.queue.move(ClusterEvent(ASSIGNED_POD, Action.DELETE, pod, None))

    def _update_in_cache(self, pod: Obj, uid: str) -> None:
        placed = self.cache.pods.get(uid)
        old = placed.info.pod if placed else None
        was_assumed = placed is not None and placed.is_assumed
        was_partial = placed is not None and placed.info.is_partial
        if self.cache.confirm(pod):
            assert old is not None
            action = pod_change(old, pod)
            if action or was_partial or is_deleting(old) != is_deleting(pod):
                self.cache.add_pod(assigned_info(pod), pod["spec"]["nodeName"])
            if was_assumed:
                action |= Action.ADD
            if action:
                self.queue.move(ClusterEvent(ASSIGNED_POD, action, old, pod))
        else:
            self.cache.add_pod(assigned_info(pod), pod["spec"]["nodeName"])
            self.queue.move(ClusterEvent(ASSIGNED_POD, Action.ADD, None, pod))

    def _update_in_queue(self, pod: Obj, waiting: QueuedPod | None, cause: int) -> None:
        info = pod_info(pod)
        nominated = (pod.get("status") or {}).get("nominatedNodeName")
        if nominated:
            self.cache.nominate(info, nominated)
        if waiting is None:
            self.queue.add(info, cause)
        else:
            action = pod_change(waiting.info.pod, pod)
            self.queue.update(info, ClusterEvent(THIS_POD, action, waiting.info.pod, pod), cause)
