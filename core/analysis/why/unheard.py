"""Pod status stale: the kubelet is not reporting, so the Pod shows its last known status."""

from core.analysis.why.answer import Answer, Next, answer, waits
from core.analysis.why.silence import Barrier, silence_of
from core.analysis.why.subjects import Thing
from core.analysis.why.symptoms import STILL_THERE, UNHEARD_OF
from core.analysis.why.view import View
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.podsummary import summary
from core.lib.language import marked, tr

MEANWHILE = {
    # what keeps its kubelet from being heard → what its containers do
    Barrier.MACHINE: marked("nothing is running on that node now"),
    Barrier.PROCESS: marked("its containers keep running, but are not probed or restarted"),
    Barrier.WIRE: marked("its containers keep running, but the kubelet cannot reach the API server"),
    Barrier.APISERVER: marked("the kubelet still manages the Pod, but cannot report its status"),
    Barrier.STORE: marked("the kubelet still manages the Pod, but etcd cannot store its reports"),
}
AT_THE_NODE = frozenset({Barrier.MACHINE, Barrier.PROCESS, Barrier.WIRE})


def why(view: View, pod: Thing) -> Answer | None:
    """Who is silent, and what the pod does meanwhile."""
    node = node_of(pod.obj)
    silence = silence_of(view, f"kubelet/{node}")
    if silence is None or is_finished(pod.obj):
        return None
    because = f"node/{node}" if silence.barrier in AT_THE_NODE else silence.subject
    if is_deleting(pod.obj):
        nobody = tr(
            "Only the kubelet on {node} can confirm that its containers have stopped, and that kubelet is not "
            "reporting",
            node=node,
        )
        stays = Next(
            tr("the Pod is removed when its kubelet reports again, or when you force-delete it"), None, because
        )
        return answer(
            STILL_THERE, waits(nobody, pod.address, "metadata.deletionTimestamp"), then=stays, because=because
        )
    last = tr(
        "The kubelet last reported {object} as {status}; {meanwhile}",
        status=summary(pod.obj).word,
        object=pod.it,
        meanwhile=tr(MEANWHILE[silence.barrier]),
    )
    return answer(UNHEARD_OF, waits(last, pod.address, "status"), because=because)
