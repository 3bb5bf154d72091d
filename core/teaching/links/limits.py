"""Refuses a link that asks for more than a browser can simulate.

Settings and manifests are checked before anything is created. A script is a program, so its writes are checked as it runs.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.controllers.batch.job.conditions import is_finished
from core.lib.kube.cluster_options import BadCluster
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.language import noted
from core.simulator.engine.creation.beginning import Beginning

WORKERS_MAX = 200
PODS_MAX = 2000  # their start alone takes all the work that a script may do
WORKLOADS = (
    *("deployments.apps", "replicasets.apps", "statefulsets.apps", "daemonsets.apps", "replicationcontrollers"),
    *("jobs.batch", "cronjobs.batch", "horizontalpodautoscalers.autoscaling"),
)
OWNER_KINDS = ("Deployment", "CronJob")  # which create their Pods through other workloads

TOO_MANY_WORKERS = noted("a link can have at most {most:d} workers, not {number:d}")
TOO_MANY_PODS = noted("a link can ask for at most {most:d} Pods, not {number:d}")


class ScriptLimits:
    """Checks the stored objects of a cluster. The built-in workloads, which exist at first, count once they change."""

    def __init__(self, cache: WatchCache, workers: int) -> None:
        self._cache = cache
        self._workers = workers
        self._checked = cache.revision
        self._built_in = set(map(_generation_of, self._workloads()))

    def check(self) -> None:
        """Raise BadCluster if the objects now ask for too many Pods or workers."""
        newest = max(self._cache.versions.get(resource, 0) for resource in (*WORKLOADS, NODE_POOLS))
        if newest <= self._checked:
            return
        pools = self._cache.all(NODE_POOLS)
        check_workers(sum(max(_number(pool, "replicas"), _number(pool, "minSize")) for pool in pools))
        check_pods((obj for obj in self._workloads() if _generation_of(obj) not in self._built_in), self._workers)
        self._checked = newest

    def _workloads(self) -> Iterator[Obj]:
        for resource in WORKLOADS:
            kind = REGISTRY[resource].kind
            for obj in self._cache.all(resource):
                if kind != "Job" or not is_finished(obj):
                    yield {"kind": kind, **obj}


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
    desired: Counter[str] = Counter()
    for obj in objects:
        workload = _workload_of(obj)
        desired[workload] = max(desired[workload], _pods_of(obj, workers))
    if (number := desired.total()) > PODS_MAX:
        raise BadCluster(TOO_MANY_PODS.format(most=PODS_MAX, number=number))


def _generation_of(obj: Obj) -> tuple[str, int | None]:
    return obj["metadata"]["uid"], obj["metadata"].get("generation")


def _workload_of(obj: Obj) -> str:
    """Return the same key for a workload, its autoscaler, and its ReplicaSets or Jobs, which all mean the same Pods."""
    metadata = obj["metadata"]
    owners = metadata.get("ownerReferences")
    owner = owners[0] if isinstance(owners, list) and owners else None
    if obj["kind"] == "HorizontalPodAutoscaler":
        reference = _field(_field(obj, "spec"), "scaleTargetRef")
    elif _field(owner, "kind") in OWNER_KINDS:
        reference = owner
    else:
        reference = {"kind": obj["kind"], "name": metadata.get("name") or id(obj)}  # the server can generate a name
    return f"{metadata.get('namespace') or 'default'}/{_field(reference, 'kind')}/{_field(reference, 'name')}"


def _pods_of(obj: Obj, workers: int) -> int:
    match obj["kind"]:
        case "Deployment" | "ReplicaSet" | "ReplicationController" | "StatefulSet":
            return _number(obj, "replicas")
        case "HorizontalPodAutoscaler":
            return _number(obj, "minReplicas")
        case "Job":
            return _pods_of_job(obj)
        case "CronJob":
            return _pods_of_job(_field(_field(obj, "spec"), "jobTemplate"))
        case "DaemonSet":
            return workers
    return 0


def _pods_of_job(job: Any) -> int:
    parallelism = _number(job, "parallelism")
    has_completions = _field(_field(job, "spec"), "completions") is not None
    return min(parallelism, _number(job, "completions")) if has_completions else parallelism


def _number(obj: Any, name: str) -> int:
    """The API server has not validated the object yet."""
    value = _field(_field(obj, "spec"), name)
    return max(value, 0) if isinstance(value, int) else 1


def _field(value: Any, name: str) -> Any:
    return value.get(name) if isinstance(value, dict) else None
