"""Translates the writes of the ReplicaSet controller."""

from collections.abc import Iterator

from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.by_hand.plans import short_name
from core.analysis.by_hand.rollouts import awaited_reports
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Compared
from core.kubernetes.controllers.workloads.replicaset import ReplicaSetController
from core.lib.kube.objects import Key, Obj, controller_of, key_of
from core.lib.kube.requests import Request
from core.lib.language import marked, tr, trn
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation

RANKING = marked("The controller first deletes Pods that are not ready, share a node or are new.")


def advice(view: ClusterView) -> Iterator[Suggestion]:
    """Yield the controller's changes to Pods, and the status updates that a rollout waits for."""
    reports = awaited_reports(view)
    run = DryRun(ReplicaSetController, ReplicaSetController.resource, view.objects, view.now)
    for reconciliation in run.reconciliations():
        yield from _suggestions(reconciliation)
        key = key_of(reconciliation.subject)
        is_status_written = any(write.subresource == "status" for write in reconciliation.writes)
        if is_status_written and str(key) in reports:
            yield _report(key)


def _suggestions(reconciliation: Reconciliation) -> Iterator[Suggestion]:
    owner = reconciliation.subject
    writes = [write for write in reconciliation.writes if write.resource == "pods"]
    if created := sum(write.verb == "create" for write in writes):
        yield _creation(owner, reconciliation.counts[0], created)
    for write in writes:
        if write.verb == "delete":
            yield _deletion(owner, reconciliation.counts[0], write)
        elif write.verb == "patch":
            yield _change_of_owner(owner, write)


def _report(key: Key) -> Suggestion:
    return Suggestion(
        tr("Update the status of {name}.", name=short_name(key)),
        Action(Verb.UPDATE_STATUS, str(key)),
        tr("A rollout reads the number of available Pods there, and that number has changed."),
    )


def _creation(owner: Obj, pods: Compared, created: int) -> Suggestion:
    """The new Pods are all alike, so one suggestion stands for them."""
    key = key_of(owner)
    how_many = trn(
        "The controller would create {count} Pod.",
        "The controller would create {count} Pods.",
        created,
    )
    return Suggestion(
        tr("Create a Pod for {name}.", name=short_name(key)),
        Action(Verb.CREATE_POD, str(key)),
        f"{_compared(key, pods)} {how_many}",
    )


def _deletion(owner: Obj, pods: Compared, write: Request) -> Suggestion:
    pod = Key(write.namespace, write.name)
    reason = _compared(key_of(owner), pods)
    if pods.desired:
        reason = f"{reason} {tr(RANKING)}"
    text = tr("Delete the Pod {pod}.", pod=short_name(pod))
    return Suggestion(text, Action(Verb.DELETE_POD, str(pod)), reason)


def _compared(key: Key, pods: Compared) -> str:
    return trn(
        "The ReplicaSet {name} asks for {count} Pod and has {actual}.",
        "The ReplicaSet {name} asks for {count} Pods and has {actual}.",
        pods.desired,
        name=short_name(key),
        actual=pods.observed,
    )


def _change_of_owner(owner: Obj, write: Request) -> Suggestion:
    key, pod = key_of(owner), Key(write.namespace, write.name)
    names = {"name": short_name(key), "pod": short_name(pod)}
    if controller_of(write.body):
        return Suggestion(
            tr("Let {name} adopt the Pod {pod}.", **names),
            Action(Verb.ADOPT_POD, str(key), str(pod)),
            tr("The Pod has no controller, and its labels match the ReplicaSet's selector."),
        )
    return Suggestion(
        tr("Release the Pod {pod} from {name}.", **names),
        Action(Verb.RELEASE_POD, str(key), str(pod)),
        tr("The Pod's labels no longer match the ReplicaSet's selector."),
    )
