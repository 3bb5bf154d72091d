"""The problems that Kubernetes objects report, and that kubectl therefore shows too."""

from collections.abc import Iterator

from core.analysis.gaps import ReplicaCounts, replica_counts
from core.analysis.gaps.availability import has_impaired_loops
from core.analysis.incidents import deadlines
from core.analysis.incidents.deadlines import NEVER, NOW, SETTLE_SECONDS, START_SECONDS, created
from core.analysis.incidents.problem import Problem
from core.analysis.incidents.starting_components import kubelet_deadline
from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.readmodel.pod_states import queue_of
from core.analysis.references.inputs import started_at
from core.analysis.references.model import Kind
from core.analysis.why import autoscaler
from core.analysis.why.chains import ask
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.cronjob import CRONJOBS
from core.analysis.why.endpoints import served_services
from core.analysis.why.formatting import PODS_READY
from core.analysis.why.ingress import broken_routes
from core.analysis.why.missing_node import names_missing_node
from core.analysis.why.ownership import controlled_by
from core.analysis.why.rollout import LOOPS, REPLACE_IN_PLACE, SETS
from core.analysis.why.slow_service import AUTOSCALERS
from core.analysis.why.subjects import address_of
from core.kubernetes.cloud.service import wants_load_balancer
from core.kubernetes.controllers.batch.job.conditions import is_finished
from core.kubernetes.scheduler.queue import SubQueue
from core.lib.kube.events import failed_creation
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.nodes import pressures, readiness, word_of
from core.lib.kube.objects import Key, Obj, condition, controller_of, is_deleting, is_true, key_of
from core.lib.kube.pods import is_ready, lasting_containers
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import CHATTER, REGISTRY, WORKLOADS
from core.lib.kube.services import selects
from core.lib.kube.storage import CLAIMS, is_bound
from core.lib.kube.times import parse_timestamp
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS
from core.lib.language import tr
from core.linux.network.objects import SLICES

JOBS = "jobs.batch"
OWNER_RESOURCES = {REGISTRY[resource].kind: resource for resource in WORKLOADS}
WITHOUT_REPLICA_FAILURE = ("StatefulSet", "DaemonSet")
CLAIMS_MAX = 200  # unbound claims that are examined
CRONJOBS_MAX = 50  # that are examined; each reads the Events of its namespace
RESTARTS_MIN = 2  # of a container that runs again, for its last exit to count


def object_problems(view: ClusterView) -> list[Problem]:
    """Return the nodes, workloads, Pods, Services and Ingresses that are failing or still progressing."""
    objects, now = view.objects, view.now
    workloads = list(_workloads(view))
    starting = [obj for obj, problem in workloads if problem.warn_at > now and not obj["spec"].get("paused")]
    others = [*(problem for _, problem in workloads), *_services(objects, starting), *_routes(view, INGRESSES)]
    return [*_nodes(view), *sorted(others, key=lambda problem: problem.name)]


def workload_of(
    objects: Objects, resource: str, obj: Obj, through: tuple[str, ...] = ("pods", SETS)
) -> tuple[str, Obj]:
    """Follow the controllers of an object for as long as it is one of the resources in `through`."""
    for child in through:
        reference = controller_of(obj) if resource == child else None
        if reference and reference["kind"] in OWNER_RESOURCES:
            parent = OWNER_RESOURCES[reference["kind"]]
            if owner := objects.get(parent, key_of(obj).namespace, reference["name"]):
                resource, obj = parent, owner
    return resource, obj


def pod_warn_at(pod: Obj, now: float) -> float | None:
    """Return a Pod's deadline. A Pod that keeps restarting also fails while it runs between two exits."""
    if not is_ready(pod):
        return deadlines.pod_deadline(pod, summary(pod))
    statuses = (status for _, status in lasting_containers(pod))
    if is_deleting(pod) or all(status.get("restartCount", 0) < RESTARTS_MIN for status in statuses):
        return None
    exited = (each for each in reported(pod) if each.last_end.get("finishedAt") and not each.was_ended_by_reboot)
    return NOW if any(now < _stable_at(pod, each) for each in exited) else None


def _stable_at(pod: Obj, container: ContainerReport) -> float:
    """After a long back-off, a container must first outlast its previous run."""
    end = container.last_end["finishedAt"]
    stamps = container.last_end.get("startedAt") or end, end, started_at(pod, container.name) or end
    started, ended, restarted = map(parse_timestamp, stamps)
    return max(ended + START_SECONDS, restarted + min(ended - started + 2, START_SECONDS))


def _problem(resource: str, obj: Obj, symptom: str, warn_at: float) -> Problem:
    kind = REGISTRY[resource].kind if resource in REGISTRY else obj["kind"]
    return Problem(address_of(resource, key_of(obj)), f"{kind} {key_of(obj)}", symptom, warn_at)


def _nodes(view: ClusterView) -> Iterator[Problem]:
    for node in view.objects.all("nodes"):
        if (warn_at := deadlines.node_deadline(node)) is not None:
            if readiness(node) == "False":
                warn_at = max(warn_at, kubelet_deadline(view, key_of(node).name))
            symptom = ", ".join(pressures(node)) if readiness(node) == "True" else word_of(node)
            yield _problem("nodes", node, symptom, warn_at)


def _workloads(view: ClusterView) -> Iterator[tuple[Obj, Problem]]:
    """One problem for each workload, with the reason of its first failing Pod, and one for each standalone Pod."""
    objects, now = view.objects, view.now
    groups: dict[tuple[str, Key], tuple[Obj, list[tuple[float, Obj]]]] = {}
    for resource, obj, warn_at in _deadlines(view):
        if warn_at is not None:
            top, owner = workload_of(objects, resource, obj)
            groups.setdefault((top, key_of(owner)), (owner, []))[1].append((warn_at, obj))
    for (resource, _), (owner, members) in groups.items():
        warn_at = min(time for time, _ in members)
        if resource == JOBS and (warn_at > now or is_true(owner, "Complete")):
            continue
        pods = [obj for time, obj in members if time <= now and obj is not owner]
        problem = _problem(resource, owner, _symptom(view, resource, owner, pods), warn_at)
        yield owner, problem._replace(affected=tuple(f"pod/{key_of(pod)}" for pod in pods))


def _deadlines(view: ClusterView) -> Iterator[tuple[str, Obj, float | None]]:
    """Yield each top-level workload and each Pod, with its resource and its deadline."""
    objects, are_reports_current = view.objects, _do_controllers_work(view)
    for resource in LOOPS:
        for obj in objects.all(resource):
            is_settled = are_reports_current and _is_reported_complete(obj)
            if not is_settled and workload_of(objects, resource, obj)[1] is obj:
                yield resource, obj, _workload_warn_at(view, obj)
    yield from ((JOBS, job, _job_warn_at(objects, job)) for job in objects.all(JOBS))
    for pod in objects.all("pods"):
        warn_at = pod_warn_at(pod, view.now)
        yield "pods", pod, NOW if warn_at and names_missing_node(objects, pod) else warn_at


def _do_controllers_work(view: ClusterView) -> bool:
    """Counting all Pods would double the cost of a healthy cluster, in which the controllers have just done that."""
    return not (view.status["faults"] or has_impaired_loops(view))


def _is_reported_complete(workload: Obj) -> bool:
    return not workload["spec"].get("paused") and not deadlines.is_short(workload, deadlines.reported_counts(workload))


def _workload_warn_at(view: ClusterView, workload: Obj) -> float | None:
    """Kubernetes suspends the progress deadline of a paused rollout, so that is no failure."""
    counts = replica_counts(view, workload)
    is_incomplete = workload["kind"] in WITHOUT_REPLICA_FAILURE and counts.existing < counts.desired
    if is_incomplete and _has_rejected_pods(view.objects, workload):
        return NOW
    if deadlines.is_short(workload, counts):
        has_pods = counts.existing > 0 or _awaits_termination(view, workload)
        return deadlines.shortage_deadline(workload, has_pods=has_pods)
    return NEVER if _is_paused_with_old_pods(workload, counts) else None


def _awaits_termination(view: ClusterView, workload: Obj) -> bool:
    """A StatefulSet and a DaemonSet replace a Pod only after it is gone."""
    is_replaced_in_place = OWNER_RESOURCES.get(workload["kind"]) in REPLACE_IN_PLACE
    return is_replaced_in_place and any(map(is_deleting, controlled_by(view, "pods", workload)))


def _job_warn_at(objects: Objects, job: Obj) -> float | None:
    is_idle = not (job.get("status", {}).get("active") or job["spec"].get("suspend") or is_finished(job))
    return NOW if is_true(job, "Failed") or (is_idle and _has_rejected_pods(objects, job)) else None


def _has_rejected_pods(objects: Objects, workload: Obj) -> bool:
    """A Job, a StatefulSet and a DaemonSet have no ReplicaFailure condition, so only an Event reports this."""
    return bool(failed_creation(objects.all("events", key_of(workload).namespace), workload))


def _is_paused_with_old_pods(workload: Obj, counts: ReplicaCounts) -> bool:
    return bool(workload["spec"].get("paused")) and counts.updated < counts.existing


def _symptom(view: ClusterView, resource: str, owner: Obj, failing_pods: list[Obj]) -> str:
    if resource == "pods":
        return _reason(owner) or tr("not ready")
    reason = _reason(failing_pods[0]) if failing_pods else ""
    if resource == JOBS:
        return "Failed" if is_true(owner, "Failed") else reason or (tr("not ready") if failing_pods else "FailedCreate")
    counts = replica_counts(view, owner)
    desired, existing, ready = counts.desired, counts.existing, counts.ready
    if _is_paused_with_old_pods(owner, counts) and ready >= existing:
        return tr("rollout paused")
    total = desired if ready < desired else max(desired, existing)  # a rollout's extra Pod can be all that fails
    if owner["kind"] == "DaemonSet":  # it no longer wants the Pod of an unreachable node, but keeps it
        total = max(total, ready + sum(not is_ready(pod) for pod in failing_pods))
    tally = tr(PODS_READY, ready=ready, total=total)
    return f"{tally} ({reason})" if reason else tally


def _reason(pod: Obj) -> str:
    if queue_of(pod) == SubQueue.UNSCHEDULABLE:
        return "Unschedulable"
    if is_ready(pod):
        return tr("keeps restarting")
    return summary(pod).word.removeprefix("Running")


def _services(objects: Objects, starting: list[Obj]) -> Iterator[Problem]:
    served = served_services(objects, objects.all(SLICES))
    for service in objects.all("services"):
        if service["spec"].get("type") != "ExternalName" and key_of(service) not in served:
            is_waiting = any(selects(service, workload) for workload in starting)
            warn_at = NEVER if is_waiting else deadlines.link_deadline(service)
            yield _problem("services", service, tr("no ready endpoints"), warn_at)


def stuck_objects(view: ClusterView) -> Iterator[Problem]:
    """Yield the claims, load balancers, webhooks, routes, CronJobs, autoscalers and deletions that make no progress."""
    for claim in [each for each in view.objects.all(CLAIMS) if not is_bound(each)][:CLAIMS_MAX]:
        yield from _if_blocked(view, CLAIMS, claim, tr("not bound"))
    for service in filter(wants_load_balancer, view.objects.all("services")):
        if not (service.get("status", {}).get("loadBalancer") or {}).get("ingress"):
            yield from _if_blocked(view, "services", service, tr("no external IP"))
    for resource in WEBHOOK_CONFIGURATIONS:
        for configuration in view.objects.all(resource):
            yield from _if_blocked(view, resource, configuration, tr("writes are blocked"), START_SECONDS)
    yield from _routes(view, HTTP_ROUTES, GATEWAYS)
    for cronjob in view.objects.all(CRONJOBS)[:CRONJOBS_MAX]:
        if not is_deleting(cronjob):
            yield from _if_blocked(view, CRONJOBS, cronjob, "FailedCreate")
    yield from _autoscalers(view)
    for resource in view.registry.by_name:
        for obj in filter(is_deleting, () if resource in CHATTER else view.objects.all(resource)):
            if resource != "pods" or obj["metadata"].get("finalizers"):  # otherwise its node is the problem
                warn_at = parse_timestamp(obj["metadata"]["deletionTimestamp"]) + START_SECONDS
                yield _problem(resource, obj, "Terminating", warn_at)


def _routes(view: ClusterView, *resources: str) -> Iterator[Problem]:
    first = {each.source.address: each for each in reversed(broken_routes(view)) if each.source.resource in resources}
    for address, reference in sorted(first.items()):
        resource, symptom = reference.source.resource, reference.message.removesuffix(".")
        if (resource, reference.kind) == (INGRESSES, Kind.CLASS):
            symptom = tr("no controller")
        elif (resource, reference.kind) == (INGRESSES, Kind.BACKEND) and reference.missing:
            symptom = tr("Service {name} not found", name=reference.missing.name)
        if route := view.objects.get(*address):
            yield _problem(resource, route, symptom, deadlines.link_deadline(route))


def _if_blocked(
    view: ClusterView, resource: str, obj: Obj, symptom: str, grace: int = SETTLE_SECONDS
) -> Iterator[Problem]:
    """An object can wait without a fault, as a claim does for its first Pod."""
    problem = _problem(resource, obj, symptom, created(obj) + grace)
    if (chain := ask(view, problem.subject)) and chain.is_wrong:
        yield problem


def _autoscalers(view: ClusterView) -> Iterator[Problem]:
    """New Pods have no metrics at first, and scaling a workload to zero turns its autoscaler off on purpose."""
    for scaler in view.objects.all(AUTOSCALERS):
        for found in filter(None, (condition(scaler, kind) for kind in ("AbleToScale", "ScalingActive"))):
            if found["status"] == "False" and found.get("reason") != "ScalingDisabled":
                stamp = found.get("lastTransitionTime")
                since = parse_timestamp(stamp) if stamp else created(scaler)
                reason = found.get("reason", "")
                symptom = tr("conflicts with another autoscaler") if reason == "AmbiguousSelector" else reason
                grace = 0 if autoscaler.cannot_recover(view, scaler, found) else START_SECONDS
                yield _problem(AUTOSCALERS, scaler, symptom, since + grace)
