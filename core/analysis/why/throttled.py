"""Throttled below the limit: bursts of requests use up a Pod's CPU quota, although its average use is lower."""

from core.analysis.why import request_paths, saturation
from core.analysis.why.answer import Answer, Verdict, answer
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of, is_ready
from core.lib.language import marked

THROTTLED = Symptom(marked("Why is it throttled?"), marked("{subject} is throttled"))
NEAR_LIMIT = 0.75  # from this share, the average itself points to the limit, and only the Pod explains it


def why(view: View, subject: Subject) -> Answer | None:
    """Explain it for a Pod or for a Service's Pods. It is no problem until the Service is slow."""
    pods = [subject.obj] if subject.kind == "pods" else request_paths.pods_of(view, subject.obj)
    server = saturation.busiest(view, (pod for pod in pods if is_ready(pod) and _has_cpu_limit(pod)))
    if server is None or not server.is_throttled_below_limit:
        return None
    if subject.kind != "pods" and server.usage.cpu > NEAR_LIMIT * server.usage.cpu_limit:
        return None
    return answer(THROTTLED, *saturation.burst_clauses(server, Verdict.HOLDS))


def _has_cpu_limit(pod: Obj) -> bool:
    resources = (each.get("resources") or {} for each in (pod["spec"], *containers_of(pod["spec"])))
    return any("cpu" in (each.get("limits") or ()) for each in resources)
