"""Runs a kubelet's admission on a Pod that is not bound yet, and describes the result."""

from core.analysis.by_hand.model import Gauge
from core.analysis.by_hand.plans import pods_on
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import amount, quantity_text, quoted
from core.kubernetes.kubelet.admission import AdmittedPods, Rejection, admit, pod_requests
from core.kubernetes.kubelet.admit_handlers import refuse_by_node_state
from core.kubernetes.kubelet.eviction.thresholds import allocatable
from core.kubernetes.kubelet.node import node_capacity, pressures_of
from core.lib.kube.objects import Obj, key_of, revision_of
from core.lib.kube.pods import is_finished
from core.lib.kube.quantities import counts
from core.lib.language import marked, tr, trn

ONE_CPU = 1000  # millicores
OUT_OF = "OutOf"  # precedes the resource in the reason of a rejection
UNDER_PRESSURE = "Evicted"  # the reason of a rejection for node pressure

KUBELET_REASONS = {
    "OutOfpods": marked("the node has its maximum number of Pods"),
    "NodePorts": marked("its host port is in use"),
    "NodeAffinity": marked("its node selector or affinity rules out this node"),
    "TaintToleration": marked(
        "it does not tolerate the node's NoExecute taint, which also evicts it",
    ),
}


def cpus(millicores: int) -> str:
    """Return a phrase such as `0.5 CPUs`."""
    plural = 1 if millicores == ONE_CPU else 2
    return trn("{number} CPU", "{number} CPUs", plural, number=quantity_text("cpu", millicores))


class Admission:
    """Whether the kubelet of `node` would admit a Pod. `admitted` has the Pods that it counts."""

    def __init__(self, view: ClusterView, pod: Obj, node: Obj) -> None:
        self._view, self._pod, self._node = view, pod, node
        self._disk = view.disk(key_of(node).name)
        self._machine = allocatable(node_capacity(self._disk), self._disk.settings)
        self.admitted = AdmittedPods()
        self._count_bound_pods()
        self._rejection = self._check(pod)

    def problem(self) -> str:
        """Return a sentence that explains why the kubelet would reject the Pod, or an empty string."""
        if self._rejection is None:
            return ""
        return tr("The kubelet would reject the Pod: {reason}.", reason=self._why(self._rejection))

    def shortage(self) -> str:
        """Return by how much the Pod is too large for the node, or an empty string."""
        reason = self._rejection.reason if self._rejection else ""
        if not reason.startswith(OUT_OF) or reason in KUBELET_REASONS:
            return ""
        gauge = self.gauge(reason.removeprefix(OUT_OF))
        lacking = gauge.requested + gauge.added - gauge.allocatable
        if gauge.resource == "cpu":
            return tr("{cpus} too few", cpus=cpus(lacking))
        return tr("short by {amount}", amount=amount(gauge.resource, lacking))

    def gauge(self, resource: str) -> Gauge:
        """Return the kubelet's figures for one resource."""
        reported = (self._node.get("status") or {}).get("allocatable") or {}
        return Gauge(
            resource,
            requested=self.admitted.used.get(resource, 0),
            added=pod_requests(self._pod).requests.get(resource, 0),
            allocatable=counts(reported | self._machine).get(resource, 0),
        )

    def _why(self, rejection: Rejection) -> str:
        if rejection.reason in KUBELET_REASONS:
            return tr(KUBELET_REASONS[rejection.reason])
        if rejection.reason == UNDER_PRESSURE:
            conditions = ", ".join(pressures_of(self._disk, self._view.now))
            return tr("the node has {conditions}", conditions=conditions)
        return self.shortage() or quoted(rejection.message.rstrip(". "))

    def _count_bound_pods(self) -> None:
        """The kubelet has yet to decide on a Pod without a start time."""
        pods = pods_on(self._view, key_of(self._node).name)
        for pod in sorted(pods, key=lambda pod: (not _has_started(pod), revision_of(pod))):
            if not is_finished(pod) and (_has_started(pod) or self._check(pod) is None):
                self.admitted.take(pod, pod_requests(pod))

    def _check(self, pod: Obj) -> Rejection | None:
        if rejection := refuse_by_node_state(pod, self._disk, self._view.now):
            return rejection
        return admit(pod, pod_requests(pod), self._node, self._machine, self.admitted)


def _has_started(pod: Obj) -> bool:
    return "startTime" in (pod.get("status") or {})
