"""The rules for each kind of reference, and the search for the broken references of an incident."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import chain

from core.analysis.incidents.explanations import Step, steps_of
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.proposals import calls, claims, containers, names, nodes, services
from core.analysis.incidents.fixes.proposals.model import Proposal, edit_of, owner_of
from core.analysis.incidents.repairs import failing_objects
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references.calls import pods_in, recent_failures
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Address, Field, Kind, Reference
from core.analysis.references.selectors import SELECTOR
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause, Mismatch
from core.analysis.why.calls.question import explain_first
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.services import selector_of

NAME = names.near_object, names.only_object
RULES: dict[str, tuple[Callable[[Inputs, Reference], Iterable[Proposal]], ...]] = {
    Kind.SERVICE_ACCOUNT: NAME,
    Kind.STORAGE_CLASS: (claims.storage_class, claims.class_of_volume),
    Kind.VOLUME: (
        names.near_object,
        claims.volume_name,
        claims.class_of_volume,
        claims.access_mode,
        claims.prepared_volume,
    ),
    Kind.CLAIM: NAME,
    Kind.NODE_AFFINITY: (nodes.node_name, nodes.node_label),
    Kind.TOLERATION: (nodes.toleration, nodes.dedicated_nodes),
    Kind.REQUEST: (containers.smaller_request,),
    Kind.PULL_SECRET: NAME,
    Kind.MOUNT: (*NAME, names.near_key),
    Kind.VARIABLE: (*NAME, names.near_key),
    Kind.PROBE: (containers.probe_port, containers.probe_path),
    Kind.SELECTOR: (services.selector,),
    Kind.TARGET_PORT: (services.any_address, services.only_listener),
    Kind.CLASS: (names.controller_class,),
    Kind.PARENT: NAME,
    Kind.BACKEND: (*NAME, services.only_service_port),
    Kind.TLS: NAME,
    Kind.SCALE_TARGET: NAME,
}
"""In the order in which a Pod, and then a request, needs the references."""

CALL_RULES: dict[str, Callable[[Inputs, FailedCall, Obj], Iterable[Proposal]]] = {
    Cause.NO_SUCH_NAME: calls.near_host,
    Cause.NO_INTERNET: calls.near_host,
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
    mismatches = [each.mismatch for each in chain.from_iterable(map(reversed, explanations)) if each.mismatch]
    seen: list[Edit] = []
    for proposals in chain(_corrections(mismatches), _alternatives(inputs, scope), _explained(inputs, mismatches)):
        edits = [edit_of(inputs, each) for each in proposals]
        if edits and edits[0] and edits[0] not in seen and all(each == edits[0] for each in edits):
            seen.append(edits[0])
            yield edits[0]


def _corrections(mismatches: Iterable[Mismatch]) -> Iterator[list[Proposal]]:
    for correction in filter(None, (each.correction for each in mismatches)):
        yield [Proposal(correction.address, dict(correction.values))]


def _explained(inputs: Inputs, mismatches: Iterable[Mismatch]) -> Iterator[Iterable[Proposal]]:
    """An explanation can also blame an optional reference, one that the table lacks, or a Service without a selector."""
    for mismatch in mismatches:
        reference, field = mismatch.reference, mismatch.field
        if reference and reference.missing and not mismatch.correction:
            yield from (rule(inputs, reference) for rule in RULES.get(reference.kind, ()))
        is_selector = (field.resource, field.path) == ("services", SELECTOR)
        if is_selector and (service := inputs.get(*field.address)) and not selector_of(service):
            yield services.meant_selector(inputs, service)


def _alternatives(inputs: Inputs, scope: Collection[Address]) -> Iterator[Iterable[Proposal]]:
    """Yield the proposals for each thing that is broken. A probe can also fail on an open port."""
    references = references_of(inputs.view, *map(Kind, RULES))
    references = tuple(each for each in references if owner_of(inputs, each.source.address) in scope)
    pods = {pod.root.address: pod for pod in inputs.pods if owner_of(inputs, pod.root.address) in scope}
    for pod in pods.values():
        yield from (containers.near_image(inputs, pod.field(path)) for path, _ in pod.containers())
    for reference in references:
        if reference.is_problem or reference.kind == Kind.PROBE:
            yield from (rule(inputs, reference) for rule in RULES.get(reference.kind, ()))
    for call in recent_failures(inputs.view, SERIES_SECONDS):
        caller = inputs.get(PODS, *call.client.split("/")) if call.client else None
        ends = call.client, call.pod
        if not (caller and any((PODS, *key.split("/")) in pods for key in ends)):
            continue
        if found := explain_first(inputs.view, [call]):  # an explanation covers only one of a subject's calls
            yield from _corrections(each.mismatch for each in reversed(found.clauses) if each.mismatch)
        if call.cause in CALL_RULES:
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
