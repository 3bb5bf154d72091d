"""Computes a provisional response to each request of a batch, and corrects it with the outcome of the write to etcd.

The pipeline works on the watch cache and on the writes that earlier requests staged. The write can still fail: etcd may
have no quorum, or hold a newer version because an earlier entry committed late.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from core.kubernetes.apiserver.processing import pipeline
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.deferred import Deferred, Work
from core.kubernetes.apiserver.processing.dry_run_series import decide_in_series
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
    """A request, its provisional response, and the number of etcd operations that it staged.

    is_outdated   etcd held a newer version, and the request has no precondition, so it can be retried
    """

    request: Request
    trace: Trace
    answer: Obj | ApiError
    writes: int
    is_outdated: bool = False


def decide_all(traces: Sequence[Trace], batch: Batch, *, isolated: bool) -> list[Decision]:
    """Run the requests through the pipeline in order, and return their provisional responses.

    The result ends before the first request that is deferred, such as for a webhook call. The later requests keep their
    place behind it. They run too, but only to collect the calls that they need.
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
        answer = decide_in_series(request, request.series, batch) if request.series else pipeline.decide(request, batch)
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
    """Correct the responses with etcd's outcomes for the batch's writes. Return the stored objects by revision."""
    stored: dict[int, Obj] = {}
    authors = (decision for decision in decisions for _ in range(decision.writes))
    for decision, op, obj, outcome in zip(authors, batch.ops, batch.written, outcomes, strict=True):
        apply_outcome(decision, op, obj, outcome)
        if isinstance(outcome, Change) and obj is not None:
            stored[outcome.revision] = obj
    _fail_dependent_requests(decisions)
    return stored


def apply_outcome(decision: Decision, op: Op, obj: Obj | None, outcome: Outcome) -> None:
    """Update a response with the outcome of one etcd operation: set the resourceVersion, or report a conflict or timeout."""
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
    """Return whether any request needs a linearizable read, which etcd's quorum must confirm."""
    return any(decision.request.wants_newest for decision in decisions)


def fail_consistent_reads(decisions: Sequence[Decision]) -> None:
    """Replace the responses to linearizable reads with a timeout, because no quorum has confirmed them."""
    for decision in decisions:
        if decision.request.wants_newest:
            decision.answer = StoreTimeout(is_untouched=True)


def _fail_dependent_requests(decisions: Sequence[Decision]) -> None:
    """If a write timed out, time out every request from the batch's first write on.

    Their responses assumed that the write succeeded, such as a NotFound after a deletion that never committed.
    """
    first = next((position for position, decision in enumerate(decisions) if decision.writes), len(decisions))
    after = decisions[first:]
    if any(decision.writes and isinstance(decision.answer, StoreTimeout) for decision in after):
        for decision in after:
            if not isinstance(decision.answer, StoreTimeout):
                decision.answer = StoreTimeout(is_untouched=True)


def _is_unconditional(request: Request) -> bool:
    """Return whether a request can be retried after a conflict: a patch, a delete, or an update without a
    resourceVersion.
    """
    if request.verb == "update":
        return is_unversioned(request.body)
    return request.verb in ("patch", "delete")
