"""Refuses a description that asks for more than a browser can simulate, before anything is created."""

from collections.abc import Iterable
from typing import Any

from core.lib.kube.cluster_options import BadCluster
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.simulator.engine.creation.beginning import Beginning

WORKERS_MAX = 200
PODS_MAX = 2000  # their start alone takes all the work that a script may do

TOO_MANY_WORKERS = noted("a link can have at most {most:d} workers, not {number:d}")
TOO_MANY_PODS = noted("a link can ask for at most {most:d} Pods, not {number:d}")


def check_size(beginning: Beginning) -> None:
    """Raise BadCluster if the cluster would start with too many Pods, or its node pools with too many workers."""
    workers = len(beginning.worker_names())
    check_workers(max(workers, sum(_number(obj, "minSize") for obj in beginning.objects if obj["kind"] == "NodePool")))
    check_pods(beginning.objects, workers)


def check_workers(number: int) -> None:
    """Raise BadCluster if a link cannot have so many workers."""
    if number > WORKERS_MAX:
        raise BadCluster(TOO_MANY_WORKERS.format(most=WORKERS_MAX, number=number))


def check_pods(objects: Iterable[Obj], workers: int) -> None:
    """Raise BadCluster if the objects ask for too many Pods."""
    if (number := sum(_pods_of(obj, workers) for obj in objects)) > PODS_MAX:
        raise BadCluster(TOO_MANY_PODS.format(most=PODS_MAX, number=number))


def _pods_of(obj: Obj, workers: int) -> int:
    match obj["kind"]:
        case "Deployment" | "ReplicaSet" | "ReplicationController" | "StatefulSet":
            return _number(obj, "replicas")
        case "HorizontalPodAutoscaler":
            return _number(obj, "minReplicas")
        case "Job":
            return _number(obj, "parallelism")
        case "CronJob":
            return _number(_field(_field(obj, "spec"), "jobTemplate"), "parallelism")
        case "DaemonSet":
            return workers
    return 0


def _number(obj: Any, name: str) -> int:
    """The API server has not validated the object yet."""
    value = _field(_field(obj, "spec"), name)
    return max(value, 0) if isinstance(value, int) else 1


def _field(value: Any, name: str) -> Any:
    return value.get(name) if isinstance(value, dict) else None
