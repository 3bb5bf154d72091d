"""Admits in-place resizes of the Pods on one node, and reports them in conditions and Events.

Resources are first *desired* (the spec), then *allocated* (the node has reserved them), and then *applied* (the cgroups
have them). The Pod's sandbox records the last two. Upstream: kubelet `allocation/allocation_manager.go`.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from core.kubernetes.client.recorder import Recorder
from core.kubernetes.kubelet.admission import NOT_ENOUGH, AdmittedPods, Rejection, pod_requests
from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.allocation import Resources, as_allocated, resources_in, sandbox_of
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.resizing import resize_error, still_applied
from core.kubernetes.runtime.disk import Disk
from core.lib.kube.conditions import new_condition, renewed
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.objects import condition as find_condition
from core.lib.kube.packing import packed
from core.lib.kube.pods import GUARANTEED, INFEASIBLE, RESIZE_IN_PROGRESS, RESIZE_PENDING, qos_class
from core.lib.kube.quantities import counts
from core.lib.kube.times import timestamp

DEFERRED = "Deferred"
NO_CAPACITY = "Node didn't have enough capacity: {resource}, requested: {requested}, capacity: {capacity}"
RETRY = 12.0  # seconds until a resize that failed is applied again: the Pod worker's back-off with its jitter


class ResizeManager:
    """Admits and tracks the in-place resizes of one node's Pods. `wake` enqueues a Pod by its key."""

    def __init__(
        self,
        disk: Disk,
        occupancy: AdmittedPods,
        allocatable: Mapping[str, str],
        events: Recorder,
        wake: Callable[[str], None],
    ) -> None:
        self.disk = disk
        self.occupancy = occupancy
        self.allocatable = allocatable
        self.events = events
        self.wake = wake
        self.deferred: dict[str, tuple[int, bool, str]] = {}  # by key, the Pod's rank for a retry
        occupancy.on_release = self._retry_deferred

    def admit(self, pod: Obj, now: float) -> Obj:
        """Allocate the desired resources if they fit. Return the Pod as allocated, with its PodResizePending condition."""
        allocated, condition = as_allocated(pod, self.disk), None
        if allocated is not pod and not is_deleting(pod):
            if (rejection := self._check_fit(pod)) is None:
                self._allocate(pod, allocated)
                allocated = pod
            else:
                condition = self._postpone(pod, rejection, now)
        self.occupancy.resize(pod, pod_requests(allocated))
        return _with_condition(allocated, RESIZE_PENDING, condition)

    def track(self, sync: SyncContext, waits: list[Action]) -> tuple[SyncContext, list[Action]]:
        """Record how far a resize has been applied. Return the arguments with PodResizeInProgress and a retry added."""
        pod, sandbox, condition = sync.pod, sync.sandbox, None
        if sandbox is not None and sandbox.applied is not None:
            generation, applied, error = sandbox.resize_generation, still_applied(sync), resize_error(sync)
            if applied != sandbox.applied:
                sandbox = self.disk.sandboxes.put(replace(sandbox, applied=applied))
            if applied is None:
                self.events.normal(pod, "ResizeCompleted", _message("completed", pod, generation))
            else:
                condition = _condition(pod, RESIZE_IN_PROGRESS, generation, sync.now, error and "Error", error)
            if condition and error:
                waits = [*waits, Wait(sync.now + RETRY, error)]
                self._warn_once(pod, condition, _message("error", pod, generation, error))
        return replace(sync, pod=_with_condition(pod, RESIZE_IN_PROGRESS, condition), sandbox=sandbox), waits

    def _check_fit(self, pod: Obj) -> Rejection | None:
        capacity, desired = counts(self.allocatable), pod_requests(pod).requests
        held = self.occupancy.pods[pod["metadata"]["uid"]].requests
        growing = [name for name in ("cpu", "memory") if desired.get(name, 0) > held.get(name, 0)]
        deferral = None
        for name in growing:
            used = self.occupancy.used.get(name, 0) - held.get(name, 0)
            figures = {"resource": name, "requested": desired[name], "used": used, "capacity": capacity[name]}
            if desired[name] > capacity[name]:
                return Rejection(INFEASIBLE, NO_CAPACITY.format(**figures))
            if deferral is None and used + desired[name] > capacity[name]:
                deferral = Rejection(DEFERRED, NOT_ENOUGH.format(**figures))
        return deferral

    def _allocate(self, pod: Obj, before: Obj) -> None:
        generation = pod["metadata"]["generation"]
        self.events.normal(pod, "ResizeStarted", _message("started", pod, generation))
        if (sandbox := sandbox_of(pod, self.disk)) is None:
            self.events.normal(pod, "ResizeCompleted", _message("completed", pod, generation))
            return
        allocated = resources_in(pod["spec"])
        applied = resources_in(before["spec"]) if sandbox.applied is None else sandbox.applied
        self.disk.sandboxes.put(replace(sandbox, allocated=allocated, applied=applied, resize_generation=generation))
        self._clear_backoffs(pod, resources_in(before["spec"]), allocated)

    def _clear_backoffs(self, pod: Obj, before: Resources, after: Resources) -> None:
        """Clear the back-off of each resized container. Upstream, its resources are part of the back-off's key."""
        for container in self.disk.containers.of_pod(str(key_of(pod))):
            if container.backoff and before.get(container.name) != after.get(container.name):
                self.disk.containers.put(replace(container, backoff=0.0))

    def _postpone(self, pod: Obj, rejection: Rejection, now: float) -> Obj:
        """Report a resize that does not fit, remember a deferred one for a retry, and return its PodResizePending
        condition.
        """
        generation, spec = pod["metadata"]["generation"], pod["spec"]
        condition = _condition(pod, RESIZE_PENDING, generation, now, rejection.reason, rejection.message)
        self._warn_once(pod, condition, _message(rejection.reason, pod, generation, rejection.message))
        if rejection.reason == DEFERRED:
            rank = (-spec.get("priority", 0), qos_class(spec) != GUARANTEED, condition["lastTransitionTime"])
            self.deferred[str(key_of(pod))] = rank
        return condition

    def _retry_deferred(self) -> None:
        """Enqueue the Pods with a deferred resize: by priority, then Guaranteed Pods first, then by waiting time."""
        for key in sorted(self.deferred, key=self.deferred.__getitem__):
            self.wake(key)
        self.deferred.clear()

    def _warn_once(self, pod: Obj, condition: Obj, message: str) -> None:
        reported = find_condition(pod, condition["type"]) or {}
        if any(reported.get(name) != condition[name] for name in ("reason", "observedGeneration")):
            self.events.warning(pod, f"Resize{condition['reason']}", message)


def _condition(pod: Obj, kind: str, generation: int, now: float, reason: str, message: str) -> Obj:
    new = new_condition(
        kind, "True", timestamp(now), reason, message, observedGeneration=generation, lastProbeTime=None
    )
    return renewed(new, find_condition(pod, kind))


def _with_condition(pod: Obj, kind: str, condition: Obj | None) -> Obj:
    """Return the Pod with this condition, or without one of this kind."""
    if condition == find_condition(pod, kind):
        return pod
    others = [each for each in pod["status"].get("conditions") or () if each["type"] != kind]
    return pod | {"status": pod["status"] | {"conditions": [*others, condition] if condition else others}}


def _message(step: str, pod: Obj, generation: int, error: str = "") -> str:
    summary: Obj = {
        kind: [{"name": each["name"], "resources": each.get("resources") or {}} for each in pod["spec"][kind]]
        for kind in ("initContainers", "containers")
        if kind in pod["spec"]
    }
    summary["generation"] = generation
    if error:
        summary["error"] = error
    return f"Pod resize {step}: {packed(summary).decode()}"
