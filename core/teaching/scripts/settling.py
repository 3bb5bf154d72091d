"""Decides when `settle` ends: a script's commands have had their effect, or the cluster is visibly stuck."""

from collections.abc import Iterator

from django.db.models import Max

from core.analysis.incidents.deadlines import NOW, START_SECONDS, created, pod_deadline
from core.analysis.incidents.objects import JOBS, stuck_objects
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import started_at
from core.analysis.why.availability import active_instance, outage, unavailability_of, unreachable_nodes
from core.analysis.why.rollout import LOOPS
from core.analysis.why.slow_service import AUTOSCALERS
from core.journal.actors import SENT_FROM_OUTSIDE
from core.journal.events import Intervened
from core.kubernetes.client.leaderelection import LEASE_SECONDS
from core.kubernetes.controllers.batch.job.conditions import is_finished as has_job_finished
from core.kubernetes.controllers.pods.podgc import is_out_of_service
from core.kubernetes.kubelet.pod.rules.start import CONFIG_RETRY
from core.lib.kube.events import happened_at, newest_about
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, condition, is_deleting, key_of
from core.lib.kube.pods import grace_period, is_finished, is_ready, node_of
from core.lib.kube.podsummary import summary
from core.lib.kube.times import parse_timestamp
from core.simulator.engine.history.checkpoints import PAST, REST, writes_after
from core.teaching.expressions.cel_context import Mark
from core.teaching.scripts.scenario import UNRECORDED

SETTLE_MAX = 120  # cluster seconds
AUTOSCALER_DELAY = 45  # seconds for a whole window of metrics, and the autoscaler's next check
BEFORE_BACK_OFF = ("ErrImagePull", "Error", "Completed")


def is_settled(view: ClusterView, since: Mark, commands: str = "") -> bool:
    """`commands` is the text of the latest commands, and `since` is the start of the last one."""
    writes = writes_after(view.cluster, view.cluster.revision - PAST)
    newest = writes.aggregate(all=Max("time", default=0.0), own=Max("time", filter=SENT_FROM_OUTSIDE, default=0.0))
    faults = [view.now - past.age for past in view.journal(Intervened, most=1)]
    acted = max(view.cluster.started, newest["own"], *faults, since.time if UNRECORDED.search(commands) else 0.0)
    if view.now < max(acted, newest["all"]) + REST:
        return False
    return bool(outage(view)) or not any(_pending_changes(view, acted))


def _pending_changes(view: ClusterView, acted: float) -> Iterator[bool]:
    """Yield whether each part of the cluster has yet to react to the change at the time `acted`, cheapest first.

    On a busy server, the clock runs ahead of the components, so a pause in the writes does not prove that they are done.
    """
    yield view.status["etcd"]["leader"] is None
    yield bool(view.objects.all(AUTOSCALERS)) and view.now < acted + AUTOSCALER_DELAY
    for part in view.parts.values():
        yield part.age < LEASE_SECONDS + REST and active_instance(view, part).target != part.target
    unreachable = unreachable_nodes(view)
    yield view.now < view.cluster.started + START_SECONDS and any(
        part.kind == "kubelet" and part.runs and not view.objects.get("nodes", "", part.node)
        for part in view.parts.values()
    )
    for pod in view.objects.all("pods"):
        if not node_of(pod):
            is_default = pod["spec"]["schedulerName"] == "default-scheduler"
            yield is_default and not condition(pod, "PodScheduled") and not unavailability_of(view, "scheduler")
        elif node_of(pod) not in unreachable and not is_finished(pod):
            yield _is_pod_changing(view, pod, acted)
    if unavailability_of(view, "controller-manager"):
        return
    yield any(_awaits_garbage_collection(view, pod) for pod in view.objects.all("pods"))
    for node in view.objects.all("nodes"):
        if f"node/{key_of(node).name}" in view.parts:
            yield (key_of(node).name in unreachable) != (readiness(node) == "Unknown")
        else:
            yield readiness(node) == "True"  # although its machine is gone
        yield readiness(node) == "False" and view.now < created(node) + START_SECONDS
    for workload in (each for resource in LOOPS for each in view.objects.all(resource)):
        status = workload["status"]
        yield status.get("observedGeneration", 0) < workload["metadata"]["generation"]
        yield status.get("availableReplicas", 0) < status.get("readyReplicas", 0)
    for job in view.objects.all(JOBS):
        yield not has_job_finished(job) and view.now < created(job) + START_SECONDS
    yield any(view.now < problem.warn_at for problem in stuck_objects(view))


def _awaits_garbage_collection(view: ClusterView, pod: Obj) -> bool:
    """Return whether the Pod garbage collector has yet to force delete a Pod, because no kubelet will stop it."""
    if not node_of(pod) or pod["metadata"].get("deletionGracePeriodSeconds") == 0:
        return False
    node = view.objects.get("nodes", "", node_of(pod))
    return node is None or (is_deleting(pod) and is_out_of_service(node))


def _is_pod_changing(view: ClusterView, pod: Obj, acted: float) -> bool:
    if is_deleting(pod):
        return view.now < parse_timestamp(pod["metadata"]["deletionTimestamp"]) + REST
    if is_ready(pod):
        return key_of(pod).namespace != "kube-system" and any(view.now < end for end in _probe_ends(view, pod, acted))
    shown = summary(pod)
    if shown.word.removeprefix("Init:") in BEFORE_BACK_OFF or (shown.word == "Running" and shown.restarts):
        return view.now < acted + START_SECONDS
    if shown.word.removeprefix("Init:") == "CreateContainerConfigError":
        return view.now < acted + CONFIG_RETRY + REST
    deadlines = pod_deadline(pod, shown) or NOW, *_probe_ends(view, pod, acted)
    return view.now < max(deadlines)


def _probe_ends(view: ClusterView, pod: Obj, acted: float) -> Iterator[float]:
    """Yield the times by which each probe has run again, and by which its latest failure has had an effect."""
    namespace, name = key_of(pod)
    for container in pod["spec"]["containers"]:
        started = started_at(pod, container["name"])
        for kind, delay in (("Readiness", 0), ("Liveness", grace_period(pod["spec"]))):
            if not started or not (probe := container.get(f"{kind.lower()}Probe")):
                continue
            period = probe["periodSeconds"] + probe["timeoutSeconds"] + 1  # timestamps have whole seconds
            yield acted + period
            for event in newest_about(view.objects.all("events", namespace), "Pod", name) if is_ready(pod) else ():
                if event.get("message", "").startswith(kind) and happened_at(event) > parse_timestamp(started):
                    yield happened_at(event) + period + delay
