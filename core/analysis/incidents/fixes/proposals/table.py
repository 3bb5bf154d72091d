"""The rules for each kind of reference, and the search for the broken references of an incident."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress

from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.proposals import calls, containers, names, services
from core.analysis.incidents.fixes.proposals.model import Proposal, edit_of, owner_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references.calls import recent_failures
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Address, Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why.subjects import UnknownSubject, subject_at
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj

RULES: dict[str, tuple[Callable[[Inputs, Reference], Iterable[Proposal]], ...]] = {
    Kind.SERVICE_ACCOUNT: (names.near_object,),
    Kind.STORAGE_CLASS: (names.storage_class,),
    Kind.VOLUME: (names.near_object,),
    Kind.CLAIM: (names.near_object,),
    Kind.NODE_AFFINITY: (names.node_label,),
    Kind.REQUEST: (containers.smaller_request,),
    Kind.MOUNT: (names.other_kind, names.near_object, names.near_key),
    Kind.VARIABLE: (names.other_kind, names.near_object, names.near_key),
    Kind.PROBE: (containers.probe_port, containers.probe_path),
    Kind.SERVICE_NAME: (names.found_object,),
    Kind.SELECTOR: (services.selector,),
    Kind.TARGET_PORT: (services.only_listener,),
    Kind.CLASS: (names.controller_class,),
    Kind.PARENT: (names.near_object,),
    Kind.BACKEND: (names.near_object, services.only_service_port),
    Kind.TLS: (names.near_object,),
    Kind.SCALE_TARGET: (names.near_object,),
}
"""In the order in which a Pod, and then a request, needs the references."""

CALL_RULES: dict[str, Callable[[Inputs, FailedCall, Obj], Iterable[Proposal]]] = {
    Cause.NO_SUCH_NAME: calls.near_host,
    Cause.DROPPED: calls.refused_peer,
    Cause.FORBIDDEN: calls.refused_account,
}
DEPENDENCIES = (Kind.SELECTOR, Kind.BACKEND, Kind.PARENT, Kind.CLAIM, Kind.SCALE_TARGET)


def propose_edit(view: ClusterView, subjects: Iterable[str]) -> Edit | None:
    """Return the edit for the first broken reference of these subjects that has exactly one plausible edit."""
    inputs = Inputs(view, None, reads_nodes=True)
    for proposals in _alternatives(inputs, subjects):
        edits = [edit_of(inputs, each) for each in proposals]
        if edits and edits[0] and all(each == edits[0] for each in edits):
            return edits[0]
    return None


def _alternatives(inputs: Inputs, subjects: Iterable[str]) -> Iterator[Iterable[Proposal]]:
    """Yield the proposals for each thing that is broken. A probe can also fail on an open port."""
    references = references_of(inputs.view, *map(Kind, RULES), Kind.CALL)
    scope = _scope(inputs, subjects, references)
    references = tuple(each for each in references if owner_of(inputs, each.source.address) in scope)
    pods = {
        f"{pod.root.namespace}/{pod.root.name}": pod
        for pod in inputs.pods
        if owner_of(inputs, pod.root.address) in scope
    }
    for pod in pods.values():
        for correct in (containers.near_image, containers.memory_unit):
            yield from (correct(inputs, pod.field(path)) for path, _ in pod.containers())
    for reference in references:
        if reference.is_problem or reference.kind == Kind.PROBE:
            yield from (rule(inputs, reference) for rule in RULES.get(reference.kind, ()))
    for call in recent_failures(inputs.view, SERIES_SECONDS):
        caller = inputs.get(PODS, *call.client.split("/")) if call.client else None
        if caller and call.cause in CALL_RULES and (call.client in pods or call.pod in pods):
            yield CALL_RULES[call.cause](inputs, call, caller)
    yield from (containers.cpu_request(inputs, pod) for pod in pods.values())
    yield from (containers.remedy(inputs, each) for each in sorted(scope) if each[0] == "deployments.apps")


def _scope(inputs: Inputs, subjects: Iterable[str], references: Iterable[Reference]) -> set[Address]:
    """Return the subjects, the objects to correct and what they depend on. A workload stands for its Pods."""
    added = set()
    for subject in subjects:
        clauses = (each for _, answer in steps_of(inputs.view, subject) for each in answer.clauses)
        added |= {each.mismatch.field.address for each in clauses if each.mismatch}
        with suppress(UnknownSubject):
            if (examined := subject_at(inputs.view, subject)).obj:
                added.add(owner_of(inputs, Field.of(examined.kind, examined.obj).address))
    edges = {
        (owner_of(inputs, each.source.address), owner_of(inputs, found.address))
        for each in references
        if _is_dependency(each)
        for found in each.found
    }
    scope: set[Address] = set()
    while added:
        scope |= added
        added = {target for source, target in edges if source in added} - scope
    return scope


def _is_dependency(reference: Reference) -> bool:
    """A call matters if it fails. A failed lookup, like other broken references, finds only what it might have meant."""
    if reference.kind == Kind.CALL:
        return reference.state == State.BROKEN and not any(each.value for each in reference.found)
    return reference.kind in DEPENDENCIES and reference.state != State.BROKEN
