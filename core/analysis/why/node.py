"""Node not ready: why the heartbeats stopped, whether the node controller has detected it, and what happens to the
Pods."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from core.analysis.gaps import GapKind
from core.analysis.why import impairments, unresponsive
from core.analysis.why.addresses import without_range
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, holds, waits
from core.analysis.why.availability import (
    OUTSIDE,
    FailurePoint,
    Unavailability,
    enabling,
    explained_by,
    unavailability_of,
)
from core.analysis.why.dead_runtime import runtime_unavailability
from core.analysis.why.formatting import ago
from core.analysis.why.held_work import controller_unavailability, held_gaps
from core.analysis.why.last_fault import last_fault
from core.analysis.why.manual_writes import marked_by_hand
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_READY, NOT_RESPONDING, STALE_STATUS, Symptom
from core.analysis.why.units import failing_unit, refused_kubelet
from core.analysis.why.view import View
from core.analysis.why.webhooks import without_lease
from core.kubernetes.client.leaderelection import NAMESPACE as LEADER_NAMESPACE
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.kubernetes.controllers.nodes.tainteviction import no_execute, seconds_until_eviction
from core.kubernetes.runtime.systemd.records import DEFAULT_SETTINGS
from core.lib.kube.conditions import is_disrupted
from core.lib.kube.nodes import pressures, readiness, status_of
from core.lib.kube.objects import Obj, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.resources import LEASES
from core.lib.kube.wellknown import NODE_LEASES
from core.lib.language import marked, tr, trc, trn
from core.lib.language.durations import span
from core.models import SHORTAGE

NO_MACHINE = Symptom(marked("Why does it have no machine?"), marked("{subject} has no machine"))
UNDER_PRESSURE = Symptom(marked("Why is it under pressure?"), marked("{subject} is under pressure"))
CORDONED = Symptom(marked("Why are no new Pods scheduled here?"), marked("{subject} is cordoned"))
TAINTED = CORDONED._replace(statement=marked("{subject} is still tainted"))
CONTROLLER = "controller/node"
OVERDUE = 15.0  # seconds after the grace period; the node controller checks every five
SHORT = {
    # what its kubelet complains of → of what it is short, and what it does about that
    "MemoryPressure": marked("memory: the kubelet evicts Pods, starting with those that exceed their requests"),
    "DiskPressure": marked("disk space: the kubelet deletes unused images, then evicts Pods"),
    "PIDPressure": marked("process IDs: the kubelet evicts Pods, starting with the lowest priority"),
}


def why(view: View, node: Subject) -> Answer | None:
    """The first thing that is wrong with it."""
    name = node.key.name
    unavailability = unavailability_of(view, f"kubelet/{name}")
    if f"node/{name}" not in view.parts:
        text = tr(
            "{subject} is only a Node object: no machine has this name, so no kubelet reports its status",
            subject=node.first,
        )
        return answer(NO_MACHINE, fails(text, node.address, "metadata.name"))
    if unavailability is not None and unavailability.failure_point in OUTSIDE - {FailurePoint.WIRE}:
        last = tr("The last status stored for {object} is {status}", status=status_of(node.obj), object=node.it)
        return answer(STALE_STATUS, waits(last, node.address, "status.conditions"), because=unavailability.subject)
    if unavailability is not None:
        return not_reporting(view, node, unavailability)
    symptom = NOT_RESPONDING if readiness(node.obj) == "True" else NOT_READY
    return (
        refused_kubelet(view, name, symptom)
        or impaired(view, node)
        or without_range(view, node)
        or with_runtime(view, node, with_eviction(view, node, reported_conditions(view, node)))
        or outdated_taints(view, node)
    )


def impaired(view: View, node: Subject) -> Answer | None:
    """Its heartbeats are overdue, and an injected fault affects its link to the API server."""
    faults, beat = impairments.of_api_link(view, node.key.name), heartbeat(view, node.key.name)
    if not faults or beat is None or beat < GRACE / 2:
        return None
    text = tr("The API server received the kubelet's last heartbeat {ago}", ago=ago(beat))
    late = fails(text, f"object/{LEASES}/{NODE_LEASES}/{node.key.name}", "spec.renewTime")
    if readiness(node.obj) == "True":
        return answer(NOT_RESPONDING, late, *faults)
    return answer(NOT_READY, late, *faults, *marked_not_ready(view, node), then=next_eviction(view, node))


def not_reporting(view: View, node: Subject, unavailability: Unavailability) -> Answer:
    """Its kubelet is not heard: first nobody notices, then its pods are moved."""
    failing = failing_unit(view, unavailability.target)
    clauses = [fails(unavailability.sentence, unavailability.subject, trc("a proof", "its state"))]
    clauses += failing.clauses if failing else last_fault(view, unavailability.target)
    is_noticed = readiness(node.obj) != "True"
    manager = controller_unavailability(view, "taint-eviction" if is_noticed else "node")
    is_manager_running = manager is None or manager.failure_point == FailurePoint.LEASE
    if is_manager_running and (leaderless := without_lease(view, "controller-manager")):
        return answer(NOT_READY if is_noticed else NOT_RESPONDING, *clauses, *leaderless.clauses)
    if manager is not None:
        if is_noticed:
            idle = tr("Its Pods are not being evicted: that takes a controller, and {silence}", silence=manager)
        else:
            idle = tr("The node controller cannot detect this: {silence}", silence=manager)
        clauses.append(fails(idle, manager.subject))
        return answer(NOT_READY if is_noticed else NOT_RESPONDING, *clauses, then=enabling(manager))
    if is_noticed and (holder := _holder_of_taints(view, node)):
        untainted = tr("Its taints are not being added, so its Pods are not evicted: {silence}", silence=holder)
        return answer(NOT_READY, *clauses, fails(untainted, holder.subject), then=enabling(holder))
    if is_noticed:
        return answer(NOT_READY, *clauses, *marked_not_ready(view, node), then=next_eviction(view, node))
    beat, lease = heartbeat(view, node.key.name), f"object/{LEASES}/{NODE_LEASES}/{node.key.name}"
    if beat is None:  # then only the controller knows since when it waits
        return answer(NOT_RESPONDING, *clauses, waits(tr("The node controller has not detected this yet"), CONTROLLER))
    if grace_used(view, node, beat) > GRACE + OVERDUE:
        overdue = tr("The node controller should have detected this by now, but has not updated the Node")
        return answer(NOT_RESPONDING, *clauses, waits(overdue, CONTROLLER))
    patient = tr(
        "The node controller has not detected this yet: it waits {grace:g} s for a heartbeat, and the last "
        "one arrived {ago}",
        grace=GRACE,
        ago=ago(beat),
    )
    declared = Next(
        tr("the node controller marks {object} as not ready", object=node.it),
        max(0.0, GRACE - grace_used(view, node, beat)),
        CONTROLLER,
    )
    return answer(NOT_RESPONDING, *clauses, waits(patient, lease, "spec.renewTime"), then=declared)


def grace_used(view: View, node: Subject, lease_age: float) -> float:
    """Return the age of the grace period. A status update and a new leader of the controller manager also restart it."""
    leader = view.objects.get(LEASES, LEADER_NAMESPACE, ControllerManagerLease.lease_name) or {}
    stamps = (condition(node.obj, "Ready") or {}).get("lastHeartbeatTime"), leader.get("spec", {}).get("acquireTime")
    return min([lease_age, *(age for age in map(view.age, stamps) if age is not None)])


def marked_not_ready(view: View, node: Subject) -> Iterator[Clause]:
    """The node controller has spoken, and some pods may be on their way."""
    sentence = tr("After {grace:g} s without a heartbeat, the node controller marked it as not ready", grace=GRACE)
    if user := marked_by_hand(view, node.obj):
        sentence = tr("{actor} marked it as not ready by hand", actor=user)
    yield holds(sentence, node.address, "status.conditions[Ready]")
    if leaving := sum(map(is_evicted, pods_on(view, node))):
        gone = trn(
            "{count} of its Pods was evicted, and stays Terminating until the kubelet confirms that it has stopped",
            "{count} of its Pods were evicted, and stay Terminating until the kubelet confirms that they have stopped",
            leaving,
        )
        yield waits(gone, node.address, trc("a proof", "its Pods"))


def is_evicted(pod: Obj) -> bool:
    """Return whether a Pod is terminating because of an eviction, and not because a user or its controller deleted it."""
    return is_deleting(pod) and is_disrupted(pod)


def next_eviction(view: View, node: Subject) -> Iterator[Next]:
    """When the next of its pods has tolerated it for long enough."""
    left = seconds_to_eviction(pods_on(view, node), no_execute(node.obj), view.now)
    if left is not None:
        yield Next(tr("the next Pod is evicted from the node"), left, "controller/taint-eviction")
    else:
        text = tr("this does not resolve on its own: restore the node's heartbeats or delete {object}", object=node.it)
        yield Next(text, None, node.address)


def with_eviction(view: View, node: Subject, found: Answer | None) -> Answer | None:
    """Add the eviction timer, which also runs when the kubelet itself reports that the node is not ready."""
    if found is None or found.next:
        return found
    return replace(found, next=tuple(step for step in next_eviction(view, node) if step.after is not None))


def with_runtime(view: View, node: Subject, found: Answer | None) -> Answer | None:
    """Begin with why the container runtime of a node that is not ready is down."""
    runtime = runtime_unavailability(view, node.key.name) if readiness(node.obj) != "True" else None
    cause = unresponsive.why(view, Subject(runtime.subject, "component")) if runtime else None
    if found is None or cause is None:
        return found
    return replace(found, clauses=(*cause.clauses, *found.clauses), next=(*found.next, *cause.next))


def _holder_of_taints(view: View, node: Subject) -> Unavailability | None:
    """Return what keeps the node controller from adding the taint that evicts a node's Pods."""
    gaps = () if no_execute(node.obj) else held_gaps(view, GapKind.NODE_CONDITION)
    return next((cause for gap, cause in gaps if gap.node == node.key.name and gap.missing), None)


def outdated_taints(view: View, node: Subject) -> Answer | None:
    """Explain a healthy node that still has the taints of an earlier condition."""
    for gap, cause in held_gaps(view, GapKind.NODE_CONDITION):
        if gap.node == node.key.name and gap.stale:
            text = marked("It is ready again, but its taints are not being removed: {silence}")
            return explained_by(cause, TAINTED, text)
    return None


def reported_conditions(view: View, node: Subject) -> Answer | None:
    """What its kubelet reports."""
    ready, complaints = condition(node.obj, "Ready"), [kind for kind in pressures(node.obj) if kind in SHORT]
    if ready is None:
        text = tr("The machine is running, but its kubelet has not registered the node with the API server yet")
        return answer(NOT_READY, waits(text, f"component/kubelet/{node.key.name}"))
    if ready["status"] != "True":
        message = ready.get("message") or ready.get("reason", "")
        text = tr("Its kubelet reports: {message}", message=message)
        return answer(NOT_READY, fails(text, node.address, "status.conditions[Ready]", message=message))
    if complaints:
        first, *more = (tr(SHORT[kind]) for kind in complaints)
        text = tr("The node is low on {what}", what=first)
        for short in more:
            text = tr("{complaint}. It is also low on {what}", complaint=text, what=short)
        lasts = (DEFAULT_SETTINGS if view.is_past else view.disk(node.key.name).settings).pressure_transition
        ends = tr("the condition and its taint are cleared {span} after the pressure ends", span=span(lasts))
        low = fails(text, node.address, f"status.conditions[{complaints[0]}]")
        return answer(UNDER_PRESSURE, low, then=Next(ends, None, node.address), because=evicted(view, node))
    if (node.obj.get("spec") or {}).get("unschedulable"):
        shown = holds(tr("A cordon marks it as unschedulable"), node.address, "spec.unschedulable")
        ends = tr("new Pods can be scheduled here once you uncordon the node")
        return answer(CORDONED, shown, then=Next(ends, None, node.address))
    return None


def has_shortage(view: View, node: Subject) -> bool:
    """Return whether an injected fault uses up one of the node's resources."""
    return any((row["kind"], row["target"]) == (SHORTAGE, node.address) for row in view.status["faults"])


def evicted(view: View, node: Subject) -> str:
    """Return the address of a Pod that the kubelet evicted for using too much memory, or an empty string."""
    pods = [f"pod/{key_of(pod)}" for pod in pods_on(view, node) if "larger consumption of memory" in str(pod["status"])]
    return pods[-1] if pods and is_true(node.obj, "MemoryPressure") and not has_shortage(view, node) else ""


def heartbeat(view: View, name: str) -> float | None:
    """Seconds since the node's Lease was renewed; None when it never was."""
    lease = view.objects.get(LEASES, NODE_LEASES, name)
    return view.age(lease.get("spec", {}).get("renewTime")) if lease else None


def seconds_to_eviction(pods: Iterable[Obj], taints: Sequence[Obj], now: float) -> float | None:
    """Seconds until the taint eviction controller asks the first pod to go, by its own reckoning."""
    stays = [
        seconds_until_eviction(pod, list(taints), now) for pod in pods if not is_deleting(pod) and not is_finished(pod)
    ]
    return min((stay for stay in stays if stay is not None), default=None) if taints else None


def pods_on(view: View, node: Subject) -> list[Obj]:
    """All that are bound to it."""
    return [pod for pod in view.objects.all("pods") if node_of(pod) == node.key.name]
