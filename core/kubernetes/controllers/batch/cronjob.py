"""The CronJob controller: creates Jobs on a schedule. Owns Jobs.

The controller watches CronJobs and Jobs. It creates a Job for the most recent scheduled time, and skips earlier times
that it missed. The Job's name contains the time, so no run starts twice. `concurrencyPolicy` decides what happens if a
Job is still running. The controller deletes finished Jobs that exceed the history limits.

Upstream: `pkg/controller/cronjob`. Here, schedules follow the cluster's virtual clock.
"""

from typing import Any

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.reconciler import by_controller_uid
from core.kubernetes.controllers.batch.job import is_finished
from core.lib.kube.cron import Schedule, parse_schedule, time_zone
from core.lib.kube.errors import AlreadyExists, ApiError, NotFound
from core.lib.kube.objects import Obj, is_deleting, is_true, owner_reference
from core.lib.kube.requests import service_account
from core.lib.kube.times import parse_timestamp, timestamp

JOBS = "jobs.batch"
SCHEDULED_FOR = "batch.kubernetes.io/cronjob-scheduled-timestamp"
MISSED_MAX = 100  # missed start times above which the controller warns
LATE = 0.1  # seconds after its time at which a Job is made

UNPARSEABLE = 'unparseable schedule: "{schedule}" : {why}'
UNKNOWN_ZONE = 'invalid timeZone: "{zone}": unknown time zone {zone}'
MISSED = "Missed scheduled time to start a job: {time}"
ALREADY_ACTIVE = "Not starting job because prior execution is running and concurrency policy is Forbid"
CREATED, DELETED = "Created job {name}", "Deleted job {name}"
COMPLETED = "Saw completed job: {name}, condition: {condition}"
MISSING = "Active job went missing: {name}"
UNEXPECTED = "Saw a job that the controller did not create or forgot: {name}"
TOO_MANY_MISSED = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"


class CronJobController(Reconciler):
    """Creates the Jobs of each CronJob. All state is in the API objects, so a restart loses nothing."""

    name = "cronjob"
    user = service_account("kube-system", "cronjob-controller")

    def start(self) -> None:
        """Watch CronJobs, and the Jobs that they own."""
        self.crons = self.watch("cronjobs.batch")
        self.jobs = self.watch(JOBS, self.enqueue_owner("CronJob"), controller_uid=by_controller_uid)

    async def reconcile(self, key: str) -> Result | None:
        """Update the CronJob's active Jobs, start the Job that is due, delete old Jobs, and requeue for the next run."""
        cron: Obj | None = self.crons.by_key(key)
        if cron is None:
            return None
        jobs: list[Obj] = self.jobs.by_index("controller_uid", cron["metadata"]["uid"])
        status = dict(cron.get("status") or {})
        self._update_active_jobs(cron, status, jobs)
        wait, failure = 0.0, None
        try:
            if not is_deleting(cron):
                wait = await self._sync_cron_job(cron, status)
        except ApiError as error:
            failure = error
        failure = await self._cleanup_finished_jobs(cron, jobs) or failure
        if status != (cron.get("status") or {}):
            await self.client.update_status("cronjobs.batch", {**cron, "status": status})
        if failure is not None:
            raise failure
        return again(wait) if wait else None

    def _update_active_jobs(self, cron: Obj, status: dict[str, Any], jobs: list[Obj]) -> None:
        """Remove finished and missing Jobs from `status.active`, record Events, and set `lastSuccessfulTime`."""
        by_uid = {job["metadata"]["uid"]: job for job in jobs}
        listed = {reference.get("uid") for reference in status.get("active", ())}
        for uid, job in by_uid.items():
            if uid not in listed and not is_finished(job):
                self.events.warning(cron, "UnexpectedJob", UNEXPECTED.format(name=job["metadata"]["name"]))
        active = []
        for reference in status.pop("active", ()):
            known = by_uid.get(reference.get("uid", ""))
            if known is None:
                self.events.normal(cron, "MissingJob", MISSING.format(name=reference.get("name", "")))
            elif is_finished(known):
                kind = "Complete" if is_true(known, "Complete") else "Failed"
                text = COMPLETED.format(name=reference.get("name", ""), condition=kind)
                self.events.normal(cron, "SawCompletedJob", text)
            else:
                active.append(reference)
        if active:
            status["active"] = active
        ends = [job["status"]["completionTime"] for job in jobs if (job.get("status") or {}).get("completionTime")]
        if ends:
            status["lastSuccessfulTime"] = max(ends)

    async def _sync_cron_job(self, cron: Obj, status: dict[str, Any]) -> float:
        """Create the Job that is due, if any. Return the seconds until the next scheduled time, or 0 if there is none."""
        spec = cron["spec"]
        schedule = self._parse_schedule(cron)
        if spec.get("suspend") or schedule is None:
            return 0.0
        earliest = self._earliest_time(cron)
        scheduled_time = schedule.latest(earliest, self.now)
        upcoming = schedule.next(earliest if scheduled_time is None else scheduled_time)
        wait = max(0.0, upcoming - self.now) + LATE if upcoming is not None else 0.0
        if scheduled_time is None:
            return wait
        if missed_times(schedule, earliest, self.now) > MISSED_MAX:
            self.events.warning(cron, "TooManyMissedTimes", TOO_MANY_MISSED)
        deadline = spec.get("startingDeadlineSeconds")
        if deadline is not None and scheduled_time + deadline < self.now:
            self.events.warning(cron, "MissSchedule", MISSED.format(time=timestamp(scheduled_time)))
            return wait
        policy = spec.get("concurrencyPolicy", "Allow")
        if policy == "Forbid" and status.get("active"):
            self.events.normal(cron, "JobAlreadyActive", ALREADY_ACTIVE)
            return wait
        if policy == "Replace":
            for reference in status.get("active", ()):
                await self._delete_job(cron, reference["name"])
            status.pop("active", None)
        await self._create_job(cron, status, scheduled_time)
        return wait

    def _parse_schedule(self, cron: Obj) -> Schedule | None:
        spec = cron["spec"]
        zone = time_zone(spec.get("timeZone") or "")
        if zone is None:
            self.events.warning(cron, "UnknownTimeZone", UNKNOWN_ZONE.format(zone=spec["timeZone"]))
            return None
        try:
            return parse_schedule(spec["schedule"], zone)
        except ValueError as error:
            text = UNPARSEABLE.format(schedule=spec["schedule"], why=error)
            self.events.warning(cron, "UnparseableSchedule", text)
            return None

    def _earliest_time(self, cron: Obj) -> float:
        """Return the time after which to look for missed runs.

        This is the last scheduled time, or else the creation time, but at most `startingDeadlineSeconds` ago.
        """
        last = (cron.get("status") or {}).get("lastScheduleTime")
        earliest = parse_timestamp(last or cron["metadata"]["creationTimestamp"])
        deadline = cron["spec"].get("startingDeadlineSeconds")
        return earliest if deadline is None else max(earliest, self.now - deadline)

    async def _create_job(self, cron: Obj, status: dict[str, Any], scheduled_time: float) -> None:
        job = job_from_template(cron, scheduled_time)
        try:
            created = await self.client.create(JOBS, job)
        except AlreadyExists:
            # The status write after an earlier attempt failed, or another client took the name.
            created = await self.client.get(JOBS, job["metadata"]["namespace"], job["metadata"]["name"])
            listed = any(reference.get("uid") == created["metadata"]["uid"] for reference in status.get("active", ()))
            if listed or by_controller_uid(created) != [cron["metadata"]["uid"]]:
                return
        except ApiError as error:
            self.events.warning(cron, "FailedCreate", f"Error creating job: {error.message}")
            raise
        else:
            self.events.normal(cron, "SuccessfulCreate", CREATED.format(name=created["metadata"]["name"]))
        meta = created["metadata"]
        reference = {"apiVersion": "batch/v1", "kind": "Job", "name": meta["name"], "namespace": meta["namespace"]}
        reference |= {"uid": meta["uid"], "resourceVersion": meta["resourceVersion"]}
        status["active"] = [*status.get("active", ()), reference]
        status["lastScheduleTime"] = timestamp(scheduled_time)

    async def _cleanup_finished_jobs(self, cron: Obj, jobs: list[Obj]) -> ApiError | None:
        """Delete the oldest finished Jobs that exceed the CronJob's history limits. Return the first error."""
        for kind, limit in (("Complete", "successfulJobsHistoryLimit"), ("Failed", "failedJobsHistoryLimit")):
            keep = cron["spec"].get(limit)
            ended = sorted((job for job in jobs if is_true(job, kind) and not is_deleting(job)), key=_by_start_time)
            if keep is not None:
                for job in ended[: max(0, len(ended) - keep)]:
                    try:
                        await self._delete_job(cron, job["metadata"]["name"])
                    except ApiError as error:
                        return error
        return None

    async def _delete_job(self, cron: Obj, name: str) -> None:
        try:
            await self.client.delete(JOBS, cron["metadata"]["namespace"], name, propagationPolicy="Background")
        except NotFound:
            return
        except ApiError as error:
            self.events.warning(cron, "FailedDelete", f"Deleted job: {error.message}")
            raise
        self.events.normal(cron, "SuccessfulDelete", DELETED.format(name=name))


def missed_times(schedule: Schedule, after: float, now: float) -> int:
    """Estimate how many scheduled times lie between `after` and `now`, from the interval between the first two."""
    first = schedule.next(after)
    second = schedule.next(first) if first is not None else None
    if first is None or second is None:
        return 0
    return int((now - first) // (second - first)) + 1


def job_from_template(cron: Obj, scheduled_time: float) -> Obj:
    """Build a CronJob's Job for a scheduled time. Its name ends with that time, in minutes since the Unix epoch."""
    template, meta = cron["spec"]["jobTemplate"], cron["metadata"]
    template_meta = template.get("metadata") or {}
    metadata = {
        "name": f"{meta['name']}-{int(scheduled_time) // 60}",
        "namespace": meta["namespace"],
        "annotations": (template_meta.get("annotations") or {}) | {SCHEDULED_FOR: timestamp(scheduled_time)},
        "ownerReferences": [owner_reference(cron)],
    }
    if template_meta.get("labels"):
        metadata["labels"] = template_meta["labels"]
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template["spec"]}


def _by_start_time(job: Obj) -> tuple[str, str]:
    return (job.get("status") or {}).get("startTime", ""), job["metadata"]["name"]
