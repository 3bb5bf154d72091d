"""The CPU time of common operations on inline clusters of a given size, and the clusters' memory and disk space."""

import statistics
import time
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count

import orjson

from bench.inline import database_mib, resident_mib
from bench.manifests import config_map, deployment
from core.kubernetes.apiserver.http.responses import list_chunks
from core.lib.kube.requests import ADMIN, PatchType, Request
from core.simulator.engine.history.rewind import rewound
from core.web.dashboard.feed.snapshot import snapshot, snapshot_then
from tests.support.machine import is_ready
from tests.support.world import World

ADDED_PODS = 10  # in each measurement of a Pod's start
BATCH = 100  # writes that make history together
IDLE_SECONDS = 30  # virtual; a multiple of the period of the node Leases


def costs(nodes: int = 3, pods: int = 10, students: int = 1, revisions: int = 0) -> Iterator[tuple[str, float]]:
    """Give each student a cluster with that many nodes, Pods and extra revisions. The operations use the last cluster."""
    _populate(World("warm-up"), 1, 0)  # what the first cluster loads is no cost of its size
    memory, disk, began = resident_mib(), database_mib(), time.process_time()
    worlds = [_populate(World(f"student-{number}", workers=nodes), pods, revisions) for number in range(students)]
    yield "build_s", time.process_time() - began
    yield "memory_mib", resident_mib() - memory
    yield "disk_mib", database_mib() - disk
    yield "idle_ms_per_second", _ms(lambda: [each.run(IDLE_SECONDS) for each in worlds], 1) / IDLE_SECONDS
    world, numbers = worlds[-1], count()
    world.cluster.refresh_from_db()
    yield "list_pods_ms", _ms(lambda: orjson.dumps(world.api("list", "pods", "default")), 9)
    yield "serve_pods_ms", _ms(partial(_serve_pods, world), 9)
    yield "snapshot_ms", _ms(partial(snapshot, world.host.server), 5)
    yield "past_snapshot_ms", _ms(partial(snapshot_then, world.host.server, world.now - IDLE_SECONDS / 2), 3)
    yield "rewind_ms", _ms(partial(rewound, world.cluster, world.now - IDLE_SECONDS / 2), 3)
    yield "create_ms", _ms(lambda: world.create("configmaps", config_map(f"new-{next(numbers)}")), 101)
    yield "pod_start_ms", _ms(lambda: _start_pods(world, ADDED_PODS, f"new-{next(numbers)}"), 5) / ADDED_PODS


def _populate(world: World, pods: int, revisions: int) -> World:
    _start_pods(world, pods, "bench")
    assert sum(map(is_ready, world.all("pods", "default"))) == pods
    world.create("configmaps", config_map("history"))
    patch = partial(Request, "patch", "configmaps", "default", "history", user=ADMIN, patch_type=PatchType.MERGE)
    for first in range(0, revisions, BATCH):
        world.host.transport.execute([patch(body={"data": {"n": str(first + n)}}) for n in range(BATCH)])
        world.run()
    return world


def _serve_pods(world: World) -> int:
    """Read and encode the list as the web process does for a client that polls. Return its length."""
    server, request = world.host.server, Request("list", "pods", "default", user=ADMIN)
    found = server.read(request)
    assert isinstance(found, dict)
    pods = server.client_clock.convert_pod_list(request, found, server.read_clock(world.cluster))
    return sum(map(len, list_chunks(pods)))


def _start_pods(world: World, replicas: int, name: str) -> None:
    world.create("deployments.apps", deployment(replicas, name))
    deadline = world.now + 60
    while world.get("deployments.apps", "default", name)["status"].get("readyReplicas") != replicas:
        assert world.now < deadline, f"the Pods of {name} did not start"
        world.run(0.1)


def _ms(operation: Callable[[], object], times: int) -> float:
    """Return the median CPU time."""
    samples = []
    for _ in range(times):
        began = time.process_time()
        operation()
        samples.append(time.process_time() - began)
    return 1000 * statistics.median(samples)
