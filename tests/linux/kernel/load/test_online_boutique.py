"""The shipped descriptions of Online Boutique, in Pods of the test's own."""

import pytest

from core.kubernetes.runtime import images
from tests.support.linux.kernel.load.shop import failing, totals
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

REPOSITORY = "gcr.io/google-samples/microservices-demo"
BACKENDS = ("AD", "CART", "CHECKOUT", "CURRENCY", "EMAIL", "PAYMENT", "PRODUCT_CATALOG", "RECOMMENDATION", "SHIPPING")
ADDRESSES = {f"{name}_SERVICE_ADDR": f"{name.replace('_', '').lower()}service" for name in BACKENDS}
ENV = ADDRESSES | {"FRONTEND_ADDR": "frontend", "REDIS_ADDR": "redis:80", "PORT": "7070", "USERS": "50"}
PROBE = {"exec": {"command": ["/bin/grpc_health_probe", "-addr=:7070"]}, "periodSeconds": 5}


def deploy(world, name, port=7070, **fields):
    metadata = {"name": name, "namespace": "default", "labels": {"app": name}}
    env = [{"name": key, "value": value} for key, value in ENV.items()]
    limits = {"cpu": "200m", "memory": "128Mi"}
    container = {"name": "c", "image": f"{REPOSITORY}/{name}:v0.8.0", "env": env, "resources": {"limits": limits}}
    world.create("pods", {"metadata": metadata, "spec": {"containers": [container | fields]}})
    spec = {"selector": {"app": name}, "ports": [{"port": 80, "targetPort": port}]}
    world.create("services", {"metadata": metadata, "spec": spec})


def test_the_load_reaches_every_service_and_the_frontend_needs_the_catalog_but_no_ads():
    world = World(workers=1, members=1)
    deploy(world, "redis", 6379, image="redis")
    for name in ADDRESSES.values():
        deploy(world, name, readinessProbe=PROBE)
    deploy(world, "frontend")
    deploy(world, "loadgenerator")
    world.run(30)
    assert {failing(world, name) for name in ("frontend", "redis", *ADDRESSES.values())} == {0}
    assert totals(world, "frontend")[0] / 10 == pytest.approx(50 / 5.5 * 28 / 19, rel=0.1)
    assert totals(world, "productcatalogservice")[0] > 4 * totals(world, "frontend")[0]
    world.api("delete", "pods", "default", "adservice")
    world.run(15)
    assert (failing(world, "frontend"), failing(world, "adservice")) == (0, 1)
    world.api("delete", "pods", "default", "productcatalogservice")
    world.run(15)
    assert failing(world, "frontend") > 0.9


def test_a_container_that_started_as_a_stand_in_runs_on(monkeypatch):
    world = World(workers=1, members=1)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(images, "shipped_descriptions", dict)
        deploy(world, "adservice", livenessProbe=PROBE)
        world.run(10)
    before = world.get("pods", "default", "adservice")["status"]["containerStatuses"]
    world._live_in(world.cluster, world.clock)
    world.run(30)
    assert before[0]["ready"]
    assert world.get("pods", "default", "adservice")["status"]["containerStatuses"] == before


@pytest.mark.parametrize("project", ["google-samples", "online-boutique-ci"])
def test_later_repositories_have_the_same_images_and_no_impossible_tag(project):
    name = f"us-central1-docker.pkg.dev/{project}/microservices-demo/frontend"
    description = images.find_description(name, lambda *_: None)
    assert images.pull(f"{name}:v0.10.5", description).known
    with pytest.raises(images.PullError, match="not found"):
        images.pull(f"{name}:does-not-exist", description)
