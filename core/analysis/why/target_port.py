"""Target port closed: a Service has ready Pods, but none of them listens on the port to which it forwards."""

from collections.abc import Iterable, Iterator
from functools import partial

from core.analysis.readmodel.packet_ends import is_up
from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why import loopback, old_ports
from core.analysis.why.answer import Answer, Clause, answer
from core.analysis.why.containers import reported
from core.analysis.why.corrections.ports import with_protocol
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import reference_clause, with_advice, with_correction, wrong_field
from core.analysis.why.request_paths import dropping_policy, pods_of
from core.analysis.why.shared_sentences import ALL_ADDRESSES, NO_SERVER
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.unknown_image import listeners_of, port_assumption
from core.analysis.why.unusable_probes import action_of
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import target_port
from core.kubernetes.kubelet import prober
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import marked, tr
from core.linux.kernel.interfaces import TCP

REFUSES = Symptom(marked("Why are connections refused?"), marked("{subject} refuses connections"))


def why(view: View, service: Subject) -> Answer | None:
    """The open ports of the past are unknown."""
    return closed_port(view, service, _references(view))


def in_spec(view: View, service: Subject) -> Answer | None:
    """Explain a closed target port even if no rule leads to it yet. `kubectl port-forward` reads only the spec."""
    return next((found for _, found in _closed_ports(view, service, _references(view))), None)


def closed_port(view: View, service: Subject, references: Iterable[Reference]) -> Answer | None:
    """Explain the first target port that no Pod has open, unless connections still go to an earlier, open one."""
    closed = _closed_ports(view, service, references)
    return next((found for port, found in closed if not old_ports.keeps_open_port(view, service.obj, port)), None)


def _references(view: View) -> Iterable[Reference]:
    return () if view.is_past else references_of(view, Kind.TARGET_PORT)


def _closed_ports(view: View, service: Subject, references: Iterable[Reference]) -> Iterator[tuple[Obj, Answer]]:
    """Yield each port whose target is closed, and why. A UDP port counts only if the Service has no open port."""
    own = [each for each in references if each.source.address == ("services", *service.key) and not each.is_optional]
    open_ports = {each.source for each in own if each.state == State.MET}
    for reference in (each for each in own if each.source not in open_ports):
        pods = (view.objects.get(*each.address) for each in reference.found)
        pod = next((each for each in pods if each and is_ready(each) and is_up(view, node_of(each))), None)
        index = int(reference.source.path[2])
        for port in service.obj["spec"]["ports"][index : index + 1]:
            is_needed = port.get("protocol", "TCP") == "TCP" or not open_ports
            if pod and is_needed and (clause := _clause(view, reference, port, pod)):
                yield port, answer(REFUSES, *_policy(view, service, pod), clause, *port_assumption(view, pod))


def _policy(view: View, service: Subject, pod: Obj) -> list[Clause]:
    """A policy that admits the calls on an open port is right, although it drops them on the closed one."""
    dropping = partial(dropping_policy, view, str(service.key), [pod])
    clauses = dropping()
    if clauses and any(each.port and not dropping(each.port) for each in listeners_of(view, pod)):
        return [each._replace(mismatch=None, fields=(), cited=()) for each in clauses]
    return clauses


def has_closed_port(view: View, service: Obj) -> bool:
    """Return whether a version of a Service forwards to a TCP port that is closed in the current Pods."""
    ports = [each for each in service["spec"].get("ports", ()) if each.get("protocol", "TCP") == "TCP"]
    targets = ((pod, target_port(port, pod)) for pod in pods_of(view, service)[:1] for port in ports)
    return any(not number or other_ports(view, pod, number) for pod, number in targets)


def other_ports(view: View, pod: Obj, port: int) -> str:
    """Return the TCP ports on which a Pod listens, or nothing if it also listens on `port`."""
    listeners = [each for each in listeners_of(view, pod) if each.protocol == TCP]
    if any(each.accepts(port) for each in listeners):
        return ""
    ports = sorted({each.port for each in listeners})
    return view.secrets.masked(pod, short_list([str(each or "*") for each in ports]))


def _clause(view: View, reference: Reference, port: Obj, pod: Obj) -> Clause | None:
    """The table does not know the ports of an unknown image, but its stand-in refuses those that it does not declare."""
    number, protocol = target_port(port, pod), port.get("protocol", "TCP")
    if reference.state == State.UNKNOWN and number and protocol == "TCP" and unknown_containers(pod):
        if not (assumed := other_ports(view, pod, number)):
            return None
        reference = reference._replace(found=(reference.found[0]._replace(value=assumed.strip("*, ")),))
    elif not reference.is_problem:
        return None
    found = short_list(list(dict.fromkeys(each.value for each in reference.found if each.value)))
    wanted = reference.desired if reference.desired.isdigit() or not number else f"{reference.desired} ({number})"
    wanted += "" if protocol == "TCP" else f"/{protocol}"
    values = {"name": reference.source.name, "port": wanted, "ports": found or "–"}
    text = tr("The Service {name} has targetPort {port}, but its Pods listen on {ports}", **values)
    advice = tr("Set targetPort to the port on which the server listens, or change the server's port.")
    if not number:
        text = tr(
            "The Service {name} has targetPort {port}, but no container has a port with that name. Declared ports: {ports}",
            **values,
        )
        advice = tr("Use the same port name in the Service and the container, or use the number.")
    elif not found:
        text = tr("The Service {name} has targetPort {port}, but no process in its Pods listens on that port", **values)
        advice = tr(NO_SERVER)
    elif f"127.0.0.1:{number}" in found.split(", "):
        advice = tr(ALL_ADDRESSES)
        if found == f"127.0.0.1:{number}":  # no other target port would work
            blamed = wrong_field(view, text, advice, reference.found[0])
            container, *others = (each for each in reported(pod) if each.spec in pod["spec"]["containers"])
            server = Subject(f"pod/{key_of(pod)}", "pods", obj=pod)
            return blamed if others else loopback.with_setting(view, blamed, server, container, advice)
    elif protocol != "TCP":
        advice = tr("Check the protocol of the Service's port.")
    elif reference.state == State.UNKNOWN:  # a summary shows this clause without the assumption
        text = tr(
            "The Service {name} has targetPort {port}, but the stand-in in its Pods is assumed to listen on {ports}",
            **values,
        )
    clause = reference_clause(view, reference, text, advice)
    clause = with_protocol(view, clause, reference.source, number, found.split(", ")) if number else clause
    if reference.state == State.UNKNOWN and number and found:
        clause = _at_stand_in(view, clause, reference.source, number, pod)
    return clause._replace(evidence=clause.evidence._replace(what="spec.ports"))


def _at_stand_in(view: View, clause: Clause, target: Field, number: int, pod: Obj) -> Clause:
    """containerPort has no effect, so it can be the wrong one. A probe does, so its port is taken to be right."""
    service = view.objects.get(*target.address) or {}
    targeted = {target_port(each, pod) for each in service["spec"]["ports"]}
    port = _confirmed_port(pod)
    if port and port not in targeted and not other_ports(view, pod, port):
        advice = tr("The container declares and probes port {port}, so set targetPort to {port}.", port=port)
        return with_correction(with_advice(clause, advice), target, port)
    advice = tr(
        "If the real server listens on port {port}, add that port to the stand-in. Otherwise, correct targetPort.",
        port=number,
    )
    return with_advice(clause, advice)


def _confirmed_port(pod: Obj) -> int | None:
    """Return the one port that the probes of a Pod's stand-ins use, if its container also declares it."""
    probed, declared = set(), set()
    for container in (each for each in pod["spec"]["containers"] if each["name"] in unknown_containers(pod)):
        actions = (action_of(container, kind)[1] for kind in prober.KINDS)
        probed |= {prober.port_of(container, action) for action in actions if "port" in action}
        declared |= {each["containerPort"] for each in container.get("ports") or ()}
    return int(probed.pop()) if len(probed) == 1 and probed <= declared else None
