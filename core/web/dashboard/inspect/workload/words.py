"""How many pods a workload has, and whether that is as it should be."""

from core.lib.kube.cron import parse_schedule
from core.lib.language import tr
from core.web.dashboard.inspect.panel import Why, well
from core.web.dashboard.inspect.workload.facts import Workload


def tally(workload: Workload) -> str:
    """`2 of 3 ready`; of a CronJob its schedule."""
    if workload.schedule:
        return workload.schedule
    if workload.is_job:
        return tr("{ready} of {want} succeeded", ready=workload.ready, want=workload.want)
    return tr("{ready} of {want} ready", ready=workload.ready, want=workload.want)


def is_lacking(workload: Workload) -> bool:
    """Whether the actual state differs from the desired one. `core/analysis/why/rollout.py` explains why."""
    if workload.schedule or workload.is_suspended:
        return False
    is_old = workload.resource == "deployments.apps" and workload.updated < workload.want
    return workload.ready < workload.want or is_old or workload.have > workload.want or not workload.is_seen


def _never_runs(schedule: str) -> bool:
    """Return whether a valid schedule names only dates that do not exist, such as 31 February."""
    try:
        return parse_schedule(schedule).next(0) is None
    except ValueError:  # it starts with a time zone
        return False


def why(workload: Workload) -> Why:
    """The sentence on top of one that has what is wanted."""
    if workload.manager:
        idle = tr(
            "Why is nothing changing? {silence}, so this workload is not being reconciled.",
            silence=workload.manager.sentence,
        )
        pods = tr("Its Pods: {tally}.", tally=tally(workload))
        return well(idle if workload.schedule else f"{idle} {pods}")
    if workload.is_suspended:
        return well(tr("Why is nothing happening? It is suspended, so no Pods are created until you resume it."))
    if workload.schedule and _never_runs(workload.schedule):
        return well(tr("Why is nothing happening? No date matches its schedule, so it never creates a Job."))
    if workload.schedule:
        return well(tr("What is it doing? It is waiting for its next scheduled time, when it creates a Job."))
    if workload.is_job:
        return well(tr("Why is nothing happening? The Job is complete."))
    if (more := workload.have - workload.want) > 0:
        return well(
            tr(
                "What is happening? The controller is terminating the Pods that exceed the desired count ({more}).",
                more=more,
            )
        )
    return well(
        tr(
            "Why is nothing happening? The current state matches the desired state, so the controller has "
            "nothing to do."
        )
    )
