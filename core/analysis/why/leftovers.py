"""Pods left over: a Pod that its workload no longer counts cannot start or stop, or an object outlives its owner."""

from core.analysis.gaps import GapKind, Reason
from core.analysis.why.answer import Answer, answer, holds
from core.analysis.why.availability import explained_by
from core.analysis.why.held_work import held_gaps, held_pod
from core.analysis.why.rollout import SETS, pods_of
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_DELETED, Symptom
from core.analysis.why.view import View
from core.lib.language import marked, tr

POD_REMAINS = Symptom(marked("Why is a deleted Pod still there?"), marked("{subject} still has a deleted Pod"))
POD_WAITS = Symptom(marked("Why has one of its Pods not started?"), marked("A Pod of {subject} has not started"))
DEPENDENTS = {"pods": GapKind.PODS, SETS: GapKind.REPLICA_SETS}
"""The kind of gap in which the garbage collector finds each resource."""


def why(view: View, subject: Subject) -> Answer | None:
    """Explain an object whose owner is deleted, or continue at a workload's Pod that waits for a stopped component."""
    if subject.kind in DEPENDENTS and (found := _without_owner(view, subject)):
        return found
    pods = [] if subject.kind == "pods" else list(pods_of(view, subject))
    if pod := held_pod(view, pods, GapKind.STOP):
        return answer(POD_REMAINS, because=pod)
    if pod := held_pod(
        view, pods, GapKind.BINDING, GapKind.START
    ):  # a DaemonSet's, on a node that has become unreachable
        return answer(POD_WAITS, because=pod)
    return None


def _without_owner(view: View, subject: Subject) -> Answer | None:
    for gap, cause in held_gaps(view, DEPENDENTS[subject.kind]):
        if gap.reason is Reason.OWNER_DELETED and str(subject.key) in gap.stale:
            text = tr("Its owner {name} has been deleted", name=gap.key.partition("/")[2])
            fact = holds(text, subject.address, "metadata.ownerReferences")
            return explained_by(cause, NOT_DELETED, marked("The garbage collector cannot delete it: {silence}"), fact)
    return None
