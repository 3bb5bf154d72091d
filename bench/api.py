"""How fast the Kubernetes API creates, watches and lists ConfigMaps."""

import statistics
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from typing import Any

import orjson

from bench.connection import Kubeconfig
from bench.manifests import config_map
from tests.support.machine import ClusterClient, Machine

CREATES = 300  # in each cluster whose latency is measured
TURNS = 6  # the clusters take turns, so that a change in the machine's speed affects all of them


def timed(action: Any) -> float:
    start = time.perf_counter()
    action()
    return time.perf_counter() - start


def latency_figures(seconds: list[float]) -> Iterator[tuple[str, float]]:
    yield "create_p50_ms", statistics.median(seconds) * 1000
    yield "create_p99_ms", statistics.quantiles(seconds, n=100)[98] * 1000


def write_figures(cluster: ClusterClient) -> Iterator[tuple[str, float]]:
    yield "creates_per_second_8", creates_per_second(cluster.machine, cluster.name, 8, 100)
    yield "watch_event_ms", watch_event_ms(cluster)


def create_latencies(*clusters: ClusterClient) -> list[list[float]]:
    """Seconds of each of CREATES creates of a ConfigMap over HTTPS, one client, for each cluster."""
    path = "/api/v1/namespaces/default/configmaps"
    times: list[list[float]] = [[] for _ in clusters]
    for cluster in clusters:
        cluster.post(path, config_map("warm")).raise_for_status()
    for turn in range(TURNS):
        for cluster, found in zip(clusters, times, strict=True):
            names = (f"one-{turn}-{number}" for number in range(CREATES // TURNS))
            found += [timed(partial(create, cluster, path, name)) for name in names]
    return times


def create(cluster: ClusterClient, path: str, name: str) -> None:
    cluster.post(path, config_map(name)).raise_for_status()


def creates_per_second(machine: Machine, name: str, clients: int, each: int) -> float:
    sessions = [machine.cluster(name) for _ in range(clients)]

    def run(client: int) -> None:
        for number in range(each):
            sessions[client].post("/api/v1/namespaces/default/configmaps", config_map(f"c{client}-{number}"))

    with ThreadPoolExecutor(clients) as pool:
        seconds = timed(lambda: list(pool.map(run, range(clients))))
    return clients * each / seconds


def watch_event_ms(cluster: ClusterClient) -> float:
    """Median milliseconds from sending a write to the arrival of its watch event."""
    seen: dict[str, float] = {}
    revision = cluster.get("/api/v1/namespaces/default/configmaps", limit=1)["metadata"]["resourceVersion"]

    def follow() -> None:
        query = {"watch": "1", "resourceVersion": revision, "timeoutSeconds": "20"}
        with cluster.session.get(
            f"{cluster.url}/api/v1/namespaces/default/configmaps", params=query, stream=True, timeout=30
        ) as stream:
            for line in stream.iter_lines():
                seen[orjson.loads(line)["object"]["metadata"]["name"]] = time.perf_counter()
                if len(seen) == 50:
                    return

    thread = threading.Thread(target=follow)
    thread.start()
    time.sleep(0.5)
    writer = cluster.machine.cluster(cluster.name)
    sent = {}
    for number in range(50):
        sent[f"w-{number}"] = time.perf_counter()
        create(writer, "/api/v1/namespaces/default/configmaps", f"w-{number}")
        time.sleep(0.02)
    thread.join(30)
    return statistics.median(seen[name] - at for name, at in sent.items()) * 1000


def list_ms(cluster: ClusterClient, count: int) -> float:
    """Fill a namespace with `count` ConfigMaps, and return the shortest of five times to list and parse them."""
    path = "/api/v1/namespaces/fill/configmaps"
    cluster.post("/api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "fill"}})

    def fill(client: int) -> None:
        with closing(Kubeconfig.read(cluster.kubeconfig).connect()) as connection:
            for number in range(client, count, 8):
                connection.request("POST", path, config_map(f"f-{number}", "fill"))

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(fill, range(8)))
    return min(timed(partial(cluster.get, path)) for _ in range(5)) * 1000
