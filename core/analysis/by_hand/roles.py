"""The table of roles, and the work of each."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import NamedTuple

from core.analysis.by_hand import endpoint_slice, node_lifecycle, replica_set, scheduler
from core.analysis.by_hand.model import Action, BadAction, Verb, Work, WorkItem
from core.analysis.by_hand.plans import Plan, Planner
from core.analysis.gaps import Gap, gaps_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.lib.kube import unreadable
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr


class Job(NamedTuple):
    """What a role does. `work` gets the gaps of the role's loop."""

    work: Callable[[ClusterView, list[Gap]], Work]
    planners: Mapping[Verb, Planner]


JOBS = {
    ManualRole.REPLICA_SET: Job(replica_set.work, replica_set.PLANNERS),
    ManualRole.SCHEDULER: Job(scheduler.work, scheduler.PLANNERS),
    ManualRole.ENDPOINT_SLICE: Job(endpoint_slice.work, endpoint_slice.PLANNERS),
    ManualRole.NODE_LIFECYCLE: Job(node_lifecycle.work, node_lifecycle.PLANNERS),
}


@isolating
def work_of(view: ClusterView, role: ManualRole) -> Work:
    """Return a role's work, even if it is not taken over. System namespaces come last."""
    work = JOBS[role].work(view, [gap for gap in gaps_of(view) if gap.loop == role])
    items, others = (tuple(sorted(each, key=_is_system_item)) for each in (work.items, work.others))
    return replace(work, items=items, others=others)


def role_of(action: Action) -> ManualRole:
    """Return the role that an action belongs to."""
    return next(role for role, job in JOBS.items() if action.verb in job.planners)


def plan_of(view: ClusterView, action: Action) -> Plan:
    """Return an action's requests and consequence. Raises BadAction or ObjectMissing."""
    try:
        return _plan(view, action)
    except Exception as error:
        unreadable.report(error, action.subject)
        raise BadAction(tr(unreadable.EXPLANATION)) from None


@isolating
def _plan(view: ClusterView, action: Action) -> Plan:
    return JOBS[role_of(action)].planners[action.verb](view, action)


def _is_system_item(item: WorkItem) -> bool:
    namespace = item.subject.split("/")[-2]
    return namespace.startswith("kube-")
