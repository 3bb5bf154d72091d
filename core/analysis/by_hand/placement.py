"""Predicts what happens to a Pod that you bind to a node, with the kubelet's admission and the scheduler's filters.

The kubelet checks resources, host ports, node affinity and NoExecute taints. Only the scheduler checks NoSchedule taints,
cordons, inter-Pod affinity and topology spread, so a Pod that breaks one of those rules still runs.
"""

from functools import cached_property

from core.analysis.by_hand.model import Gauge
from core.analysis.by_hand.plans import Consequence, fine, harmful, refused
from core.analysis.gaps import loop_unavailability
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import amount, quantity_text, quoted
from core.kubernetes.controllers.nodes.tainteviction import no_execute, seconds_until_eviction
from core.kubernetes.kubelet.admission import AdmittedPods, Rejection, admit, pod_requests
from core.kubernetes.kubelet.admit_handlers import refuse_by_node_state
from core.kubernetes.kubelet.eviction.thresholds import allocatable
from core.kubernetes.kubelet.node import node_capacity
from core.kubernetes.kubelet.pod_workers import PodWorkers
from core.kubernetes.runtime import Disk
from core.kubernetes.scheduler.diagnosis import Diagnosis
from core.kubernetes.scheduler.framework import SKIP, CycleState, Status
from core.kubernetes.scheduler.plugins.volumebinding import UNBOUND_IMMEDIATE, PodVolumes, VolumeBinding, selected_nodes
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, is_deleting, revision_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.quantities import counts
from core.lib.kube.requests import Request
from core.lib.kube.times import timestamp
from core.lib.language import marked, tr, trn
from core.lib.language.durations import span

ONE_CPU = 1000  # millicores
OUT_OF = "OutOf"  # precedes the resource in the reason of a rejection

KUBELET_REASONS = {
    "OutOfpods": marked("the node has its maximum number of Pods"),
    "NodePorts": marked("its host port is in use"),
    "NodeAffinity": marked("the node lacks the labels that it requires"),
    "TaintToleration": marked("it does not tolerate the node's NoExecute taint, which also evicts it"),
}
SCHEDULER_REASONS = {
    "NodeUnschedulable": marked("the node is cordoned"),
    "TaintToleration": marked("the Pod does not tolerate the node's taint"),
    "InterPodAffinity": marked("this breaks a Pod affinity or anti-affinity rule"),
    "PodTopologySpread": marked("this breaks the Pod's topology spread constraint"),
}


def cpus(millicores: int) -> str:
    """Return a phrase such as `0.5 CPUs`."""
    plural = 1 if millicores == ONE_CPU else 2
    return trn("{number} CPU", "{number} CPUs", plural, number=quantity_text("cpu", millicores))


class Placement:
    """A Pod, and the name of the node that the user has chosen for it. That node may not exist."""

    def __init__(self, view: ClusterView, pod: Obj, name: str) -> None:
        self.view, self.pod, self.name = view, pod, name
        self.node = view.objects.get("nodes", "", name)
        self.has_kubelet = self.node is not None and f"kubelet/{name}" in view.parts

    def consequence(self) -> Consequence:
        """Return the first thing that goes wrong on the Pod's way from the API server to its containers."""
        if reason := self._conflict():
            return refused(reason)
        if (
            problem := self._no_kubelet()
            or self._rejected()
            or self._no_volume()
            or self._evicted()
            or self._filtered()
        ):
            return harmful(problem)
        if self.view.hidden:  # its kubelet may be stopped
            return fine(tr("The Pod fits on {node}.", node=self.name))
        return fine(tr("The Pod fits on {node}. The kubelet there would try to start it.", node=self.name))

    def volume_requests(self) -> list[Request]:
        """Return the scheduler's writes for the Pod's WaitForFirstConsumer claims, if the node can get their volumes."""
        needs, rejection = self._volumes
        return [] if rejection else list(needs.requests(self.name))

    def gauges(self) -> tuple[Gauge, ...]:
        """Return the node's CPU and memory, as its kubelet counts them."""
        is_possible = self.has_kubelet and not self._conflict()
        return (self._gauge("cpu"), self._gauge("memory")) if is_possible else ()

    def shortage(self) -> str:
        """Return by how much the Pod is too large for the node, or an empty string."""
        reason = self._rejection.reason if self.gauges() and self._rejection else ""
        if not reason.startswith(OUT_OF) or reason in KUBELET_REASONS:
            return ""
        gauge = self._gauge(reason.removeprefix(OUT_OF))
        lacking = gauge.requested + gauge.added - gauge.allocatable
        if gauge.resource == "cpu":
            return tr("{cpus} too few", cpus=cpus(lacking))
        return tr("short by {amount}", amount=amount(gauge.resource, lacking))

    def _conflict(self) -> str:
        if is_deleting(self.pod):
            return tr("The Pod is being deleted.")
        if node_of(self.pod):
            return tr("The Pod is already bound to {node}.", node=node_of(self.pod))
        return tr("The Pod has a scheduling gate.") if self.pod["spec"].get("schedulingGates") else ""

    def _no_kubelet(self) -> str:
        if self.node is None or not self.has_kubelet:
            return tr("The Pod would not start: no kubelet runs on a node named {node}.", node=self.name)
        if cause := loop_unavailability(self.view, f"kubelet/{self.name}", PodWorkers.name):
            return tr("The Pod would not start: {cause}.", cause=cause)
        if self.view.hidden and readiness(self.node) != "True":
            return tr("The Pod might not start: {node} is not ready.", node=self.name)
        return ""

    def _rejected(self) -> str:
        if (rejection := self._rejection) is None:
            return ""
        reason = self.shortage() or tr(KUBELET_REASONS.get(rejection.reason, ""))
        reason = reason or quoted(rejection.message.rstrip(". "))
        return tr("The kubelet would reject the Pod: {reason}.", reason=reason)

    def _no_volume(self) -> str:
        _, rejection = self._volumes
        if rejection is None:
            return ""
        if UNBOUND_IMMEDIATE in rejection.reasons:
            return tr("The Pod would not start until its claim has a volume.")
        if others := sorted(set(selected_nodes(self._diagnosis.handle, pod_info(self.pod)).values()) - {self.name, ""}):
            return tr("The Pod might not start: its volume is being created for {node}.", node=others[0])
        return tr("The Pod would not start: its volume is not available on {node}.", node=self.name)

    def _evicted(self) -> str:
        """A toleration counts from when the Pod is bound."""
        now = self.view.now
        bound = self.pod | {"status": {"conditions": [{"type": "PodScheduled", "lastTransitionTime": timestamp(now)}]}}
        seconds = seconds_until_eviction(bound, no_execute(self.node or {}), int(now))
        if seconds is None:
            return ""
        return tr("The Pod would be evicted in {span}: the node has a NoExecute taint.", span=span(seconds))

    def _filtered(self) -> str:
        node = self._diagnosis.cache.nodes[self.name]
        if (status := self._diagnosis.rejection(pod_info(self.pod), node)) is None:
            return ""
        reason = tr(SCHEDULER_REASONS.get(status.plugin, "")) or quoted(", ".join(status.reasons))
        return tr("The kubelet would admit the Pod, but the scheduler would refuse: {reason}.", reason=reason)

    # The scheduler's view.

    @cached_property
    def _diagnosis(self) -> Diagnosis:
        objects = self.view.objects
        return Diagnosis(objects.get, objects.all, filter(self._takes_room, objects.all("pods")))

    def _takes_room(self, pod: Obj) -> bool:
        """Leave out the Pod itself, and those that the chosen node's kubelet is about to reject."""
        uid = pod["metadata"]["uid"]
        if self.has_kubelet and node_of(pod) == self.name:
            return uid in self._admitted.pods
        return bool(uid != self.pod["metadata"]["uid"])

    @cached_property
    def _volumes(self) -> tuple[PodVolumes, Status | None]:
        """What the plugin VolumeBinding finds for the node, and its rejection."""
        plugin, state, pod = VolumeBinding(self._diagnosis.handle), CycleState(), pod_info(self.pod)
        status = SKIP if self.node is None else plugin.pre_filter(state, pod)
        if status is not None:
            return PodVolumes(), None if status is SKIP else status
        return state.data[plugin.name], plugin.filter(state, pod, self._diagnosis.cache.nodes[self.name])

    # The kubelet's view.

    @cached_property
    def _disk(self) -> Disk:
        return self.view.disk(self.name)

    @cached_property
    def _machine(self) -> dict[str, str]:
        return allocatable(node_capacity(self._disk), self._disk.settings)

    @cached_property
    def _admitted(self) -> AdmittedPods:
        """The Pods that hold resources on the node. The kubelet has yet to decide on those without a start time."""
        admitted = AdmittedPods()
        pods = [pod for pod in self.view.objects.all("pods") if node_of(pod) == self.name and not is_finished(pod)]
        for pod in sorted(pods, key=lambda pod: (not _has_started(pod), revision_of(pod))):
            if _has_started(pod) or self._admit(pod, admitted) is None:
                admitted.take(pod, pod_requests(pod))
        return admitted

    @cached_property
    def _rejection(self) -> Rejection | None:
        return self._admit(self.pod, self._admitted)

    def _admit(self, pod: Obj, admitted: AdmittedPods) -> Rejection | None:
        rejection = refuse_by_node_state(pod, self._disk, self.view.now)
        return rejection or admit(pod, pod_requests(pod), self.node, self._machine, admitted, self._disk.allows)

    def _gauge(self, resource: str) -> Gauge:
        reported = ((self.node or {}).get("status") or {}).get("allocatable") or {}
        return Gauge(
            resource,
            requested=self._admitted.used.get(resource, 0),
            added=pod_requests(self.pod).requests.get(resource, 0),
            allocatable=counts(reported | self._machine).get(resource, 0),
        )


def _has_started(pod: Obj) -> bool:
    return "startTime" in (pod.get("status") or {})
