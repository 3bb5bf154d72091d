"""How long another ending takes: a fork, a reset, a file written and opened, of the demo and of a thousand pods."""

import time
from collections.abc import Callable, Iterator
from typing import Any

import requests

from bench.manifests import deployment
from bench.pods import running_demo
from tests.support.machine import Machine, eventually

PODS, NODES = 1000, 20
TIMES = 3  # the best counts: other work on the machine only adds


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The demo first, while the machine has nothing else to do."""
    running_demo(machine)
    yield from _of(machine, "demo", "demo")
    machine.manage("cluster", "create", "many", "--workers", str(NODES), "--profile", "instant")
    many = machine.cluster("many")
    eventually(lambda: len(many.get("/api/v1/nodes")["items"]) == NODES, 60)
    many.post("/apis/apps/v1/namespaces/default/deployments", deployment(PODS))
    eventually(lambda: len(many.ready_pods()) == PODS, 120, 0.5)
    yield from _of(machine, "many", "1000_pods")


def _of(machine: Machine, name: str, title: str) -> Iterator[tuple[str, float]]:
    """Seconds until each command is answered; a cluster can be put back once its first moment is kept."""
    clusters = f"http://127.0.0.1:{machine.port}/api/clusters"

    def ask(method: str, path: str, **more: Any) -> bytes:
        answer = requests.request(method, f"{clusters}/{path}", timeout=120, **more)
        answer.raise_for_status()
        return answer.content

    def copying(make: Callable[[], Any]) -> float:
        found = _timed(make)
        ask("DELETE", "copy")
        return found

    packed = {"Content-Type": "application/gzip"}
    eventually(lambda: requests.post(f"{clusters}/{name}/reset", json={}, timeout=120).ok, 120)
    yield (
        f"fork_{title}_s",
        min(copying(lambda: ask("POST", f"{name}/fork", json={"name": "copy"})) for _ in range(TIMES)),
    )
    yield f"reset_{title}_s", min(_timed(lambda: ask("POST", f"{name}/reset", json={})) for _ in range(TIMES))
    yield f"export_{title}_s", min(_timed(lambda: ask("GET", f"{name}/file")) for _ in range(TIMES))
    file = ask("GET", f"{name}/file")
    opened = (copying(lambda: ask("POST", "copy/file", data=file, headers=packed)) for _ in range(TIMES))
    yield f"import_{title}_s", min(opened)


def _timed(what: Callable[[], Any]) -> float:
    began = time.monotonic()
    what()
    return time.monotonic() - began
