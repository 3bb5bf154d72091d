"""The wall time of `resilience --no-advice`, from the start of its process, for one Deployment and for Online Boutique.

The manifests of Online Boutique are written here. To measure the project's own, set BOUTIQUE to their path.
`cpu_figures` measures the CPU time of the command and its children, for comparing releases.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from bench.start import children_cpu_seconds
from tests.support.machine import ROOT

REPOSITORY = "gcr.io/google-samples/microservices-demo"
PORT, REDIS_PORT = 7070, 6379  # cartservice ignores the variable PORT
BACKENDS = ("AD", "CART", "CHECKOUT", "CURRENCY", "EMAIL", "PAYMENT", "PRODUCT_CATALOG", "RECOMMENDATION", "SHIPPING")
CALLS = {
    "frontend": ("AD", "CART", "CHECKOUT", "CURRENCY", "PRODUCT_CATALOG", "RECOMMENDATION", "SHIPPING"),
    "checkoutservice": ("CART", "CURRENCY", "EMAIL", "PAYMENT", "PRODUCT_CATALOG", "SHIPPING"),
    "recommendationservice": ("PRODUCT_CATALOG",),
}
ROW = re.compile(r"^[a-z-]+ {2,}\S", re.MULTILINE)
RESOURCES = {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"cpu": "300m", "memory": "300Mi"}}


def figures() -> Iterator[tuple[str, float]]:
    _, total = timed_report(ROOT / "docs/examples/web/web.yaml")
    yield "resilience_deployment_s", total
    with tempfile.TemporaryDirectory() as folder:
        first_row, total = timed_report(_boutique_path(Path(folder)))
    yield "resilience_boutique_s", total
    yield "resilience_first_row_s", first_row


def cpu_figures(tree: Path) -> Iterator[tuple[str, float]]:
    """Measure the source tree of a release."""
    with tempfile.TemporaryDirectory() as folder:
        shop = _boutique_path(Path(folder))
        servers = (obj for name in ("web", "api") for obj in _server(name, f"acme/{name}:1", PORT, {}))
        pair = _write(Path(folder, "pair.yaml"), servers)
        _cpu_seconds(tree, pair, "--fault=quorum", "--no-advice")  # compiles the byte code
        yield "resilience_node_loss_cpu_s", _cpu_seconds(tree, shop, "--fault=node", "--no-advice")
        yield "resilience_boutique_cpu_s", _cpu_seconds(tree, shop, "--no-advice")
        yield "resilience_advice_cpu_s", _cpu_seconds(tree, pair)


def _cpu_seconds(tree: Path, path: Path, *options: str) -> float:
    command = [str(tree / ".venv/bin/python"), "manage.py", "resilience", str(path), "--json", "-v0", *options]
    environment = os.environ | {"PYTHONDONTWRITEBYTECODE": ""}
    before = children_cpu_seconds()
    output = subprocess.check_output(command, cwd=tree, env=environment)
    assert json.loads(output)["rows"], output
    return children_cpu_seconds() - before


def _boutique_path(folder: Path) -> Path:
    return Path(os.environ.get("BOUTIQUE") or _write(folder / "boutique.yaml", boutique())).resolve()


def _write(path: Path, objects: Iterable[dict[str, Any]]) -> Path:
    path.write_text("\n---\n".join(map(json.dumps, objects)))
    return path


def timed_report(path: Path) -> tuple[float, float]:
    """Return the seconds until the first row, and until the command has ended."""
    command = [sys.executable, str(ROOT / "manage.py"), "resilience", str(path), "--no-advice"]
    began = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        assert process.stdout
        output = ""
        for line in process.stdout:
            output += line
            if ROW.search(line):
                break
        first_row = time.monotonic() - began
        output += process.stdout.read()
    assert process.returncode == 0, output
    assert ROW.search(output), output
    return first_row, time.monotonic() - began


def boutique() -> Iterator[dict[str, Any]]:
    """Yield twelve Deployments with one replica each, and eleven Services."""
    yield from _server("redis-cart", "redis:alpine", REDIS_PORT, {})
    for name in ("frontend", *map(_service_name, BACKENDS)):
        env = {f"{backend}_SERVICE_ADDR": f"{_service_name(backend)}:{PORT}" for backend in CALLS.get(name, ())}
        if name == "cartservice":
            env["REDIS_ADDR"] = f"redis-cart:{REDIS_PORT}"
        yield from _server(name, f"{REPOSITORY}/{name}:v0.8.0", PORT, env | {"PORT": str(PORT)})
    env = {"FRONTEND_ADDR": f"frontend:{PORT}", "USERS": "10"}
    yield _deployment("loadgenerator", f"{REPOSITORY}/loadgenerator:v0.8.0", env)


def _service_name(backend: str) -> str:
    return f"{backend.replace('_', '').lower()}service"


def _server(name: str, image: str, port: int, env: dict[str, str]) -> Iterator[dict[str, Any]]:
    probe = {"tcpSocket": {"port": port}}
    yield _deployment(name, image, env, ports=[{"containerPort": port}], readinessProbe=probe, livenessProbe=probe)
    kind = "LoadBalancer" if name == "frontend" else "ClusterIP"
    spec = {"type": kind, "selector": {"app": name}, "ports": [{"port": port}]}
    yield {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def _deployment(name: str, image: str, env: dict[str, str], **fields: Any) -> dict[str, Any]:
    variables = [{"name": key, "value": value} for key, value in env.items()]
    container = {"name": "server", "image": image, "env": variables, "resources": RESOURCES, **fields}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


if __name__ == "__main__":
    for figure, value in figures():
        print(figure, value)
