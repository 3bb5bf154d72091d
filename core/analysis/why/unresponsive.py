"""Component not responding: a component is stopped, paused or unreachable."""

from core.analysis.why.answer import Answer, Clause, Next, answer, fails
from core.analysis.why.availability import APISERVER, CUT, Unavailability, outage, unavailability_of
from core.analysis.why.last_fault import last_fault
from core.analysis.why.log_lines import last_line
from core.analysis.why.members import absent
from core.analysis.why.static_pods import causes, failing_api_servers, liveness_restart, node_holding, remedy
from core.analysis.why.subjects import MEMBER, Subject, part_at
from core.analysis.why.symptoms import NOT_RESPONDING, NOT_WORKING, Symptom
from core.analysis.why.units import failing_unit, refused_kubelet
from core.analysis.why.view import View
from core.analysis.why.webhooks import without_lease
from core.lib.kube.controlplane import KUBE_PROXY
from core.lib.language import marked, tr, trc
from core.models import State

CANNOT_STORE = Symptom(marked("Why can it not store anything?"), marked("{subject} cannot store anything"))
UNAVAILABLE = NOT_WORKING
REMEDIES = {
    State.STOPPED: marked("this does not resolve on its own: restart it"),
    State.PAUSED: marked("this does not resolve on its own: resume it"),
    CUT: marked("this does not resolve on its own: reconnect the network link"),
}


def why(view: View, subject: Subject) -> Answer | None:
    """What is between it and the others, and whose doing that is."""
    if subject.kind == MEMBER:
        row = next(row for row in view.status["etcd"]["members"] if row["name"] == subject.address.partition("/")[2])
        found = tuple(absent(view, row))
        is_static = row["state"] == State.STOPPED and node_holding(view, row["name"])
        return answer(NOT_RESPONDING, *found, then=remedy(view, row["name"]) if is_static else ()) if found else None
    part = part_at(view, subject.address)
    if part and view.is_taken_over(part.target):
        return None
    unavailability = outage(view) if subject.kind == APISERVER else part and unavailability_of(view, part.target)
    if not unavailability and subject.kind == APISERVER and (servers := failing_api_servers(view)):
        return answer(UNAVAILABLE, *causes(view, servers[0]), then=remedy(view, servers[0]))
    if not unavailability and part and part.kind == "kubelet":
        return refused_kubelet(view, part.node, UNAVAILABLE)
    if not unavailability:
        return without_lease(view, part.kind) if part else None
    if unavailability.subject != subject.address:
        symptom = CANNOT_STORE if subject.kind == APISERVER else UNAVAILABLE
        return answer(symptom, fails(unavailability.sentence, unavailability.subject), because=unavailability.subject)
    state = fails(unavailability.sentence, subject.address, trc("a proof", "its state"))
    if unavailability.state == State.STOPPED and node_holding(view, unavailability.target):
        return answer(
            NOT_RESPONDING, state, *causes(view, unavailability.target), then=remedy(view, unavailability.target)
        )
    if unavailability.state == State.STOPPED and (
        failing := failing_unit(view, unavailability.target) or _failing_proxy(view, unavailability.target, state)
    ):
        return failing
    restart = liveness_restart(view, unavailability.target) if unavailability.state == State.PAUSED else None
    upcoming = restart or recovery_steps(unavailability)
    return answer(NOT_RESPONDING, state, *last_fault(view, unavailability.target), then=upcoming)


def recovery_steps(unavailability: Unavailability) -> tuple[Next, ...]:
    """Here nothing of that heals by itself."""
    heals = REMEDIES.get(unavailability.state, marked("this does not resolve on its own: undo the fault"))
    return (Next(tr(heals), None, unavailability.subject),)


def _failing_proxy(view: View, target: str, state: Clause) -> Answer | None:
    """In the `kubeadm` layout, a kube-proxy runs only while the Pod of its DaemonSet works."""
    kind, _, node = target.partition("/")
    if kind != KUBE_PROXY or view.status.get("layout") != "kubeadm":
        return None
    clauses = [fails(tr("No Pod of the DaemonSet kube-proxy is working on {node}", node=node), f"node/{node}")]
    if not view.is_past:
        disk = view.disk(node)
        containers = [each for each in disk.containers if each.name == KUBE_PROXY and each.config.host_network]
        if containers:
            clauses += last_line(view, disk, max(containers, key=lambda each: each.created_at))
    text = tr("it runs again once its Pod works; check the DaemonSet kube-proxy in kube-system")
    return answer(NOT_RESPONDING, state, *clauses, then=Next(text, None, f"node/{node}"))
