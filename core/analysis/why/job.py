"""Job not finished: a Job is suspended, its Pods are failing or still running, or it has failed."""

from collections.abc import Iterator

from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.kin import made_by
from core.analysis.why.silence import NOBODY_ACTS, silence_of
from core.analysis.why.spoken import quoted
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import REJECTED, failing_webhook, rejected_creation
from core.kubernetes.controllers.batch.job.conditions import BACKOFF_EXCEEDED, deadline_in, finished_at, is_finished
from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.lib.kube.objects import condition, is_true, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr, trc, trn

UNENDED = Symptom(marked("Why has it not finished?"), marked("{subject} has not finished"))
UNBEGUN = Symptom(marked("Why has it not started?"), marked("{subject} has not started"))
FAILED = Symptom(marked("Why did it fail?"), marked("{subject} has failed"))
CONTROLLER = "controller/job"


def why(view: View, job: Thing) -> Answer | None:
    """By how far it has come."""
    if is_true(job.obj, "Complete"):
        return None
    job_pods = JobPods(job.obj, list(made_by(view, "pods", job.obj)))
    if is_finished(job.obj):
        return given_up(view, job, job_pods)
    if job.obj["spec"].get("suspend"):
        resumed = Next(tr("its Pods are created once you resume it"), None, job.address)
        return answer(UNBEGUN, waits(tr("It is suspended"), job.address, "spec.suspend"), then=resumed)
    if silence := silence_of(view, "controller-manager"):
        return answer(
            UNENDED,
            fails(tr(NOBODY_ACTS, silence=silence), silence.subject),
            because=silence.subject,
        )
    return at_work(view, job, job_pods)


def given_up(view: View, job: Thing, job_pods: JobPods) -> Answer:
    """It failed for good: by which rule, and the last pod that failed."""
    told = condition(job.obj, "Failed") or {}
    text = quoted(told.get("message", ""))
    if told.get("reason") == BACKOFF_EXCEEDED[0]:
        limit = job.obj["spec"].get("backoffLimit", 6)
        text = trn(
            "{count} of its Pods failed, and its backoffLimit is {limit}",
            "{count} of its Pods failed, and its backoffLimit is {limit}",
            job_pods.failed,
            limit=limit,
        )
    failed = [pod for pod in job_pods.pods if job_pods.has_failed(pod)]
    because = address_of("pods", key_of(failed[-1])) if failed else ""
    clauses = (fails(text, job.address, "status.conditions[Failed]"),)
    return answer(FAILED, *clauses, then=cleaning(view, job), because=because)


def cleaning(view: View, job: Thing) -> Iterator[Next]:
    """When it is deleted by itself, if ever."""
    ttl = job.obj["spec"].get("ttlSecondsAfterFinished")
    if ttl is not None:
        left = max(0.0, finished_at(job.obj) + float(ttl) - view.now)
        yield Next(tr("the Job and its Pods are deleted"), left, "controller/ttl-after-finished")


def at_work(view: View, job: Thing, job_pods: JobPods) -> Answer:
    """Its pods run, wait, or have failed so that it pauses."""
    steps, clauses = list(deadline(view, job)), list(failures(job, job_pods))
    if not job_pods.active and (message := rejected_creation(view, job.obj)):
        webhook, service = failing_webhook(view, message)
        rejected = fails(tr(REJECTED, message=message), job.address, "status")
        return answer(UNENDED, *clauses, rejected, *webhook, then=steps, because=service)
    if not job_pods.active:
        left = job_pods.backoff(view.now)
        steps.append(Next(tr("the Job controller creates the next Pod"), max(0.0, left), CONTROLLER))
        clauses = clauses or [
            waits(tr("The Job controller is creating its next Pod"), CONTROLLER, trc("a proof", "its recent activity"))
        ]
        failed = [pod for pod in job_pods.pods if job_pods.has_failed(pod)]
        return answer(UNENDED, *clauses, then=steps, because=address_of("pods", key_of(failed[-1])) if failed else "")
    waiting = next((pod for pod in job_pods.active if not is_ready(pod)), None)
    if waiting is not None:
        return answer(UNENDED, *clauses, then=steps, because=address_of("pods", key_of(waiting)))
    pod = job_pods.active[0]
    text = trn("{count} of its Pods is still running", "{count} of its Pods are still running", len(job_pods.active))
    clauses.append(waits(text, address_of("pods", key_of(pod)), "status.phase"))
    return answer(UNENDED, *clauses, then=steps)


def failures(job: Thing, job_pods: JobPods) -> Iterator[Clause]:
    """How many of its tries are spent."""
    if job_pods.failed:
        limit = job.obj["spec"].get("backoffLimit", 6)
        text = trn(
            "{count} of its Pods has failed; the Job fails when that number exceeds its backoffLimit of {limit}",
            "{count} of its Pods have failed; the Job fails when that number exceeds its backoffLimit of {limit}",
            job_pods.failed,
            limit=limit,
        )
        yield fails(text, job.address, "status.failed")


def deadline(view: View, job: Thing) -> Iterator[Next]:
    """When its time is over."""
    left = deadline_in(job.obj, job.obj.get("status") or {}, view.now)
    if left is not None:
        yield Next(tr("the Job reaches activeDeadlineSeconds, and its Pods are terminated"), max(0.0, left), CONTROLLER)
