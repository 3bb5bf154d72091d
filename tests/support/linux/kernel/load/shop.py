"""The shop in virtual time, and what its users get."""

from core.journal.traffic import by_service, counts_between, totals_of
from core.simulator.faults import act
from core.terminal.kubectl.manifest.resources import row_of
from core.web.dashboard import gallery
from tests.support.world import World, played_once


@played_once
def shop():
    world = World(workers=3, members=1, profile="classroom")
    for obj in gallery.start_named("shop").objects:
        world.create(row_of(obj).name, obj | {"metadata": obj["metadata"] | {"namespace": "default"}})
    world.run(30)
    return world


def fault(world, verb, target, peer=""):
    act(world.cluster, verb, target, peer, by="test", now=world.clock.now)


def totals(world, service="storefront", seconds=10):
    """The totals of the last whole seconds."""
    last = int(world.now) - 1
    return totals_of(
        by_service(counts_between(world.cluster.pk, last - seconds + 1, last + 0.999)).get(f"default/{service}", ())
    )


def failing(world, service="storefront", seconds=10):
    requests, failed, _ = totals(world, service, seconds)
    return failed / requests


def scale(world, name, replicas):
    world.patch("deployments.apps", "default", name, {"spec": {"replicas": replicas}})


def change(world, name, **fields):
    """Roll out a change to a Deployment's container."""
    container = world.get("deployments.apps", "default", name)["spec"]["template"]["spec"]["containers"][0]
    world.patch(
        "deployments.apps", "default", name, {"spec": {"template": {"spec": {"containers": [container | fields]}}}}
    )


def set_env(world, name, **values):
    change(world, name, env=[{"name": key, "value": str(value)} for key, value in values.items()])


def tasks_of(world, name):
    return [task for task in world.host.tasks.kernel.tasks.values() if task.pod.name.startswith(f"default/{name}")]
