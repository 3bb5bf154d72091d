"""Creates the demo cluster that a new installation starts with."""

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.users import USERS
from core.lib.kube.wellknown import HOSTNAME
from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.servers import server_of

CLIENTS = "clients"  # a namespace, so that `kubectl get pods` lists only the web Pods
REQUEST_LOOP = "while sleep 5; do wget -q -T 1 -O /dev/null http://web.default; done"
"""Each request wakes the cluster's worker. A higher rate would exceed the CPU budget of the idle demo."""


def make_demo(name: str = "demo") -> Cluster:
    """A cluster of 3 members and 3 workers with 4 web Pods, their Service, and 2 clients. Raises BadCluster, ApiError."""
    cluster = clusters.create(name, members=3, workers=3, profile="classroom", seed=1)
    requests = [
        Request("create", resource, obj["metadata"].get("namespace", ""), body=obj, user=ADMIN)
        for resource, obj in demo_objects()
    ]
    for answer in server_of(cluster.pk).execute(requests):
        if isinstance(answer, ApiError):
            raise answer
    return cluster


def demo_objects() -> list[tuple[str, Obj]]:
    """Return the demo's objects with their resources, in the order in which they are created."""
    return [
        ("deployments.apps", deployment()),
        ("services", service()),
        ("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": CLIENTS}}),
        ("deployments.apps", clients()),
    ]


def deployment() -> Obj:
    """Four nginx, small enough for three workers, ready when they answer."""
    container = {
        "name": "nginx",
        "image": "nginx:1.27",
        "ports": [{"containerPort": 80}],
        "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}},
        "readinessProbe": {"httpGet": {"path": "/", "port": 80}},
    }
    return _deployment("default", "web", {"app": "web"}, {"containers": [container]}, replicas=4)


def service() -> Obj:
    """Its address is what the first packet is sent to. Its users make a failure show as a curve."""
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "web", "namespace": "default", "labels": {"app": "web"}, "annotations": {USERS: "20"}},
        "spec": {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 80}]},
    }


def clients() -> Obj:
    """Two Pods that request the Service. They run on different nodes, so one of them sees any node fail."""
    labels = {"app": "client"}
    container = {"name": "client", "image": "busybox:1.37", "command": ["sh", "-c", REQUEST_LOOP]}
    spread = {
        "maxSkew": 1,
        "topologyKey": HOSTNAME,
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": labels},
    }
    spec = {"containers": [container], "topologySpreadConstraints": [spread], "terminationGracePeriodSeconds": 1}
    return _deployment(CLIENTS, "client", labels, spec, replicas=2)


def _deployment(namespace: str, name: str, labels: dict[str, str], pod_spec: Obj, *, replicas: int) -> Obj:
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": namespace, "labels": labels},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod_spec},
        },
    }
