"""Compares each workload with its ReplicaSets or Pods.

A gap is the distance to the state in which the controller has nothing left to do. A rollout therefore has a gap until
it ends, while a paused rollout, a partition and the OnDelete strategy leave old Pods without one.
"""

from collections.abc import Iterable, Sequence
from math import inf
from typing import NamedTuple

from core.analysis.gaps.inventory import REPLICA_SETS, WORKLOADS, Inventory, workload_address
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, Reason, ReplicaCounts, keys_of
from core.kubernetes.controllers.batch.job import JobController, conditions
from core.kubernetes.controllers.batch.job.controller import MANAGED_BY
from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.kubernetes.controllers.pods.ownership import ClaimResult, claim_objects
from core.kubernetes.controllers.pods.podstate import is_active
from core.kubernetes.controllers.workloads import daemonpods, history, ordinals
from core.kubernetes.controllers.workloads.daemonset import DaemonSetController
from core.kubernetes.controllers.workloads.deployment import DeploymentController
from core.kubernetes.controllers.workloads.deployment.newset import find_new_replica_set
from core.kubernetes.controllers.workloads.deployment.rollout import strategy_of
from core.kubernetes.controllers.workloads.deployment.sizes import limits, proportional_sizes
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.kubernetes.controllers.workloads.replicaset import ReplicaSetController
from core.kubernetes.controllers.workloads.replicationcontroller import ReplicationControllerController
from core.kubernetes.controllers.workloads.statefulset import StatefulSetController
from core.kubernetes.controllers.workloads.statefulview import StatefulSetView
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.selectors import object_selector, set_selector

LOOPS = {
    "Deployment": DeploymentController.name,
    "ReplicaSet": ReplicaSetController.name,
    "ReplicationController": ReplicationControllerController.name,
    "StatefulSet": StatefulSetController.name,
    "DaemonSet": DaemonSetController.name,
    "Job": JobController.name,
}


class Comparison(NamedTuple):
    """A workload's counts, and its own gap if it has one."""

    counts: ReplicaCounts
    gap: Gap | None


def compare(inventory: Inventory, workload: Obj, memo: Memo) -> Comparison:
    """Compare a workload with what it owns. One that is being deleted, alone or with its namespace, has no gap."""
    found = _compare_by_kind(inventory, workload, memo)
    if found.gap and (is_deleting(workload) or inventory.is_in_terminating_namespace(workload)):
        return found._replace(gap=None)
    return found


def _compare_by_kind(inventory: Inventory, workload: Obj, memo: Memo) -> Comparison:
    uid, kind, pods = workload["metadata"]["uid"], workload["kind"], inventory.owned(workload)
    if kind == "Deployment":
        sets = inventory.owned(workload, REPLICA_SETS)
        counts = [compare(inventory, each, memo).counts for each in sets]
        return memo.call(uid, _deployment, workload, sets, counts)
    if kind == "Job":
        return memo.call(uid, _job, workload, pods)
    if kind == "StatefulSet":
        return memo.call(uid, _stateful_set, workload, pods, inventory.owned(workload, history.RESOURCE))
    if kind == "DaemonSet":
        revisions = inventory.owned(workload, history.RESOURCE)
        return memo.call(uid, _daemon_set, workload, pods, revisions, inventory.all("nodes"))
    return memo.call(uid, _replica_set, workload, pods, inventory.orphans(workload))


def _deployment(deployment: Obj, owned: list[Obj], counts: list[ReplicaCounts]) -> Comparison:
    sets = _claim(deployment, owned).kept
    new = find_new_replica_set(deployment["spec"]["template"], sets)
    total = ReplicaCounts(
        desired=replicas_of(deployment),
        existing=sum(each.existing for each in counts),
        ready=sum(each.ready for each in counts),
        updated=sum(each.existing for entry, each in zip(owned, counts, strict=True) if entry is new),
    )
    gap = _paused_gap(deployment, sets) if deployment["spec"].get("paused") else _rollout_gap(deployment, sets, new)
    return Comparison(total, gap)


def _rollout_gap(deployment: Obj, sets: list[Obj], new: Obj | None) -> Gap | None:
    desired, actual = replicas_of(deployment), replicas_of(new) if new else 0
    old = [entry for entry in sets if entry is not new and replicas_of(entry)]
    if new is None:
        return _gap(deployment, desired, actual, Reason.ABSENT, stale=old)
    if old:
        return _gap(deployment, desired, actual, Reason.TEMPLATE, stale=old)
    return _gap(deployment, desired, actual) if actual != desired else None


def _paused_gap(deployment: Obj, sets: list[Obj]) -> Gap | None:
    """The controller only scales the ReplicaSets that exist. In the middle of a rollout, it keeps the surge."""
    active = [entry for entry in sets if replicas_of(entry)]
    desired, actual = replicas_of(deployment), sum(map(replicas_of, active))
    if len(active) > 1:
        is_rolling = strategy_of(deployment) == "RollingUpdate"
        desired = sum(proportional_sizes(deployment, limits(deployment), active).values()) if is_rolling else actual
    return _gap(deployment, desired, actual) if sets and actual != desired else None


def _replica_set(owner: Obj, owned: list[Obj], orphans: list[Obj]) -> Comparison:
    """A ReplicaSet or a ReplicationController. It never replaces a Pod because of its template."""
    claimed = claim_replicas(owner, owned, orphans)
    desired, active = replicas_of(owner), list(filter(is_active, claimed.kept))
    counts = _counts(desired, active, updated=len(active))
    if len(active) != desired:
        return Comparison(counts, _gap(owner, desired, len(active)))
    if claimed.adopt:
        return Comparison(counts, _gap(owner, desired, len(active) + len(claimed.adopt)))
    if claimed.release:
        return Comparison(counts, _gap(owner, desired, len(active), Reason.UNSELECTED, stale=claimed.release))
    return Comparison(counts, None)


def claim_replicas(owner: Obj, owned: list[Obj], orphans: list[Obj]) -> ClaimResult:
    """Return the Pods that a ReplicaSet or a ReplicationController keeps, must adopt and must release."""
    return _claim(owner, owned, filter(is_active, orphans))


def _stateful_set(owner: Obj, owned: list[Obj], revisions: list[Obj]) -> Comparison:
    active = filter(is_active, _claim(owner, owned).kept)
    pods = {ordinal: pod for pod in active if (ordinal := ordinals.ordinal_of(owner, pod)) is not None}
    revision = history.find_revision(owner, revisions)
    name = revision["metadata"]["name"] if revision else None
    view = StatefulSetView(owner, pods, current={}, update=revision or {})
    old = {ordinal: pod for ordinal, pod in pods.items() if history.hash_of(pod) != name}
    counts = _counts(replicas_of(owner), list(pods.values()), updated=len(pods) - len(old))
    surplus = [pod for ordinal, pod in pods.items() if ordinal not in view.ordinals]
    outdated = [pod for ordinal, pod in old.items() if view.is_rolling and ordinal >= view.partition]
    return Comparison(counts, _pods_gap(owner, counts, surplus, outdated))


def _daemon_set(owner: Obj, owned: list[Obj], revisions: list[Obj], nodes: list[Obj]) -> Comparison:
    """A Pod that may only stay, as on a node that is unreachable, is neither desired nor surplus, and does not count."""
    placements = daemonpods.placements_for(owner, nodes, filter(is_active, _claim(owner, owned).kept))
    placed = [pod for each in placements if each.should_run for pod in each.pods]
    misplaced = [pod for each in placements if not each.may_stay for pod in each.pods]
    revision = history.find_revision(owner, revisions)
    digest = history.hash_of(revision) if revision else None
    old = [pod for pod in placed if history.hash_of(pod) != digest]
    desired = sum(each.should_run for each in placements)
    pods = placed + misplaced
    counts = _counts(desired, pods, updated=sum(history.hash_of(pod) == digest for pod in pods))
    outdated = old if daemonpods.is_rolling_update(owner) else []
    duplicates = [pod for each in placements if each.should_run for pod in each.pods[1:]]
    is_surging = bool(outdated and duplicates)
    if is_surging:
        return Comparison(counts, _gap(owner, desired, len(placed) - len(old), Reason.TEMPLATE, stale=outdated))
    return Comparison(counts, _pods_gap(owner, counts, misplaced + duplicates, outdated))


def _pods_gap(owner: Obj, counts: ReplicaCounts, surplus: list[Obj], outdated: list[Obj]) -> Gap | None:
    """Return the gap of a workload that replaces its own Pods."""
    if counts.existing != counts.desired:
        return _gap(owner, counts.desired, counts.existing, stale=surplus or outdated)
    if surplus:
        return _gap(owner, counts.desired, counts.existing, Reason.SURPLUS, stale=surplus)
    if outdated:
        return _gap(owner, counts.desired, counts.desired - len(outdated), Reason.TEMPLATE, stale=outdated)
    return None


def _job(job: Obj, owned: list[Obj]) -> Comparison:
    """The gap compares the active Pods. Only the Job's status remembers the finished Pods that have been deleted."""
    pods = JobPods(job, owned)
    completions = pods.succeeded + pods.desired_active() if pods.completions is None else pods.completions
    active = len(pods.active)
    existing = active + pods.succeeded
    counts = ReplicaCounts(completions, existing, ready=pods.succeeded, updated=existing)
    if conditions.is_finished(job) or pods.spec.get("managedBy", "") not in MANAGED_BY:
        return Comparison(counts, None)
    if conditions.interim_condition(pods, pods.status, now=-inf):  # a deadline counts once the controller has seen it
        return Comparison(counts, _gap(job, 0, active, Reason.COUNT if active else Reason.UNFINISHED))
    desired = _desired_active(pods)
    return Comparison(counts, _gap(job, desired, active) if active != desired else None)


def _desired_active(pods: JobPods) -> int:
    """An index that has failed for good gets no further Pod."""
    if pods.spec.get("suspend"):
        return 0
    if pods.completions is None:
        return pods.desired_active()
    open_completions = pods.completions - pods.succeeded - len(pods.failed_indexes)
    return min(pods.desired_active(), max(0, open_completions))


def _claim(owner: Obj, owned: Sequence[Obj], orphans: Iterable[Obj] = ()) -> ClaimResult:
    selector = owner["spec"].get("selector") or {}
    matches = set_selector(selector) if owner["kind"] == "ReplicationController" else object_selector(selector)
    return claim_objects(owner, matches, owned, list(orphans))


def _counts(desired: int, pods: list[Obj], updated: int) -> ReplicaCounts:
    return ReplicaCounts(desired, len(pods), sum(map(is_ready, pods)), updated)


def _gap(owner: Obj, desired: int, actual: int, reason: Reason = Reason.COUNT, stale: Iterable[Obj] = ()) -> Gap:
    return Gap(
        kind=GapKind.REPLICA_SETS if owner["kind"] == "Deployment" else GapKind.PODS,
        loop=LOOPS[owner["kind"]],
        component=CONTROLLER_MANAGER,
        resource=WORKLOADS[owner["kind"]],
        key=str(key_of(owner)),
        workload=workload_address(owner),
        desired=desired,
        actual=actual,
        stale=keys_of(stale),
        reason=reason,
    )
