"""Relates a failed typed call to the cluster: what lies on its path, what to edit, and whether it may be mistyped."""

from collections.abc import Iterable, Iterator

from core.analysis.incidents.detection import failing
from core.analysis.incidents.fixes.goals import call_clauses
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.proposals.table import propose_edit
from core.analysis.incidents.objects import workload_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references.calls import recent_failures
from core.analysis.references.model import Address
from core.analysis.why.answer import Clause
from core.analysis.why.calls.question import service_of
from core.analysis.why.subjects import address_of
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Key, key_of
from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel.traces import SERVER_ERROR

UNSERVED = (Cause.REFUSED, Cause.DROPPED, Cause.NO_RESPONSE)


def subjects_on_path(view: ClusterView, call: FailedCall, clauses: Iterable[Clause]) -> set[str]:
    """Return the subjects that a call was for, or that its explanation cites. A Pod's workload stands for it.

    The caller is among them only if its typed calls have failed often enough to be its problem.
    """
    addresses = [_address("services", service_of(view, call)), _address("pods", call.pod)]
    if call.pod and call.status >= SERVER_ERROR:  # the server's own calls can be the reason
        onward = (each for each in recent_failures(view, SERIES_SECONDS) if each.client == call.pod)
        addresses += [_address("services", service_of(view, each)) for each in onward if not each.is_exec]
    if call.via.startswith("Ingress/"):
        addresses.append(_address(INGRESSES, call.via.partition("/")[2]))
    if request := TypedRequest.decode(call.request):
        addresses += _named_by(view, request)
    subjects = set()
    for clause in clauses:
        addresses += [field.address for field in clause.fields]
        subjects.add(workload_subject(view, clause.evidence.subject))
    existing = (address_of(each[0], Key(*each[1:])) for each in addresses if each[2] and view.objects.get(*each))
    subjects |= {workload_subject(view, each) for each in existing}
    caller = workload_subject(view, f"pod/{call.client}")
    if any(each.is_lasting and each.call.is_exec for each in view.failure_series.get(call.client, ())):
        return (subjects | {caller}) - {""}
    is_own_server = bool(call.pod) and workload_subject(view, f"pod/{call.pod}") == caller
    return subjects - ({""} if is_own_server else {"", caller})


def propose_for_call(view: ClusterView, call: FailedCall) -> Edit | None:
    """Return the first edit that is the only plausible one for a mistake on a call's path."""
    clauses = call_clauses(view, call)
    return propose_edit(view, sorted(subjects_on_path(view, call, clauses)), clauses)


def workload_subject(view: ClusterView, subject: str) -> str:
    """Return the workload of a Pod, because a fix can replace the Pod. Return any other subject as it is."""
    word, _, key = subject.partition("/")
    pod = view.objects.get(*_address("pods", key)) if word == "pod" else None
    if pod is None:
        return subject
    resource, owner = workload_of(view.objects, "pods", pod)
    return address_of(resource, key_of(owner))


def outweighs_repair(view: ClusterView, call: FailedCall) -> bool:
    """Return whether a call that fails on a repaired copy shows that the repair is incomplete.

    It does not if another incident is in its way, because each of the two would then prevent the fix of the other.
    """
    troubled = {each.subject for each in failing(view)}
    path = subjects_on_path(view, call, call_clauses(view, call))
    return _is_fault_of_application(view, call) and troubled.isdisjoint(path)


def _is_fault_of_application(view: ClusterView, call: FailedCall) -> bool:
    """Return whether a call that was addressed correctly is not served.

    Any other failure can come from a mistyped name, port, path or password, or from a refusal that is intended.
    """
    if call.status:
        return call.status >= SERVER_ERROR
    service = view.objects.get(*_address("services", call.target)) if call.cause in UNSERVED else None
    if service is None or call.policy:
        return False
    ports = service["spec"].get("ports") or ()
    return bool(call.pod or call.via) or any(call.port in (each["port"], each.get("nodePort")) for each in ports)


def _named_by(view: ClusterView, request: TypedRequest) -> Iterator[Address]:
    """Yield the Service of a `kubectl port-forward`, and the Ingresses that have a rule for the Host header."""
    yield "services", request.pod.partition("/")[0], request.service
    host = request.authority.partition(":")[0].lower()
    for ingress in view.objects.all(INGRESSES):
        if any(rule.get("host") == host for rule in ingress["spec"].get("rules") or ()):
            yield INGRESSES, *key_of(ingress)


def _address(resource: str, key: str) -> Address:
    namespace, _, name = key.partition("/")
    return resource, namespace, name
