"""The rules for each kind of reference, and the search for the broken references of an incident."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import chain

from core.analysis.incidents.explanations import Step, steps_of
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.proposals import calls, containers, names, services
from core.analysis.incidents.fixes.proposals.model import Proposal, edit_of, owner_of
from core.analysis.incidents.repairs import failing_objects
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references.calls import pods_in, recent_failures
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Address, Field, Kind, Reference
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause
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


def propose_edit(view: ClusterView, subjects: Iterable[str], clauses: Sequence[Clause] = ()) -> Edit | None:
    """Return the first of `proposed_edits`."""
    return next(proposed_edits(view, subjects, clauses), None)


def proposed_edits(view: ClusterView, subjects: Iterable[str], clauses: Sequence[Clause] = ()) -> Iterator[Edit]:
    """Yield each edit that is the only plausible one for a mistake. Corrections come first, from the root cause upward.

    `clauses` is an explanation that the subjects do not have, such as that of a typed call or a notice.
    """
    subjects = list(subjects)
    inputs = Inputs(view, None, reads_nodes=True)
    steps = [steps_of(view, subject) for subject in subjects]
    explanations = [clauses, *([clause for _, answer in each for clause in answer.clauses] for each in steps)]
    scope = {owner_of(inputs, each) for each in _scope(view, subjects, steps, clauses)}
    seen: list[Edit] = []
    for proposals in chain(_corrections(explanations), _alternatives(inputs, scope)):
        edits = [edit_of(inputs, each) for each in proposals]
        if edits and edits[0] and edits[0] not in seen and all(each == edits[0] for each in edits):
            seen.append(edits[0])
            yield edits[0]


def _corrections(explanations: Iterable[Sequence[Clause]]) -> Iterator[list[Proposal]]:
    for clause in chain.from_iterable(map(reversed, explanations)):
        if clause.mismatch and (correction := clause.mismatch.correction):
            yield [Proposal(correction.address, dict(correction.values))]


def _alternatives(inputs: Inputs, scope: Collection[Address]) -> Iterator[Iterable[Proposal]]:
    """Yield the proposals for each thing that is broken. A probe can also fail on an open port."""
    references = references_of(inputs.view, *map(Kind, RULES))
    references = tuple(each for each in references if owner_of(inputs, each.source.address) in scope)
    pods = {pod.root.address: pod for pod in inputs.pods if owner_of(inputs, pod.root.address) in scope}
    for pod in pods.values():
        for correct in (containers.near_image, containers.memory_unit):
            yield from (correct(inputs, pod.field(path)) for path, _ in pod.containers())
    for reference in references:
        if reference.is_problem or reference.kind == Kind.PROBE:
            yield from (rule(inputs, reference) for rule in RULES.get(reference.kind, ()))
    for call in recent_failures(inputs.view, SERIES_SECONDS):
        caller = inputs.get(PODS, *call.client.split("/")) if call.client else None
        ends = call.client, call.pod
        if caller and call.cause in CALL_RULES and any((PODS, *key.split("/")) in pods for key in ends):
            yield CALL_RULES[call.cause](inputs, call, caller)
    yield from (containers.cpu_request(inputs, pod) for pod in pods.values())
    yield from (containers.remedy(inputs, each) for each in sorted(scope) if each[0] == "deployments.apps")


def _scope(
    view: ClusterView, subjects: Collection[str], steps: Iterable[list[Step]], clauses: Iterable[Clause]
) -> Iterator[Address]:
    """Yield the subjects, the Pods of a Service, and the objects that the explanations pass through or cite."""
    for resource, key in failing_objects(subjects):
        yield resource, *key
        if resource == "services":
            yield from (Field.of(PODS, pod).address for pod in pods_in(view, f"Service/{key}"))
    for subject, answer in chain.from_iterable(steps):
        yield from [subject.source] if subject.obj else ()
        yield from (field.address for each in answer.clauses for field in each.fields)
    yield from (field.address for each in clauses for field in each.fields)
