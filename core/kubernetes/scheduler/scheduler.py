"""The scheduler's control loop, which assigns each pending Pod to a node by writing a Binding.

`reconcile` takes one Pod from the queue, selects a node (`schedule_one.py`), assumes the Pod there and binds it. A
cycle does not wait for earlier bindings, which the engine writes in one transaction. If no node fits, an Event and the
PodScheduled condition report why. If preemption helps, the scheduler evicts the victims and sets
`status.nominatedNodeName`.

Upstream: `pkg/scheduler/scheduler.go`, and the binding cycle in `schedule_one.go`.
"""

from contextlib import suppress
from typing import Any

from core.journal.events import BackedOff
from core.kubernetes.client import DONE, Context, Informer, Reconciler, Result, SeriesRecorder
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.default_selector import CONTROLLERS, OF_NAMESPACE, DefaultSelector, invalidator
from core.kubernetes.scheduler.eventhandlers import EventHandlers
from core.kubernetes.scheduler.events import ASSIGNED_POD, Action, ClusterEvent
from core.kubernetes.scheduler.framework import PostFilterResult, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.isolation import isolated
from core.kubernetes.scheduler.plugins.volumebinding import PROVISIONING_FAILED, selected_nodes
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.profile import Profile
from core.kubernetes.scheduler.queue import QueuedPod, SchedulingQueue
from core.kubernetes.scheduler.schedule_one import Cycle, ScheduleResult
from core.lib.kube import unreadable
from core.lib.kube.conditions import disruption, new_condition, renewed
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.holders import HOST
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import PatchType, component
from core.lib.kube.resources import REGISTRY as RESOURCES
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, CLASSES, CSI_NODES, VOLUMES
from core.lib.kube.times import timestamp
from core.lib.language import noted

UNSCHEDULABLE = "Unschedulable"
SCHEDULED = "Successfully assigned {pod} to {node}"
SKIPPED = "skip schedule deleting pod: {pod}"
BINDING_REJECTED = "binding rejected: {error}"
PREEMPTED = "Preempted by pod {uid} on node {node}"
PREEMPTING = "{scheduler}: preempting to accommodate a higher priority pod"

STORAGE = (CLAIMS, VOLUMES, CLASSES, CSI_NODES, ATTACHMENTS)


class Scheduler(Reconciler):
    """The control loop that schedules Pods. After a restart, it rebuilds its cache and queue from the informers."""

    name = "scheduler"
    user = component("kube-scheduler")
    in_flight_max = 256
    scheduler_name = "default-scheduler"

    queue: SchedulingQueue

    @property
    def component(self) -> str:
        """The source component of the scheduler's Events, which is its `schedulerName`."""
        return self.scheduler_name

    def __init__(self, context: Context) -> None:
        self.cache = Cache()
        self.listers: dict[str, Informer] = {}
        self.siblings = DefaultSelector(self.listers)
        self.handle = Handle(
            cache=self.cache,
            lookup=lambda resource, namespace, name: self.listers[resource].get(namespace, name),
            every=lambda resource: self.listers[resource],
            namespaces=lambda: self.handlers.namespace_labels,
            siblings=self.siblings,
            budgets=lambda: list(self.listers.get("poddisruptionbudgets.policy", ())),
            refilter=lambda state, pod, node: None,  # the profile puts its own here
        )
        self.profile = Profile(self.handle)
        self.cycle = Cycle(self.profile, self.cache)
        sort_key, gate, interests = self.profile.queue_sort.sort_key, self.profile.pre_enqueue, self.profile.interests
        queue = SchedulingQueue(context.agenda, self, sort_key, gate, interests, self._record_backoff)
        self.handlers = EventHandlers(self.cache, queue, self.scheduler_name)
        super().__init__(context, queue)
        self.series = SeriesRecorder(self.component, self.user, context.agenda, context.send, HOST)

    def start(self) -> None:
        """Watch the resources that scheduling needs. Nodes come before Pods, so that assigned Pods find their nodes."""
        self._add_lister("namespaces", self.handlers.on_namespace)
        self._add_lister("services", invalidator(self.siblings), **{OF_NAMESPACE: by_namespace})
        for resource in CONTROLLERS.values():
            self._add_lister(resource, invalidator(self.siblings))
        self._add_lister("poddisruptionbudgets.policy", _ignore)
        for resource in STORAGE:
            self._add_lister(resource, self.handlers.on_volume)
        self._add_lister("nodes", self.handlers.on_node)
        self._add_lister("pods", self._on_pod)

    def _on_pod(self, event: WatchEvent) -> None:
        """After a restart, a Pod that waits for a volume is assumed on its node again before any cycle runs."""
        self.handlers.on_pod(event)
        if event.old is None and (queued := self.queue.pods.get(str(event.key))):
            pod, node = queued.info, (event.object.get("status") or {}).get("nominatedNodeName")
            if node and pod.uid not in self.cache.pods and node in selected_nodes(self.handle, pod).values():
                self.cache.assume_pod(pod, node)

    async def reconcile(self, key: str) -> Result | None:
        """Run one scheduling cycle for a Pod, and then bind it or report why it is unschedulable."""
        queued = self.queue.pods.get(key)
        if queued is None:
            return DONE
        pod = queued.info
        assumed = self.cache.remove_pod(pod.uid)  # it has waited for a volume
        if pod.terminating:
            if assumed:
                self.cache.clear_nomination(key)
                self._requeue_others(pod)
            self._record_failure(pod.pod, SKIPPED.format(pod=key))
            self.queue.remove(key)
            return DONE
        if assumed and (failed := [claim for claim, node in selected_nodes(self.handle, pod).items() if not node]):
            return await self._release_node(queued, PROVISIONING_FAILED.format(claim=failed[0]))
        try:
            decision = isolated(self.handle, pod, lambda: self.cycle.schedule_pod(pod))
        except Exception as error:
            unreadable.report(error, pod.pod)
            self.queue.add_unschedulable(queued, frozenset())
            return Result(note=noted(unreadable.MARK))
        if assumed and decision.winner != assumed.node:
            self._requeue_others(pod)
        self.context.record(decision.journal_event(self.informers.revision))
        if decision.winner:
            return await self._binding_cycle(queued, decision)
        return await self._handle_failure(queued, decision)

    async def _binding_cycle(self, queued: QueuedPod, decision: ScheduleResult) -> Result | None:
        pod, node, state = queued.info, decision.winner, decision.state
        self.cache.assume_pod(pod, node)
        rejected = self.profile.reserve(state, pod, node)
        try:
            if rejected is None:
                for plugin in self.profile.pre_binds:
                    rejected = rejected or await plugin.pre_bind(self.client, state, pod, node)
                if rejected is not None:
                    return await self._wait_on_node(queued, decision, rejected)
            if rejected is None:
                await self.profile.binds[0].bind(self.client, pod, node)
        except ApiError as error:
            if self._unreserve(queued, decision):
                self.queue.back_off(queued)
            if not isinstance(error, NotFound):  # else the pod was deleted meanwhile
                self._record_failure(pod.pod, BINDING_REJECTED.format(error=error.message))
            return Result(note=error.message)
        if rejected is not None:
            if self._unreserve(queued, decision):
                self.queue.add_unschedulable(queued, frozenset((rejected.plugin,)))
            return Result(note=", ".join(rejected.reasons))
        self.cache.clear_nomination(pod.key)
        self.queue.remove(pod.key)
        for post_bind in self.profile.post_binds:
            post_bind.post_bind(state, pod, node)
        self.series.record(pod.pod, "Scheduled", "Binding", SCHEDULED.format(pod=pod.key, node=node))
        return Result(note=noted("bound to {name}", name=node))

    async def _wait_on_node(self, queued: QueuedPod, decision: ScheduleResult, status: Status) -> Result:
        """Requeue a Pod that PreBind has delayed. It stays assumed, so that the scores of other Pods count it too."""
        pod = queued.info
        if self.queue.pods.get(pod.key) is queued:
            await self._nominate(pod, decision.winner)
        self.profile.unreserve(decision.state, pod, decision.winner)
        if self.queue.pods.get(pod.key) is queued:
            self.queue.add_unschedulable(queued, frozenset((status.plugin,)))
        return Result(note=", ".join(status.reasons))

    async def _release_node(self, queued: QueuedPod, why: str) -> Result:
        """Give up the node for which a Pod's volume could not be provisioned, and retry the Pod later."""
        pod = queued.info
        self.cache.clear_nomination(pod.key)
        self._requeue_others(pod)
        self.queue.back_off(queued)
        self._record_failure(pod.pod, why)
        with suppress(NotFound):
            await self._patch_status(pod, {"nominatedNodeName": None})
        return Result(note=why)

    async def _nominate(self, pod: PodInfo, node: str) -> None:
        """Set the Pod's `nominatedNodeName`, which keeps its capacity on the node while it waits for PreBind (KEP-5278)."""
        self.cache.nominate(pod, node)
        if (pod.pod.get("status") or {}).get("nominatedNodeName") != node:
            name, status = pod.pod["metadata"]["name"], {"nominatedNodeName": node}
            await self.client.patch("pods", pod.namespace, name, {"status": status}, subresource="status")

    def _record_backoff(self, queued: QueuedPod, until: float) -> None:
        if self.context.is_watched():
            self.context.record(BackedOff(queued.info.key, until, queued.attempts))

    def _record_failure(self, pod: Obj, why: str) -> None:
        self.series.record(pod, "FailedScheduling", "Scheduling", why, warning=True)

    def _unreserve(self, queued: QueuedPod, decision: ScheduleResult) -> bool:
        """Undo a failed binding's reservations, and requeue the Pods that may now fit. Return whether the Pod is queued."""
        pod = queued.info
        self.profile.unreserve(decision.state, pod, decision.winner)
        self.cache.forget_pod(pod.uid)
        self._requeue_others(pod)
        return self.queue.pods.get(pod.key) is queued

    def _requeue_others(self, removed: PodInfo) -> None:
        self.queue.move(ClusterEvent(ASSIGNED_POD, Action.DELETE, removed.pod, None))

    async def _handle_failure(self, queued: QueuedPod, decision: ScheduleResult) -> Result | None:
        pod, nomination = queued.info, decision.nomination
        # Before anything is awaited: what happens meanwhile must find the pod waiting, or it would miss its wake-up.
        self.queue.add_unschedulable(queued, decision.rejected_by)
        if nomination is not None:
            self.cache.nominate(pod, nomination.node)
        elif decision.breaks_promise:
            self.cache.clear_nomination(pod.key)
        self._record_failure(pod.pod, decision.message)
        status = self._status_patch(pod.pod, decision)
        try:
            if nomination is not None:
                await self._evict(pod, nomination)
            if status:
                await self._patch_status(pod, status)
        except NotFound:
            pass  # the pod was deleted meanwhile
        return Result(note=decision.message)

    def _status_patch(self, pod: Obj, decision: ScheduleResult) -> dict[str, Any]:
        """Return the patch for an unschedulable Pod's PodScheduled condition and nominated node. It may be empty."""
        status: dict[str, Any] = {}
        known = condition(pod, "PodScheduled") or {}
        if [known.get(name) for name in ("status", "reason", "message")] != ["False", UNSCHEDULABLE, decision.message]:
            entry = new_condition("PodScheduled", "False", timestamp(self.now), UNSCHEDULABLE, decision.message)
            entry["observedGeneration"] = pod["metadata"].get("generation", 1)
            status["conditions"] = [renewed(entry, known)]
        if decision.nomination is not None:
            status["nominatedNodeName"] = decision.nomination.node
        elif decision.breaks_promise and (pod.get("status") or {}).get("nominatedNodeName"):
            status["nominatedNodeName"] = None
        return status

    async def _evict(self, pod: PodInfo, nomination: PostFilterResult) -> None:
        """Preempt the victims: give each a DisruptionTarget condition, delete it, and record an Event."""
        message = PREEMPTING.format(scheduler=self.scheduler_name)
        for victim in nomination.victims:
            name = victim.pod["metadata"]["name"]
            target = disruption(timestamp(self.now), "PreemptionByScheduler", message)
            try:
                await self._patch_status(victim, {"conditions": [target]})
                await self.client.delete("pods", victim.namespace, name, preconditions={"uid": victim.uid})
            except NotFound:
                continue
            note = PREEMPTED.format(uid=pod.uid, node=nomination.node)
            self.series.record(victim.pod, "Preempted", "Preempting", note, related=pod.pod)

    async def _patch_status(self, pod: PodInfo, status: Obj) -> None:
        name, body = pod.pod["metadata"]["name"], {"status": status}
        await self.client.patch("pods", pod.namespace, name, body, subresource="status", patch_type=PatchType.STRATEGIC)

    def _add_lister(self, resource: str, handler: Any, **indexes: Any) -> None:
        if resource in RESOURCES:
            self.listers[resource] = self.watch(resource, handler, **indexes)


def _ignore(event: WatchEvent) -> None:
    """Ignore a watch event. This is the handler for resources that the scheduler only looks up."""
