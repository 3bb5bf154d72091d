"""When an object that is not ready becomes a problem.

Each function returns a cluster time, NOW for a failure that needs no patience, or None for an object that is fine. An
object is only "progressing" until that time, so a normal start or rollout raises no warning. The times come from the
object alone: they are the same in the past, and show nothing that `kubectl get -o yaml` does not.
"""

from core.analysis.gaps import ReplicaCounts
from core.analysis.readmodel.pod_states import queue_of, tone_of
from core.analysis.why.containers import reported
from core.analysis.why.unusable_probes import mistake_of
from core.kubernetes.kubelet.prober import READINESS, STARTUP
from core.kubernetes.scheduler.queue import SubQueue
from core.lib.kube.nodes import pressures, readiness
from core.lib.kube.objects import Obj, condition, controller_of, is_deleting, is_true
from core.lib.kube.pods import containers_of, is_finished, is_ready, serving_containers
from core.lib.kube.podsummary import Summary
from core.lib.kube.times import parse_timestamp

NOW, NEVER = 0.0, 1e12
START_SECONDS = 60
"""For pulling images and attaching volumes. The delays of a Pod's own probes are added."""
DEFAULT_PERIOD = 10  # seconds between two probes, which START_SECONDS includes
SETTLE_SECONDS = 10
"""For objects that are applied together to find each other, such as a Pod and its volume."""


def pod_deadline(pod: Obj, summary: Summary) -> float | None:
    """A Pod that has failed counts only if no controller replaces it, or if it belongs to a Job."""
    owner = controller_of(pod)
    if is_ready(pod) or is_deleting(pod) or (is_finished(pod) and owner and owner["kind"] != "Job"):
        return None
    if tone_of(summary.word) == "bad" or pod.get("status", {}).get("phase") == "Failed":
        return NOW
    if is_finished(pod):
        return None
    if _has_unusable_probe(pod):
        return NOW
    if (completed := _single_completion(pod)) is not None:
        return completed + _start_seconds(pod)
    if summary.restarts or _was_ready(pod):
        return NOW
    if queue_of(pod) == SubQueue.UNSCHEDULABLE:
        return created(pod) + SETTLE_SECONDS
    return max(created(pod), _time(pod.get("status", {}).get("startTime"))) + _start_seconds(pod)


def shortage_deadline(workload: Obj, *, has_pods: bool) -> float | None:
    """For a workload that lacks ready or updated Pods. One that has Pods is judged by them."""
    progress = condition(workload, "Progressing") or {}
    if is_deleting(workload):
        return None
    if is_true(workload, "ReplicaFailure") or progress.get("reason") == "ProgressDeadlineExceeded":
        return NOW
    return NEVER if has_pods else _last_change(workload) + START_SECONDS


def is_short(workload: Obj, counts: ReplicaCounts) -> bool:
    """Return whether too few of a workload's Pods are ready, or have the template that a Deployment is rolling out."""
    is_rolling = workload.get("kind") == "Deployment" and not workload.get("spec", {}).get("paused")
    return counts.ready < counts.desired or (is_rolling and counts.updated < counts.desired)


def reported_counts(workload: Obj) -> ReplicaCounts:
    """Return what a workload's controller last reported. It reveals nothing about the present while that is stopped."""
    status = workload.get("status", {})
    if workload.get("kind") == "DaemonSet":
        return ReplicaCounts(
            desired=status.get("desiredNumberScheduled", 0),
            existing=status.get("currentNumberScheduled", 0),
            ready=status.get("numberReady", 0),
            updated=status.get("updatedNumberScheduled", 0),
        )
    return ReplicaCounts(
        desired=workload.get("spec", {}).get("replicas", 1),
        existing=status.get("replicas", 0),
        ready=status.get("readyReplicas", 0),
        updated=status.get("updatedReplicas", 0),
    )


def node_deadline(node: Obj) -> float | None:
    """A node that has just registered needs a moment to become ready."""
    if readiness(node) == "True" and not pressures(node):
        return None
    return NOW if readiness(node) == "Unknown" else created(node) + SETTLE_SECONDS


def link_deadline(obj: Obj) -> float:
    """The time by which a Service should have endpoints, or the Services of an Ingress should exist."""
    return created(obj) + SETTLE_SECONDS


def created(obj: Obj) -> float:
    """Return the cluster time at which an object was created."""
    return _time(obj["metadata"].get("creationTimestamp"))


def _last_change(obj: Obj) -> float:
    writes = (entry.get("time") for entry in obj["metadata"].get("managedFields") or ())
    updates = (entry.get("lastUpdateTime") for entry in obj.get("status", {}).get("conditions") or ())
    return max([created(obj), *map(_time, writes), *map(_time, updates)])


def _was_ready(pod: Obj) -> bool:
    """Whether the Ready condition became false after the containers had started."""
    states = [status.get("state") or {} for status in pod.get("status", {}).get("containerStatuses") or ()]
    starts = [_time(state["running"].get("startedAt")) for state in states if "running" in state]
    changed = _time((condition(pod, "Ready") or {}).get("lastTransitionTime"))
    return bool(starts) and changed > max(starts) + 1  # timestamps have whole seconds


def _has_unusable_probe(pod: Obj) -> bool:
    """Whether a running container waits for a probe that can never succeed."""
    waiting = (each for each in reported(pod) if each.started_at and not each.is_ready)
    return any(mistake_of(pod, each.spec, kind) for each in waiting for kind in (STARTUP, READINESS))


def _single_completion(pod: Obj) -> float | None:
    """Return the time of the successful exit that has made a Pod unready, if the kubelet restarts that container."""
    if pod["spec"].get("restartPolicy", "Always") != "Always":
        return None
    serving = serving_containers(pod["spec"])
    unready = [each for each in reported(pod) if not each.is_ready and each.spec in serving]
    if not unready or not all(each.has_completed_once for each in unready):
        return None
    ended = min(_time(each.last_end.get("finishedAt")) for each in unready)
    unready_since = _time((condition(pod, "Ready") or {}).get("lastTransitionTime"))
    return ended if unready_since >= ended - 1 else None  # timestamps have whole seconds


def _start_seconds(pod: Obj) -> int:
    """Probes cannot delay a Pod of which no container has started."""
    has_started = any(each.started_at or each.last_end for each in reported(pod))
    probed = containers_of(pod["spec"]) if has_started else ()
    return START_SECONDS + max(map(_probe_seconds, probed), default=0)


def _probe_seconds(container: Obj) -> int:
    startup, ready = container.get("startupProbe") or {}, container.get("readinessProbe") or {}
    attempts = startup.get("failureThreshold", 0) * startup.get("periodSeconds", 0)
    first_check = ready.get("initialDelaySeconds", 0) + max(ready.get("periodSeconds", 0) - DEFAULT_PERIOD, 0)
    return int(startup.get("initialDelaySeconds", 0) + attempts + first_check)


def _time(stamp: str | None) -> float:
    return parse_timestamp(stamp) if stamp else 0.0
