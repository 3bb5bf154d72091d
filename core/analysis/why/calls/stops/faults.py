"""Calls that a stopped machine, a paused process or an injected fault stopped."""

from core.analysis.why import impairments
from core.analysis.why.answer import Answer, answer, fails, holds
from core.analysis.why.availability import APISERVER, FailurePoint, outage, panel_of
from core.analysis.why.calls.connections import UNCONNECTED
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.last_fault import last_fault
from core.analysis.why.request_paths import dead_endpoints
from core.lib.impairments import IMPAIRMENTS
from core.lib.language import tr, translate_noted
from core.linux.network.stops import impairments_in
from core.models import State


def at_pod(stopped: StoppedCall) -> Answer:
    """Continue with the Pod that did not take the call."""
    return stopped.explained(because=f"pod/{stopped.call.pod}" if stopped.server else "")


def node_down(stopped: StoppedCall) -> Answer | None:
    """Without a node's name, no node was running."""
    view, call = stopped.view, stopped.call
    nodes = {name: part for name, part in view.parts.items() if name.startswith("node/")}
    if not call.stop_detail:
        is_over = any(part.state == State.RUNNING for part in nodes.values())
        return None if is_over else answer(UNCONNECTED, fails(tr("No node is running"), ""))
    node = nodes.get(target := f"node/{call.stop_detail}")
    if node is not None and node.state == State.RUNNING:
        return None
    if stopped.server and (dead := list(dead_endpoints(view, call.target, [stopped.server]))):
        return answer(UNCONNECTED, *dead, *last_fault(view, target))
    return stopped.explained(*last_fault(view, target), subject=target if node else "")


def partition(stopped: StoppedCall) -> Answer | None:
    """Name the action that has cut the link."""
    ends = stopped.call.stop_detail.split(" ")
    if frozenset(ends) not in stopped.view.cuts:
        return None
    return stopped.explained(*last_fault(stopped.view, ends[0]), subject=ends[0])


def impairment(stopped: StoppedCall) -> Answer:
    """Name each fault that the call met, also if it has ended."""
    current = {(row["kind"], row["target"], row["peer"]) for row in stopped.view.status["faults"]}
    met = [each for each in impairments_in(stopped.call.stop_detail) if each.kind in IMPAIRMENTS]
    active = [each for each in met if (each.kind, each.target, each.peer) in current]
    clauses = list(impairments.clauses(active))
    if active and active == met:
        return answer(UNCONNECTED, *clauses)
    for fault in (each for each in met if each not in active):
        kind = IMPAIRMENTS[fault.kind]
        place, name = (
            translate_noted(kind.place(fault.target, fault.peer)),
            translate_noted(kind.describe(fault.amount)),
        )
        clauses.append(holds(tr("This fault on {place} has ended since: {fault}", place=place, fault=name), ""))
    return stopped.explained(*clauses)


def paused_daemon(stopped: StoppedCall) -> Answer | None:
    """The kernel accepts connections for a paused process, which never reads from them."""
    part = stopped.view.parts.get(target := stopped.call.stop_detail)
    if part is None or part.state != State.PAUSED:
        return None
    return stopped.explained(*last_fault(stopped.view, target), subject=panel_of(target))


def api_server_down(stopped: StoppedCall) -> Answer | None:
    """Continue with the API server."""
    found = outage(stopped.view)
    if found is None or found.failure_point != FailurePoint.APISERVER:
        return None
    return stopped.explained(subject=panel_of(APISERVER), because=found.subject)
