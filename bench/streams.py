"""Figures of streams into containers."""

import ssl
import statistics
import time

from websockets.sync.client import connect
from websockets.typing import Subprotocol

from tests.support.machine import ClusterClient, eventually

PODS = "/api/v1/namespaces/default/pods"
ROUNDS = 30
V5 = "v5.channel.k8s.io"


def exec_round_trip_ms(cluster: ClusterClient) -> float:
    """Return the median time from opening a new TLS connection to the exit status of `echo` in a container."""
    container = {"name": "c", "image": "busybox:1.36", "command": ["sleep", "infinity"]}
    spec = {"containers": [container], "terminationGracePeriodSeconds": 0}
    cluster.post(PODS, {"metadata": {"name": "exec"}, "spec": spec}).raise_for_status()
    eventually(lambda: cluster.ready_pods(fieldSelector="metadata.name=exec"), 30)
    url = f"{cluster.url.replace('https', 'wss', 1)}{PODS}/exec/exec?command=echo&command=hello&stdout=1"
    tls = ssl.create_default_context(cafile=str(cluster.session.verify))
    headers = {"Authorization": str(cluster.session.headers["Authorization"])}
    seconds = []
    for _ in range(ROUNDS):
        started = time.perf_counter()
        with connect(url, ssl=tls, additional_headers=headers, subprotocols=[Subprotocol(V5)], proxy=None) as socket:
            messages = [socket.recv(30) for _ in range(3)]
            seconds.append(time.perf_counter() - started)
        assert messages[1:] == [b"\x01hello\n", b'\x03{"metadata":{},"status":"Success"}'], messages
    cluster.session.delete(f"{cluster.url}{PODS}/exec", timeout=30).raise_for_status()
    eventually(lambda: not cluster.pods(fieldSelector="metadata.name=exec"), 30)
    return statistics.median(seconds) * 1000
