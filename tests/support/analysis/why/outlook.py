"""A cluster with a web application, and helpers that inject faults and request its pages."""

from typing import Any

from django.test import Client

from core.simulator.engine.creation import demo
from core.simulator.faults import act
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once


@played_once
def web_cluster() -> World:
    world = World("outlook")
    world.run(2)
    deployment = demo.deployment()
    deployment["spec"]["replicas"] = 3
    world.create("deployments.apps", deployment)
    world.create("services", demo.service())
    world.run(20)
    return world


def inject(world: World, *faults: str) -> None:
    for fault in faults:
        act(world.cluster, *fault.split(maxsplit=2), now=world.clock.now)
    world.run(4)


def get(world: World, path: str = "outlook.json") -> Any:
    with in_virtual_time(world):
        return Client(headers={"Host": "localhost"}).get(f"/clusters/{world.cluster.name}/{path}")
