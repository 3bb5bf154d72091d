"""What the journal tells is what happened: nothing is told before it is so, and nothing that is not."""

from typing import Any

import pytest

from core.journal.events import Dropped, Effect, Intervened, RequestAnswered, RoleChanged, WatchDelivered
from core.journal.events.base import JournalEvent
from core.journal.reading import newest
from core.kubernetes.apiserver.processing import trace_buffer
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster
from core.simulator.faults import act
from core.simulator.faults.wordings import KILLS
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.feed.snapshot import snapshot
from tests.support.builders import make_service
from tests.support.kubernetes.apiserver.objects import config_map, pod
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def watched(**options: Any) -> World:
    """A cluster that somebody looks at, so that fine detail is told."""
    world = World(**options)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    return world


def told(world: World, kind: type[JournalEvent]) -> list[Any]:
    """All happenings of a kind so far, oldest first."""
    return [entry.event for entry in reversed(newest(world.cluster.pk, [kind], 1000))]


def story(world: World, kind: str) -> list[str]:
    """The sentences about happenings of a kind, as a browser is told that has watched from the beginning."""
    batch = read_batch(world.host.server, Position(world.host.server.cache.window_start, 0))
    return [one["say"] for one in batch["journal"] if one["k"] == kind]


def began_with(world: World, kind: str) -> list[str]:
    """The same, as a browser is told that begins now."""
    return [one["say"] for one in snapshot(world.host.server)["journal"] if one["k"] == kind]


def bind(world: World, name: str, node: str, **options: Any) -> None:
    target = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}, "target": {"name": node}}
    world.api("create", "pods", "default", name, target, subresource="binding", options=options)


def test_a_pod_is_told_to_be_bound_when_its_binding_is_stored() -> None:
    world = World(workers=2)
    act(world.cluster, "kill", "scheduler", now=world.clock.now)
    world.run(1)
    world.create("pods", pod("web"))
    bind(world, "web", "worker-1", dryRun=["All"])
    assert story(world, "bound") == []
    for name in ("etcd-1", "etcd-2"):
        act(world.cluster, "kill", name, now=world.clock.now)
    with pytest.raises(ApiError):
        bind(world, "web", "worker-1")
    assert story(world, "bound") == []
    act(world.cluster, "restart", "etcd-1", now=world.clock.now)
    world.run(5)  # now a majority has it, though its author was told that it timed out
    assert story(world, "bound") == ["default/web was bound to worker-1"] == began_with(world, "bound")


def test_a_decision_of_the_scheduler_is_told_as_a_decision() -> None:
    world = World(workers=1)
    world.run(2)
    world.create("pods", pod("web"))
    world.run(1)
    assert story(world, "schedule") == ["the scheduler chose worker-1 for default/web"]
    assert story(world, "bound") == ["default/web was bound to worker-1"]


def requests_of(world: World, actor: str = "kubernetes-admin") -> list[tuple[str, str, int]]:
    return [(one.verb, one.resource, one.code) for one in told(world, RequestAnswered) if one.actor == actor]


def test_a_read_is_a_request_told_with_the_next_write() -> None:
    world = watched(workers=0)
    server = world.host.server
    server.read(Request("get", "namespaces", name="default", user=ADMIN))
    server.read(Request("get", "namespaces", name="absent", user=ADMIN))
    assert requests_of(world) == []  # it took no lock and wrote nothing
    world.create("configmaps", config_map("a"))
    assert requests_of(world) == [("get", "namespaces", 200), ("get", "namespaces", 404), ("create", "configmaps", 201)]


def test_reads_are_told_when_nobody_writes() -> None:
    world = watched(workers=0)
    server = world.host.server
    for _ in range(trace_buffer.TRACES_MAX + 7):
        server.read(Request("list", "pods", user=ADMIN))
    server.flush_traces()
    assert requests_of(world) == [("list", "pods", 200)] * trace_buffer.TRACES_MAX
    assert told(world, Dropped) == [Dropped("request", 7)]


def test_reads_are_counted_also_when_nobody_watches() -> None:
    world = World(workers=0)
    world.host.server.read(Request("list", "pods", user=ADMIN))
    world.host.server.flush_traces()
    assert requests_of(world) == []
    assert world.host.server.counts.own["LIST", "pods", "", "", "cluster", False, 200] == 1


def test_raft_messages_that_were_too_many_are_told_as_a_number() -> None:
    world = watched(members=7, workers=0)
    (*_, leader) = [event.member for event in told(world, RoleChanged) if event.role == "leader"]
    act(world.cluster, "kill", leader, now=world.clock.now)
    world.clock.time += 10  # a whole election in one transaction
    world.create("configmaps", config_map("a"))
    (dropped,) = told(world, Dropped)
    assert dropped.of == "raft.message"
    assert dropped.count > 0


def test_a_watch_tells_who_was_told_and_nobody_else() -> None:
    world = watched(workers=3)
    world.run(2)
    act(world.cluster, "kill", "scheduler", now=world.clock.now)
    act(world.cluster, "partition", "node/worker-2", "apiserver", now=world.clock.now)
    world.run(1)
    made = int(world.create("pods", pod("web", nodeName="worker-1"))["metadata"]["resourceVersion"])
    made_too = int(world.create("pods", pod("other", nodeName="worker-2"))["metadata"]["resourceVersion"])
    before = len(told(world, WatchDelivered))
    world.run(1)
    (first, second, *_) = told(world, WatchDelivered)[before:]
    assert first == WatchDelivered(made, "pods", ("controller-manager", "kubelet/worker-1"))
    assert second == WatchDelivered(made_too, "pods", ("controller-manager",))


def test_each_kube_proxy_that_lives_is_told_of_a_service() -> None:
    world = watched(workers=3)
    world.run(2)
    act(world.cluster, "kill", "kube-proxy/worker-1", now=world.clock.now)
    act(world.cluster, "pause", "kube-proxy/worker-2", now=world.clock.now)
    world.run(1)
    made = int(world.create("services", make_service("web").port(80).obj())["metadata"]["resourceVersion"])
    world.run(1)
    heard = [name for event in told(world, WatchDelivered) if event.revision == made for name in event.watchers]
    assert heard == ["cloud-controller-manager", "controller-manager", "kube-proxy/worker-3", "scheduler"]


def test_nobody_takes_down_who_is_told_when_nobody_watches() -> None:
    world = World(workers=1)
    world.run(2)
    assert told(world, WatchDelivered) == []


def test_processes_are_told_to_be_killed_when_they_are() -> None:
    world = World(workers=2)
    world.run(2)
    for name, node in (("web", "worker-1"), ("lost", "worker-2")):
        world.create("pods", pod(name, nodeName=node))
    world.run(2)
    act(world.cluster, "kill", "node/worker-2", now=world.clock.now)
    world.run(1)
    before = len(told(world, Intervened))
    for name in ("web", "lost"):
        act(world.cluster, "kill", f"pod/default/{name}", by="admin", now=world.clock.now)
    assert len(told(world, Intervened)) == before
    world.run(1)
    message = KILLS.format(pod="default/web")
    assert told(world, Intervened)[before:] == [
        Intervened("kill", "pod/default/web", "", "admin", message, (Effect("killed", "pod/default/web"),))
    ]
