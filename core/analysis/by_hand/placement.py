"""Predicts what happens to a Pod that you bind to a node.

The kubelet checks resources, host ports, node affinity and NoExecute taints (`admission.py`).
Only the scheduler checks NoSchedule taints, cordons, inter-Pod affinity and topology spread, so
a Pod that breaks one of those rules still runs.
"""

from functools import cached_property

from core.analysis.by_hand.admission import Admission
from core.analysis.by_hand.model import Gauge
from core.analysis.by_hand.node_consequences import with_stopped_evictions
from core.analysis.by_hand.plans import Consequence, fine, harmful, refused
from core.analysis.gaps import loop_unavailability
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import quoted
from core.kubernetes.controllers.nodes.tainteviction import no_execute, seconds_until_eviction
from core.kubernetes.kubelet.pod.rules.attachment import volumes_needed
from core.kubernetes.kubelet.pod_workers import PodWorkers
from core.kubernetes.scheduler.diagnosis import Diagnosis
from core.kubernetes.scheduler.framework import SKIP, CycleState, Status
from core.kubernetes.scheduler.plugins import volumebinding
from core.kubernetes.scheduler.plugins.volumebinding import PodVolumes, VolumeBinding
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube.conditions import new_condition
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.requests import Request
from core.lib.kube.resources import home_of
from core.lib.kube.storage import CLAIMS, mounted_on, multi_node_modes, unique_name
from core.lib.kube.times import timestamp
from core.lib.language import marked, tr
from core.lib.language.durations import span

SCHEDULER_REASONS = {
    "NodeUnschedulable": marked("the node is cordoned"),
    "TaintToleration": marked("the Pod does not tolerate the node's taint"),
    "InterPodAffinity": marked("this breaks a Pod affinity or anti-affinity rule"),
    "PodTopologySpread": marked("this breaks the Pod's topology spread constraint"),
}


class Placement:
    """A Pod, and the name of the node that the user has chosen. That node may not exist."""

    def __init__(self, view: ClusterView, pod: Obj, name: str) -> None:
        self.view, self.pod, self.name = view, pod, name
        self.node = view.objects.get("nodes", "", name)
        is_possible = f"kubelet/{name}" in view.parts and not self._conflict()
        self._admission = Admission(view, pod, self.node) if self.node and is_possible else None

    def consequence(self) -> Consequence:
        """Return the first thing that goes wrong between the API server and the containers."""
        if reason := self._conflict():
            return refused(reason)
        if self._admission is None:
            text = marked("The Pod would not start: no kubelet runs on a node named {node}.")
            return harmful(tr(text, node=self.name))
        if stopped := self._stopped_kubelet():
            return harmful(self._missing_volume() or stopped)  # a restart would not fix the volume
        for check in (
            self._admission.problem,
            self._missing_volume,
            self._busy_volume,
            self._eviction,
            self._broken_rule,
        ):
            if problem := check():
                return harmful(problem)
        if self.view.hidden:  # its kubelet may be stopped
            return fine(tr("The Pod fits on {node}.", node=self.name))
        text = marked("The Pod fits on {node}. The kubelet there would try to start it.")
        return fine(tr(text, node=self.name))

    def volume_requests(self) -> list[Request]:
        """Return the scheduler's writes for WaitForFirstConsumer claims, if the node suits them."""
        needs, rejection = self._volumes
        return [] if rejection else list(needs.requests(self.name))

    def gauges(self) -> tuple[Gauge, ...]:
        """Return the node's CPU and memory, as its kubelet counts them."""
        return tuple(map(self._admission.gauge, ("cpu", "memory"))) if self._admission else ()

    def shortage(self) -> str:
        """Return by how much the Pod is too large for the node, or an empty string."""
        return self._admission.shortage() if self._admission else ""

    def _conflict(self) -> str:
        if is_deleting(self.pod):
            return tr("The Pod is being deleted.")
        if node_of(self.pod):
            return tr("The Pod is already bound to {node}.", node=node_of(self.pod))
        is_gated = self.pod["spec"].get("schedulingGates")
        return tr("The Pod has a scheduling gate.") if is_gated else ""

    def _stopped_kubelet(self) -> str:
        if cause := loop_unavailability(self.view, f"kubelet/{self.name}", PodWorkers.name):
            return tr("The Pod would not start: {cause}.", cause=cause)
        if self.view.hidden and readiness(self.node or {}) != "True":
            return tr("The Pod might not start: {node} is not ready.", node=self.name)
        return ""

    def _missing_volume(self) -> str:
        _, rejection = self._volumes
        if rejection is None:
            return ""
        for claim in map(Key.parse, pod_info(self.pod).claims):
            if self.view.objects.get(CLAIMS, *claim) is None:
                text = marked("The Pod would not start: its volume claim {claim} does not exist.")
                return tr(text, claim=claim.name)
        if volumebinding.UNBOUND_IMMEDIATE in rejection.reasons:
            return tr("The Pod would not start until its claim has a volume.")
        selected = volumebinding.selected_nodes(self._diagnosis.handle, pod_info(self.pod))
        if others := sorted(set(selected.values()) - {self.name, ""}):
            text = marked("The Pod might not start: its volume is being created for {node}.")
            return tr(text, node=others[0])
        text = marked("The Pod would not start: its volume is not available on {node}.")
        return tr(text, node=self.name)

    def _busy_volume(self) -> str:
        """The scheduler does not check this. The Pod would get a Multi-Attach error."""
        objects, namespace = self.view.objects, key_of(self.pod).namespace

        def find(resource: str, name: str) -> Obj | None:
            return objects.get(resource, home_of(resource, namespace), name)

        disks = volumes_needed(self.pod, find)
        exclusive = {unique_name(disk) for disk in disks if not multi_node_modes(disk)}
        for node in objects.all("nodes"):
            if key_of(node).name != self.name and exclusive.intersection(mounted_on(node)):
                text = marked("The Pod would not start while {node} uses its volume.")
                return tr(text, node=key_of(node).name)
        return ""

    def _eviction(self) -> str:
        """A toleration counts from when the Pod is bound."""
        now = int(self.view.now)
        scheduled = new_condition("PodScheduled", "True", timestamp(now))
        bound = self.pod | {"status": {"conditions": [scheduled]}}
        seconds = seconds_until_eviction(bound, no_execute(self.node or {}), now)
        if seconds is None:
            return ""
        text = marked("The Pod would be evicted in {span}: the node has a NoExecute taint.")
        return with_stopped_evictions(self.view, tr(text, span=span(seconds)))

    def _broken_rule(self) -> str:
        node = self._diagnosis.cache.nodes[self.name]
        if (status := self._diagnosis.rejection(pod_info(self.pod), node)) is None:
            return ""
        reason = tr(SCHEDULER_REASONS.get(status.plugin, "")) or quoted(", ".join(status.reasons))
        text = marked("The kubelet would admit the Pod, but the scheduler would refuse: {reason}.")
        return tr(text, reason=reason)

    @cached_property
    def _diagnosis(self) -> Diagnosis:
        objects = self.view.objects
        return Diagnosis(objects.get, objects.all, filter(self._takes_room, objects.all("pods")))

    def _takes_room(self, pod: Obj) -> bool:
        """Leave out the Pod itself, and those that the node's kubelet is about to reject."""
        uid = pod["metadata"]["uid"]
        if self._admission and node_of(pod) == self.name:
            return uid in self._admission.admitted.pods
        return bool(uid != self.pod["metadata"]["uid"])

    @cached_property
    def _volumes(self) -> tuple[PodVolumes, Status | None]:
        """What the plugin VolumeBinding finds for the node, and its rejection."""
        plugin, state, pod = VolumeBinding(self._diagnosis.handle), CycleState(), pod_info(self.pod)
        status = SKIP if self.node is None else plugin.pre_filter(state, pod)
        if status is not None:
            return PodVolumes(), None if status is SKIP else status
        node = self._diagnosis.cache.nodes[self.name]
        return state.data[plugin.name], plugin.filter(state, pod, node)
