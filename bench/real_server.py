"""Compares a simulated single-threaded server with a real one on loopback that spends as much CPU time on a request."""

import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from bench.containers import run
from bench.student import NAMESPACE
from tests.support.machine import ClusterClient, Machine, eventually

CPU_SECONDS, REQUESTS, CLIENTS = 0.02, 500, (1, 10, 50)


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Yield the largest differences for any number of clients, in percent of the real server's figure."""
    cluster, address = _start_simulated(machine)
    with socket.create_server(("127.0.0.1", 0), backlog=128) as listener:
        command = [sys.executable, "-m", "bench.real_server", str(listener.fileno())]
        with subprocess.Popen(command, pass_fds=[listener.fileno()]) as server:
            try:
                _request(port := listener.getsockname()[1])
                pairs = [(_real(port, clients), _simulated(cluster, address, clients)) for clients in CLIENTS]
            finally:
                server.kill()
    for index, name in enumerate(("real_throughput_gap_percent", "real_latency_gap_percent")):
        yield name, max(100 * abs(simulated[index] / real[index] - 1) for real, simulated in pairs)


def _start_simulated(machine: Machine) -> tuple[ClusterClient, str]:
    cluster = machine.create_cluster("capacity", workers=2, profile="instant")
    machine.control("POST", "/capacity/clock/speed", speed=10)
    data = {"image.toml": f"ports = [80]\nworkers = 1\nresponses = [{{ cpu = {CPU_SECONDS} }}]"}
    cluster.post(f"{NAMESPACE}/configmaps", {"metadata": {"name": "image.single"}, "data": data}).raise_for_status()
    run(cluster, "single", 1, image="example.com/single:1")
    return cluster, cluster.pods()[0]["status"]["podIP"]


def _simulated(cluster: ClusterClient, address: str, clients: int) -> tuple[float, ...]:
    name, arguments = f"hey-{clients}", f"-n {REQUESTS} -c {clients} http://{address}/".split()
    spec = {"restartPolicy": "Never", "containers": [{"name": "hey", "image": "williamyeh/hey", "args": arguments}]}
    cluster.post(f"{NAMESPACE}/pods", {"metadata": {"name": name}, "spec": spec}).raise_for_status()
    eventually(lambda: cluster.get(f"{NAMESPACE}/pods/{name}")["status"]["phase"] == "Succeeded")
    log = cluster.session.get(f"{cluster.url}{NAMESPACE}/pods/{name}/log").text
    return tuple(float(log.partition(label)[2].split()[0]) for label in ("Requests/sec:", "Average:"))


def _real(port: int, clients: int) -> tuple[float, float]:
    start = time.monotonic()
    with ThreadPoolExecutor(clients) as pool:
        latencies = list(pool.map(_request, [port] * REQUESTS))
    return REQUESTS / (time.monotonic() - start), statistics.mean(latencies)


def _request(port: int) -> float:
    start = time.monotonic()
    with socket.create_connection(("127.0.0.1", port)) as connection:
        connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
        assert connection.recv(1024).startswith(b"HTTP/1.0 200")
    return time.monotonic() - start


def _serve(listener: socket.socket) -> None:
    while True:
        with listener.accept()[0] as connection:
            until = time.process_time() + CPU_SECONDS
            connection.recv(1024)
            while time.process_time() < until:
                pass
            connection.sendall(b"HTTP/1.0 200 OK\r\n\r\n")


if __name__ == "__main__":
    _serve(socket.socket(fileno=int(sys.argv[1])))
