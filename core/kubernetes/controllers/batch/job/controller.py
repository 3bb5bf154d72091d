"""The control loop: watches Jobs and pods, creates and deletes pods, counts those that ended, writes the status."""

from contextlib import suppress

from core.kubernetes.client import Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.batch.job.books import Books
from core.kubernetes.controllers.batch.job.ends import ENDS, Status, deadline_in, end_of, is_finished
from core.kubernetes.controllers.batch.job.indexes import pending_indexes, pod_of_index
from core.kubernetes.controllers.batch.job.tracking import TRACKING, is_tracked, untracked
from core.kubernetes.controllers.pods.ownership import settle
from core.kubernetes.controllers.pods.podcontrol import create_pods, delete_pods
from core.kubernetes.controllers.pods.podowner import PodOwner
from core.kubernetes.controllers.workloads.replication import pod_from_template
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError, Conflict, NotFound
from core.lib.kube.objects import Key, Obj, condition, controller_of, is_deleting, is_true, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.language import noted

JOBS = "jobs.batch"
BURST = 500  # pods created or deleted in one go
OURS = ("", "kubernetes.io/job-controller")  # `managedBy`
ORPHAN = "orphan "  # before the key of a pod that no Job controls any longer

COMPLETED = "Job completed"
SUSPENDED = ("JobSuspended", "Job suspended")
RESUMED = ("JobResumed", "Job resumed")


class JobController(PodOwner):
    """One key a Job, or a pod that lost its Job and still carries its finalizer."""

    name = "job"
    user = service_account("kube-system", "job-controller")
    resource = JOBS
    kind = "Job"

    def start(self) -> None:
        """Pods are indexed by the Job's uid, and by its name for what an earlier Job of it left behind."""
        super().start()
        self.informers("pods", job=by_job)

    def on_pod(self, event: WatchEvent) -> None:
        """A pod that no Job controls any longer must be released, or nobody could ever delete it."""
        super().on_pod(event)
        if event.type != "DELETED" and is_tracked(event.object) and controller_of(event.object) is None:
            self.enqueue(f"{ORPHAN}{event.key}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Count what ended, see whether that ends the Job, else create or delete pods."""
        if key.startswith(ORPHAN):
            await self._untrack_orphan(self.pods.by_key(key.removeprefix(ORPHAN)))
            return None
        job: Obj | None = self.sets.by_key(key)
        uid = job["metadata"]["uid"] if job is not None else ""
        await self._release(key, uid)
        if job is None or is_finished(job) or job["spec"].get("managedBy", "") not in OURS:
            return None
        if not (found := self.claimed(job)).is_settled:
            await settle(self.client, "pods", job, found, TRACKING)
            return None  # the pods wake this loop again
        books = Books(job, self.pods.by_index("controller_uid", uid))
        if is_deleting(job):
            await self._untrack(books.tracked)
            return None
        status = self._counts(books)
        end = end_of(books, status, self.now)
        wait, failure = 0.0, None
        try:
            if end is None:
                wait = await self._work(books, status)
            else:
                self._set_condition(status, *end)
                await self._delete(job, status, books.active)
        except ApiError as error:
            failure = error
        await self._account(books, status, end[0] if end else "")
        if failure is not None:
            raise failure
        return again(wait) if wait else None

    async def _untrack_orphan(self, pod: Obj | None) -> None:
        """The patch fails if a Job has adopted the pod in the meantime, because that Job needs the finalizer."""
        if pod is None or controller_of(pod) is not None or not is_tracked(pod):
            return
        request = untracked(pod)
        request.body["metadata"]["resourceVersion"] = pod["metadata"]["resourceVersion"]
        with suppress(NotFound, Conflict):  # after a conflict, the pod's change enqueues it again
            await self.client.request(request)

    # Pods.

    async def _work(self, books: Books, status: Status) -> float:
        """Create or delete pods; seconds after which there is something to look at again."""
        job = books.job
        if books.spec.get("suspend"):
            self._note_suspension(job, status, suspended=True)
            await self._dismiss(books, status, books.active)
            return 0.0
        self._note_suspension(job, status, suspended=False)
        deadline = deadline_in(job, status, self.now)
        waits = [deadline] if deadline is not None else []
        missing = books.wanted() - len(books.active)
        self.compare(str(key_of(job)), (noted("active Pods"), len(books.active), books.wanted()))
        if missing < 0:
            await self._dismiss(books, status, books.active[missing:][:BURST])
            return min(waits, default=0.0)
        if books.replaces_failed_only:
            missing -= len(books.terminating)
        if missing > 0 and books.limit_per_index is None and (backoff := books.backoff(self.now)) > 0:
            waits.append(backoff)
        elif missing > 0:
            pods, backoff = self._new_pods(books, min(missing, BURST))
            waits += [backoff] if backoff else []
            await self._create(job, status, pods)
        return min(waits, default=0.0)

    def _new_pods(self, books: Books, count: int) -> tuple[list[Obj], float]:
        """The pods to create, at most `count`; and the seconds until an index that failed may have its next."""
        pod = pod_from_template(books.job)
        pod["metadata"]["finalizers"] = [*pod["metadata"].get("finalizers", ()), TRACKING]
        if not books.is_indexed:
            return [pod] * count, 0.0
        at_work = [*books.active, *(books.terminating if books.replaces_failed_only else ())]
        busy = {index for each in at_work if (index := books.index_of(each)) is not None}
        settled = books.done | books.failed_indexes | busy
        pods: list[Obj] = []
        waits: list[float] = []
        for index in pending_indexes(books.completions or 0, settled):
            failures = books.failures_at(index) if books.limit_per_index is not None else None
            if failures and (backoff := books.backoff(self.now, index)) > 0:
                waits.append(backoff)
            elif len(pods) < count:
                pods.append(pod_of_index(books.job, pod, index, failures))
        return pods, min(waits, default=0.0)

    async def _dismiss(self, books: Books, status: Status, pods: list[Obj]) -> None:
        """Delete pods that have done nothing wrong: they are not counted as failed."""
        await self._untrack(pods)
        await self._delete(books.job, status, pods)

    async def _create(self, job: Obj, status: Status, pods: list[Obj]) -> None:
        """Count the pods that were created as active, then raise the first error."""
        created, error = await create_pods(self, job, pods)
        if created:
            status["active"] = status.get("active", 0) + len(created)
        if error is not None:
            raise error

    async def _delete(self, job: Obj, status: Status, pods: list[Obj]) -> None:
        """Count the pods that were deleted as terminating, then raise the first error."""
        deleted, error = await delete_pods(self, job, pods)
        status["terminating"] += len(deleted)
        status["ready"] -= sum(map(is_ready, deleted))
        if active := status.pop("active", 0) - len(deleted):
            status["active"] = active
        if error is not None:
            raise error

    async def _untrack(self, pods: list[Obj]) -> None:
        """Take the finalizer off. Raises the first error; a pod that is gone needs nothing."""
        requests = [untracked(pod) for pod in pods if is_tracked(pod)]
        for answer in await self.client.batch(requests) if requests else ():
            if isinstance(answer, ApiError) and not isinstance(answer, NotFound):
                raise answer

    async def _release(self, key: str, uid: str) -> None:
        """Let go the pods of a Job that is gone, or of an earlier one of this name: nobody counts them any more."""
        left = [pod for pod in self.pods.by_index("job", key) if is_tracked(pod)]
        left = [pod for pod in left if (controller_of(pod) or {}).get("uid") != uid]
        if not left:
            return
        if not uid:
            try:  # the informer may only be listing anew
                namespace, _, name = key.partition("/")
                uid = (await self.client.get(JOBS, namespace, name))["metadata"]["uid"]
            except NotFound:
                pass
        await self._untrack([pod for pod in left if (controller_of(pod) or {}).get("uid") != uid])

    # What is written.

    async def _account(self, books: Books, status: Status, end: str) -> None:
        """Count the pods that ended, and end the Job when it is to and the last of them has."""
        job = books.job
        ended = books.ended(is_over=bool(end))
        books.note(status, has_failed=end == "FailureTarget")
        if status != job.get("status") and (ended or status["uncountedTerminatedPods"] or end):
            job = await self.client.update_status(JOBS, {**job, "status": dict(status)})
        await self._untrack(ended)
        books.count(status)
        if end and not status["terminating"] and "active" not in status:
            self._finish(job, status, end)
        if status != job.get("status"):
            await self.client.update_status(JOBS, {**job, "status": status})

    def _finish(self, job: Obj, status: Status, end: str) -> None:
        foretold = condition({"status": status}, end)
        assert foretold is not None
        reason, message = foretold["reason"], foretold["message"]
        self._set_condition(status, ENDS[end], reason, message)
        if end == "SuccessCriteriaMet":
            status["completionTime"] = timestamp(self.now)
            self.events.normal(job, "Completed", COMPLETED)
        else:
            self.events.warning(job, reason, message)

    def _counts(self, books: Books) -> Status:
        """The numbers of the status; `active` and the like are left out while they are zero, as the real one does."""
        status = {name: value for name, value in books.status.items() if name != "active"}
        if "startTime" not in status and not books.spec.get("suspend"):
            status["startTime"] = timestamp(self.now)
        if books.active:
            status["active"] = len(books.active)
        status["ready"] = sum(map(is_ready, books.active))
        status["terminating"] = len(books.terminating)
        return status

    def _note_suspension(self, job: Obj, status: Status, *, suspended: bool) -> None:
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
