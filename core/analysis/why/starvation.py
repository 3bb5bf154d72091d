"""Node starved: the resource that its kubelet has recorded as exhausted, and the workload that uses the most of it."""

from collections.abc import Iterator

from core.analysis.why.answer import Answer, Clause, answer, fails, holds
from core.analysis.why.containers import reported
from core.analysis.why.last_fault import last_fault
from core.analysis.why.mismatches import with_field
from core.analysis.why.node import has_shortage, with_eviction
from core.analysis.why.subjects import Subject, subject_at
from core.analysis.why.symptoms import NOT_DELETED, NOT_READY, Symptom
from core.analysis.why.view import View
from core.journal.events import NodeStarved
from core.journal.sentences import sentence
from core.kubernetes.kubelet.starvation import CPU, MEMORY, MEMORY_TO_LEAVE
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished, is_ready, node_of
from core.lib.kube.quantities import write_size
from core.lib.language import marked, tr, trc

STARVED = Symptom(marked("Why is it starved?"), marked("{subject} is starved"))
ADVICE = {
    CPU: marked("Set limits that together fit the node, or reserve 100m of CPU and 1Gi of memory with kubeReserved."),
    MEMORY: marked(
        "Set memory limits that together leave {room} of the node's memory free, or reserve 1Gi with kubeReserved."
    ),
}


def why(view: View, subject: Subject) -> Answer | None:
    """Explain a starved node, or a Pod that waits for its kubelet."""
    obj, is_pod = subject.obj, subject.kind == "pods"
    past = view.starved.get(node_of(obj) if is_pod else subject.key.name)
    if past is None or (is_pod and not is_deleting(obj) and (is_ready(obj) or is_finished(obj))):
        return None
    if is_pod:
        return answer(NOT_DELETED if is_deleting(obj) else NOT_READY, because=f"node/{node_of(obj)}")
    clauses = [fails(sentence(past.event), subject.address, trc("a proof", "the event log"), view.now - past.age)]
    clauses.append(holds(tr("This is a model: a real node can fail sooner, later or not at all"), subject.address))
    clauses += last_fault(view, subject.address) if has_shortage(view, subject) else _usage(view, past.event)
    return with_eviction(view, subject, answer(STARVED, *clauses))


def _usage(view: View, event: NodeStarved) -> Iterator[Clause]:
    """Name the largest consumer. One with a limit counts a quarter, because its usage was planned."""
    consumer = max(event.consumers, key=lambda each: each.percent / (4 if each.has_limit else 1), default=None)
    if consumer is None or not view.objects.get("pods", *consumer.pod.split("/")):
        return
    pod, resource = subject_at(view, f"pod/{consumer.pod}"), event.resource
    for container in (each for each in reported(pod.obj) if each.name == consumer.container):
        limit = (container.spec.get("resources") or {}).get("limits", {}).get(resource, trc("a limit", "not set"))
        usage = {"name": consumer.workload.replace("/", " ", 1), "percent": consumer.percent, "resource": resource}
        text = tr("{name} uses {percent} % of the node's {resource} (limit: {limit})", **usage, limit=limit)
        clause = fails(text, f"node/{event.node}", fields=[pod.field_at(), pod.field_at(*container.path)])
        field = pod.field_at(*container.path, "resources", "limits", resource)
        advice = tr(ADVICE[resource], room=write_size(MEMORY_TO_LEAVE))
        yield with_field(view, clause, field, limit, f"{consumer.percent} %", advice)
