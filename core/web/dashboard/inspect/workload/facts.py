"""Counts a workload's Pods, and finds out whether its controller can work."""

from collections.abc import Iterator
from dataclasses import dataclass

from core.analysis.gaps import Unavailability, loop_unavailability, replica_counts
from core.analysis.gaps.workloads import LOOPS
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.batch.cronjob import CronJobController
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.web.dashboard.feed.compact import COMPACT


@dataclass(frozen=True, slots=True)
class Workload:
    """
    want, have, ready   how many are wanted, there, and ready; of a Job: completions, those begun, those that succeeded
    updated             how many have the newest template
    schedule            of a CronJob only: it wants no number
    is_owned            another workload made it, and is shown in its place
    is_seen             its controller knows what is wanted now
    manager             why no controller acts on it, if so
    """

    resource: str
    kind: str
    key: str
    want: int = 0
    have: int = 0
    ready: int = 0
    updated: int = 0
    schedule: str = ""
    is_owned: bool = False
    is_suspended: bool = False
    is_seen: bool = True
    manager: Unavailability | None = None

    @property
    def is_scalable(self) -> bool:
        """Whether you can set its number of replicas."""
        return "scale" in REGISTRY[self.resource].subresources

    @property
    def is_job(self) -> bool:
        """Whether it is to end, not to last."""
        return self.resource == "jobs.batch"


def read(view: ClusterView, resource: str, obj: Obj) -> Workload:
    """Of one object of WORKLOADS."""
    numbers = COMPACT[resource](obj) or {}
    if obj["kind"] in LOOPS:
        counts = replica_counts(view, obj)
        numbers |= {"want": counts.desired, "have": counts.existing, "ready": counts.ready, "updated": counts.updated}
    loop = LOOPS.get(obj["kind"], CronJobController.name)
    status, meta = obj.get("status") or {}, obj["metadata"]
    return Workload(
        resource=resource,
        kind=REGISTRY[resource].kind,
        key=str(key_of(obj)),
        **{name: numbers[name] for name in ("want", "have", "ready", "updated")},
        schedule=numbers.get("schedule", ""),
        is_owned=bool(numbers["owner"]),
        is_suspended=bool(obj["spec"].get("suspend")),
        is_seen=status.get("observedGeneration", meta.get("generation", 0)) >= meta.get("generation", 0),
        manager=loop_unavailability(view, CONTROLLER_MANAGER, loop),
    )


def every(view: ClusterView) -> Iterator[Workload]:
    """All that was asked for; what another workload made is found in that."""
    found = (read(view, resource, obj) for resource in WORKLOADS for obj in view.objects.all(resource))
    return (workload for workload in found if not workload.is_owned)
