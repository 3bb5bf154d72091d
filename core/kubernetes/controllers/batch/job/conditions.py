"""Decides whether a Job has succeeded or failed, and for what reason.

Failure takes precedence over success. Once a Job has the interim condition SuccessCriteriaMet or FailureTarget, the
outcome is final, because the controller is already stopping its Pods.
"""

from typing import Any

from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.kubernetes.controllers.batch.job.policies import match_success_policy
from core.lib.kube.objects import Obj, condition, is_true
from core.lib.kube.times import LAST, parse_timestamp, time_of

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")
BACKOFF_EXCEEDED = ("BackoffLimitExceeded", "Job has reached the specified backoff limit")
DEADLINE_EXCEEDED = ("DeadlineExceeded", "Job was active longer than specified deadline")
FAILED_INDEXES = ("FailedIndexes", "Job has failed indexes")
TOO_MANY_INDEXES = ("MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes")
FAILURE_POLICY = "PodFailurePolicy"

TERMINAL_CONDITIONS = {"SuccessCriteriaMet": "Complete", "FailureTarget": "Failed"}
"""Maps each interim condition of a Job to the terminal condition that follows it."""

Status = dict[str, Any]


def interim_condition(job_pods: JobPods, status: Status, now: float) -> tuple[str, str, str] | None:
    """Return the type, reason and message of the Job's SuccessCriteriaMet or FailureTarget condition.

    Return None if the Job should keep running.
    """
    for interim in TERMINAL_CONDITIONS:
        known = condition(job_pods.job, interim)
        if known is not None and known["status"] == "True":
            return interim, known.get("reason", ""), known.get("message", "")
    failure = _failure(job_pods, status, now)
    if failure is not None:
        return ("FailureTarget", *failure)
    success = match_success_policy(job_pods.spec, job_pods.succeeded_indexes) if job_pods.is_indexed else None
    if success is None and job_pods.is_complete():
        success = COMPLETIONS_REACHED
    return ("SuccessCriteriaMet", *success) if success else None


def _failure(job_pods: JobPods, status: Status, now: float) -> tuple[str, str] | None:
    spec = job_pods.spec
    rule = job_pods.failure_rule()
    if rule is not None:
        return FAILURE_POLICY, rule.message
    limit = spec.get("backoffLimit", 6)
    if job_pods.failed > limit:
        return BACKOFF_EXCEEDED
    if spec["template"]["spec"].get("restartPolicy") == "OnFailure" and job_pods.restarts() >= max(limit, 1):
        return BACKOFF_EXCEEDED
    left = deadline_in(job_pods.job, status, now)
    if left is not None and left <= 0:
        return DEADLINE_EXCEEDED
    failed = len(job_pods.failed_indexes)
    if failed > spec.get("maxFailedIndexes", job_pods.completions or 0):
        return TOO_MANY_INDEXES
    if failed and failed + len(job_pods.succeeded_indexes) >= (job_pods.completions or 0):
        return FAILED_INDEXES
    return None


def deadline_in(job: Obj, status: Status, now: float) -> float | None:
    """Return the seconds until `activeDeadlineSeconds` expires, which are negative afterward.

    Return None if the Job has no deadline, has not started, or is suspended.
    """
    seconds, start = job["spec"].get("activeDeadlineSeconds"), status.get("startTime")
    if seconds is None or start is None or job["spec"].get("suspend"):
        return None
    return parse_timestamp(start) + float(seconds) - now


def is_finished(job: Obj) -> bool:
    """Return whether the Job has the condition Complete or Failed."""
    return is_true(job, "Complete") or is_true(job, "Failed")


def finished_at(job: Obj) -> float:
    """Return when a finished Job became Complete or Failed, in virtual seconds. Without a time, it never expires."""
    conditions = job["status"]["conditions"]
    ends = [entry for entry in conditions if entry["type"] in ("Complete", "Failed") and entry["status"] == "True"]
    return max(time_of(entry) if entry["lastTransitionTime"] else LAST for entry in ends)
