"""A settled cluster with one workload of each kind, and its gaps as short lines."""

import re
from typing import Any

from core.analysis.gaps import Gap, describe, gaps_of
from core.lib.kube.objects import Obj, is_deleting, labels_of
from core.lib.kube.requests import PatchType
from core.simulator.faults import act
from tests.support.kubernetes.controllers.stage import deployment, replica_set, service, template
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

WEB, DB, AGENT = ("deployments.apps", "web"), ("statefulsets.apps", "db"), ("daemonsets.apps", "agent")
BATCH, SERVICE = ("jobs.batch", "batch"), ("services", "web")
TEMPLATE_HASH = re.compile(r"(?<=web)-\w{8,10}\b")


def workload(kind: str, name: str, **spec: Any) -> Obj:
    labels = {"app": name}
    made = replica_set(name, labels=labels) | {"kind": kind}
    return made | {"spec": {"selector": {"matchLabels": labels}, "template": template(labels=labels), **spec}}


def job(name: str, seconds: int, **spec: Any) -> Obj:
    container = {"name": "work", "image": "busybox:1.36", "command": ["sleep", str(seconds)]}
    pod = {"restartPolicy": "Never", "containers": [container], "terminationGracePeriodSeconds": 1}
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": pod}, **spec}}


@played_once
def varied_world(layout: str = "managed") -> World:
    world = World(layout=layout, members=1, workers=2)
    legacy = workload("ReplicationController", "legacy", replicas=1, selector={"app": "legacy"}) | {"apiVersion": "v1"}
    for resource, obj in (
        ("deployments.apps", deployment(replicas=2)),
        ("statefulsets.apps", workload("StatefulSet", "db", replicas=2, serviceName="db")),
        ("daemonsets.apps", workload("DaemonSet", "agent")),
        ("replicasets.apps", workload("ReplicaSet", "plain", replicas=1)),
        ("replicationcontrollers", legacy),
        ("jobs.batch", job("batch", 3600, completions=3)),
        ("jobs.batch", job("done", 1)),
        ("services", service()),
        ("services", service("db", {"app": "db"}, clusterIP="None")),
        ("services", service("manual", None)),
        ("services", service("alias", None, type="ExternalName", externalName="example.com")),
        ("services", service("edge", {"app": "legacy"}, type="NodePort", internalTrafficPolicy="Local")),
        ("services", service("empty", {"app": "none"}, sessionAffinity="ClientIP")),
    ):
        world.create(resource, obj)
    world.run(15)
    return world


def inject(world: World, *faults: str) -> None:
    for fault in faults:
        act(world.cluster, *fault.split(), now=world.clock.now)
    world.run(2)


def change(world: World, subject: tuple[str, str], **spec: Any) -> None:
    world.patch(subject[0], "default", subject[1], {"spec": spec})


def set_image(world: World, subject: tuple[str, str]) -> None:
    patch = [{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "nginx:1.26"}]
    world.patch(subject[0], "default", subject[1], patch, PatchType.JSON)


def pod_of(world: World, app: str, node: str = "worker-1") -> str:
    pods = (pod for pod in world.all("pods", "default") if labels_of(pod).get("app") == app and not is_deleting(pod))
    return str(next(pod["metadata"]["name"] for pod in pods if pod["spec"].get("nodeName") == node))


def delete_pod(world: World, app: str, node: str = "worker-1") -> None:
    world.api("delete", "pods", "default", pod_of(world, app, node))


def gaps_now(world: World) -> list[Gap]:
    world.cluster.reread()
    return gaps_of(moment_of(world))


def line_of(gap: Gap) -> str:
    """`kube-proxy@worker-1 web: has no rules yet`. A ReplicaSet's hash becomes `-*`."""
    place = f"{gap.loop}@{gap.node}" if gap.node else gap.loop
    return f"{place} {TEMPLATE_HASH.sub('-*', gap.key.removeprefix('default/'))}: {describe(gap)}"
