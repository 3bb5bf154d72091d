"""Random workloads, and random changes that a user makes to a cluster without faults."""

from collections.abc import Callable
from random import Random

from core.kubernetes.client.calls import eviction
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.wellknown import SERVICE_NAME, ZONE
from tests.support.volumes import CLAIMS, VOLUMES, make_claim, make_volume
from tests.support.world import World

DEPLOYMENTS, SETS, STATEFUL, DAEMONS = "deployments.apps", "replicasets.apps", "statefulsets.apps", "daemonsets.apps"
JOBS, CRON_JOBS, BUDGETS = "jobs.batch", "cronjobs.batch", "poddisruptionbudgets.policy"
SLICES, REVISIONS = "endpointslices.discovery.k8s.io", "controllerrevisions.apps"
APPS = ("deployment", "stateful", "daemon", "job")
IMAGES = ("nginx:1.26", "nginx:1.27", "nginx:1.28", "ngnix")
SURGES = ({"maxSurge": 1, "maxUnavailable": 0}, {"maxSurge": 0, "maxUnavailable": 1})


def named(api_version: str, kind: str, name: str, spec: Obj) -> Obj:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def workload(draw: Random, kind: str, name: str, **spec: object) -> Obj:
    labels = {"app": name}
    pod = {"containers": [{"name": "main", "image": IMAGES[0]}], "terminationGracePeriodSeconds": 5}
    if draw.random() < 0.5:
        pod["tolerations"] = [
            {"key": "maintenance", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 15}
        ]
    shared = {
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
        "minReadySeconds": draw.choice((0, 5, 10)),
        "revisionHistoryLimit": draw.choice((0, 1, 10)),
    }
    return named("apps/v1", kind, name, shared | spec)


def job_spec(draw: Random) -> Obj:
    script = draw.choice(("sleep 5", "sleep 5; exit 1", "sleep 1000"))
    container = {"name": "main", "image": "busybox", "command": ["sh", "-c", script]}
    pod = {"containers": [container], "restartPolicy": "Never", "terminationGracePeriodSeconds": 2}
    return {
        "template": {"metadata": {"labels": {"app": "job"}}, "spec": pod},
        "completions": 2,
        "completionMode": draw.choice(("NonIndexed", "Indexed")),
        "backoffLimit": draw.choice((1, 6)),
        "activeDeadlineSeconds": draw.choice((20, 300)),
        "ttlSecondsAfterFinished": draw.choice((10, 200)),
    }


def objects(draw: Random) -> dict[str, Obj]:
    """Return one object for each resource. Their selectors overlap."""
    selected = {"app": draw.choice(APPS)}
    strategy = draw.choice(({"type": "Recreate"}, *({"rollingUpdate": limits} for limits in SURGES)))
    claim = {"metadata": {"name": "data"}, "spec": make_claim()["spec"]}
    retention = {when: draw.choice(("Retain", "Delete")) for when in ("whenDeleted", "whenScaled")}
    schedule = {"schedule": draw.choice(("* * * * *", "*/5 * * * *")), "jobTemplate": {"spec": job_spec(draw)}}
    budget = {"selector": {"matchLabels": selected}, draw.choice(("minAvailable", "maxUnavailable")): "50%"}
    hard = {"pods": str(draw.randint(5, 12)), "persistentvolumeclaims": "4", "count/jobs.batch": "3"}
    return {
        DEPLOYMENTS: workload(draw, "Deployment", "deployment", replicas=2, strategy=strategy),
        DAEMONS: workload(draw, "DaemonSet", "daemon", updateStrategy={"rollingUpdate": draw.choice(SURGES)}),
        STATEFUL: workload(
            draw,
            "StatefulSet",
            "stateful",
            replicas=2,
            podManagementPolicy=draw.choice(("OrderedReady", "Parallel")),
            volumeClaimTemplates=[claim],
            persistentVolumeClaimRetentionPolicy=retention,
        ),
        JOBS: named("batch/v1", "Job", "job", job_spec(draw)),
        CRON_JOBS: named(
            "batch/v1", "CronJob", "cron", schedule | {"concurrencyPolicy": draw.choice(("Forbid", "Replace"))}
        ),
        BUDGETS: named("policy/v1", "PodDisruptionBudget", "budget", budget),
        "services": named("v1", "Service", "service", {"selector": selected, "ports": [{"port": 80}]}),
        "resourcequotas": named("v1", "ResourceQuota", "quota", {"hard": hard}),
        CLAIMS: make_claim("static", storageClassName=""),
        VOLUMES: make_volume(),
    }


class User:
    """Makes random changes. Each method may raise an ApiError, or do nothing because its object is missing."""

    def __init__(self, world: World, draw: Random) -> None:
        self.world = world
        self.draw = draw

    def changes(self) -> list[Callable[[], None]]:
        return [
            self.recreate_missing,
            self.roll_out,
            self.scale,
            self.suspend,
            self.relabel_node,
            self.taint_node,
            self.relabel,
            self.disown,
            self.unreserve_volume,
            self.evict,
            self.delete,
            self.delete_dependent,
        ]

    def recreate_missing(self) -> None:
        for resource, obj in objects(self.draw).items():
            if key_of(obj) not in map(key_of, self.world.all(resource)):
                self.world.create(resource, obj)

    def roll_out(self) -> None:
        containers = [{"name": "main", "image": self.draw.choice(IMAGES[1:])}]
        for resource in (DEPLOYMENTS, DAEMONS, STATEFUL):
            self._patch_one((resource,), {"spec": {"template": {"spec": {"containers": containers}}}})

    def scale(self) -> None:
        self._patch_one((DEPLOYMENTS, STATEFUL), {"spec": {"replicas": self.draw.randint(0, 3)}})

    def suspend(self) -> None:
        self._patch_one((JOBS, CRON_JOBS), {"spec": {"suspend": self.draw.random() < 0.5}})
        self._patch_one((DEPLOYMENTS,), {"spec": {"paused": self.draw.random() < 0.3}})

    def relabel_node(self) -> None:
        self._patch_one(("nodes",), {"metadata": {"labels": {ZONE: self.draw.choice(("east", "west", None))}}})

    def taint_node(self) -> None:
        effect = self.draw.choice(("NoSchedule", "NoExecute", None))
        self._patch_one(("nodes",), {"spec": {"taints": effect and [{"key": "maintenance", "effect": effect}]}})

    def relabel(self) -> None:
        self._patch_one(("pods", SETS, REVISIONS), {"metadata": {"labels": {"app": self.draw.choice(APPS)}}})
        self._patch_one((SLICES,), {"metadata": {"labels": {SERVICE_NAME: self.draw.choice(("service", None))}}})

    def disown(self) -> None:
        self._patch_one(("pods", SETS, REVISIONS, CLAIMS, JOBS), {"metadata": {"ownerReferences": None}})

    def unreserve_volume(self) -> None:
        self._patch_one((VOLUMES,), {"spec": {"claimRef": None}})

    def evict(self) -> None:
        if found := self._choose(("pods",)):
            self.world.host.transport.execute([eviction(found[1])])

    def delete(self) -> None:
        self._delete_one((DEPLOYMENTS, DAEMONS, STATEFUL, JOBS, CRON_JOBS, BUDGETS, "services", "resourcequotas"))

    def delete_dependent(self) -> None:
        self._delete_one(("pods", SETS, REVISIONS, CLAIMS, VOLUMES, SLICES, "endpoints"))

    def _delete_one(self, resources: tuple[str, ...]) -> None:
        if found := self._choose(resources):
            policy = self.draw.choice(("Background", "Foreground", "Orphan"))
            self.world.api("delete", found[0], *key_of(found[1]), options={"propagationPolicy": policy})

    def _patch_one(self, resources: tuple[str, ...], patch: Obj) -> None:
        if found := self._choose(resources):
            self.world.patch(found[0], *key_of(found[1]), patch)

    def _choose(self, resources: tuple[str, ...]) -> tuple[str, Obj] | None:
        found = [(resource, obj) for resource in resources for obj in sorted(self.world.all(resource), key=key_of)]
        own = [each for each in found if key_of(each[1]).namespace in ("", "default")]
        return self.draw.choice(own) if own else None
