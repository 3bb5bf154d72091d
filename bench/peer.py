"""`make bench NAME=peer`: sends the same requests to cluster-viz and to a real API server, and compares their speed."""

import argparse
import multiprocessing
import secrets
import statistics
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import Any

from bench.connection import Connection, Kubeconfig
from bench.instance import Instance
from bench.manifests import config_map
from bench.real_api_server import real_api_server
from bench.rounds import alternate, print_table, ratios
from tests.support.machine import eventually, is_ready

NAMESPACES = "/api/v1/namespaces"
CLIENTS, LISTS, NODES = 8, 9, 3
OURS, PEER = "cluster-viz", "peer"
DURABILITY = {
    OURS: "three simulated etcd members agree on the entry through Raft. One SQLite transaction then stores their logs and "
    "the new revision, and syncs its write-ahead log to disk (synchronous=FULL).",
    "started": "its single etcd member appends the entry to its write-ahead log and syncs that to disk. It commits the "
    "change to its database file later. Both sides keep their data in the same temporary folder.",
    "given": "by default, a majority of its etcd members append the entry to their write-ahead logs and sync them to disk. "
    "Its times also include the network and its own disks.",
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kubeconfig", nargs="?", type=Path, help="of the peer (default: start etcd and kube-apiserver)")
    parser.add_argument(
        "--creates", type=int, default=300, help="by the single client; each of eight sends half as many"
    )
    options = parser.parse_args()
    with ExitStack() as stack:
        peer = Kubeconfig.read(options.kubeconfig) if options.kubeconfig else stack.enter_context(real_api_server())
        with closing(peer.connect()) as connection:
            print(f"The peer is Kubernetes {connection.json('GET', '/version')['gitVersion']}.", flush=True)
        cluster = stack.enter_context(Instance("--no-demo")).create_cluster("bench", members=3, workers=NODES)
        eventually(lambda: sum(map(is_ready, cluster.get("/api/v1/nodes")["items"])) == NODES, 120, 0.5)
        sides = {OURS: Kubeconfig.read(cluster.kubeconfig), PEER: peer}
        samples = alternate(sides, partial(measure, creates=options.creates, cleanup=stack))
    speeds = {figure: f"{ratio:.2f}" for figure, ratio in ratios(samples, PEER, OURS).items()}
    print_table(samples, sides, "speed of cluster-viz (1 = the peer's)", speeds)
    print(f"Before cluster-viz answers a write, {DURABILITY[OURS]}")
    print(f"Before the peer answers a write, {DURABILITY['given' if options.kubeconfig else 'started']}")


def measure(kubeconfig: Kubeconfig, creates: int, cleanup: ExitStack) -> Iterator[tuple[str, float]]:
    """Yield milliseconds for each request. `cleanup` deletes the namespace later, so that this slows no round."""
    namespace = f"cluster-viz-bench-{secrets.token_hex(4)}"
    path, names, each = f"{NAMESPACES}/{namespace}/configmaps", [f"single-{n}" for n in range(creates)], creates // 2
    with closing(kubeconfig.connect()) as connection:
        connection.request(
            "POST", NAMESPACES, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}
        )
        cleanup.callback(_delete_namespace, kubeconfig, namespace)
        yield "create_ms", statistics.median(_ms(connection, "POST", path, config_map(n, namespace)) for n in names)
        yield f"create_{CLIENTS}_clients_ms", 1000 * create_in_parallel(kubeconfig, namespace, each) / (CLIENTS * each)
        yield "get_ms", statistics.median(_ms(connection, "GET", f"{path}/{name}") for name in names)
        yield (
            f"list_{creates + CLIENTS * each}_ms",
            statistics.median(_ms(connection, "GET", path) for _ in range(LISTS)),
        )


def create_in_parallel(kubeconfig: Kubeconfig, namespace: str, each: int) -> float:
    """Return the seconds that CLIENTS processes take to connect and create `each` ConfigMaps each."""
    with multiprocessing.get_context("fork").Pool(CLIENTS) as pool:
        start = time.perf_counter()
        pool.map(partial(_create, kubeconfig, namespace, each), range(CLIENTS), chunksize=1)
        return time.perf_counter() - start


def _create(kubeconfig: Kubeconfig, namespace: str, count: int, client: int) -> None:
    with closing(kubeconfig.connect()) as connection:
        for number in range(count):
            body = config_map(f"client-{client}-{number}", namespace)
            connection.request("POST", f"{NAMESPACES}/{namespace}/configmaps", body)


def _ms(connection: Connection, method: str, path: str, body: Any = None) -> float:
    start = time.perf_counter()
    connection.request(method, path, body)
    return 1000 * (time.perf_counter() - start)


def _delete_namespace(kubeconfig: Kubeconfig, namespace: str) -> None:
    with closing(kubeconfig.connect()) as connection:
        connection.request("DELETE", f"{NAMESPACES}/{namespace}")


if __name__ == "__main__":
    main()
