"""Node missing: a Pod's `nodeName` bypasses the scheduler, and no node has that name."""

from core.analysis.references.model import Kind
from core.analysis.why.answer import Answer, Next, answer, fails
from core.analysis.why.mismatches import broken_references, with_reference
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import in_status
from core.analysis.why.view import Objects, View
from core.lib.kube.objects import Obj, condition, is_deleting
from core.lib.kube.pods import is_finished, is_mirror, node_of
from core.lib.language import tr

COLLECTOR = "controller/podgc"


def names_missing_node(objects: Objects, pod: Obj) -> bool:
    """A Pod that the scheduler has bound, or that a kubelet has reported, has the condition PodScheduled."""
    is_unreported = bool(node_of(pod)) and not condition(pod, "PodScheduled") and not is_mirror(pod)
    return is_unreported and not (is_finished(pod) or is_deleting(pod) or objects.get("nodes", "", node_of(pod)))


def why(view: View, pod: Subject) -> Answer | None:
    """Name the field, and the nodes that exist."""
    if not names_missing_node(view.objects, pod.obj):
        return None
    text = tr("{subject} has the nodeName {name}, but no node has that name", subject=pod.first, name=node_of(pod.obj))
    advice = tr("Correct nodeName, or remove it so that the scheduler chooses a node.")
    deletion = Next(tr("the Pod garbage collector deletes the Pod unless that node registers"), None, COLLECTOR)
    reference = next(iter(broken_references(view, pod.source, Kind.NODE_AFFINITY)), None)
    failure = with_reference(view, fails(text, pod.address, "spec.nodeName"), reference, advice)
    return answer(in_status("Pending"), failure, then=deletion)
