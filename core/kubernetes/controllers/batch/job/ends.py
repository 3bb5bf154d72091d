"""Whether a Job is to end now, and why: pure functions over its books.

Failure goes before success, and what was foretold once is kept to: the pods are being stopped for that reason.
"""

from typing import Any

from core.kubernetes.controllers.batch.job.books import Books
from core.kubernetes.controllers.batch.job.policies import met_policy
from core.lib.kube.objects import Obj, condition, is_true
from core.lib.kube.times import parse_timestamp

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")
BACKOFF_EXCEEDED = ("BackoffLimitExceeded", "Job has reached the specified backoff limit")
DEADLINE_EXCEEDED = ("DeadlineExceeded", "Job was active longer than specified deadline")
FAILED_INDEXES = ("FailedIndexes", "Job has failed indexes")
TOO_MANY_INDEXES = ("MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes")
FAILURE_POLICY = "PodFailurePolicy"

ENDS = {"SuccessCriteriaMet": "Complete", "FailureTarget": "Failed"}
"""The condition that foretells the end, and the one that is it."""

Status = dict[str, Any]


def end_of(books: Books, status: Status, now: float) -> tuple[str, str, str] | None:
    """Whether the Job is to end now: the condition that foretells it, its reason and message."""
    for foretelling in ENDS:
        known = condition(books.job, foretelling)
        if known is not None and known["status"] == "True":
            return foretelling, known["reason"], known["message"]
    failure = _failure(books, status, now)
    if failure is not None:
        return ("FailureTarget", *failure)
    success = met_policy(books.spec, books.done) if books.is_indexed else None
    if success is None and books.is_complete():
        success = COMPLETIONS_REACHED
    return ("SuccessCriteriaMet", *success) if success else None


def _failure(books: Books, status: Status, now: float) -> tuple[str, str] | None:
    spec = books.spec
    rule = books.failure_rule()
    if rule is not None:
        return FAILURE_POLICY, rule.message
    limit = spec.get("backoffLimit", 6)
    if books.failed > limit:
        return BACKOFF_EXCEEDED
    if spec["template"]["spec"].get("restartPolicy") == "OnFailure" and books.restarts() >= max(limit, 1):
        return BACKOFF_EXCEEDED
    left = deadline_in(books.job, status, now)
    if left is not None and left <= 0:
        return DEADLINE_EXCEEDED
    failed = len(books.failed_indexes)
    if failed > spec.get("maxFailedIndexes", books.completions or 0):
        return TOO_MANY_INDEXES
    if failed and failed + len(books.done) >= (books.completions or 0):
        return FAILED_INDEXES
    return None


def deadline_in(job: Obj, status: Status, now: float) -> float | None:
    """Seconds until `activeDeadlineSeconds` are over, negative afterwards; None when they do not run."""
    seconds, start = job["spec"].get("activeDeadlineSeconds"), status.get("startTime")
    if seconds is None or start is None or job["spec"].get("suspend"):
        return None
    return parse_timestamp(start) + float(seconds) - now


def is_finished(job: Obj) -> bool:
    """For good: a Job that ended never starts again."""
    return is_true(job, "Complete") or is_true(job, "Failed")


def finished_at(job: Obj) -> float:
    """In virtual seconds since the Unix epoch, for a Job that is finished."""
    ends = [
        entry["lastTransitionTime"]
        for entry in job["status"]["conditions"]
        if entry["type"] in ("Complete", "Failed") and entry["status"] == "True"
    ]
    return parse_timestamp(max(ends))
