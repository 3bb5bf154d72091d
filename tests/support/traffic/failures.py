"""Ways to break the shop. Each leaves it in the middle of the failure."""

from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import change, fault, scale, set_env
from tests.support.traffic.clusters import isolate
from tests.support.world import World


def throttling(world: World) -> None:
    scale(world, "catalog", 1)
    world.run(25)


def noisy_neighbor(world: World) -> None:
    change(world, "catalog", resources={})
    for node in ("worker-1", "worker-2", "worker-3"):
        hog = make_pod(f"hog-{node}").on(node).asks(cpu="2").image("busybox:1.36")
        hog.container["command"] = ["sh", "-c", "for i in 1 2 3 4; do while true; do :; done & done; wait"]
        world.create("pods", hog.obj())
    world.run(60)


def slow_dependency(world: World) -> None:
    set_env(world, "payments", BANK_DELAY="2s")
    world.run(50)


def busy_workers(world: World) -> None:
    change(world, "orders", env=[{"name": "WORKERS", "value": "2"}], readinessProbe=None)
    fault(world, "delay", "service/default/payments", "100ms")
    world.run(50)


def retry_storm(world: World) -> None:
    set_env(world, "storefront", RETRIES=3)
    world.run(40)
    fault(world, "load", "service/default/catalog", "600/5s,0")
    world.run(40)


def no_endpoints(world: World) -> None:
    scale(world, "payments", 0)
    world.run(20)


def deleted_service(world: World) -> None:
    world.api("delete", "services", "default", "catalog")
    world.run(30)


def blocked(world: World) -> None:
    isolate(world, {"app": "payments"})
    world.run(20)


def failing_dns(world: World) -> None:
    fault(world, "fail-dns", "service/default/catalog", "25%")
    world.run(20)


def autoscaler_at_maximum(world: World) -> None:
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "catalog"}
    spec = {"scaleTargetRef": target, "minReplicas": 3, "maxReplicas": 3}
    world.create(
        "horizontalpodautoscalers.autoscaling", {"metadata": {"name": "catalog", "namespace": "default"}, "spec": spec}
    )
    fault(world, "load", "service/default/catalog", "400")
    world.run(50)


def liveness_probe(world: World) -> None:
    change(world, "catalog", livenessProbe={"httpGet": {"path": "/healthz", "port": 8080}, "periodSeconds": 3})
    world.run(30)
    fault(world, "load", "service/default/catalog", "600")
    world.run(50)
