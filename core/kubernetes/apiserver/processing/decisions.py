"""What the requests of one transaction come to: the pipeline decides each, then etcd has the last word.

A request is decided on what the cache shows, each seeing what those before it staged. Etcd compares when it applies: it may
hold something newer (an entry of before, confirmed only now), or find no majority, and then the answer is another one.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from core.kubernetes.apiserver.processing import pipeline
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.deferred import Deferred, Work
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.apiserver.verbs import effectless
from core.kubernetes.apiserver.verbs.writing import is_unversioned
from core.kubernetes.etcd import Change, Failure, Op, Outcome
from core.lib.kube.errors import ApiError, StoreTimeout, already_exists, conflict
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request

ATTEMPTS_MAX = 100  # of one request; a chain of webhooks needs one for each call


@dataclass(slots=True, eq=False)
class Decision:
    """One request, its answer so far, and how many operations of the batch are its own.

    is_outdated   etcd held something newer, and the request never said that it was made for what was there before
    """

    request: Request
    trace: Trace
    answer: Obj | ApiError
    writes: int
    is_outdated: bool = False


def decide_all(traces: Sequence[Trace], batch: Batch, *, isolated: bool) -> list[Decision]:
    """Decide the requests of these traces in order, up to the first that is deferred.

    The later ones keep their place behind it. They run too, but only to collect the work that they need.
    """
    decisions: list[Decision] = []
    staged = None  # the number of operations before the first deferred request
    for position, trace in enumerate(traces):
        try:
            decision = _decide(trace, batch, position)
        except Deferred as deferred:
            work = trace.request.work
            work.pending = deferred.calls
            if staged is None:
                staged = len(batch.ops)
                work.attempts += 1
                if work.attempts >= ATTEMPTS_MAX:
                    work.refusal = conflict(trace.request.resource, trace.request.name)
            continue
        if staged is None:
            decisions.append(decision)
            if isolated:
                batch.isolate()
    if staged is not None:
        batch.roll_back(staged)
    return decisions


def _decide(trace: Trace, batch: Batch, position: int) -> Decision:
    """Put one request through the pipeline, and discard what it staged if it fails. Raises Deferred."""
    request, staged = trace.request, len(batch.ops)
    batch.begin(trace)
    if request.work is not None and request.work.refusal is not None:
        return Decision(request, trace, request.work.refusal, 0)
    answer: Obj | ApiError
    try:
        answer = pipeline.decide(request, batch)
    except ApiError as error:
        batch.roll_back(staged)
        request.warnings = effectless.for_failed_request(request.warnings)
        answer = error
    except Deferred:
        batch.roll_back(staged)
        if request.work is None:
            # Transactions that write nothing share a seed, so the request itself has to make this one unique.
            identity = (request.resource, request.namespace, request.name, request.body)
            request.work = Work(f"{batch.seed}:{position}:{identity}", batch.now)
            if batch.has_drawn:  # the arguments hold values that the next attempt would not draw again
                return _decide(Trace(request, trace.stopwatch, trace.is_recorded), batch, position)
        raise
    return Decision(request, trace, answer, len(batch.ops) - staged)


def apply_outcomes(decisions: Sequence[Decision], batch: Batch, outcomes: Sequence[Outcome]) -> dict[int, Obj]:
    """Put the answers right by what became of the batch's operations. Answers the objects that were stored, by revision."""
    stored: dict[int, Obj] = {}
    authors = (decision for decision in decisions for _ in range(decision.writes))
    for decision, op, obj, outcome in zip(authors, batch.ops, batch.written, outcomes, strict=True):
        apply_outcome(decision, op, obj, outcome)
        if isinstance(outcome, Change) and obj is not None:
            stored[outcome.revision] = obj
    _fail_dependent_requests(decisions)
    return stored


def apply_outcome(decision: Decision, op: Op, obj: Obj | None, outcome: Outcome) -> None:
    """Correct an answer by the outcome of one of its operations, which puts `obj`."""
    if isinstance(outcome, Change):
        decision.trace.revision = outcome.revision
        if obj is not None:
            obj["metadata"]["resourceVersion"] = str(outcome.revision)
    elif outcome is Failure.COMPARE:
        decision.answer = (already_exists if op.expected == 0 else conflict)(op.resource, op.name)
        decision.is_outdated = _is_unconditional(decision.request)
    else:
        decision.answer = StoreTimeout(is_untouched=outcome is Failure.NO_LEADER)


def has_consistent_read(decisions: Sequence[Decision]) -> bool:
    """Whether any answer says how things are now, for which a majority must vouch."""
    return any(decision.request.wants_newest for decision in decisions)


def fail_consistent_reads(decisions: Sequence[Decision]) -> None:
    """No majority vouches for what was read: there may be something newer, so nothing is said, as of a write."""
    for decision in decisions:
        if decision.request.wants_newest:
            decision.answer = StoreTimeout(is_untouched=True)


def _fail_dependent_requests(decisions: Sequence[Decision]) -> None:
    """Where a write was not confirmed, later requests of the batch were decided as if it had been: nothing may be said
    of them (a "not found" after a delete that never happened)."""
    first = next((position for position, decision in enumerate(decisions) if decision.writes), len(decisions))
    after = decisions[first:]
    if any(decision.writes and isinstance(decision.answer, StoreTimeout) for decision in after):
        for decision in after:
            if not isinstance(decision.answer, StoreTimeout):
                decision.answer = StoreTimeout(is_untouched=True)


def _is_unconditional(request: Request) -> bool:
    """Whether the request may be decided anew on the newest state: it did not say which state it was made for."""
    if request.verb == "update":
        return is_unversioned(request.body)
    return request.verb in ("patch", "delete")
