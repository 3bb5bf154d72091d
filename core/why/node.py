"""Node not ready: who does not hear its kubelet, who has noticed, and what becomes of its pods."""

from collections.abc import Iterable, Iterator, Sequence

from core.controllers.nodes.nodelifecycle import GRACE
from core.controllers.nodes.tainteviction import no_execute, stay_seconds
from core.kube.nodes import pressures, readiness, status_of
from core.kube.objects import Obj, condition, is_deleting
from core.kube.pods import is_finished, node_of
from core.kube.resources import LEASES
from core.kube.wellknown import NODE_LEASES
from core.kubelet.node import TRANSITION
from core.language import marked, tr, trc, trn
from core.why.answer import Answer, Clause, Next, answer, fails, holds, waits
from core.why.deeds import deed
from core.why.silence import OUTSIDE, Barrier, Silence, silence_of
from core.why.spoken import ago, span
from core.why.subjects import Thing
from core.why.symptoms import NOT_READY, SILENT, UNHEARD_OF, Symptom
from core.why.view import View

NO_MACHINE = Symptom(marked("Why is it no machine?"), marked("{subject} is no machine"))
PRESSED = Symptom(marked("Why is it under pressure?"), marked("{subject} is under pressure"))
CORDONED = Symptom(marked("Why do no new pods come?"), marked("{subject} is cordoned"))
CONTROLLER = "controller/node"
SHORT = {
    # what its kubelet complains of → of what it is short, and what it does about that
    "MemoryPressure": marked("memory: it evicts pods, first those that use more than they requested"),
    "DiskPressure": marked("room on its disk: it deletes images that nobody uses, then evicts pods"),
    "PIDPressure": marked("process numbers: it evicts pods, the least important first"),
}


def why(view: View, node: Thing) -> Answer | None:
    """The first thing that is wrong with it."""
    name = node.key.name
    silence = silence_of(view, f"kubelet/{name}")
    if f"node/{name}" not in view.parts:
        text = tr(
            "{subject} is only an object: no machine has this name, so no kubelet speaks for it", subject=node.first
        )
        return answer(NO_MACHINE, fails(text, node.address, "metadata.name"))
    if silence is not None and silence.barrier in OUTSIDE - {Barrier.WIRE}:
        last = tr("{status} is the last that was stored of {object}", status=status_of(node.obj), object=node.it)
        return answer(UNHEARD_OF, waits(last, node.address, "status.conditions"), because=silence.subject)
    return silent(view, node, silence) if silence is not None else troubled(node)


def silent(view: View, node: Thing, silence: Silence) -> Answer:
    """Its kubelet is not heard: first nobody notices, then its pods are moved."""
    clauses = [fails(silence.sentence, silence.subject, trc("a proof", "its state")), *deed(view, silence.target)]
    is_noticed, manager = readiness(node.obj) != "True", silence_of(view, "controller-manager")
    if manager is not None:
        if is_noticed:
            idle = tr("Nobody moves its pods: that is a controller's work, and {silence}", silence=manager)
        else:
            idle = tr("Nobody notices: that is a controller's work, and {silence}", silence=manager)
        clauses.append(fails(idle, manager.subject))
        return answer(NOT_READY if is_noticed else SILENT, *clauses)
    if is_noticed:
        return answer(NOT_READY, *clauses, *noticed(view, node), then=moving(view, node))
    beat, lease = heartbeat(view, node.key.name), f"object/{LEASES}/{NODE_LEASES}/{node.key.name}"
    if beat is None:  # then only the controller knows since when it waits
        return answer(SILENT, *clauses, waits(tr("The node controller has not noticed yet"), CONTROLLER))
    patient = tr(
        "The node controller has not noticed yet: it waits {grace:g} s for a heartbeat, and the last came {ago}",
        grace=GRACE,
        ago=ago(beat),
    )
    declared = Next(
        tr("the node controller says that {object} is not ready", object=node.it),
        max(0.0, GRACE - beat),
        CONTROLLER,
    )
    return answer(SILENT, *clauses, waits(patient, lease, "spec.renewTime"), then=declared)


def noticed(view: View, node: Thing) -> Iterator[Clause]:
    """The node controller has spoken, and some pods may be on their way."""
    said = tr("After {grace:g} s without a heartbeat the node controller said that it is not ready", grace=GRACE)
    yield holds(said, node.address, "status.conditions[Ready]")
    if leaving := sum(map(is_deleting, pods_on(view, node))):
        gone = trn(
            "{count} pod of it was evicted, and others run elsewhere; only its kubelet could say that they ended",
            "{count} pods of it were evicted, and others run elsewhere; only its kubelet could say that they ended",
            leaving,
        )
        yield waits(gone, node.address, trc("a proof", "its pods"))


def moving(view: View, node: Thing) -> Iterator[Next]:
    """When the next of its pods has tolerated it for long enough."""
    left = leave_in(pods_on(view, node), no_execute(node.obj), view.now)
    if left is not None:
        yield Next(
            tr("the first of the pods that {object} still has is asked to go", object=node.it),
            left,
            "controller/taint-eviction",
        )
    else:
        yield Next(
            tr("nothing by itself: it stays so until {object} is heard again or deleted", object=node.it),
            None,
            node.address,
        )


def troubled(node: Thing) -> Answer | None:
    """What its kubelet says itself."""
    ready, complaints = condition(node.obj, "Ready"), [kind for kind in pressures(node.obj) if kind in SHORT]
    if ready is None:
        text = tr("The machine runs, and its kubelet has not registered it with the API server yet")
        return answer(NOT_READY, waits(text, f"component/kubelet/{node.key.name}"))
    if ready["status"] != "True":
        text = tr("Its kubelet says: {message}", message=ready.get("message") or ready.get("reason"))
        return answer(NOT_READY, fails(text, node.address, "status.conditions[Ready]"))
    if complaints:
        first, *more = (tr(SHORT[kind]) for kind in complaints)
        text = tr("Its kubelet is short of {what}", what=first)
        for short in more:
            text = tr("{complaint}; and of {what}", complaint=text, what=short)
        ends = tr("the condition goes {span} after there is enough again, and its taint with it", span=span(TRANSITION))
        where = node.address, f"status.conditions[{complaints[0]}]"
        return answer(PRESSED, fails(text, *where), then=Next(ends, None, node.address))
    if (node.obj.get("spec") or {}).get("unschedulable"):
        text, ends = tr("Somebody cordoned it"), tr("pods come again when somebody uncordons it")
        shown = holds(text, node.address, "spec.unschedulable")
        return answer(CORDONED, shown, then=Next(ends, None, node.address))
    return None


def heartbeat(view: View, name: str) -> float | None:
    """Seconds since the node's Lease was renewed; None when it never was."""
    lease = view.objects.get(LEASES, NODE_LEASES, name)
    return view.age(lease.get("spec", {}).get("renewTime")) if lease else None


def leave_in(pods: Iterable[Obj], taints: Sequence[Obj], now: float) -> float | None:
    """Seconds until the taint eviction controller asks the first pod to go, by its own reckoning."""
    stays = [stay_seconds(pod, list(taints), now) for pod in pods if not is_deleting(pod) and not is_finished(pod)]
    return min((stay for stay in stays if stay is not None), default=None) if taints else None


def pods_on(view: View, node: Thing) -> list[Obj]:
    """All that are bound to it."""
    return [pod for pod in view.objects.all("pods") if node_of(pod) == node.key.name]
