"""Pods against a desired count: replicas, the bounds of a rollout, completions and disruption budgets."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.gaps import replica_counts
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.workloads.daemonpods import rolling_update_limits
from core.kubernetes.controllers.workloads.deployment.sizes import Limits, limits
from core.kubernetes.controllers.workloads.statefulview import StatefulSetView
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished, phase_of
from core.lib.kube.selectors import matches
from core.lib.language import tr
from core.web.dashboard.marks.model import Bound, Replica, Slots
from core.web.dashboard.marks.pods import pods_of, replica_of, revisions_of


def desired_count(view: ClusterView, obj: Obj) -> int:
    """Return how many Pods a workload wants. A CronJob or a Pod wants none."""
    return 0 if obj["kind"] in ("CronJob", "Pod") else replica_counts(view, obj).desired


def replicas(view: ClusterView, obj: Obj) -> Iterator[Slots]:
    """While a workload has Pods of an old revision, each Pod shows its revision."""
    pods = [pod for pod in pods_of(view, obj) if obj["kind"] == "CronJob" or not is_finished(pod)]
    shapes = _shapes(view, pods)
    count = desired_count(view, obj)
    bounds = []
    if any(shape.is_old for shape in shapes):
        _, newest = revisions_of(view, pods[0])
        shapes = [replace(shape, letter=shape.letter or f"v{newest}") for shape in shapes]
        if not view.hidden and (limit := _rollout_limits(obj, count)):
            bounds = [_minimum(limit.min_available), Bound(limit.max_total, tr("max. {count}", count=limit.max_total))]
    yield Slots(shapes, count, bounds)


def completions(view: ClusterView, obj: Obj) -> Iterator[Slots]:
    """A failed Pod takes no slot."""
    counts = replica_counts(view, obj)
    shapes = [replica_of(view, pod) for pod in pods_of(view, obj) if phase_of(pod) != "Failed"]
    shapes.sort(key=lambda shape: shape.state != "ended")
    text = tr("{count} of {total} succeeded", count=counts.ready, total=counts.desired)
    yield Slots(shapes, counts.desired, text=text)


def budget(view: ClusterView, obj: Obj) -> Iterator[Slots]:
    """The bound is the one that the disruption controller last reported."""
    if (status := obj.get("status") or {}).get("expectedPods"):
        pods = view.objects.all("pods", key_of(obj).namespace)
        shapes = _shapes(view, [pod for pod in pods if matches(obj["spec"].get("selector"), labels_of(pod))])
        tone = "" if status.get("disruptionsAllowed") else "wait"
        yield Slots(shapes, status["expectedPods"], [_minimum(status.get("desiredHealthy", 0), tone)], tone=tone)


def _shapes(view: ClusterView, pods: list[Obj]) -> list[Replica]:
    """Ready Pods come first, to meet the minimum. Terminating Pods come last, because no maximum counts them."""
    shapes = (replica_of(view, pod) for pod in pods)
    return sorted(shapes, key=lambda shape: (shape.state != "ready", shape.state == "ended", shape.is_old))


def _minimum(count: int, tone: str = "") -> Bound:
    return Bound(max(count, 0), tr("min. {count} available", count=max(count, 0)), tone)


def _rollout_limits(obj: Obj, count: int) -> Limits | None:
    strategy = obj["spec"].get("strategy") or obj["spec"].get("updateStrategy") or {}
    if strategy.get("type") != "RollingUpdate":
        return None
    if obj["kind"] == "StatefulSet":
        return Limits(count, 0, StatefulSetView(obj, {}, {}, {}).max_unavailable)
    return limits(obj) if obj["kind"] == "Deployment" else Limits(count, *rolling_update_limits(obj, count))
