"""The ReplicaSet controller's job by hand: create, delete, adopt and release Pods."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.by_hand.model import Action, BadAction, Choice, Verb, Work, WorkItem
from core.analysis.by_hand.plans import (
    Consequence,
    Plan,
    Planner,
    find,
    fine,
    harmful,
    refused,
    short_name,
)
from core.analysis.by_hand.rollouts import awaited_reports, plan_report
from core.analysis.gaps import Gap
from core.analysis.gaps.inventory import REPLICA_SETS, controller_resource
from core.analysis.gaps.survey import inventory_of
from core.analysis.gaps.workloads import claim_replicas
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.subjects import address_of
from core.kubernetes.client.calls import create_request
from core.kubernetes.controllers.pods.ownership import (
    ClaimResult,
    adoption_request,
    release_request,
)
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.kubernetes.controllers.pods.podstate import is_active
from core.kubernetes.controllers.workloads.deployment.sizes import available_of
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.kubernetes.controllers.workloads.replication import pod_from_template
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr, trn


class Replicas(NamedTuple):
    """A ReplicaSet with the Pods that it claims. Only the `active` ones count."""

    owner: Obj
    claimed: ClaimResult
    active: list[Obj]

    @classmethod
    def of(cls, view: ClusterView, owner: Obj) -> Replicas:
        """Find the Pods of a ReplicaSet."""
        inventory = inventory_of(view)
        claimed = claim_replicas(owner, inventory.owned(owner), inventory.orphans(owner))
        return cls(owner, claimed, list(filter(is_active, claimed.kept)))

    @property
    def desired(self) -> int:
        """The ReplicaSet's `spec.replicas`."""
        return replicas_of(self.owner)

    def ratio(self, change: int = 0) -> str:
        """Return a phrase such as `2 of 3 Pods`, after a change in their number."""
        return trn(
            "{actual} of {count} Pod",
            "{actual} of {count} Pods",
            self.desired,
            actual=len(self.active) + change,
        )


def work(view: ClusterView, gaps: list[Gap]) -> Work:
    """Return an item for each ReplicaSet that has a gap, or whose status holds up a rollout."""
    gap_of, reports = {gap.key: gap for gap in gaps}, awaited_reports(view)
    items: list[WorkItem] = []
    others: list[WorkItem] = []
    for owner in inventory_of(view).all(REPLICA_SETS):
        key = str(key_of(owner))
        gap = gap_of.get(key)
        if gap is not None:
            items.append(_item(Replicas.of(view, owner), gap))
        elif key in reports:
            items.append(_report_item(owner, reports[key]))
        elif replicas_of(owner) and not is_deleting(owner):
            others.append(_item(Replicas.of(view, owner), None))
    return Work(ManualRole.REPLICA_SET, tuple(items), tuple(others))


def _item(replicas: Replicas, gap: Gap | None) -> WorkItem:
    key, details = key_of(replicas.owner), [replicas.ratio()]
    if (surplus := len(replicas.active) - replicas.desired) > 0:
        details.append(tr("{count} too many", count=surplus))
    if orphans := replicas.claimed.adopt:
        details.append(
            trn(
                "{count} matching Pod has no owner",
                "{count} matching Pods have no owner",
                len(orphans),
            ),
        )
    if unselected := replicas.claimed.release:
        details.append(
            trn("{count} Pod no longer matches", "{count} Pods no longer match", len(unselected)),
        )
    return WorkItem(
        subject=address_of(REPLICA_SETS, key),
        title=short_name(key),
        detail="; ".join(details),
        choices=tuple(_choices(replicas, is_settled=gap is None)),
        gap=gap,
    )


def _report_item(owner: Obj, available: int) -> WorkItem:
    key = key_of(owner)
    detail = tr(
        "available Pods: {actual}, but its status says {reported}",
        actual=available,
        reported=available_of(owner),
    )
    choice = Choice(Action(Verb.UPDATE_STATUS, str(key)), tr("Update its status"))
    return WorkItem(
        subject=address_of(REPLICA_SETS, key),
        title=short_name(key),
        detail=detail,
        choices=(choice,),
    )


def _choices(replicas: Replicas, *, is_settled: bool) -> Iterator[Choice]:
    key, prefix = str(key_of(replicas.owner)), f"{key_of(replicas.owner).name}-"
    for pod in map(key_of, replicas.claimed.adopt):
        yield Choice(
            Action(Verb.ADOPT_POD, key, str(pod)),
            tr("Adopt {pod}", pod=pod.name),
            f"pod/{pod}",
        )
    for pod in map(key_of, replicas.claimed.release):
        label = tr("Release {pod}", pod=pod.name.removeprefix(prefix))
        yield Choice(Action(Verb.RELEASE_POD, key, str(pod)), label, f"pod/{pod}")
    if is_settled or len(replicas.active) < replicas.desired:
        yield Choice(Action(Verb.CREATE_POD, key), tr("Create a Pod"))
    if is_settled or len(replicas.active) > replicas.desired:
        for each in replicas.active:
            pod = key_of(each)
            name = pod.name.removeprefix(prefix)
            text = marked("Delete {pod}") if is_ready(each) else marked("Delete {pod} (not ready)")
            label = tr(text, pod=name)
            yield Choice(Action(Verb.DELETE_POD, str(pod)), label, f"pod/{pod}")


def _create(view: ClusterView, action: Action) -> Plan:
    replicas = Replicas.of(view, find(view, REPLICA_SETS, action.subject))
    pod = pod_from_template(replicas.owner)
    outlook, text = _recounted(replicas, +1)
    if not pod["spec"].get("nodeName"):
        text = tr("{consequence} The new Pod would still need a node.", consequence=text)
    return Plan(
        requests=[create_request("pods", pod)],
        change=f"generateName: {pod['metadata']['generateName']}",
        consequence=Consequence(outlook, text),
        done=tr("You created a Pod for {name}.", name=short_name(action.subject)),
    )


def _delete(view: ClusterView, action: Action) -> Plan:
    pod, name = find(view, "pods", action.subject), short_name(action.subject)
    owner = inventory_of(view).owner_of(pod)
    if owner is None or controller_resource(pod) != REPLICA_SETS:
        raise BadAction(tr("{pod} does not belong to a ReplicaSet.", pod=name))
    return Plan(
        requests=[pod_deletion(pod)],
        change="",
        consequence=_of_deletion(Replicas.of(view, owner), pod),
        done=tr("You deleted {pod}.", pod=name),
    )


def _of_deletion(replicas: Replicas, pod: Obj) -> Consequence:
    if is_deleting(pod):
        return fine(tr("The Pod is already being deleted."))
    recounted = _recounted(replicas, -1 if pod in replicas.active else 0)
    is_last_ready = list(filter(is_ready, replicas.active)) == [pod]
    if is_last_ready and replicas.desired:
        return harmful(tr("{consequence} None would be ready.", consequence=recounted.text))
    return recounted


def _adopt(view: ClusterView, action: Action) -> Plan:
    replicas, pod = _owner_and_pod(view, action)
    if _owns(replicas.owner, pod):
        raise BadAction(tr("The ReplicaSet already owns {pod}.", pod=short_name(action.argument)))
    if controller_of(pod):
        consequence = refused(tr("The Pod already has a controller."))
    elif pod in replicas.claimed.adopt:
        # The real controller also adopts a surplus Pod.
        consequence = fine(_recounted(replicas, +1).text)
    else:
        consequence = harmful(
            tr("The Pod would not count: it is not an active Pod with matching labels."),
        )
    return Plan(
        requests=[adoption_request("pods", pod, replicas.owner)],
        change=f"ownerReferences: {key_of(replicas.owner).name}",
        consequence=consequence,
        done=tr("The ReplicaSet now owns {pod}.", pod=short_name(action.argument)),
    )


def _release(view: ClusterView, action: Action) -> Plan:
    replicas, pod = _owner_and_pod(view, action)
    if not _owns(replicas.owner, pod):
        raise BadAction(tr("The ReplicaSet does not own {pod}.", pod=short_name(action.argument)))
    if pod in replicas.active:
        consequence = harmful(tr("The Pod would have no owner, although its labels still match."))
    else:
        consequence = fine(tr("The Pod would remain, without an owner."))
    return Plan(
        requests=[release_request("pods", pod, replicas.owner)],
        change="ownerReferences: null",
        consequence=consequence,
        done=tr("You released {pod}.", pod=short_name(action.argument)),
    )


def _owner_and_pod(view: ClusterView, action: Action) -> tuple[Replicas, Obj]:
    """The garbage collector would delete a Pod whose owner is in another namespace."""
    owner, pod = find(view, REPLICA_SETS, action.subject), find(view, "pods", action.argument)
    if key_of(owner).namespace != key_of(pod).namespace:
        raise BadAction(tr("A ReplicaSet can own only Pods in its own namespace."))
    return Replicas.of(view, owner), pod


def _owns(owner: Obj, pod: Obj) -> bool:
    return bool((controller_of(pod) or {}).get("uid") == owner["metadata"]["uid"])


def _recounted(replicas: Replicas, change: int) -> Consequence:
    """A change is harmful if it leads away from the desired number."""
    surplus, count = len(replicas.active) + change - replicas.desired, replicas.ratio(change)
    if surplus > 0 and change > 0:
        return harmful(tr("The ReplicaSet would have too many: {pods}.", pods=count))
    if surplus < 0 and change < 0:
        return harmful(tr("The ReplicaSet would have too few: {pods}.", pods=count))
    return fine(tr("The ReplicaSet would have {pods}.", pods=count))


PLANNERS: dict[Verb, Planner] = {
    Verb.CREATE_POD: _create,
    Verb.DELETE_POD: _delete,
    Verb.ADOPT_POD: _adopt,
    Verb.RELEASE_POD: _release,
    Verb.UPDATE_STATUS: plan_report,
}
