"""The states to read. Each function yields its cluster whenever that has reached one."""

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import key_of
from core.models import Cluster
from core.simulator.engine.history import forks
from core.simulator.faults import act
from core.teaching.challenges.catalog import DEFAULT, challenge_named
from core.teaching.challenges.starting import create_challenge, set_roles
from core.teaching.drills.proofs import seeds_to_prove
from core.teaching.drills.session import DrillSession
from core.teaching.drills.starting import drill_named, start_drill
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.terminal.kubectl.manifest.resources import requests_for
from core.web.dashboard import gallery
from tests.support.histories.history import STEPS, history_of
from tests.support.hostile import lives
from tests.support.hostile.generators import stored_objects
from tests.support.hostile.samples import CONTAINER, STORED, sample
from tests.support.hostile.unusual_objects import ODD
from tests.support.teaching.labs.drills.proving import FOLDERS
from tests.support.upgrade.clusters import FIXTURES, resume
from tests.support.world import World, played_once

LAYOUTS = ("managed", "kubeadm")
HISTORIES, ODD_SEEDS = 70, 20
FAILING = {
    "crash": {"command": ["false"]},
    "start": {"command": ["missing"]},
    "image": {"image": "nginx:missing"},
    "probe": {"readinessProbe": {"tcpSocket": {"port": 81}}},
    "config": {"envFrom": [{"secretRef": {"name": "missing"}}]},
    "large": {"resources": {"requests": {"cpu": "100"}}},
}


def new_cluster(start: str, layout: str) -> Iterator[Cluster]:
    """A starting point of the gallery, before anything has run, and after the loss of a node."""
    world = World(layout=layout, members=1, workers=2, profile="classroom", newborn=True)
    yield paused(world.cluster, world.now)
    world.host.transport.execute(requests_for(gallery.start_named(start).objects))
    world.run(25)
    act(world.cluster, "kill", "node/worker-1", now=world.clock.now)
    world.run(10)
    yield paused(world.cluster, world.now)


def drill(folder: Path) -> Iterator[Cluster]:
    """Each cause of a drill: as the learner gets it, and with everything revealed."""
    number, _, name = folder.name.partition("-")
    for index, seed in enumerate(seeds_to_prove(folder, [int(number)])):
        run, lab = start_drill(name, seed), drill_named(name, seed)
        with VirtualCluster(run.cluster, run.steps["ticket"]["passed"]) as virtual:
            paused(run.cluster, virtual.now())
            virtual.run(10)
            if index == 0:
                yield paused(run.cluster, virtual.now())
            DrillSession(run, lab).open_debrief()
            yield paused(run.cluster, virtual.now())


def challenge() -> Iterator[Cluster]:
    """A user has every role, and has left the first failures alone."""
    run = create_challenge(challenge_named(DEFAULT), seed=1)
    set_roles(run.cluster, list(ManualRole))
    with VirtualCluster(run.cluster, run.began) as virtual:
        virtual.run(45)
        yield paused(run.cluster, virtual.now())


def history(seed: int) -> Iterator[Cluster]:
    """Random faults and operations. The seed also selects the layout."""
    with history_of(seed) as played:
        for step in range(1, STEPS + 1):
            played.step()
            if step % (STEPS // 2) == 0:
                yield played.instance.cluster


def released_file(path: Path) -> Iterator[Cluster]:
    """A file of an earlier release, as it is imported and after it has run."""
    with path.open("rb") as file:
        cluster = forks.unpack(file)
    yield cluster
    world = resume(cluster.name)
    world.run(15)
    yield paused(cluster, world.now)


def odd_objects(seed: int) -> Iterator[Cluster]:
    """Objects of every resource with unusual values that the API accepts, and then their deletion."""
    world = lives.start("odd")
    paused(world.cluster, world.now)
    places = []
    for number, (resource, content, status) in enumerate(ODD.values() if seed == 0 else ()):
        places += lives.create_all(world, resource, [(sample(resource, f"odd{number}") | content, status)])
    for resource in sorted(STORED, key=lambda name: "admissionregistration" in name or name in lives.EXCLUSIVE):
        objects = list(stored_objects(resource, 2 * seed + 2, ("", "status")))
        places += lives.create_all(world, resource, objects[-2:])
    world.clock.time += 1  # the controllers have not corrected any status yet
    yield paused(world.cluster, world.now)
    world.run(5)
    for place in Random(seed).sample(places, len(places) // 3):
        lives.ask(world, "delete", *place)
    world.run(1)
    yield paused(world.cluster, world.now)


def sparse_statuses(seed: int) -> Iterator[Cluster]:
    world = with_sparse_statuses(seed)
    yield paused(world.cluster, world.now + 1)


def with_sparse_statuses(seed: int) -> World:
    """Working and failing workloads, after a client has left random fields out of each status and Event."""
    world, random = mixed_workloads(), Random(seed)
    world.clock.time += 1
    for resource, row in STORED.items():
        for obj in world.all(resource):
            if resource == "events":
                body = _thinned(obj, random) | {field: obj[field] for field in ("metadata", "involvedObject")}
                lives.ask(world, "update", resource, *key_of(obj), body)
            elif "status" in row.subresources and "status" in obj and random.random() < 0.7:
                body = obj | {"status": _thinned(obj["status"], random)}
                lives.ask(world, "update", resource, *key_of(obj), body, subresource="status")
    return world


@played_once
def mixed_workloads() -> World:
    world = World(members=1, workers=2)
    world.apply(Path(__file__).parents[1] / "histories" / "workloads.yaml")
    for name, fields in FAILING.items():
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [CONTAINER | fields]}}
        spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
        world.create("deployments.apps", {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
    for resource in ("jobs.batch", "horizontalpodautoscalers.autoscaling", "poddisruptionbudgets.policy"):
        world.create(resource, sample(resource) | {"metadata": {"name": "a", "namespace": "default"}})
    world.run(20)
    return world


def _thinned(value: Any, random: Random) -> Any:
    if isinstance(value, dict):
        return {name: _thinned(part, random) for name, part in value.items() if random.random() < 0.8}
    return [_thinned(item, random) for item in value] if isinstance(value, list) else value


def paused(cluster: Cluster, now: float) -> Cluster:
    """Make `now` the readers' present, and record the journal's detailed events from here on."""
    Cluster.objects.filter(pk=cluster.pk).update(clock_base=now, paused=True, watched_until=2.0**40)
    return cluster


STATES: dict[str, Callable[[], Iterator[Cluster]]] = {
    **{f"new-{start}-{layout}": partial(new_cluster, start, layout) for start in gallery.STARTS for layout in LAYOUTS},
    **{f"drill-{folder.name.partition('-')[2]}": partial(drill, folder) for folder in FOLDERS},
    "challenge": challenge,
    **{f"history-{seed}": partial(history, seed) for seed in range(HISTORIES)},
    **{f"file-{path.stem}": partial(released_file, path) for path in sorted(FIXTURES.glob("*.cvz"))},
    **{f"odd-{seed}": partial(odd_objects, seed) for seed in range(ODD_SEEDS)},
    **{f"sparse-{seed}": partial(sparse_statuses, seed) for seed in range(ODD_SEEDS)},
}
