"""The `kube_pod_*` series."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj, condition, controller_of
from core.lib.metrics.kube_state.table import (
    CREATED,
    OWNER,
    QUANTITY_LABELS,
    Items,
    Metric,
    States,
    Table,
    condition_metric,
    find,
    listed,
    named,
    quantities,
    time_metric,
)

IDENTITY = named("pod") | {"uid": "metadata.uid"}
PHASE = States("phase", "status.phase", ("Pending", "Succeeded", "Failed", "Unknown", "Running"))
REASONS = (
    *("Evicted", "NodeAffinity", "NodeLost", "PreemptionByScheduler", "SchedulingGated", "Shutdown"),
    *("TerminationByKubelet", "UnexpectedAdmissionError"),
)
INFO_LABELS = {
    "host_ip": "/status.hostIP",
    "pod_ip": "/status.podIP",
    "node": "/spec.nodeName",
    "created_by_kind": "kind",
    "created_by_name": "name",
    "priority_class": "/spec.priorityClassName",
    "host_network": "hostNetwork",
}
CONTAINER = {"container": "name"}
RESOURCE_LABELS = CONTAINER | QUANTITY_LABELS | {"node": "/spec.nodeName"}


def _info(pod: Obj) -> list[Obj]:
    return [(controller_of(pod) or {}) | {"hostNetwork": bool(pod["spec"].get("hostNetwork"))}]


def _reasons(pod: Obj) -> Iterator[Obj]:
    """Yield the known reasons that the Pod, a condition or a terminated container has."""
    status = pod.get("status") or {}
    ended = (find("state.terminated", each, pod) or {} for each in status.get("containerStatuses") or ())
    given = {each.get("reason") for each in (status, *(status.get("conditions") or ()), *ended)}
    yield from ({"reason": reason} for reason in REASONS if reason in given)
    if status.get("reason") and status["reason"] not in REASONS:
        yield {"reason": "Other"}


def _unschedulable(pod: Obj) -> list[Obj]:
    return [pod] if (condition(pod, "PodScheduled") or {}).get("status") == "False" else []


def _resources(containers: str, field: str) -> Items:
    return lambda pod: (
        item | {"name": container["name"]}
        for container in pod["spec"].get(containers) or ()
        for item in quantities(find(f"resources.{field}", container, pod))
    )


def _container_metrics(containers: str, statuses: str) -> tuple[Metric, ...]:
    """Return the rows that containers and init containers share."""
    each, exit_code = listed(f"status.{statuses}"), "lastState.terminated.exitCode"
    requests, limits = _resources(containers, "requests"), _resources(containers, "limits")

    def status(name: str, help: str, path: str) -> Metric:
        return Metric(f"status_{name}", help, path, each, CONTAINER)

    def reason(name: str, help: str, path: str) -> Metric:
        return Metric(f"status_{name}_reason", help, "", each, CONTAINER | {"reason": path}, requires=path)

    return (
        Metric("resource_requests", "The container's requests.", "amount", requests, RESOURCE_LABELS),
        Metric("resource_limits", "The container's limits.", "amount", limits, RESOURCE_LABELS),
        status("ready", "Whether the container is ready.", "ready"),
        status("restarts_total", "How often the container was restarted.", "restartCount"),
        status("running", "Whether the container is running.", "state.running"),
        status("waiting", "Whether the container is waiting.", "state.waiting"),
        status("terminated", "Whether the container has terminated.", "state.terminated"),
        status("last_terminated_exitcode", "The previous run's exit code.", exit_code)._replace(requires=exit_code),
        reason("waiting", "Why the container is waiting.", "state.waiting.reason"),
        reason("terminated", "Why the container has terminated.", "state.terminated.reason"),
        reason("last_terminated", "Why the previous run ended.", "lastState.terminated.reason"),
    )


POD = (
    CREATED,
    OWNER,
    Metric("info", "The Pod's node, addresses and controller.", each=_info, labels=INFO_LABELS),
    time_metric("start_time", "When the kubelet accepted the Pod", "status.startTime"),
    time_metric("deletion_timestamp", "When the Pod's grace period ends", "metadata.deletionTimestamp"),
    Metric("status_phase", "The Pod's phase.", PHASE, requires=PHASE.path),
    condition_metric("status_ready", "Whether the Pod is ready to serve requests.", "Ready"),
    condition_metric("status_scheduled", "Whether the Pod has a node.", "PodScheduled"),
    Metric("status_unschedulable", "Present while the scheduler cannot place the Pod.", each=_unschedulable),
    Metric("status_reason", "The reasons for the Pod's status.", each=_reasons, labels={"reason": "reason"}),
)

TABLES = (
    Table("pods", "kube_pod", IDENTITY, POD),
    Table("pods", "kube_pod_container", IDENTITY, _container_metrics("containers", "containerStatuses")),
    Table("pods", "kube_pod_init_container", IDENTITY, _container_metrics("initContainers", "initContainerStatuses")),
)
