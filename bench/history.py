"""How long History takes to open, and how large a recording is."""

import statistics
from collections.abc import Iterator
from functools import partial

import requests

from bench import pods
from bench.browser import DEPLOYMENTS, is_rolled_out, stage
from bench.manifests import deployment
from tests.support.machine import ClusterClient, Machine, eventually

WORKLOADS, REPLICAS = 50, 8  # with their ReplicaSets, 500 objects
HOUR, RECORDED = 3600, 600
ROUNDS = 3
OPEN_HISTORY = """async () => {
  const history = document.getElementById('history');
  history.dataset.src += '?from=0';
  const began = performance.now();
  document.getElementById('open-history').click();
  while (!history.shadowRoot?.querySelector('.lane')) await new Promise(requestAnimationFrame);
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return (performance.now() - began) / 1000;
}"""


def open_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Create the objects and lose a node. After an hour, measure from the click until all lanes are painted."""
    cluster = pods.create_cluster(machine, "hour")
    for number in range(WORKLOADS):
        cluster.post(DEPLOYMENTS, deployment(REPLICAS, f"app-{number}")).raise_for_status()
    eventually(partial(is_rolled_out, cluster, f"app-{WORKLOADS - 1}", REPLICAS), 120)
    cluster.fault("kill", "node/worker-1")
    run_for(cluster, HOUR, speed=60)
    seconds = []
    for _ in range(ROUNDS):
        with stage(cluster, level="components") as page:
            seconds.append(page.evaluate(OPEN_HISTORY))
            assert page.locator("#history .lane").count() >= WORKLOADS * (REPLICAS + 2)
    yield "history_open_s", statistics.median(seconds)


def recording_figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Record the shop while it loses a node. An open dashboard makes the journal keep every message."""
    machine.manage("cluster", "create", "shop", "--app", "shop")
    cluster = machine.cluster("shop")
    with stage(cluster, still=True, level="overview"):
        run_for(cluster, RECORDED / 5, speed=10)
        cluster.fault("kill", "node/worker-2")
        run_for(cluster, RECORDED * 4 / 5, speed=10)
    response = requests.get(f"http://127.0.0.1:{machine.port}/clusters/shop/recording.html", timeout=300)
    response.raise_for_status()
    yield "recording_shop_mb", len(response.content) / 1e6


def run_for(cluster: ClusterClient, seconds: float, speed: int) -> None:
    """Let `seconds` of cluster time pass."""
    end = cluster.status()["clock"]["now"] + seconds
    cluster.machine.manage("cluster", "speed", cluster.name, str(speed))
    eventually(lambda: cluster.status()["clock"]["now"] >= end, seconds, 1)
    cluster.machine.manage("cluster", "speed", cluster.name, "1")
