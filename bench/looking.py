"""What looking at the demo costs: back at a moment, ahead at a fault, and with a hundred pictures open at once."""

import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, suppress

import requests
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from bench.usage import cpu_percent
from tests.support.machine import ClusterClient, Machine, eventually

PICTURES = 100
SECONDS = 20.0  # in which they are open, while the demo grows and shrinks
MOMENTS = 30
AGE = 1800.0  # virtual seconds of past among which the moments lie
WEB = "/apis/apps/v1/namespaces/default/deployments/web"


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    eventually(lambda: "demo" in machine.manage("cluster", "list"), 60, 0.5)
    demo, url = machine.cluster("demo"), f"http://127.0.0.1:{machine.port}"
    eventually(lambda: len(demo.ready_pods()) == 4, 60, 0.2)
    fault = {"verb": "kill", "target": "node/worker-1"}
    yield "prediction_s", seconds(requests.post(f"{url}/api/clusters/demo/predictions", json=fault, timeout=120))

    def picture(**moment: float) -> requests.Response:
        return requests.get(f"{url}/clusters/demo/snapshot.json", moment, timeout=60)

    since = ".".join(map(str, picture().json()["at"]))
    with ExitStack() as sockets:
        for _ in range(PICTURES):
            socket = connect(f"ws://127.0.0.1:{machine.port}/ws/clusters/demo/?since={since}", origin=Origin(url))
            threading.Thread(target=listen, args=[sockets.enter_context(socket)], daemon=True).start()
        threading.Thread(target=breathe, args=[demo], daemon=True).start()
        yield "pictures_100_cpu_percent", cpu_percent(machine, SECONDS)
    machine.manage("cluster", "speed", "demo", "60")
    eventually(lambda: (snapshot := picture().json())["now"] - snapshot["started"] > AGE, 120, 2)
    machine.manage("cluster", "speed", "demo", "1")
    yield "scrub_max_ms", 1000 * max(seconds(picture(at=AGE * (one + 1) / MOMENTS)) for one in range(MOMENTS))


def seconds(answer: requests.Response) -> float:
    answer.raise_for_status()
    return answer.elapsed.total_seconds()


def listen(socket: ClientConnection) -> None:
    with suppress(ConnectionClosed):
        for _ in socket:
            pass


def breathe(demo: ClusterClient) -> None:
    """Give the pictures something to show."""
    headers = {"Content-Type": "application/merge-patch+json"}
    for replicas in (8, 4, 8, 4):
        demo.session.patch(f"{demo.url}{WEB}", json={"spec": {"replicas": replicas}}, headers=headers, timeout=30)
        time.sleep(SECONDS / 4)
