"""What running containers cost: Pods that log while nobody reads, and a load generator at high speed."""

import time
from collections.abc import Iterator
from typing import Any

from bench.manifests import deployment
from bench.usage import cpu_percent
from tests.support.machine import ClusterClient, Machine, eventually

DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
LOGGERS, NODES, SPEED = 1000, 10, 60
LOGGER = 'i=0; while true; do echo "$i: $(date)"; i=$((i+1)); sleep 1; done'
GENERATOR = "while sleep 0.01; do wget -q -O- http://php; done"
SETTLE, SECONDS = 8, 15  # wall seconds


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The generator's figure is what it adds to a cluster at that speed. That of the loggers is the whole instance's."""
    cluster = machine.create_cluster("load", workers=3, profile="instant")
    run(cluster, "php", 3, image="registry.k8s.io/hpa-example")
    service = {"metadata": {"name": "php"}, "spec": {"selector": {"app": "php"}, "ports": [{"port": 80}]}}
    cluster.post("/api/v1/namespaces/default/services", service).raise_for_status()
    machine.control("POST", "/load/clock/speed", speed=SPEED)
    time.sleep(SETTLE)
    idle = cpu_percent(machine, SECONDS)
    run(cluster, "generator", 1, image="busybox", command=["sh", "-c", GENERATOR])
    time.sleep(SETTLE)
    loaded = cpu_percent(machine, SECONDS)
    assert any(each["containers"][0]["usage"]["cpu"] not in ("0", "1m") for each in pod_metrics(cluster, "php"))
    yield "load_generator_cpu_percent", loaded - idle
    cluster.delete()

    cluster = machine.create_cluster("loggers", workers=NODES, profile="instant")
    run(cluster, "logger", LOGGERS, image="busybox", command=["sh", "-c", LOGGER])
    time.sleep(SETTLE)
    yield "loggers_1000_cpu_percent", cpu_percent(machine, SECONDS)


def run(cluster: ClusterClient, name: str, replicas: int, **container: Any) -> None:
    wanted = deployment(replicas, name)
    wanted["spec"]["template"]["spec"]["containers"][0] |= container
    cluster.post(DEPLOYMENTS, wanted).raise_for_status()
    eventually(lambda: cluster.get(f"{DEPLOYMENTS}/{name}")["status"].get("readyReplicas") == replicas, 180, 0.5)


def pod_metrics(cluster: ClusterClient, app: str) -> list[dict[str, Any]]:
    return list(
        cluster.get("/apis/metrics.k8s.io/v1beta1/namespaces/default/pods", labelSelector=f"app={app}")["items"]
    )
