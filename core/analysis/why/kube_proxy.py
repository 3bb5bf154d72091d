"""Why a kube-proxy of the `kubeadm` layout is stopped: it runs only while the Pod of its DaemonSet works."""

from core.analysis.why.answer import Answer, Clause, Next, answer, fails
from core.analysis.why.log_lines import last_line
from core.analysis.why.symptoms import NOT_RESPONDING
from core.analysis.why.view import View
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.language import tr


def failing_pod(view: View, target: str, state: Clause) -> Answer | None:
    """Return the answer for a stopped component whose `state` is given, or None if it is not such a kube-proxy."""
    kind, _, node = target.partition("/")
    if kind != KUBE_PROXY or view.status.get("layout") != "kubeadm":
        return None
    clauses = [fails(tr("No Pod of the DaemonSet kube-proxy is working on {node}", node=node), f"node/{node}")]
    if not view.is_past:
        disk = view.disk(node)
        containers = [each for each in disk.containers if each.name == KUBE_PROXY and each.config.host_network]
        if containers:
            clauses += last_line(view, disk, max(containers, key=lambda each: each.created_at))
    then = Next(
        tr("it runs again once its Pod works; check the DaemonSet kube-proxy in kube-system"), None, f"node/{node}"
    )
    return answer(NOT_RESPONDING, state, *clauses, then=then)
