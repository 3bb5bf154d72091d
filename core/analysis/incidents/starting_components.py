"""When a component that is being started or replaced becomes a problem. Until then, it is only progressing."""

from core.analysis.incidents.changes import SLACK
from core.analysis.incidents.deadlines import NOW, SETTLE_SECONDS, created, pod_deadline
from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.analysis.why.static_pods import node_holding
from core.journal.events import Intervened
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX, KUBE_PROXY, kind_of
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.podsummary import summary
from core.simulator.faults import ELECTING
from core.simulator.faults.verbs import CONTROLLER_VERBS

SYSTEM = "kube-system"
STATIC_POD_SECONDS = 20
RECENT_VERBS = 12
HANDOVER_SECONDS = 3
"""For a DaemonSet to replace a Pod that has stopped, and for a kubelet that has started to read its network's settings."""


def component_deadline(view: ClusterView, part: Part) -> float:
    """For a stopped component. In the `kubeadm` layout, every rollout of its DaemonSet stops each kube-proxy briefly."""
    if part.kind in ELECTING and view.status.get("layout") == "kubeadm":
        return _static_pod_deadline(view, part)
    is_in_pod = part.kind == KUBE_PROXY and view.status.get("layout") == "kubeadm"
    daemonset = view.objects.get("daemonsets.apps", SYSTEM, KUBE_PROXY) if is_in_pod else None
    if daemonset is None:
        return NOW
    pods = [pod for pod in view.objects.all("pods", SYSTEM) if node_of(pod) == part.node and _is_of(daemonset, pod)]
    if current := next((pod for pod in pods if not is_deleting(pod)), None):
        return _start_deadline(current)
    return max(view.now - part.age + HANDOVER_SECONDS, kubelet_deadline(view, part.node))


def kubelet_deadline(view: ClusterView, node: str) -> float:
    """A kubelet that has just started, alone or with its machine, reports its node as not ready for a moment."""
    parts = [part for kind in ("kubelet", "node") if (part := view.parts.get(f"{kind}/{node}"))]
    if not parts or not all(part.runs for part in parts):
        return NOW
    return view.now - min(part.age for part in parts) + HANDOVER_SECONDS


def _static_pod_deadline(view: ClusterView, part: Part) -> float:
    """The kubelet needs a moment to start a static Pod whose manifest a verb has just edited or moved back."""
    ages = []
    for past in view.journal(Intervened, most=RECENT_VERBS):
        verb, kind = past.event.verb, kind_of(past.event.target)
        if verb == "kill" and past.event.target in (part.target, f"node/{node_holding(view, part.target)}"):
            break
        is_about_part = kind == part.kind or (part.kind == CONTROLLER_MANAGER and kind.startswith(CONTROLLER_PREFIX))
        if is_about_part and verb in CONTROLLER_VERBS:
            ages.append((past.age, verb))
    has_stopped_it = any(verb == "hand-back" or age + SLACK >= part.age for age, verb in ages)
    return view.now - ages[0][0] + STATIC_POD_SECONDS if has_stopped_it else NOW


def _is_of(daemonset: Obj, pod: Obj) -> bool:
    owner = controller_of(pod)
    return bool(owner and owner["uid"] == daemonset["metadata"]["uid"])


def _start_deadline(pod: Obj) -> float:
    """A new Pod can be ready just before its process serves."""
    deadline = pod_deadline(pod, summary(pod))
    return created(pod) + SETTLE_SECONDS if deadline is None else deadline
