"""The kubeadm layout: how soon a new cluster is ready, and what it costs while idle, compared with a managed one."""

import statistics
import time
from collections.abc import Iterator

from bench.usage import cpu_percent
from tests.support.machine import ClusterClient, Machine, eventually, is_ready

MEMBERS = WORKERS = 3
CLUSTERS = 10  # of each layout: a single idle cluster costs less than the instance's own timers
SETTLE, WINDOW = 40, 60  # seconds; the window is a multiple of the period of the Leases


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The median time from the request until all nodes and system Pods are ready, and the ratio of the idle costs."""
    idle = {"": _idle_cost(machine)}
    for layout in ("managed", "kubeadm"):
        seconds = [_ready_seconds(machine, f"{layout}-{number}", layout) for number in range(CLUSTERS)]
        idle[layout] = _idle_cost(machine) - idle[""]
        machine.delete_clusters()
    yield "kubeadm_ready_s", statistics.median(seconds)
    yield "kubeadm_idle_ratio", idle["kubeadm"] / idle["managed"]


def _ready_seconds(machine: Machine, name: str, layout: str) -> float:
    start = time.perf_counter()
    cluster = machine.create_cluster(name, members=MEMBERS, workers=WORKERS, profile="instant", layout=layout)
    eventually(lambda: _is_ready(cluster, WORKERS + MEMBERS * (layout == "kubeadm")), 60, 0.05)
    return time.perf_counter() - start


def _is_ready(cluster: ClusterClient, nodes: int) -> bool:
    ready = sum(map(is_ready, cluster.get("/api/v1/nodes")["items"]))
    return ready == nodes and all(map(is_ready, cluster.pods("kube-system")))


def _idle_cost(machine: Machine) -> float:
    time.sleep(SETTLE)
    return cpu_percent(machine, WINDOW)
