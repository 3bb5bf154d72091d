"""A small cluster at work: three nodes, a Deployment and its Service, driven inline until it is quiet."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, EventT, Past
from core.models import Cluster
from core.simulator.engine.creation.demo import deployment, service
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import World, played_once


@played_once
def _a_minute_of_work(name: str, has_users: bool, **options: int) -> World:
    world = World(name, **options)
    for resource, obj in (("deployments.apps", deployment()), ("services", service())):
        obj["metadata"]["namespace"] = "default"
        if not has_users:
            obj["metadata"].pop("annotations", None)
        world.create(resource, obj)
    world.run(60)
    return world


def working_world(name: str = "demo", *, has_users: bool = True, **options: int) -> World:
    """Stop the wall clock too, so that pages show the same time however long the test takes."""
    world = _a_minute_of_work(name, has_users, **options)
    world.cluster.anchor(stop_wall_clock().time, now=world.now)
    world.cluster.save(update_fields=["clock_base", "clock_anchor"])
    return world


def moment_of(world: World, look: Callable[[Cluster], ClusterView] = ClusterView.of) -> ClusterView:
    """The cluster by its own clock: pages follow the wall clock, which `World.run` does not move."""
    moment = look(world.cluster)
    late = moment.now - world.now

    def journal(*kinds: type[EventT], most: int, **fields: Any) -> list[Past[EventT]]:
        return [replace(past, age=past.age - late) for past in moment.journal(*kinds, most=most, **fields)]

    return replace(moment, now=world.now, journal=journal)
