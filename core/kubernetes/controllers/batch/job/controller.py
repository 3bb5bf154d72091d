"""Reconciles Jobs: creates and deletes their Pods, counts the finished ones, and updates the status."""

from contextlib import suppress

from core.kubernetes.client import Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.batch.job.conditions import (
    TERMINAL_CONDITIONS,
    Status,
    deadline_in,
    interim_condition,
    is_finished,
)
from core.kubernetes.controllers.batch.job.indexes import pending_indexes, with_completion_index
from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.kubernetes.controllers.batch.job.tracking import TRACKING, is_tracked, remove_finalizer_patch
from core.kubernetes.controllers.pods.ownership import adopt_and_release
from core.kubernetes.controllers.pods.podcontrol import create_pods, delete_pods
from core.kubernetes.controllers.pods.podowner import PodOwner
from core.kubernetes.controllers.workloads.replication import pod_from_template
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError, Conflict, NotFound
from core.lib.kube.objects import Key, Obj, condition, controller_of, is_deleting, is_true, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.language import noted

JOBS = "jobs.batch"
BURST = 500  # pods created or deleted in one reconciliation
MANAGED_BY = ("", "kubernetes.io/job-controller")  # `managedBy`
ORPHAN = "orphan "  # the prefix for the key of a pod that no Job controls any longer

COMPLETED = "Job completed"
SUSPENDED = ("JobSuspended", "Job suspended")
RESUMED = ("JobResumed", "Job resumed")


class JobController(PodOwner):
    """Runs the Pods of each Job. A queue key is a Job, or an orphaned Pod that still has the tracking finalizer."""

    name = "job"
    user = service_account("kube-system", "job-controller")
    resource = JOBS
    kind = "Job"

    def start(self) -> None:
        """Watch Jobs and Pods. Also index Pods by the name of their Job, to find those that a deleted Job left behind."""
        super().start()
        self.informers("pods", job=by_job)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the Pod's Job. Also enqueue an orphaned Pod whose tracking finalizer would block its deletion."""
        super().on_pod(event)
        if event.type != "DELETED" and is_tracked(event.object) and controller_of(event.object) is None:
            self.enqueue(f"{ORPHAN}{event.key}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Check whether the Job has succeeded or failed, create or delete Pods accordingly, and update its status."""
        if key.startswith(ORPHAN):
            await self._sync_orphan_pod(self.pods.by_key(key.removeprefix(ORPHAN)))
            return None
        job: Obj | None = self.sets.by_key(key)
        uid = job["metadata"]["uid"] if job is not None else ""
        await self._untrack_stale_pods(key, uid)
        if job is None or is_finished(job) or job["spec"].get("managedBy", "") not in MANAGED_BY:
            return None
        if not (found := self.claim_pods(job)).is_settled:
            await adopt_and_release(self.client, "pods", job, found, TRACKING)
            return None  # the changed Pods enqueue the key again
        job_pods = JobPods(job, self.pods.by_index("controller_uid", uid))
        if is_deleting(job):
            await self._remove_finalizers(job_pods.tracked)
            return None
        status = self._new_status(job_pods)
        end = interim_condition(job_pods, status, self.now)
        wait, failure = 0.0, None
        try:
            if end is None:
                wait = await self._manage_job(job_pods, status)
            else:
                self._set_condition(status, *end)
                await self._delete_pods(job, status, job_pods.active)
        except ApiError as error:
            failure = error
            wait = max(0.0, deadline_in(job, status, self.now) or 0.0)
        await self._track_job_status(job_pods, status, end[0] if end else "")
        return self.requeue(key, wait, failure)

    async def _sync_orphan_pod(self, pod: Obj | None) -> None:
        """Remove the tracking finalizer from a Pod that has no controller.

        The patch fails if a Job has adopted the Pod in the meantime, because that Job needs the finalizer.
        """
        if pod is None or controller_of(pod) is not None or not is_tracked(pod):
            return
        request = remove_finalizer_patch(pod)
        request.body["metadata"]["resourceVersion"] = pod["metadata"]["resourceVersion"]
        with suppress(NotFound, Conflict):  # after a conflict, the pod's change enqueues it again
            await self.client.request(request)

    # Pods.

    async def _manage_job(self, job_pods: JobPods, status: Status) -> float:
        """Create or delete Pods until the desired number are active.

        Return the seconds until the Job's deadline or the end of a backoff, or 0 if there is neither.
        """
        job = job_pods.job
        if job_pods.spec.get("suspend"):
            self._set_suspended(job, status, suspended=True)
            await self._delete_excess_pods(job_pods, status, job_pods.active)
            return 0.0
        self._set_suspended(job, status, suspended=False)
        deadline = deadline_in(job, status, self.now)
        waits = [deadline] if deadline is not None else []
        missing = job_pods.desired_active() - len(job_pods.active)
        self.compare(str(key_of(job)), (noted("active Pods"), len(job_pods.active), job_pods.desired_active()))
        if missing < 0:
            await self._delete_excess_pods(job_pods, status, job_pods.active[missing:][:BURST])
            return min(waits, default=0.0)
        if job_pods.replaces_failed_only:
            missing -= len(job_pods.terminating)
        if missing > 0 and job_pods.limit_per_index is None and (backoff := job_pods.backoff(self.now)) > 0:
            waits.append(backoff)
        elif missing > 0:
            pods, backoff = self._new_pods(job_pods, min(missing, BURST))
            waits += [backoff] if backoff else []
            await self._create_pods(job, status, pods)
        return min(waits, default=0.0)

    def _new_pods(self, job_pods: JobPods, count: int) -> tuple[list[Obj], float]:
        """Build up to `count` Pods for the Job. Also return the seconds until the next index leaves backoff, or 0."""
        pod = pod_from_template(job_pods.job)
        pod["metadata"]["finalizers"] = [*pod["metadata"].get("finalizers", ()), TRACKING]
        if not job_pods.is_indexed:
            return [pod] * count, 0.0
        running = [*job_pods.active, *(job_pods.terminating if job_pods.replaces_failed_only else ())]
        busy = {index for each in running if (index := job_pods.index_of(each)) is not None}
        settled = job_pods.succeeded_indexes | job_pods.failed_indexes | busy
        pods: list[Obj] = []
        waits: list[float] = []
        for index in pending_indexes(job_pods.completions or 0, settled):
            failures = job_pods.failures_at(index) if job_pods.limit_per_index is not None else None
            if failures and (backoff := job_pods.backoff(self.now, index)) > 0:
                waits.append(backoff)
            elif len(pods) < count:
                pods.append(with_completion_index(job_pods.job, pod, index, failures))
        return pods, min(waits, default=0.0)

    async def _delete_excess_pods(self, job_pods: JobPods, status: Status, pods: list[Obj]) -> None:
        """Delete Pods without counting them as failed, by removing their tracking finalizer first."""
        await self._remove_finalizers(pods)
        await self._delete_pods(job_pods.job, status, pods)

    async def _create_pods(self, job: Obj, status: Status, pods: list[Obj]) -> None:
        """Create Pods, and add them to `status.active`. Raises the first API error afterward."""
        created, error = await create_pods(self, job, pods)
        if created:
            status["active"] = status.get("active", 0) + len(created)
        if error is not None:
            raise error

    async def _delete_pods(self, job: Obj, status: Status, pods: list[Obj]) -> None:
        """Delete Pods, and move them from `active` to `terminating` in `status`. Raises the first API error afterward."""
        deleted, error = await delete_pods(self, job, pods)
        status["terminating"] += len(deleted)
        status["ready"] -= sum(map(is_ready, deleted))
        if active := status.pop("active", 0) - len(deleted):
            status["active"] = active
        if error is not None:
            raise error

    async def _remove_finalizers(self, pods: list[Obj]) -> None:
        """Remove the tracking finalizer from Pods. Raises the first API error other than NotFound."""
        requests = [remove_finalizer_patch(pod) for pod in pods if is_tracked(pod)]
        await send_ignoring_not_found(self.client, requests)

    async def _untrack_stale_pods(self, key: str, uid: str) -> None:
        """Remove the tracking finalizer from the Pods of a deleted Job.

        `uid` identifies the Job that has the name `key` now, if any. Its Pods keep the finalizer.
        """
        stale = [pod for pod in self.pods.by_index("job", key) if is_tracked(pod)]
        stale = [pod for pod in stale if (controller_of(pod) or {}).get("uid") != uid]
        if not stale:
            return
        if not uid:
            with suppress(NotFound):  # the informer may be in the middle of a relist
                namespace, _, name = key.partition("/")
                uid = (await self.client.get(JOBS, namespace, name))["metadata"]["uid"]
        await self._remove_finalizers([pod for pod in stale if (controller_of(pod) or {}).get("uid") != uid])

    # Status.

    async def _track_job_status(self, job_pods: JobPods, status: Status, end: str) -> None:
        """Count the finished Pods, remove their finalizers, and write the Job's status.

        `end` is SuccessCriteriaMet, FailureTarget or empty. If it is set and all Pods have stopped, the Job finishes.
        """
        job = job_pods.job
        ended = job_pods.to_untrack(is_finishing=bool(end))
        job_pods.record_uncounted(status, has_failed=end == "FailureTarget")
        if status != job.get("status") and (ended or status["uncountedTerminatedPods"] or end):
            job = await self.client.update_status(JOBS, {**job, "status": dict(status)})
        await self._remove_finalizers(ended)
        job_pods.flush_uncounted(status)
        if end and not status["terminating"] and "active" not in status:
            self._finish(job, status, end)
        if status != job.get("status"):
            await self.client.update_status(JOBS, {**job, "status": status})

    def _finish(self, job: Obj, status: Status, end: str) -> None:
        interim = condition({"status": status}, end)
        assert interim is not None
        reason, message = interim.get("reason", ""), interim.get("message", "")
        self._set_condition(status, TERMINAL_CONDITIONS[end], reason, message)
        if end == "SuccessCriteriaMet":
            status["completionTime"] = timestamp(self.now)
            self.events.normal(job, "Completed", COMPLETED)
        else:
            self.events.warning(job, reason, message)

    def _new_status(self, job_pods: JobPods) -> Status:
        """Return a copy of the Job's status with its start time and the current active, ready and terminating counts."""
        status = {name: value for name, value in job_pods.status.items() if name != "active"}
        if "startTime" not in status and not job_pods.spec.get("suspend"):
            status["startTime"] = timestamp(self.now)
        if job_pods.active:
            status["active"] = len(job_pods.active)
        status["ready"] = sum(map(is_ready, job_pods.active))
        status["terminating"] = len(job_pods.terminating)
        return status

    def _set_suspended(self, job: Obj, status: Status, *, suspended: bool) -> None:
        was = is_true({"status": status}, "Suspended")
        if suspended == was:
            return
        reason, message = SUSPENDED if suspended else RESUMED
        self._set_condition(status, "Suspended", reason, message, "True" if suspended else "False")
        if suspended:
            status.pop("startTime", None)
        else:
            status["startTime"] = timestamp(self.now)
        self.events.normal(job, "Suspended" if suspended else "Resumed", message)

    def _set_condition(self, status: Status, kind: str, reason: str, message: str, value: str = "True") -> None:
        known = condition({"status": status}, kind)
        if known is not None and known["status"] == value:
            return
        now = timestamp(self.now)
        entry = new_condition(kind, value, now, reason, message, lastProbeTime=now)
        status["conditions"] = with_condition(status.get("conditions"), entry)


def by_job(pod: Obj) -> list[str]:
    """Index function: the Job that controls the pod, as `namespace/name`."""
    owner = controller_of(pod)
    return [str(Key(pod["metadata"]["namespace"], owner["name"]))] if owner and owner["kind"] == "Job" else []
