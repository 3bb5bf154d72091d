"""Runtime down: the kubelet works, but cannot start, check or stop a Pod's containers."""

from dataclasses import replace

from core.analysis.why.answer import Answer
from core.analysis.why.availability import FailurePoint, Unavailability, explained_by, unavailability_of
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_DELETED, NOT_READY, Symptom, in_status
from core.analysis.why.view import View
from core.lib.kube.objects import is_deleting, is_true
from core.lib.kube.pods import is_finished, is_ready, node_of, phase_of
from core.lib.kube.podsummary import RUNNING, summary
from core.lib.language import marked


def why(view: View, pod: Subject) -> Answer | None:
    """Explain a Pod that is not ready or is being deleted. A node that is not ready explains its runtime itself."""
    name = node_of(pod.obj)
    runtime = runtime_unavailability(view, name)
    is_waiting = is_deleting(pod.obj) or not is_ready(pod.obj)
    if runtime is None or is_finished(pod.obj) or not is_waiting:
        return None
    found = explained_by(runtime, *_undone(pod), node=name, object=pod.it)
    node = view.objects.get("nodes", "", name)
    return replace(found, because=f"node/{name}") if node and not is_true(node, "Ready") else found


def runtime_unavailability(view: View, node: str) -> Unavailability | None:
    """Return the state of a node's container runtime, if that process is stopped or paused."""
    found = unavailability_of(view, f"runtime/{node}")
    return found if found and found.failure_point == FailurePoint.PROCESS else None


def _undone(pod: Subject) -> tuple[Symptom, str]:
    if is_deleting(pod.obj):
        return NOT_DELETED, marked("The kubelet on {node} cannot stop its containers: {silence}")
    word = summary(pod.obj).word
    if phase_of(pod.obj) == "Pending":
        return in_status(word), marked("The kubelet on {node} cannot start {object}: {silence}")
    symptom = NOT_READY if word == RUNNING else in_status(word)
    return symptom, marked("The kubelet on {node} cannot check or restart its containers: {silence}")
