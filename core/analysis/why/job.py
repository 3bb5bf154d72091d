"""Job not finished: a Job is suspended, its Pods are failing or still running, or it has failed."""

from collections.abc import Iterator

from core.analysis.gaps import GapKind, loop_unavailability
from core.analysis.references.inputs import template_of
from core.analysis.why.admission import rejection
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, holds, waits
from core.analysis.why.availability import NOT_RECONCILED, explained_by
from core.analysis.why.containers import reported
from core.analysis.why.deleted_pods import deleted_pods, last_failure
from core.analysis.why.formatting import quoted
from core.analysis.why.held_work import controller_unavailability, held_pod
from core.analysis.why.mismatches import with_field
from core.analysis.why.ownership import controlled_by
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import rejected_creation
from core.kubernetes.controllers.batch.job.conditions import BACKOFF_EXCEEDED, deadline_in, finished_at, is_finished
from core.kubernetes.controllers.batch.job.controller import MANAGED_BY
from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.kubernetes.kubelet.pod_workers import PodWorkers
from core.lib.kube.objects import Obj, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.times import LAST
from core.lib.language import marked, tr, trc, trn

NOT_FINISHED = Symptom(marked("Why has it not finished?"), marked("{subject} has not finished"))
NOT_STARTED = Symptom(marked("Why has it not started?"), marked("{subject} has not started"))
FAILED = Symptom(marked("Why did it fail?"), marked("{subject} has failed"))
LOOP, CONTROLLER = "job", "controller/job"


def why(view: View, job: Subject) -> Answer | None:
    """Explain a Job according to its conditions."""
    if is_true(job.obj, "Complete"):
        return None
    job_pods = JobPods(job.obj, list(controlled_by(view, "pods", job.obj)))
    if is_finished(job.obj):
        return failed_job(view, job, job_pods)
    if (manager := job.obj["spec"].get("managedBy", "")) not in MANAGED_BY:
        text = tr("The Job controller ignores it, because {manager} manages it", manager=manager)
        return answer(NOT_FINISHED, waits(text, job.address, "spec.managedBy"))
    unavailability = controller_unavailability(view, LOOP)
    if job.obj["spec"].get("suspend") and not (unavailability and job_pods.active):
        resumed = Next(tr("its Pods are created once you resume it"), None, CONTROLLER)
        suspended = waits(tr("It is suspended"), job.address, "spec.suspend")
        return answer(NOT_STARTED, suspended, then=resumed, because=held_pod(view, job_pods.terminating, GapKind.STOP))
    if unavailability:
        return explained_by(unavailability, NOT_FINISHED, NOT_RECONCILED, *outdated_status(job, job_pods))
    if is_true(job.obj, "FailureTarget") and not held_pod(view, job_pods.terminating, GapKind.STOP):
        return failed_job(view, job, job_pods)
    return active_job(view, job, job_pods)


def outdated_status(job: Subject, job_pods: JobPods) -> Iterator[Clause]:
    """Yield a clause if the status reports another number of active Pods than there are."""
    reported_active = job_pods.status.get("active", 0)
    if reported_active != len(job_pods.active):
        text = trn(
            "It has {count} active Pod, but its status still reports {reported}",
            "It has {count} active Pods, but its status still reports {reported}",
            len(job_pods.active),
            reported=reported_active,
        )
        yield holds(text, job.address, "status.active")


def failed_job(view: View, job: Subject, job_pods: JobPods) -> Answer:
    """Explain which limit ended a Job. Continue at its last failed Pod, or else add what is known of its deleted Pods."""
    failed = [pod for pod in job_pods.pods if job_pods.has_failed(pod) and not is_deleting(pod)]
    deleted = [] if failed else deleted_pods(view, job)
    reasons = last_failure(view, deleted)
    failure = condition(job.obj, "Failed") or condition(job.obj, "FailureTarget") or {}
    text = _limit_text(failure, job_pods, [each.obj for each in deleted])
    clauses = [fails(text, job.address, f"status.conditions[{failure.get('type', 'Failed')}]")]
    seconds = job.obj["spec"].get("activeDeadlineSeconds") if failure.get("reason") == "DeadlineExceeded" else None
    if seconds:
        clauses = [_missed_deadline(view, job, clauses[0], seconds, was_failing=bool(reasons))]
    clauses += reasons
    if not failed and not any(each.mismatch for each in reasons):
        has_exited = any(container.last_end for pod in deleted for container in reported(pod.obj))
        clauses += _commands(view, job, needs_log=has_exited or not seconds)
    because = address_of("pods", key_of(failed[-1])) if failed else ""
    return answer(FAILED, *clauses, then=ttl_deletion(view, job) if is_finished(job.obj) else (), because=because)


def _limit_text(failure: Obj, job_pods: JobPods, deleted: list[Obj]) -> str:
    """With restartPolicy OnFailure, the restarts of the active Pods also count toward backoffLimit."""
    if failure.get("reason") != BACKOFF_EXCEEDED[0]:
        return quoted(failure.get("message") or failure.get("reason") or "Failed")
    limit, restarts = job_pods.spec.get("backoffLimit", 6), JobPods(job_pods.job, deleted).restarts()
    if _restarts_in_place(job_pods.job) and (restarts >= max(limit, 1) or job_pods.failed <= limit):
        return trn(
            "Its containers were restarted {count} time, and its backoffLimit is {limit}",
            "Its containers were restarted {count} times, and its backoffLimit is {limit}",
            max(restarts, limit, 1),
            limit=limit,
        )
    return trn(
        "{count} of its Pods failed, and its backoffLimit is {limit}",
        "{count} of its Pods failed, and its backoffLimit is {limit}",
        job_pods.failed,
        limit=limit,
    )


def _restarts_in_place(job: Obj) -> bool:
    return bool(job["spec"]["template"]["spec"].get("restartPolicy") == "OnFailure")


def _missed_deadline(view: View, job: Subject, failure: Clause, seconds: int, *, was_failing: bool) -> Clause:
    """More time does not help a Pod that was failing."""
    text = tr("It did not finish within its deadline of {seconds} s", seconds=seconds)
    field = job.field_at("spec", "activeDeadlineSeconds")
    late = fails(text, *failure.evidence, fields=[field])
    advice = tr("Recreate the Job with a longer deadline, or with a command that ends sooner.")
    return late if was_failing else with_field(view, late, field, str(seconds), "", advice)


def _commands(view: View, job: Subject, *, needs_log: bool) -> list[Clause]:
    """Return what the Job's containers run."""
    template = template_of(job.kind, job.obj)
    containers = list(reported(template.pod))
    clauses = [holds(each.command_sentence, job.address, "spec.template") for each in containers]
    if containers and needs_log and _restarts_in_place(job.obj):
        advice = tr("Check the command. To keep the failed Pods and their logs, set restartPolicy to Never.")
        last = containers[-1]
        clauses[-1] = with_field(view, clauses[-1], template.field(last.command_path), last.command, "", advice)
    return clauses


def ttl_deletion(view: View, job: Subject) -> Iterator[Next]:
    """Yield the deletion of a Job that has a TTL."""
    ttl = job.obj["spec"].get("ttlSecondsAfterFinished")
    if ttl is not None and (finished := finished_at(job.obj)) < LAST:
        left = max(0.0, finished + float(ttl) - view.now)
        yield Next(tr("the Job and its Pods are deleted"), left, "controller/ttl-after-finished")


def active_job(view: View, job: Subject, job_pods: JobPods) -> Answer:
    """Explain a Job whose Pods are running, pending or in back-off."""
    steps, clauses = list(deadline(view, job)), list(failures(job, job_pods))
    terminating = held_pod(view, job_pods.terminating, GapKind.STOP)
    if not job_pods.active and job.obj["spec"].get("parallelism") == 0:
        text = tr("Its parallelism is 0, so the Job controller creates no Pods")
        idle = waits(text, job.address, "spec.parallelism")
        return answer(NOT_FINISHED, *clauses, idle, then=steps, because=terminating)
    if terminating:  # a Job ends only after its Pods have
        return answer(NOT_FINISHED, *clauses, then=steps, because=terminating)
    if not job_pods.active and (message := rejected_creation(view, job.obj)):
        rejected, service = rejection(view, job, message, "status")
        return answer(NOT_FINISHED, *clauses, *rejected, then=steps, because=service)
    if not job_pods.active:
        left = job_pods.backoff(view.now)
        steps.append(Next(tr("the Job controller creates the next Pod"), max(0.0, left), CONTROLLER))
        clauses = clauses or [
            waits(tr("The Job controller is creating its next Pod"), CONTROLLER, trc("a proof", "its recent activity"))
        ]
        failed = [pod for pod in job_pods.pods if job_pods.has_failed(pod)]
        return answer(
            NOT_FINISHED, *clauses, then=steps, because=address_of("pods", key_of(failed[-1])) if failed else ""
        )
    waiting = next((pod for pod in job_pods.active if not is_ready(pod) or _is_unattended(view, pod)), None)
    if waiting is not None:
        return answer(NOT_FINISHED, *clauses, then=steps, because=address_of("pods", key_of(waiting)))
    pod = job_pods.active[0]
    text = trn("{count} of its Pods is still running", "{count} of its Pods are still running", len(job_pods.active))
    clauses.append(waits(text, address_of("pods", key_of(pod)), "status.phase"))
    return answer(NOT_FINISHED, *clauses, then=steps)


def _is_unattended(view: View, pod: Obj) -> bool:
    """Such a Pod can have ended without a report."""
    return loop_unavailability(view, f"kubelet/{node_of(pod)}", PodWorkers.name) is not None


def failures(job: Subject, job_pods: JobPods) -> Iterator[Clause]:
    """Yield how much of the backoffLimit is used."""
    if job_pods.failed:
        limit = job.obj["spec"].get("backoffLimit", 6)
        text = trn(
            "{count} of its Pods has failed; the Job fails when that number exceeds its backoffLimit of {limit}",
            "{count} of its Pods have failed; the Job fails when that number exceeds its backoffLimit of {limit}",
            job_pods.failed,
            limit=limit,
        )
        yield fails(text, job.address, "status.failed")


def deadline(view: View, job: Subject) -> Iterator[Next]:
    """Yield the Job's deadline."""
    left = deadline_in(job.obj, job.obj.get("status") or {}, view.now)
    if left is not None:
        yield Next(tr("the Job reaches activeDeadlineSeconds, and its Pods are terminated"), max(0.0, left), CONTROLLER)
