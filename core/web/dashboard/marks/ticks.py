"""The latest results against a threshold: probes, and the attempts of a Job."""

from collections.abc import Iterator

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.kubelets import sync_context_of
from core.kubernetes.controllers.batch.job.conditions import is_finished
from core.kubernetes.controllers.batch.job.jobpods import JobPods
from core.kubernetes.kubelet.pod.rules.probes import checks_of
from core.kubernetes.kubelet.prober import FAILURE_THRESHOLD, READINESS
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.pods import containers_of
from core.lib.language import tr
from core.web.dashboard.marks.model import Ticks
from core.web.dashboard.marks.pods import pods_of

CELLS_MAX = 7  # of results, and of remaining failures


def probe(kind: str, view: ClusterView, pod: Obj) -> Iterator[Ticks]:
    """Yield the `startup`, `readiness` or `liveness` probe of each running container."""
    field = f"{kind}Probe"
    if not any(field in each for each in containers_of(pod["spec"])) or not (sync := sync_context_of(view, pod)):
        return
    for info in sync.containers:
        if (checks := checks_of(sync, info, CELLS_MAX).get(kind)) and info.record and info.record.task:
            report = info.record.task.reports[kind]
            threshold = info.spec[field].get("failureThreshold") or FAILURE_THRESHOLD
            text, tone, remaining = tr("passes"), "", 0
            if report["success"] is False:
                text, tone = tr("fails: not ready") if kind == READINESS else tr("fails: container stops"), "bad"
            elif not checks[-1].has_succeeded:
                failures = max(0, -report["streak"])
                text, tone = tr("{count} of {total} failures", count=failures, total=threshold), "wait"
                remaining = min(threshold - failures, CELLS_MAX)
            group = info.kind.partition(",")[0]
            row = f"spec.{group}.{sync.pod['spec'][group].index(info.spec)}.{field}"
            label = f"{info.name} {field}" if len(sync.containers) > 1 else field
            yield Ticks([each.has_succeeded for each in checks], remaining, label=label, text=text, tone=tone, row=row)


def attempts(view: ClusterView, job: Obj) -> Iterator[Ticks]:
    """Yield the failures that count toward `backoffLimit`: failed Pods or, with OnFailure, restarts."""
    pods, limit = JobPods(job, pods_of(view, job)), job["spec"].get("backoffLimit", 6)
    failures, threshold = pods.failed, limit + 1
    if job["spec"]["template"]["spec"].get("restartPolicy") == "OnFailure":
        failures, threshold = pods.restarts(), max(limit, 1)
    if failures and pods.limit_per_index is None:
        results = [False] * min(failures, CELLS_MAX) + [True] * is_true(job, "Complete")
        remaining = 0 if is_finished(job) else min(max(threshold - failures, 0), CELLS_MAX)
        text = tr("{count} of {total} failures", count=failures, total=threshold)
        tone = "" if results[-1] else "wait" if remaining else "bad"
        yield Ticks(results, remaining, text=text, tone=tone, row="spec.backoffLimit")
