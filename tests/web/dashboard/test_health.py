"""Health in a whole cluster: quiet during a start and a rollout, and the same in the browser and in the text view."""

from pathlib import Path

import pytest
from django.test import Client

from core.analysis.incidents.objects import object_problems
from core.lib.kube.requests import PatchType
from core.simulator.engine.creation.demo import deployment
from core.simulator.faults.verbs import act
from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

HERE = Path(__file__).parent


def listed(world: World) -> list[str]:
    world.host.server.cache.catch_up()
    return [f"{one.name}: {one.symptom}" for one in object_problems(view_of(world)) if one.warn_at <= world.now]


def assert_quiet(world: World, seconds: int) -> None:
    for second in range(seconds):
        world.run(1)
        assert listed(world) == [], f"after {second} s"


def set_image(world: World, image: str) -> None:
    patch = {"spec": {"template": {"spec": {"containers": [{"name": "nginx", "image": image}]}}}}
    world.patch("deployments.apps", "default", "shop", patch, PatchType.STRATEGIC)


def pod(name: str, **spec: object) -> dict[str, object]:
    containers = [{"name": "app", "image": "nginx:1.27"}]
    return {"metadata": {"name": name, "namespace": "broken"}, "spec": {"containers": containers, **spec}}


@pytest.mark.soak
@pytest.mark.system
def test_only_failures_raise_warnings_and_both_views_list_the_same() -> None:
    world = World(profile="realistic", newborn=True)
    assert_quiet(world, 15)
    world.apply(HERE / "manifests" / "shop.yaml")
    assert_quiet(world, 90)
    set_image(world, "nginx:1.28")
    assert_quiet(world, 110)
    assert world.get("deployments.apps", "default", "shop")["status"]["updatedReplicas"] == 3

    set_image(world, "nginx:no-such-tag")
    world.apply(HERE / "manifests" / "broken.yaml")
    world.run(1)
    world.create("pods", pod("picky", nodeSelector={"disk": "ssd"}))
    world.run(45)
    assert [line.partition(" (")[0] for line in listed(world)] == [
        "Deployment broken/crash: 0 of 2 Pods ready",
        "Deployment default/shop: 3 of 4 Pods ready",
        "Ingress broken/lost: Service nowhere not found",
        "Job broken/migrate: Failed",
        "Pod broken/picky: Unschedulable",
        "Service broken/typo: no ready endpoints",
    ]
    assert "ImagePull" in listed(world)[1]
    agreed_incidents(world)

    node = world.get("pods", "default", "db-0")["spec"]["nodeName"]
    act(world.cluster, "kill", f"node/{node}", now=lambda cluster: world.now)
    world.run(60)
    assert listed(world)[0] == f"Node {node}: NotReady"
    assert any(line.startswith("StatefulSet default/db: ") for line in listed(world))
    agreed_incidents(world)


def test_a_workload_that_gets_no_pods_becomes_a_warning_after_a_minute() -> None:
    world = working_world()
    act(world.cluster, "kill", "controller-manager", now=lambda cluster: world.now)
    world.create("deployments.apps", deployment() | {"metadata": {"name": "late", "namespace": "default"}})
    world.run(55)
    assert listed(world) == []
    world.run(10)
    assert [line.partition(":")[0] for line in listed(world)] == ["Deployment default/late"]


def test_the_text_view_links_each_warning(client: Client) -> None:
    world = working_world("lab")
    assert 'id="warnings"' not in client.get("/clusters/lab/text/").text
    world.patch("services", "default", "web", {"spec": {"selector": {"app": "wbe"}}})
    world.run(1)
    link = '<a href="/clusters/lab/#service/default/web">Service default/web</a>: no ready endpoints'
    assert link in client.get("/clusters/lab/text/").text
