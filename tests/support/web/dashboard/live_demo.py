"""The cluster `demo` on a running instance."""

from core.lib.kube.resources import find_by_kind
from core.simulator.engine.creation.demo import demo_objects
from tests.support.machine import ClusterClient, Machine


def create_demo(machine: Machine) -> ClusterClient:
    """Create the cluster of `manage.py demo` through the APIs. The command needs over a CPU second to start."""
    cluster = machine.create_cluster("demo", members=3, workers=3, profile="classroom", seed=1)
    for _, obj in demo_objects():
        resource = find_by_kind(obj["apiVersion"], obj["kind"])
        assert resource
        root = "apis" if resource.group else "api"
        namespace = f"/namespaces/{obj['metadata']['namespace']}" if resource.namespaced else ""
        cluster.post(f"/{root}/{obj['apiVersion']}{namespace}/{resource.plural}", obj).raise_for_status()
    return cluster
