"""The CPU time of each role's work and advice with 150 Pods, in the role's slowest case.

`python -m bench.by_hand --cases` prints every case.
"""

import sys
import time
from collections.abc import Callable, Iterator
from statistics import median
from typing import TYPE_CHECKING, Any

from bench.inline import temporary_database

if TYPE_CHECKING:
    from tests.support.world import World

PODS = 150
SAMPLES = 9


def main() -> None:
    from core.analysis.by_hand import work_of
    from core.analysis.by_hand.advice import advise
    from core.lib.kube.manual_roles import ManualRole

    slowest: dict[str, float] = {}
    for case, world in _cases():
        for role in ManualRole:
            for part, read in (("work", work_of), ("advice", advise)):
                name = f"by_hand_{role.name.lower()}_{part}_ms"
                millis = median(_millis(world, read, role) for _ in range(SAMPLES))
                slowest[name] = max(slowest.get(name, 0.0), millis)
                if "--cases" in sys.argv:
                    print(f"{case:14} {name:36} {millis:5.1f}", file=sys.stderr)
    for name, millis in slowest.items():
        print(name, millis)


def _millis(world: World, read: Callable[..., Any], role: str) -> float:
    """Change a Pod first, so that no result about it can be reused."""
    from tests.support.traffic.clusters import view_of

    pod = world.all("pods", "default")[0]["metadata"]
    patch = {"metadata": {"annotations": {"sample": pod["resourceVersion"]}}}
    world.patch("pods", "default", pod["name"], patch)
    view = view_of(world)
    began = time.process_time()
    read(view, role)
    return 1000 * (time.process_time() - began)


def _cases() -> Iterator[tuple[str, World]]:
    """Each case continues from the one before it."""
    from core.lib.kube.manual_roles import ManualRole
    from core.simulator.faults import act
    from tests.support.kubernetes.controllers.stage import deployment, service
    from tests.support.world import World

    def fault(verb: str, target: str, seconds: float = 30) -> None:
        act(world.cluster, verb, target, now=world.clock.now)
        world.run(seconds)

    def change_nodes(**spec: object) -> None:
        for node in world.all("nodes"):
            world.patch("nodes", "", node["metadata"]["name"], {"spec": spec})

    def scale(replicas: int) -> None:
        world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
        world.run(1)

    world = World(workers=5)
    world.create("services", service())
    for role in (ManualRole.SCHEDULER, ManualRole.ENDPOINT_SLICE, ManualRole.NODE_LIFECYCLE):
        fault("take-over", role.target)
    world.create("deployments.apps", deployment(replicas=PODS))
    world.run(5)
    yield "waiting", world
    change_nodes(unschedulable=True)
    yield "unschedulable", world
    change_nodes(unschedulable=None)
    fault("hand-back", ManualRole.SCHEDULER.target)
    yield "unlisted", world
    fault("hand-back", ManualRole.ENDPOINT_SLICE.target)
    for role in (ManualRole.REPLICA_SET, ManualRole.SCHEDULER, ManualRole.ENDPOINT_SLICE):
        fault("take-over", role.target)
    yield "settled", world
    fault("kill", "node/worker-1", seconds=60)
    yield "failed node", world
    scale(2 * PODS)
    yield "scaled up", world
    scale(1)
    yield "scaled down", world
    world.cluster.delete()
    yield from _preemption_cases()


def _preemption_cases() -> Iterator[tuple[str, World]]:
    """Half of the Pods fill the nodes. The others have a higher priority, and wait."""
    from core.simulator.faults import act
    from tests.support.kubernetes.controllers.stage import deployment
    from tests.support.world import World

    def create(name: str, cpu: str, priority: str) -> None:
        made = deployment(name, PODS // 2, labels={"app": name})
        spec = made["spec"]["template"]["spec"]
        spec["containers"][0]["resources"] = {"requests": {"cpu": cpu}}
        spec["priorityClassName"] = priority
        world.create("deployments.apps", made)
        world.run(5)

    world = World(workers=5)
    create("batch", "250m", priority="")
    act(world.cluster, "take-over", "scheduler", now=world.clock.now)
    world.create("priorityclasses.scheduling.k8s.io", {"metadata": {"name": "high"}, "value": 1})
    for case, cpu in (("preempting", "500m"), ("too large", "64")):
        create("urgent", cpu, priority="high")
        yield case, world
        world.api("delete", "deployments.apps", "default", "urgent")
        world.run(5)


if __name__ == "__main__":
    with temporary_database():
        main()
