"""How many pods a workload has, and whether that is as it should be."""

from core.dashboard.inspect.panel import Why, well
from core.dashboard.inspect.workload.facts import Workload
from core.language import tr


def tally(workload: Workload) -> str:
    """`2 of 3 ready`; of a CronJob its schedule."""
    if workload.schedule:
        return workload.schedule
    if workload.is_job:
        return tr("{ready} of {want} succeeded", ready=workload.ready, want=workload.want)
    return tr("{ready} of {want} ready", ready=workload.ready, want=workload.want)


def is_lacking(workload: Workload) -> bool:
    """Whether what is there is not what is wanted; why, says `core/why/rollout.py`."""
    if workload.schedule or workload.is_suspended:
        return False
    is_old = workload.resource == "deployments.apps" and workload.updated < workload.want
    return workload.ready < workload.want or is_old or workload.have > workload.want or not workload.is_seen


def why(workload: Workload) -> Why:
    """The sentence on top of one that has what is wanted."""
    if workload.manager:
        idle = tr("Why does nothing change? {silence}, and nobody acts on it.", silence=workload.manager.sentence)
        last = tr("{tally} was counted last.", tally=tally(workload))
        return well(idle if workload.schedule else f"{idle} {last}")
    if workload.is_suspended:
        return well(tr("Why does nothing happen? It is suspended: no pods are made until somebody resumes it."))
    if workload.schedule:
        return well(tr("What is it doing? It waits for the next time its schedule names, then makes a Job."))
    if workload.is_job:
        return well(tr("Why is nothing happening? Because it is done: nothing to do."))
    if (more := workload.have - workload.want) > 0:
        return well(tr("What is it doing? {more} more than wanted are there, and are ended.", more=more))
    return well(tr("Why is nothing happening? Because what is wanted is there: nothing to do."))
