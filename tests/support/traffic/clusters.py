"""Clusters with traffic, for the tests of the traffic map, the charts and the diagnosis."""

import shlex

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESSES
from core.linux.network.objects import POLICIES
from core.models import Cluster
from tests.support.builders import make_pod, make_service
from tests.support.linux.network.ingresses import ingress
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once

LONG_NAME = ".".join(["a-very-long-name"] * 15)[:253]


def kubectl(world: World, line: str) -> str:
    output = run_kubectl(world, shlex.split(line)).output
    assert "error" not in output.lower(), output
    return output


def view_of(world: World) -> ClusterView:
    with in_virtual_time(world):
        return ClusterView.of(Cluster.read(world.cluster.pk))


def add_client(world: World, name: str, url: str) -> None:
    """Start a Pod that requests `url` every second."""
    pod = make_pod(name).image("busybox:1.36").label("app", name[:20])
    pod.container["command"] = ["sh", "-c", f"while sleep 1; do wget -q -T 1 -O /dev/null {url}; done"]
    world.create("pods", pod.obj())


def isolate(world: World, labels: dict[str, str]) -> None:
    """Create the NetworkPolicy `deny-all` for the Pods with these labels."""
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy"}
    metadata = {"name": "deny-all", "namespace": "default"}
    world.create(POLICIES, policy | {"metadata": metadata, "spec": {"podSelector": {"matchLabels": labels}}})


@played_once
def blocked_database() -> World:
    """A client calls `web` through an Ingress. A NetworkPolicy keeps the Pod of the Service `api` from `db`."""
    world = World("demo", members=1, workers=2)
    for name in ("web", "db"):
        world.create("pods", make_pod(name).image("nginx:1.27").label("app", name).obj())
    for name in ("web", "db", "api"):
        world.create("services", make_service(name).selects(app=name).port(80).obj())
    world.create(INGRESSES, ingress(("", "/", "Prefix", "web"), name="site"))
    isolate(world, {"app": "db"})
    world.run(5)
    add_client(world, LONG_NAME, f"http://{CONTROLLER_ADDRESS}")
    add_client(world, "api", "http://db")
    world.run(20)
    return world
