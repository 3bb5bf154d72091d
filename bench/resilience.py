"""The wall time of `resilience --no-advice`, from the start of its process, for one Deployment and for Online Boutique.

The manifests of Online Boutique are written here. To measure the project's own, set BOUTIQUE to their path.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.support.machine import ROOT

REPOSITORY = "gcr.io/google-samples/microservices-demo"
PORT, REDIS_PORT = 7070, 6379  # cartservice ignores the variable PORT
BACKENDS = ("AD", "CART", "CHECKOUT", "CURRENCY", "EMAIL", "PAYMENT", "PRODUCT_CATALOG", "RECOMMENDATION", "SHIPPING")
CALLS = {
    "frontend": ("AD", "CART", "CHECKOUT", "CURRENCY", "PRODUCT_CATALOG", "RECOMMENDATION", "SHIPPING"),
    "checkoutservice": ("CART", "CURRENCY", "EMAIL", "PAYMENT", "PRODUCT_CATALOG", "SHIPPING"),
    "recommendationservice": ("PRODUCT_CATALOG",),
}
RESOURCES = {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"cpu": "300m", "memory": "300Mi"}}


def figures() -> Iterator[tuple[str, float]]:
    _, total = timed_report(ROOT / "docs/examples/web/web.yaml")
    yield "resilience_deployment_s", total
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "boutique.yaml"
        path.write_text("\n---\n".join(map(json.dumps, boutique())))
        first_row, total = timed_report(Path(os.environ.get("BOUTIQUE") or path))
    yield "resilience_boutique_s", total
    yield "resilience_first_row_s", first_row


def timed_report(path: Path) -> tuple[float, float]:
    """Return the seconds until the first row, and until the command has ended."""
    command = [sys.executable, str(ROOT / "manage.py"), "resilience", str(path), "--no-advice", "-v0"]
    began = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        output = process.stdout.readline() + process.stdout.readline()
        first_row = time.monotonic() - began
        output += process.stdout.read()
    assert process.returncode == 0, output
    assert " survives " in output, output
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
