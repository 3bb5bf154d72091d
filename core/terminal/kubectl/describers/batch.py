"""The describers of Jobs and CronJobs."""

from core.kubernetes.apiserver.tables.columns import NONE, UNSET, selector_text
from core.kubernetes.apiserver.tables.durations import human
from core.lib.kube.objects import Obj
from core.lib.kube.times import parse_timestamp
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    controlled_by,
    identity,
    metadata,
    optional,
    time_text,
)
from core.terminal.kubectl.describers.pods import describe_template

SETTINGS = {
    "Completion Mode": "completionMode",
    "Suspend": "suspend",
    "Backoff Limit": "backoffLimit",
    "TTL Seconds After Finished": "ttlSecondsAfterFinished",
}


def describe_job(context: Context, job: Obj) -> Lines:
    """Describe a Job."""
    spec, status = job["spec"], job.get("status") or {}
    yield from identity(job)
    yield f"Selector:\t{selector_text(spec.get('selector'))}"
    yield from metadata(job)
    yield from controlled_by(job)
    yield from optional("Parallelism", spec.get("parallelism"))
    yield f"Completions:\t{spec.get('completions', UNSET)}"
    for title, field in SETTINGS.items():
        yield from optional(title, spec.get(field))
    start, end = status.get("startTime"), status.get("completionTime")
    yield from optional("Start Time", start and time_text(start))
    yield from optional("Completed At", end and time_text(end))
    yield from optional("Duration", start and end and human(parse_timestamp(end) - parse_timestamp(start)))
    yield from active_deadline(spec)
    active = f"{status.get('active', 0)} Active" + (f" ({status['ready']} Ready)" if "ready" in status else "")
    yield f"Pods Statuses:\t{active} / {status.get('succeeded', 0)} Succeeded / {status.get('failed', 0)} Failed"
    if spec.get("completionMode") == "Indexed":
        yield f"Completed Indexes:\t{status.get('completedIndexes') or NONE}"
    yield from describe_template(spec["template"])
    yield from context.events(job)


def active_deadline(spec: Obj) -> Lines:
    """Yield the deadline of a Job, if it has one."""
    if "activeDeadlineSeconds" in spec:
        yield f"Active Deadline Seconds:\t{spec['activeDeadlineSeconds']}s"


def describe_cron_job(context: Context, obj: Obj) -> Lines:
    """Describe a CronJob."""
    spec, status, job = obj["spec"], obj.get("status") or {}, obj["spec"]["jobTemplate"]["spec"]
    deadline, last = spec.get("startingDeadlineSeconds"), status.get("lastScheduleTime")
    yield from identity(obj)
    yield from metadata(obj)
    yield f"Schedule:\t{spec['schedule']}"
    yield f"Concurrency Policy:\t{spec['concurrencyPolicy']}"
    yield f"Suspend:\t{bool(spec.get('suspend'))}"
    yield f"Successful Job History Limit:\t{spec.get('successfulJobsHistoryLimit', UNSET)}"
    yield f"Failed Job History Limit:\t{spec.get('failedJobsHistoryLimit', UNSET)}"
    yield f"Starting Deadline Seconds:\t{UNSET if deadline is None else f'{deadline}s'}"
    yield f"Selector:\t{selector_text(job['selector']) if 'selector' in job else UNSET}"
    yield f"Parallelism:\t{job.get('parallelism', UNSET)}"
    yield f"Completions:\t{job.get('completions', UNSET)}"
    yield from active_deadline(job)
    yield from describe_template(job["template"])
    yield f"Last Schedule Time:\t{time_text(last) if last else UNSET}"
    yield f"Active Jobs:\t{', '.join(each.get('name', '') for each in status.get('active') or ()) or NONE}"
    yield from context.events(obj)
