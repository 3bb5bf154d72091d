"""Pod not heard of: all that is known of it is the last word of a kubelet that cannot be heard."""

from core.kube.objects import is_deleting
from core.kube.pods import is_finished, node_of
from core.kube.podsummary import summary
from core.language import marked, tr
from core.why.answer import Answer, Next, answer, waits
from core.why.silence import Barrier, silence_of
from core.why.subjects import Thing
from core.why.symptoms import STILL_THERE, UNHEARD_OF
from core.why.view import View

MEANWHILE = {
    # what keeps its kubelet from being heard → what its containers do
    Barrier.MACHINE: marked("nothing runs there now"),
    Barrier.PROCESS: marked("its containers go on, unwatched and unprobed"),
    Barrier.WIRE: marked("its containers go on, and nobody hears of them"),
    Barrier.APISERVER: marked("its kubelet looks after it, and can tell nobody"),
    Barrier.STORE: marked("its kubelet looks after it, and what it tells is not kept"),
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
        nobody = tr("Only the kubelet of {node} can say that its containers ended, and it is not heard", node=node)
        stays = Next(tr("it goes when its kubelet is heard again, or is deleted by force"), None, because)
        return answer(
            STILL_THERE, waits(nobody, pod.address, "metadata.deletionTimestamp"), then=stays, because=because
        )
    last = tr(
        "{status} is the last that its kubelet said of {object}; {meanwhile}",
        status=summary(pod.obj).word,
        object=pod.it,
        meanwhile=tr(MEANWHILE[silence.barrier]),
    )
    return answer(UNHEARD_OF, waits(last, pod.address, "status"), because=because)
