"""Pod status stale: the kubelet is not reporting, so the Pod shows its last known status."""

from core.analysis.why.answer import Answer, Next, answer, waits
from core.analysis.why.availability import FailurePoint, unavailability_of
from core.analysis.why.containers import reported
from core.analysis.why.node import heartbeat
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_DELETED, STALE_STATUS, in_status
from core.analysis.why.units import refused_kubelet
from core.analysis.why.view import View
from core.kubernetes.kubelet.heartbeat import LEASE_EVERY
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import container_statuses, is_finished, is_ready, node_of, phase_of
from core.lib.kube.podsummary import summary
from core.lib.language import marked, tr

MEANWHILE = {
    # what keeps its kubelet from being heard → what its containers do
    FailurePoint.MACHINE: marked("nothing is running on that node now"),
    FailurePoint.PROCESS: marked("its containers keep running, but are not probed or restarted"),
    FailurePoint.WIRE: marked("its containers keep running, but the kubelet cannot reach the API server"),
    FailurePoint.APISERVER: marked("the kubelet still manages the Pod, but cannot report its status"),
    FailurePoint.STORE: marked("the kubelet still manages the Pod, but etcd cannot store its reports"),
}
AT_THE_NODE = frozenset({FailurePoint.MACHINE, FailurePoint.PROCESS, FailurePoint.WIRE})


def why(view: View, pod: Subject) -> Answer | None:
    """Who is silent, and what the pod does meanwhile."""
    node = node_of(pod.obj)
    unavailability = unavailability_of(view, f"kubelet/{node}")
    if is_finished(pod.obj):
        return None
    if unavailability is None:
        return _without_api_access(view, pod, node)
    because = f"node/{node}" if unavailability.failure_point in AT_THE_NODE else unavailability.subject
    if is_deleting(pod.obj):
        unavailable = tr(
            "Only the kubelet on {node} can confirm that its containers have stopped, and that kubelet is not "
            "reporting",
            node=node,
        )
        stays = Next(
            tr("the Pod is removed when its kubelet reports again, or when you force-delete it"), None, because
        )
        return answer(
            NOT_DELETED, waits(unavailable, pod.address, "metadata.deletionTimestamp"), then=stays, because=because
        )
    if phase_of(pod.obj) == "Pending" and not container_statuses(pod.obj):
        text = marked("{subject} is assigned to {node}, but the kubelet there has never reported it")
        assigned = waits(tr(text, subject=pod.first, node=node), pod.address, "spec.nodeName")
        return answer(in_status("Pending"), assigned, because=because)
    last = _last_report(pod, unavailability.failure_point)
    return answer(STALE_STATUS, waits(last, pod.address, "status"), because=because)


def _without_api_access(view: View, pod: Subject, node: str) -> Answer | None:
    """Explain a Pod that waits for a kubelet with a broken kubeconfig. Read the disk only if a heartbeat is late."""
    is_waiting = is_deleting(pod.obj) or not is_ready(pod.obj)
    if not is_waiting or view.hidden or (heartbeat(view, node) or 0.0) <= LEASE_EVERY:
        return None
    symptom = NOT_DELETED if is_deleting(pod.obj) else STALE_STATUS
    return answer(symptom, because=f"node/{node}") if refused_kubelet(view, node, symptom) else None


def _last_report(pod: Subject, failure_point: FailurePoint) -> str:
    names = {"status": summary(pod.obj).word, "object": pod.it}
    was_idle = container_statuses(pod.obj) and not any(each.started_at for each in reported(pod.obj))
    if was_idle and failure_point in (FailurePoint.PROCESS, FailurePoint.WIRE):
        return tr("The kubelet last reported {object} as {status}, without a running container", **names)
    meanwhile = tr(MEANWHILE[failure_point])
    return tr("The kubelet last reported {object} as {status}; {meanwhile}", meanwhile=meanwhile, **names)
