"""Waits that end in an action. A component that cannot act has no timer."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import takewhile

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.pod_states import tone_of
from core.analysis.why import node as nodes
from core.analysis.why.availability import unavailability_of
from core.analysis.why.kubelets import sync_context_of, waits_of
from core.analysis.why.subjects import Subject
from core.kubernetes.controllers.batch.job.conditions import is_finished
from core.kubernetes.controllers.batch.job.jobpods import JobPods, finish_time
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.kubernetes.controllers.workloads.autoscaler.behavior import HELD_DOWN, HELD_UP, WINDOW_DOWN
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.kubernetes.controllers.workloads.deployment.progress import COMPLETE_REASON, has_deadline, overdue_in
from core.kubernetes.kubelet.pod.rules.images import latest_pull
from core.lib.kube.cron import parse_schedule, time_zone
from core.lib.kube.objects import Obj, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.podsummary import summary
from core.lib.kube.taints import no_execute_taints
from core.lib.kube.times import parse_timestamp, time_of
from core.lib.language import tr
from core.web.dashboard.inspect.autoscaler.facts import metrics
from core.web.dashboard.marks.model import Timer
from core.web.dashboard.marks.pods import pods_of

TIME = "{time}"  # the page fills it in


def heartbeat(view: ClusterView, node: Obj) -> Iterator[Timer]:
    """Yield the node controller's wait for the next heartbeat."""
    name = key_of(node).name
    if is_true(node, "Ready") and (age := nodes.heartbeat(view, name)) is not None:
        start = view.now - nodes.grace_used(view, Subject(f"node/{name}", "nodes", obj=node), age)
        if unavailability_of(view, f"kubelet/{name}"):
            yield from _timer(view, start, start + GRACE, tr("NotReady in {time}", time=TIME))
        else:
            yield from _timer(view, start, start + GRACE, tr("heartbeat due within {time}", time=TIME), tone="")


def eviction(view: ClusterView, pod: Obj) -> Iterator[Timer]:
    """Yield how long a Pod still tolerates the taints of its node."""
    taints = no_execute_taints(view.objects.get("nodes", "", node_of(pod)) or {})
    if left := nodes.seconds_to_eviction([pod], taints, view.now):
        start = parse_timestamp(taints[0].get("timeAdded") or pod["metadata"]["creationTimestamp"])
        yield from _timer(view, start, view.now + left, tr("eviction in {time}", time=TIME))


def back_off(view: ClusterView, pod: Obj) -> Iterator[Timer]:
    """Yield the kubelet's wait before it restarts a container, or pulls its image again."""
    if is_true(pod, "Ready") or tone_of(summary(pod).word) != "bad" or not (sync := sync_context_of(view, pod)):
        return
    for wait in waits_of(sync):
        if not wait.until:
            continue
        if wait.reason == "CrashLoopBackOff" and (record := sync.container(wait.container).record):
            text = tr("restart {number} in {time}", number=record.attempt + 1, time=TIME)
            yield Timer(record.exits_at or view.now, wait.until, text=text, tone="wait")
        elif wait.reason == "ImagePullBackOff" and (pull := latest_pull(sync, sync.container(wait.container))):
            text = tr("pull {number} in {time}", number=pull.failures + 1, time=TIME)
            yield Timer(pull.done_at, wait.until, text=text, tone="wait")


def grace_period(view: ClusterView, pod: Obj) -> Iterator[Timer]:
    """Yield the time that a deleted Pod has left to stop."""
    if is_deleting(pod):
        due = parse_timestamp(pod["metadata"]["deletionTimestamp"])
        start = due - pod["metadata"].get("deletionGracePeriodSeconds", 0)
        yield from _timer(view, start, due, tr("grace period: {time}", time=TIME), actor=f"kubelet/{node_of(pod)}")


def progress_deadline(view: ClusterView, deployment: Obj) -> Iterator[Timer]:
    """Yield the deadline of a rollout that is neither complete nor paused."""
    known = condition(deployment, "Progressing") or {}
    if has_deadline(deployment) and known.get("status") == "True" and known.get("reason") != COMPLETE_REASON:
        start, due = time_of(known, "lastUpdateTime"), view.now + overdue_in(deployment, known, view.now)
        yield from _timer(view, start, due, tr("progress deadline in {time}", time=TIME), tone="")


def retry(view: ClusterView, job: Obj) -> Iterator[Timer]:
    """Yield the Job controller's wait before it replaces a failed Pod."""
    pods = JobPods(job, pods_of(view, job))
    is_stopped = is_finished(job) or is_true(job, "FailureTarget") or pods.spec.get("suspend")
    if not is_stopped and pods.limit_per_index is None and len(pods.active) < pods.desired_active():
        start = max((finish_time(pod) for pod in pods.pods if pods.has_failed(pod)), default=0)
        yield from _timer(view, start, view.now + pods.backoff(view.now), tr("next Pod in {time}", time=TIME))


def next_run(view: ClusterView, cronjob: Obj) -> Iterator[Timer]:
    """Yield the wait for a CronJob's next scheduled time."""
    spec = cronjob["spec"]
    last = cronjob.get("status", {}).get("lastScheduleTime") or cronjob["metadata"]["creationTimestamp"]
    if not spec.get("suspend") and (zone := time_zone(spec.get("timeZone") or "")):
        with suppress(ValueError):  # the controller reports an invalid schedule
            due = parse_schedule(spec["schedule"], zone).next(view.now) or 0
            yield from _timer(view, parse_timestamp(last), due, tr("next run in {time}", time=TIME), tone="")


def stabilization(view: ClusterView, autoscaler: Obj) -> Iterator[Timer]:
    """Yield the latest end of the window. The recommendations, which can end it sooner, are not recorded."""
    if not view.hidden and (direction := _held_direction(autoscaler)):
        versions = view.versions(AUTOSCALERS, *key_of(autoscaler))
        held = takewhile(lambda version: _held_direction(version.obj or {}) == direction, versions)
        start = view.now - max((version.age for version in held), default=0)
        rules = autoscaler["spec"].get("behavior", {}).get(direction, {})
        window = rules.get("stabilizationWindowSeconds", WINDOW_DOWN)
        yield from _timer(view, start, start + window, tr("stabilizes for up to {time}", time=TIME))


def _held_direction(autoscaler: Obj) -> str:
    """The controller also reports ScaleDownStabilized while the autoscaler's range would allow no change."""
    reason = (condition(autoscaler, "AbleToScale") or {}).get("reason")
    if reason != HELD_DOWN[0]:
        return "scaleUp" if reason == HELD_UP[0] else ""
    current = autoscaler["status"].get("currentReplicas", 0)
    proposals = [metric.proposes(current) or 0 for metric in metrics(autoscaler)]
    return "scaleDown" if max([autoscaler["spec"].get("minReplicas", 1), *proposals]) < current else ""


def _timer(
    view: ClusterView, start: float, due: float, text: str, tone: str = "wait", actor: str = "controller-manager"
) -> Iterator[Timer]:
    if due > view.now and not unavailability_of(view, actor):
        yield Timer(start, due, text=text, tone=tone)
