"""What the measurements create."""

from typing import Any


def deployment(replicas: int, name: str = "bench", **fields: Any) -> dict[str, Any]:
    """A Deployment of the smallest pods there are. `fields` replace those of its container."""
    labels = {"app": name}
    requests = {"cpu": "10m", "memory": "8Mi"}
    container = {"name": "c", "image": "registry.k8s.io/pause:3.10", "resources": {"requests": requests}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container | fields]}},
        },
    }


def config_map(name: str, namespace: str = "default") -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": namespace},
        "data": {"key": "value" * 20},
    }
