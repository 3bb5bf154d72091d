"""Kubelet admission: checks that a Pod that is bound to the node can run there.

A rejected Pod enters the phase Failed for good, and its controller has to replace it.

Upstream: `pkg/kubelet/lifecycle/predicate.go`.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from core.kubernetes.kubelet.pod.sizes import size_of
from core.lib.kube.nodeselectors import is_wanted_node
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import ANY_ADDRESS, BEST_EFFORT, host_ports, is_extended, qos_class
from core.lib.kube.quantities import counts
from core.lib.kube.taints import MEMORY_PRESSURE, NO_EXECUTE, NO_SCHEDULE, first_untolerated, tolerates
from core.lib.kube.wellknown import OS

REJECTED = "Pod was rejected: "
NOT_ENOUGH = "Node didn't have enough resource: {resource}, requested: {requested}, used: {used}, capacity: {capacity}"
NODE_AFFINITY = "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
NODE_PORTS = "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports"
WRONG_OS_LABEL = "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label"
WRONG_OS_FIELD = "Failed to admit pod as the OS field doesn't match node OS"
TAINTED = "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate"

UNDER_PRESSURE = "The node had condition: [{conditions}]. "
CRITICAL = 2_000_000_000  # the lowest priority that is exempt from node-pressure rejection and eviction
SHORT_OF_MEMORY = {"key": MEMORY_PRESSURE, "effect": NO_SCHEDULE}

HostPort = tuple[str, str, int]  # address, protocol, port


@dataclass(frozen=True, slots=True)
class Rejection:
    """The reason and the message with which the kubelet rejects a Pod or a resize."""

    reason: str
    message: str


@dataclass(frozen=True, slots=True)
class PodRequests:
    """A Pod's total resource requests (in millicores, bytes or units) and its host ports."""

    requests: Mapping[str, int]
    ports: list[HostPort]


@dataclass(slots=True)
class AdmittedPods:
    """Tracks the resources and host ports that a node's admitted Pods hold."""

    pods: dict[str, PodRequests] = field(default_factory=dict)  # by uid
    used: dict[str, int] = field(default_factory=dict)
    uids: dict[str, str] = field(default_factory=dict)  # by `namespace/name`
    on_release: Callable[[], None] = lambda: None

    def take(self, pod: Obj, demand: PodRequests) -> None:
        """Add an admitted Pod's requests to the node's totals, unless the Pod is already counted."""
        uid = pod["metadata"]["uid"]
        if uid in self.pods:
            return
        self.uids[str(key_of(pod))] = uid
        self.pods[uid] = demand
        for name, value in demand.requests.items():
            self.used[name] = self.used.get(name, 0) + value

    def release(self, uid: str) -> None:
        """Free the resources of the Pod with this UID, and call `on_release`."""
        if (demand := self.pods.pop(uid, None)) is None:
            return
        for name, value in demand.requests.items():
            self.used[name] -= value
        self.on_release()

    def resize(self, pod: Obj, demand: PodRequests) -> None:
        """Replace the recorded requests of an admitted Pod after an in-place resize."""
        if self.pods[pod["metadata"]["uid"]] != demand:
            self.release(pod["metadata"]["uid"])
            self.take(pod, demand)

    def release_others(self, key: str, uid: str) -> None:
        """Free the resources of an earlier Pod with the same `namespace/name` but a UID other than `uid`."""
        known = self.uids.get(key)
        if known is not None and known != uid:
            del self.uids[key]
            self.release(known)


def pod_requests(pod: Obj) -> PodRequests:
    """Return the total resource requests and the host ports in a Pod's spec."""
    return PodRequests(size_of(pod["spec"]).requests, host_ports(pod["spec"]))


def refuse_under_pressure(pod: Obj, pressures: Sequence[str]) -> Rejection | None:
    """Return the rejection of a new Pod on a node with pressure conditions, or None to admit it.

    Critical Pods are always admitted. MemoryPressure alone rejects only BestEffort Pods that do not tolerate it.
    """
    if not pressures or int(pod["spec"].get("priority") or 0) >= CRITICAL:
        return None
    tolerations = pod["spec"].get("tolerations") or ()
    is_fit = qos_class(pod["spec"]) != BEST_EFFORT or any(tolerates(each, SHORT_OF_MEMORY) for each in tolerations)
    if pressures == ["MemoryPressure"] and is_fit:
        return None
    return Rejection("Evicted", UNDER_PRESSURE.format(conditions=" ".join(pressures)))


def admit(
    pod: Obj, demand: PodRequests, node: Obj | None, machine: Mapping[str, str], held: AdmittedPods
) -> Rejection | None:
    """Check a Pod's OS, requests, host ports, node affinity and tolerations. Return its rejection, or None.

    `machine` has the node's own allocatable resources, which those in the Node's status supplement. An extended
    resource that the Node does not advertise is ignored.
    """
    if labels_of(pod).get(OS, "linux") != "linux":
        return Rejection("PodOSSelectorNodeLabelDoesNotMatch", WRONG_OS_LABEL)
    if (pod["spec"].get("os") or {}).get("name", "linux") != "linux":
        return Rejection("PodOSNotSupported", WRONG_OS_FIELD)
    allocatable = {**(((node or {}).get("status") or {}).get("allocatable") or {}), **machine}
    limits, requests = counts(allocatable), demand.requests
    if len(held.pods) + 1 > limits["pods"]:
        return _not_enough("pods", 1, len(held.pods), limits["pods"])
    for name in sorted(name for name in requests if name in allocatable or not is_extended(name)):
        if requests[name] and held.used.get(name, 0) + requests[name] > limits.get(name, 0):
            return _not_enough(name, requests[name], held.used.get(name, 0), limits.get(name, 0))
    taken = (port for other in held.pods.values() for port in other.ports) if demand.ports else ()
    if any(_ports_conflict(port, other) for other in taken for port in demand.ports):
        return Rejection("NodePorts", NODE_PORTS)
    if node is not None:
        if not is_wanted_node(pod["spec"], node):
            return Rejection("NodeAffinity", NODE_AFFINITY)
        tolerations = pod["spec"].get("tolerations") or ()
        if first_untolerated(node["spec"].get("taints") or (), tolerations, (NO_EXECUTE,)) is not None:
            return Rejection("TaintToleration", TAINTED)
    return None


def _not_enough(resource: str, requested: int, used: int, capacity: int) -> Rejection:
    message = NOT_ENOUGH.format(resource=resource, requested=requested, used=used, capacity=capacity)
    return Rejection(f"OutOf{resource}", message)


def _ports_conflict(one: HostPort, other: HostPort) -> bool:
    same_address = one[0] == other[0] or ANY_ADDRESS in (one[0], other[0])
    return same_address and one[1:] == other[1:]
