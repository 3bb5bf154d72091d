"""What became of a Job's pods, and which of them count: pure functions over the Job, its pods and the clock.

A pod that ended is counted once. It carries the finalizer `job-tracking` until it is: its uid is first written into
`status.uncountedTerminatedPods`, then the finalizer is taken off, then the uid becomes one of the number. Whatever is
interrupted in between can be seen and finished, and a pod that somebody deletes is counted all the same. An Indexed Job
counts indexes, so there the index in `completedIndexes` is enough.
Reference: `pkg/controller/job/job_controller.go`, `pod_failure_policy.go`.
"""

from dataclasses import dataclass
from functools import cached_property
from typing import Any

from core.kubernetes.controllers.batch.job.indexes import INDEX, INDEX_FAILURES, format_indexes, parse_indexes
from core.kubernetes.controllers.batch.job.policies import Match, match_pod_failure_policy
from core.kubernetes.controllers.batch.job.tracking import is_tracked
from core.kubernetes.controllers.pods.podstate import is_active
from core.lib.kube.backoff import backoff
from core.lib.kube.numbers import count
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.pods import is_finished, lasting_containers, phase_of
from core.lib.kube.times import parse_timestamp

BACKOFF = 10.0  # seconds; DefaultJobPodFailureBackOff
BACKOFF_MAX = 600.0  # MaxJobPodFailureBackOff


@dataclass
class JobPods:
    """A Job's pods sorted, and its counts: what the status says and what the pods add to it."""

    job: Obj
    pods: list[Obj]

    @property
    def spec(self) -> dict[str, Any]:
        """Of the Job."""
        spec: dict[str, Any] = self.job["spec"]
        return spec

    @property
    def status(self) -> dict[str, Any]:
        """As it was last written; {} for a new Job."""
        return self.job.get("status") or {}

    @property
    def is_indexed(self) -> bool:
        """Whether each completion has a number, and must succeed itself."""
        return self.spec.get("completionMode") == "Indexed"

    @property
    def completions(self) -> int | None:
        """Pods that have to succeed; None: the first that does ends the Job."""
        completions = self.spec.get("completions")
        return None if completions is None else int(completions)

    @property
    def limit_per_index(self) -> int | None:
        """Failures after which an index is given up; None: failures count for the whole Job."""
        return self.spec.get("backoffLimitPerIndex")

    @property
    def replaces_failed_only(self) -> bool:
        """Whether a pod that is being deleted is replaced, and counted, only when it has ended."""
        return self.spec.get("podReplacementPolicy") == "Failed" or bool(self.spec.get("podFailurePolicy"))

    @cached_property
    def active(self) -> list[Obj]:
        """Neither ended nor being deleted."""
        return [pod for pod in self.pods if is_active(pod)]

    @cached_property
    def terminating(self) -> list[Obj]:
        """Being deleted, and still running."""
        return [pod for pod in self.pods if is_deleting(pod) and not is_finished(pod)]

    @cached_property
    def tracked(self) -> list[Obj]:
        """Ended or not, they are not counted yet."""
        return [pod for pod in self.pods if is_tracked(pod)]

    @cached_property
    def uncounted(self) -> dict[str, list[str]]:
        """Uids written down but not counted yet, under `succeeded` and `failed`."""
        known = self.status.get("uncountedTerminatedPods") or {}
        return {name: list(known.get(name) or ()) for name in ("succeeded", "failed")}

    @cached_property
    def new_succeeded(self) -> list[Obj]:
        """Ended well since the status was written."""
        return [pod for pod in self.tracked if phase_of(pod) == "Succeeded" and self._is_new(pod)]

    @cached_property
    def new_failed(self) -> list[Obj]:
        """Those that count: what the policy says to ignore is left out."""
        return [pod for pod in self.tracked if self.has_failed(pod) and self._is_new(pod) and not self._is_ignored(pod)]

    @property
    def succeeded(self) -> int:
        """Pods, or of an Indexed Job indexes, that are done."""
        if self.is_indexed:
            return len(self.succeeded_indexes)
        return int(self.status.get("succeeded", 0)) + len(self.uncounted["succeeded"]) + len(self.new_succeeded)

    @property
    def failed(self) -> int:
        """Pods whose failure counts, over the whole life of the Job."""
        return int(self.status.get("failed", 0)) + len(self.uncounted["failed"]) + len(self.new_failed)

    @cached_property
    def succeeded_indexes(self) -> set[int]:
        """Indexes with a pod that succeeded."""
        known = parse_indexes(self.status.get("completedIndexes", ""), self.completions or 0)
        return known | {index for pod in self.new_succeeded if (index := self.index_of(pod)) is not None}

    @cached_property
    def failed_indexes(self) -> set[int]:
        """Indexes given up, each having failed more often than `backoffLimitPerIndex`."""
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
        """The pods that need not be tracked any longer; `is_over`: the Job has come to its end, and so have all."""
        return [pod for pod in self.tracked if is_finishing or self._has_ended(pod)]

    def has_failed(self, pod: Obj) -> bool:
        """Also a pod on its way out, since it may never get as far as to say so."""
        if phase_of(pod) == "Failed":
            return True
        return not self.replaces_failed_only and is_deleting(pod) and phase_of(pod) != "Succeeded"

    def index_of(self, pod: Obj) -> int | None:
        """None for a pod whose annotation names no index of this Job: somebody else made it."""
        index = count(annotations_of(pod).get(INDEX, ""))
        return index if index is not None and index < (self.completions or 0) else None

    def desired_active(self) -> int:
        """How many pods should be at work."""
        parallelism = int(self.spec.get("parallelism", 1))
        if self.completions is None:
            # A work queue: the first success means that the work is done, so nobody new comes.
            return len(self.active) if self.succeeded else parallelism
        return min(parallelism, max(0, self.completions - self.succeeded))

    def is_complete(self) -> bool:
        """Whether enough have succeeded, and none is at work any more."""
        if self.completions is None:
            return self.succeeded > 0 and not self.active
        return self.succeeded >= self.completions and not self.active

    def restarts(self) -> int:
        """Restarts of containers in pods at work: what counts as a failure when pods restart them by themselves."""
        return sum(
            entry.get("restartCount", 0)
            for pod in self.pods
            if phase_of(pod) in ("Running", "Pending")
            for name in ("initContainerStatuses", "containerStatuses")
            for entry in pod["status"].get(name) or ()
        )

    def failure_rule(self) -> Match | None:
        """The first failed pod whose failure fails the Job as a whole."""
        for pod in self.pods:
            match = match_pod_failure_policy(self.spec, pod) if phase_of(pod) == "Failed" else None
            if match is not None and match.action == "FailJob":
                return match
        return None

    def failures_at(self, index: int) -> int:
        """How often the pods of an index have failed, as far as the last of them knows."""
        return max(map(self.failures_of, self._failed_at(index)), default=0)

    def failures_of(self, pod: Obj) -> int:
        """How often the pod's index has failed, this pod included unless the policy says to ignore it."""
        return (count(annotations_of(pod).get(INDEX_FAILURES, "")) or 0) + (not self._is_ignored(pod))

    def backoff(self, now: float, index: int | None = None) -> float:
        """Seconds until the next pod (of `index`) may follow those that failed since the last success."""
        failed = self._failed_at(index) if index is not None else [pod for pod in self.pods if self.has_failed(pod)]
        last_success = 0.0
        if index is None:
            last_success = max((finish_time(pod) for pod in self.pods if phase_of(pod) == "Succeeded"), default=0.0)
        ends = [end for end in map(finish_time, failed) if end > last_success]
        return max(ends) + backoff(BACKOFF, BACKOFF_MAX, len(ends)) - now if ends else 0.0

    def record_uncounted(self, status: dict[str, Any], *, has_failed: bool) -> None:
        """Write the uids of newly ended pods into a status; `has_failed`: the Job has, so every pod not done has too."""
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
        """The uids written down become numbers: their pods are not tracked any longer."""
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
        """Not written down yet, and of an index that counts."""
        if any(uid_of(pod) in uids for uids in self.uncounted.values()):
            return False
        return not self.is_indexed or self.index_of(pod) is not None

    def _is_ignored(self, pod: Obj) -> bool:
        match = match_pod_failure_policy(self.spec, pod)
        return match is not None and match.action == "Ignore"

    def _failed_at(self, index: int) -> list[Obj]:
        return [pod for pod in self.pods if self.index_of(pod) == index and self.has_failed(pod)]


def finish_time(pod: Obj) -> float:
    """When the last of its containers and sidecars ended; its creation if that is all there is to go by."""
    ends = [
        ended["finishedAt"]
        for _, entry in lasting_containers(pod)
        if (ended := (entry.get("state") or {}).get("terminated")) and ended.get("finishedAt")
    ]
    return parse_timestamp(max(ends) if ends else pod["metadata"]["creationTimestamp"])


def uid_of(pod: Obj) -> str:
    """By which the status names pods that are being counted."""
    return str(pod["metadata"]["uid"])
