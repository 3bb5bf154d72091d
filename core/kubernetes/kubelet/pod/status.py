"""Generates a Pod's status from its state on the node. Fields and conditions of other components are preserved.

Upstream: `getPhase` and `convertStatusToAPIStatus` in `pkg/kubelet/kubelet_pods.go`.
"""

from collections.abc import Iterable, Sequence

from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.kubelet.pod.actions import Action
from core.kubernetes.kubelet.pod.allocation import Resources, with_resources
from core.kubernetes.kubelet.pod.conditions import FAILED, SUCCEEDED, conditions_of
from core.kubernetes.kubelet.pod.container_facts import ContainerFacts, container_facts, inits_of, mains_of
from core.kubernetes.kubelet.pod.containerstatus import container_status, unknown_status
from core.kubernetes.kubelet.pod.context import Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.termination import Termination, loses_containers
from core.kubernetes.kubelet.pod.sizes import size_of
from core.kubernetes.runtime.records import State
from core.kubernetes.runtime.tasks import SIGKILLED
from core.lib.kube.conditions import disruption, with_condition
from core.lib.kube.objects import Obj
from core.lib.kube.pods import qos_class
from core.lib.kube.times import timestamp

PENDING, RUNNING = "Pending", "Running"
BY_KUBELET = "TerminationByKubelet"
KEPT = ("nominatedNodeName", "resourceClaimStatuses")  # fields of others


def pod_status(sync: SyncContext, waits: Iterable[Action] = (), end: Termination | None = None) -> Obj:
    """Return a Pod's complete status. `waits` gives the waiting reasons, and `end` is set once the Pod has terminated."""
    pod, old, stamp = sync.pod, sync.pod.get("status") or {}, timestamp(sync.now)
    failure = end.failure if end is not None else None
    every = container_facts(sync, waits)
    inits, mains = inits_of(every), mains_of(every)
    if failure and loses_containers(sync) and all(each.has_succeeded for each in mains):
        failure = None
    phase = FAILED if failure else phase_of([*inits, *mains], done=end is not None)
    sandbox, host_ip = sync.sandbox, internal_ip(sync.node)
    has_sandbox = sandbox is not None and sandbox.is_ready(sync.now)
    is_cut_short = end is not None and not failure and _is_pending(inits, mains)  # keeps the conditions of Pending
    conditions = conditions_of(pod, PENDING if is_cut_short else phase, every, stamp, has_sandbox=has_sandbox)
    if sandbox is not None and sandbox.evicted is not None and sandbox.evicted.is_disruption:
        conditions = with_condition(conditions, disruption(stamp, BY_KUBELET, sandbox.evicted.message))
    status: Obj = {
        "observedGeneration": pod["metadata"].get("generation", 1),
        "phase": phase,
        "conditions": conditions,
        "hostIP": host_ip,
        "hostIPs": [{"ip": host_ip}],
    }
    if ip := sandbox.ip if sandbox is not None and has_sandbox else old.get("podIP", ""):
        status["podIP"] = ip
        status["podIPs"] = [{"ip": ip}]
    status["startTime"] = old.get("startTime") or stamp
    if failure:
        status["reason"], status["message"] = failure
    if inits:
        status["initContainerStatuses"] = [container_status(each, has_inits=True) for each in inits]
    ordered = sorted(mains, key=lambda each: each.info.name)
    status["containerStatuses"] = [container_status(each, has_inits=bool(inits)) for each in ordered]
    status["qosClass"] = old.get("qosClass") or qos_class(pod["spec"])
    if asked := size_of(pod["spec"]).resources:
        if "requests" in asked:
            status["allocatedResources"] = asked["requests"]
        status["resources"] = asked
    if sync.applied is not None:
        _report_applied(status, pod["spec"], sync.applied)
    if ephemerals := [each for each in every if each.info.kind is Kind.EPHEMERAL]:
        status["ephemeralContainerStatuses"] = [container_status(each, has_inits=bool(inits)) for each in ephemerals]
    if end is not None and inits:
        status["initContainerStatuses"] = [
            _final_status(sync, each) if "containerID" in each else each for each in status["initContainerStatuses"]
        ]
    if end is not None and (not inits or any(each.info.record for each in mains)):
        status["containerStatuses"] = [_final_status(sync, each) for each in status["containerStatuses"]]
    return status | {name: old[name] for name in KEPT if name in old}


def _report_applied(status: Obj, spec: Obj, applied: Resources) -> None:
    status["resources"] = size_of(with_resources(spec, applied)).resources
    for container in (*status.get("initContainerStatuses", ()), *status["containerStatuses"]):
        container["resources"] = applied.get(container["name"], {})


def _is_pending(inits: Sequence[ContainerFacts], mains: Sequence[ContainerFacts]) -> bool:
    has_failed = any(each.info.kind is Kind.INIT and each.state and not each.has_succeeded for each in inits)
    return not has_failed and any(each.state is None for each in mains)


def _final_status(sync: SyncContext, status: Obj) -> Obj:
    """Return a container's status in a terminated Pod, which is ContainerStatusUnknown if there is no exit code.

    That applies if it was never created, or was removed after it outlasted the grace period of an eviction.
    """
    info = sync.container(status["name"])
    record = info.record
    is_unknown = record is None or (record.kills_at is not None and record.code == SIGKILLED and loses_containers(sync))
    return unknown_status(status, info.spec["image"]) if is_unknown else status


def rejected_status(pod: Obj, reason: str, message: str, now: float) -> Obj:
    """Return the Failed status of a Pod that the kubelet has rejected at admission."""
    old = pod.get("status") or {}
    return {
        "observedGeneration": pod["metadata"].get("generation", 1),
        "phase": FAILED,
        "reason": reason,
        "message": message,
        "startTime": old.get("startTime") or timestamp(now),
        "qosClass": old.get("qosClass") or qos_class(pod["spec"]),
    }


def phase_of(every: Sequence[ContainerFacts], *, done: bool) -> str:
    """Return a Pod's phase from the states of its containers. `done` means that none of them will run again."""
    waiting = running = stopped = succeeded = 0
    has_begun = any(each.info.record is not None for each in mains_of(every))
    for each in every:
        if each.info.kind is Kind.INIT:
            if each.has_succeeded:
                continue
            return FAILED if done else PENDING
        if each.info.kind is Kind.SIDECAR:
            if not (done or each.started or has_begun):
                return PENDING
            continue
        if each.state is State.RUNNING:
            running += 1
        elif each.state is State.EXITED:
            stopped += 1
            succeeded += each.has_succeeded
        elif each.info.previous is not None:
            stopped += 1
        else:
            waiting += 1
    if done:
        return SUCCEEDED if stopped and succeeded == stopped and not waiting else FAILED
    if waiting:
        return PENDING
    return RUNNING if running or stopped else PENDING
