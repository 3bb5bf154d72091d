"""How fast the Pods of a Deployment start and are deleted."""

import time
from collections.abc import Iterator
from functools import partial
from typing import Any

import orjson

from bench.manifests import deployment
from bench.usage import rss_mib
from tests.support.machine import ClusterClient, Machine, eventually, is_ready

NODES, REPLICAS = 8, 500
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"


def create_cluster(machine: Machine, name: str = "bench", nodes: int = NODES) -> ClusterClient:
    """Return a new cluster with the profile `instant`, once its nodes are Ready."""
    machine.manage("cluster", "create", name, "--workers", str(nodes), "--profile", "instant")
    cluster = machine.cluster(name)
    eventually(partial(all_ready, cluster, nodes), 120, 0.1 + nodes / 500)
    return cluster


def running_demo(machine: Machine) -> ClusterClient:
    """Return the demo cluster, once its Pods are Ready."""
    eventually((machine.data / "kubeconfig" / "demo.yaml").exists, 60)
    demo = machine.cluster("demo")
    eventually(lambda: len(demo.ready_pods()) == 4, 120)
    return demo


def all_ready(cluster: ClusterClient, nodes: int) -> bool:
    return sum(map(is_ready, cluster.get("/api/v1/nodes")["items"])) == nodes


def figures(cluster: ClusterClient) -> Iterator[tuple[str, float]]:
    yield "pods_per_second", REPLICAS / start_seconds(cluster, REPLICAS)

    def delete() -> None:
        cluster.session.delete(f"{cluster.url}{DEPLOYMENTS}/bench", timeout=30).raise_for_status()

    yield "rss_mib", rss_mib(cluster.machine)
    yield "pods_deleted_per_second", REPLICAS / until(cluster, delete, lambda ready, there: not there)


def start_seconds(cluster: ClusterClient, replicas: int) -> float:
    """Return the seconds from creating a Deployment until a watch shows its last Pod as Ready."""

    def create() -> None:
        cluster.post(DEPLOYMENTS, deployment(replicas)).raise_for_status()

    return until(cluster, create, lambda ready, there: len(ready) == replicas, 300)


def until(cluster: ClusterClient, action: Any, done: Any, limit: float = 120) -> float:
    """Seconds from before `action` until `done(ready, there)` holds of the watched pods of app=bench."""
    selector = "app=bench"
    listing = cluster.get("/api/v1/namespaces/default/pods", labelSelector=selector)
    there = {pod["metadata"]["name"] for pod in listing["items"]}
    ready = {pod["metadata"]["name"] for pod in listing["items"] if is_ready(pod)}
    start = time.perf_counter()
    action()
    query = {
        "watch": "1",
        "labelSelector": selector,
        "resourceVersion": listing["metadata"]["resourceVersion"],
        "timeoutSeconds": str(int(limit)),
    }
    session = cluster.machine.cluster(cluster.name).session
    with session.get(
        f"{cluster.url}/api/v1/namespaces/default/pods", params=query, stream=True, timeout=limit
    ) as stream:
        for line in stream.iter_lines(chunk_size=65536):
            event = orjson.loads(line)
            name = event["object"]["metadata"]["name"]
            if event["type"] == "DELETED":
                there.discard(name)
                ready.discard(name)
            else:
                there.add(name)
                if is_ready(event["object"]):
                    ready.add(name)
            if done(ready, there):
                return time.perf_counter() - start
    raise AssertionError(f"only {len(ready)} of {len(there)} pods became ready")
