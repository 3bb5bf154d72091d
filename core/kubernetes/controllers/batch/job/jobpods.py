"""Classifies the Pods of a Job, and counts its successes and failures.

A finished Pod is counted exactly once, in three steps. The controller adds its UID to `status.uncountedTerminatedPods`,
removes its `job-tracking` finalizer, and then replaces the UID with an increment of the counter. It can resume after
any step, and also counts Pods that a user deletes. An Indexed Job records its successes in `completedIndexes` instead.

Upstream: `syncJobCtx` in `pkg/controller/job/job_controller.go`.
"""

from dataclasses import dataclass
from functools import cached_property
from typing import Any

from core.kubernetes.controllers.batch.job.indexes import INDEX, INDEX_FAILURES, format_indexes, parse_indexes
from core.kubernetes.controllers.batch.job.policies import Match, match_pod_failure_policy
from core.kubernetes.controllers.batch.job.tracking import is_tracked
from core.kubernetes.controllers.pods.podstate import is_active, is_terminating
from core.lib.kube.backoff import backoff
from core.lib.kube.numbers import count
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.pods import lasting_containers, phase_of
from core.lib.kube.times import parse_timestamp

BACKOFF = 10.0  # seconds; DefaultJobPodFailureBackOff
BACKOFF_MAX = 600.0  # MaxJobPodFailureBackOff


@dataclass
class JobPods:
    """A Job with its Pods. Its counts combine the stored status with the Pods that have finished since it was written."""

    job: Obj
    pods: list[Obj]

    @property
    def spec(self) -> dict[str, Any]:
        """The Job's spec."""
        spec: dict[str, Any] = self.job["spec"]
        return spec

    @property
    def status(self) -> dict[str, Any]:
        """The Job's stored status, which is empty for a new Job."""
        return self.job.get("status") or {}

    @property
    def is_indexed(self) -> bool:
        """Whether the Job's `completionMode` is Indexed."""
        return self.spec.get("completionMode") == "Indexed"

    @property
    def completions(self) -> int | None:
        """The Job's `spec.completions`, or None for a work queue Job, which needs only one successful Pod."""
        completions = self.spec.get("completions")
        return None if completions is None else int(completions)

    @property
    def limit_per_index(self) -> int | None:
        """The Job's `backoffLimitPerIndex`, or None if failures count for the whole Job."""
        return self.spec.get("backoffLimitPerIndex")

    @property
    def replaces_failed_only(self) -> bool:
        """Whether the Job waits for a terminating Pod to reach the phase Failed before it counts and replaces the Pod."""
        return self.spec.get("podReplacementPolicy") == "Failed" or bool(self.spec.get("podFailurePolicy"))

    @cached_property
    def active(self) -> list[Obj]:
        """The Job's Pods that are neither finished nor terminating."""
        return [pod for pod in self.pods if is_active(pod)]

    @cached_property
    def terminating(self) -> list[Obj]:
        """The Job's Pods that have a deletion timestamp, but have not finished yet."""
        return [pod for pod in self.pods if is_terminating(pod)]

    @cached_property
    def tracked(self) -> list[Obj]:
        """The Job's Pods that still have the `job-tracking` finalizer."""
        return [pod for pod in self.pods if is_tracked(pod)]

    @cached_property
    def uncounted(self) -> dict[str, list[str]]:
        """The Pod UIDs in `status.uncountedTerminatedPods`, under the keys `succeeded` and `failed`."""
        known = self.status.get("uncountedTerminatedPods") or {}
        return {name: list(known.get(name) or ()) for name in ("succeeded", "failed")}

    @cached_property
    def new_succeeded(self) -> list[Obj]:
        """The succeeded Pods that the Job's status does not record yet."""
        return [pod for pod in self.tracked if phase_of(pod) == "Succeeded" and self._is_new(pod)]

    @cached_property
    def new_failed(self) -> list[Obj]:
        """The failed Pods that the Job's status does not record yet, except those that `podFailurePolicy` ignores."""
        return [pod for pod in self.tracked if self.has_failed(pod) and self._is_new(pod) and not self._is_ignored(pod)]

    @property
    def succeeded(self) -> int:
        """The total number of succeeded Pods, or of succeeded indexes for an Indexed Job."""
        if self.is_indexed:
            return len(self.succeeded_indexes)
        return int(self.status.get("succeeded", 0)) + len(self.uncounted["succeeded"]) + len(self.new_succeeded)

    @property
    def failed(self) -> int:
        """The total number of failed Pods that count toward `backoffLimit`."""
        return int(self.status.get("failed", 0)) + len(self.uncounted["failed"]) + len(self.new_failed)

    @cached_property
    def succeeded_indexes(self) -> set[int]:
        """The completion indexes for which a Pod has succeeded."""
        known = parse_indexes(self.status.get("completedIndexes", ""), self.completions or 0)
        return known | {index for pod in self.new_succeeded if (index := self.index_of(pod)) is not None}

    @cached_property
    def failed_indexes(self) -> set[int]:
        """The completion indexes that have exceeded `backoffLimitPerIndex` or matched a FailIndex rule."""
        limit = self.limit_per_index
        if limit is None:
            return set()
        found = parse_indexes(self.status.get("failedIndexes", ""), self.completions or 0)
        for pod in self.pods:
            index = self.index_of(pod)
            if index is None or not self.has_failed(pod):
                continue
            match = match_pod_failure_policy(self.spec, pod)
            if self.failures_of(pod) > limit or (match and match.action == "FailIndex"):
                found.add(index)
        return found - self.succeeded_indexes

    def to_untrack(self, *, is_finishing: bool) -> list[Obj]:
        """Return the Pods whose tracking finalizer can be removed: the finished ones, or all if the Job is finishing."""
        return [pod for pod in self.tracked if is_finishing or self._has_ended(pod)]

    def has_failed(self, pod: Obj) -> bool:
        """Return whether a Pod counts as failed.

        A terminating Pod does, because it may never report a final phase, unless the Job replaces only failed Pods.
        """
        if phase_of(pod) == "Failed":
            return True
        return not self.replaces_failed_only and is_deleting(pod) and phase_of(pod) != "Succeeded"

    def index_of(self, pod: Obj) -> int | None:
        """Return the Pod's completion index, or None if its annotation is missing or out of range."""
        index = count(annotations_of(pod).get(INDEX, ""))
        return index if index is not None and index < (self.completions or 0) else None

    def desired_active(self) -> int:
        """Return how many Pods should be active, given `parallelism` and the remaining completions."""
        parallelism = int(self.spec.get("parallelism", 1))
        if self.completions is None:
            # A work queue: the first success means that the work is done, so no more Pods start.
            return len(self.active) if self.succeeded else parallelism
        return min(parallelism, max(0, self.completions - self.succeeded))

    def is_complete(self) -> bool:
        """Return whether enough Pods have succeeded and none is still active."""
        if self.completions is None:
            return self.succeeded > 0 and not self.active
        return self.succeeded >= self.completions and not self.active

    def restarts(self) -> int:
        """Return the container restarts of all pending and running Pods. They count as failures under OnFailure."""
        return sum(
            entry.get("restartCount", 0)
            for pod in self.pods
            if phase_of(pod) in ("Running", "Pending")
            for name in ("initContainerStatuses", "containerStatuses")
            for entry in pod["status"].get(name) or ()
        )

    def failure_rule(self) -> Match | None:
        """Return the first match of a failed Pod with a FailJob rule of `podFailurePolicy`, or None."""
        for pod in self.pods:
            match = match_pod_failure_policy(self.spec, pod) if phase_of(pod) == "Failed" else None
            if match is not None and match.action == "FailJob":
                return match
        return None

    def failures_at(self, index: int) -> int:
        """Return how often a completion index has failed, according to the annotations of its failed Pods."""
        return max(map(self.failures_of, self._failed_at(index)), default=0)

    def failures_of(self, pod: Obj) -> int:
        """Return how often a failed Pod's index has failed, including this Pod unless `podFailurePolicy` ignores it."""
        return (count(annotations_of(pod).get(INDEX_FAILURES, "")) or 0) + (not self._is_ignored(pod))

    def backoff(self, now: float, index: int | None = None) -> float:
        """Return the remaining seconds of backoff before a failed Pod of the Job, or of `index`, can be replaced.

        The delay doubles with each failure since the last success. A result of 0 or less means no wait.
        """
        failed = self._failed_at(index) if index is not None else [pod for pod in self.pods if self.has_failed(pod)]
        last_success = 0.0
        if index is None:
            last_success = max((finish_time(pod) for pod in self.pods if phase_of(pod) == "Succeeded"), default=0.0)
        ends = [end for end in map(finish_time, failed) if end > last_success]
        return max(ends) + backoff(BACKOFF, BACKOFF_MAX, len(ends)) - now if ends else 0.0

    def record_uncounted(self, status: dict[str, Any], *, has_failed: bool) -> None:
        """Add the newly finished Pods to `uncountedTerminatedPods` in `status`, and update the lists of indexes.

        If the Job `has_failed`, its unfinished Pods are recorded as failed.
        """
        cut_short = [pod for pod in self.tracked if has_failed and self._is_new(pod) and not self._has_ended(pod)]
        uncounted = {
            "succeeded": self.uncounted["succeeded"]
            + ([] if self.is_indexed else list(map(uid_of, self.new_succeeded))),
            "failed": self.uncounted["failed"] + list(map(uid_of, [*self.new_failed, *cut_short])),
        }
        status["uncountedTerminatedPods"] = {name: uids for name, uids in uncounted.items() if uids}
        if self.is_indexed:
            self._set(status, "completedIndexes", format_indexes(self.succeeded_indexes))
            self._set(status, "succeeded", len(self.succeeded_indexes))
            if self.limit_per_index is not None:
                status["failedIndexes"] = format_indexes(self.failed_indexes)

    @staticmethod
    def flush_uncounted(status: dict[str, Any]) -> None:
        """Add the Pods in `uncountedTerminatedPods` to the `succeeded` and `failed` counters, and clear that field."""
        for name, uids in status["uncountedTerminatedPods"].items():
            status[name] = status.get(name, 0) + len(uids)
        status["uncountedTerminatedPods"] = {}

    @staticmethod
    def _set(status: dict[str, Any], name: str, value: Any) -> None:
        if value:
            status[name] = value

    def _has_ended(self, pod: Obj) -> bool:
        return phase_of(pod) == "Succeeded" or self.has_failed(pod)

    def _is_new(self, pod: Obj) -> bool:
        """Return whether the Pod is not in `uncountedTerminatedPods` yet and, in an Indexed Job, has a valid index."""
        if any(uid_of(pod) in uids for uids in self.uncounted.values()):
            return False
        return not self.is_indexed or self.index_of(pod) is not None

    def _is_ignored(self, pod: Obj) -> bool:
        match = match_pod_failure_policy(self.spec, pod)
        return match is not None and match.action == "Ignore"

    def _failed_at(self, index: int) -> list[Obj]:
        return [pod for pod in self.pods if self.index_of(pod) == index and self.has_failed(pod)]


def finish_time(pod: Obj) -> float:
    """Return when the Pod's last container or sidecar terminated, or the Pod's creation time if none has."""
    ends = [
        ended["finishedAt"]
        for _, entry in lasting_containers(pod)
        if (ended := (entry.get("state") or {}).get("terminated")) and ended.get("finishedAt")
    ]
    return parse_timestamp(max(ends) if ends else pod["metadata"]["creationTimestamp"])


def uid_of(pod: Obj) -> str:
    """Return the Pod's UID."""
    return str(pod["metadata"]["uid"])
