"""Writes that take virtual time to commit, as clients and control loops see them."""

from typing import Any

import pytest

from core.journal.events import RaftMessage, RequestAnswered
from core.journal.reading import of_kinds
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.in_flight import InFlight
from core.kubernetes.etcd import group_status
from core.lib.kube.errors import AlreadyExists, ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, PatchType, Request
from core.models import Cluster, JournalEntry
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle import checkpoint
from tests.support.builders import make_pod
from tests.support.kubernetes.apiserver.objects import config_map
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.simulator.engine.faults import fault
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    return World()


def create(name: str) -> Request:
    return Request("create", "configmaps", "default", body=config_map(name), user=ADMIN, can_wait=True)


def finish(world: World, answers: list[Obj | ApiError]) -> list[Any]:
    """Follow up on each write until it has its answer or is overdue."""
    for position, answer in enumerate(answers):
        while isinstance(answer, InFlight) and not answer.is_overdue:
            world.run(max(answer.check_at - world.now, 0))
            (answer,) = answers[position : position + 1] = world.host.server.follow_up([answer])
    return answers


def names(world: World) -> set[str]:
    return {each["metadata"]["name"] for each in world.all("configmaps", "default")} - {"kube-root-ca.crt"}


def test_a_rollout_takes_longer_and_creates_each_pod_once(world: World) -> None:
    fault(world, "delay etcd 150ms")
    began = world.now
    output, status = on_workstation(world, "kubectl create deployment web --image=nginx --replicas=3")
    assert (output, status) == ("deployment.apps/web created\n", 0)
    assert world.now - began == pytest.approx(0.3, abs=0.02)
    assert not world.all("pods", "default")
    world.run(15)
    pods = world.all("pods", "default")
    assert [pod["status"]["phase"] for pod in pods] == ["Running"] * 3
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 3
    assert len([each for each in world.all("events", "default") if each["reason"] == "SuccessfulCreate"]) == 3


def test_the_scheduler_counts_the_bindings_in_flight(world: World) -> None:
    fault(world, "delay etcd 200ms")
    for number in range(5):
        body = make_pod(f"big-{number}").asks(cpu="3").obj()
        world.host.server.execute([Request("create", "pods", "default", body=body, user=ADMIN, can_wait=True)])
        world.run(0.1)
    world.run(3)
    nodes = [pod["spec"].get("nodeName", "") for pod in world.all("pods", "default")]
    assert sorted(nodes) == ["", "", "worker-1", "worker-2", "worker-3"]


def test_a_write_times_out_after_seven_seconds_and_is_committed_later(world: World) -> None:
    leader = group_status(world.cluster.pk)["leader"]
    follower, other = (name for name in ("etcd-0", "etcd-1", "etcd-2") if name != leader)
    fault(world, f"pause {other}")
    fault(world, "delay etcd 200ms")

    def run_until(time: float) -> None:
        if group_status(world.cluster.pk)["alive"] == 2:
            fault(world, f"kill {leader}")
        world.driver.drive(until=time)

    batcher, began = Batcher(world.host.server, world.clock.wall, 0.0, run_until), world.now
    answer = batcher.submit(create("late"))
    batcher.close()
    assert isinstance(answer, ApiError)
    assert (answer.code, answer.message, world.now - began) == (500, "etcdserver: request timed out", 7.0)
    assert not names(world)
    fault(world, f"resume {other}")
    world.run(8)
    assert (group_status(world.cluster.pk)["leader"], names(world)) == (follower, {"late"})


def test_concurrent_writes_get_their_own_uids_and_race_for_a_key(world: World) -> None:
    fault(world, "delay etcd 100ms")
    server = world.host.server
    first, second, again = finish(world, [server.execute([create(name)])[0] for name in "aba"])
    assert first["metadata"]["uid"] != second["metadata"]["uid"]
    assert second == world.get("configmaps", "default", "b")
    assert isinstance(again, AlreadyExists)
    patches = [
        Request(
            "patch", "configmaps", "default", "a", "", {"data": {key: "1"}}, PatchType.MERGE, user=ADMIN, can_wait=True
        )
        for key in "xyz"
    ]
    finish(world, server.execute(patches))
    assert world.get("configmaps", "default", "a")["data"].keys() >= set("xyz")


def test_the_links_of_control_plane_nodes_carry_their_members_messages() -> None:
    world = World(layout="kubeadm", workers=1)
    for number in (1, 2):
        fault(world, f"delay node/control-plane-{number} 100ms")
    assert world.host.server.is_broken()
    assert isinstance(*world.host.server.execute([create("a")]), InFlight)


def test_the_journal_has_the_answer_to_each_write_that_waited_and_few_heartbeats(world: World) -> None:
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    fault(world, "delay etcd 100ms")
    fault(world, f"block {group_status(world.cluster.pk)['leader']} etcd-2")
    world.run(25)
    fault(world, "clear etcd delay")
    world.run(1)
    entries = JournalEntry.objects.filter(cluster=world.cluster)
    requests = list(entries.filter(kind=RequestAnswered.kind))
    answers = {entry.data["of"]: entry.data["code"] for entry in requests if entry.data.get("of")}
    assert {answers.get(entry.seq) for entry in requests if entry.data.get("waits")} == {200}
    messages = of_kinds(world.cluster.pk, 0, [RaftMessage.kind])
    assert 20 < sum(entry.event.type == "MsgHeartbeat" for entry in messages) < 60


def test_a_caller_that_cannot_wait_skips_the_delay(world: World) -> None:
    fault(world, "delay etcd 100ms")
    world.host.server.execute([create("first")])
    world.create("configmaps", config_map("second"))
    assert names(world) == {"first", "second"}


def test_a_paused_controller_gets_its_answer_when_it_resumes(world: World) -> None:
    fault(world, "delay etcd 150ms")
    on_workstation(world, "kubectl create deployment web --image=nginx")
    world.run(0.1)
    fault(world, "pause controller-manager")
    world.run(2)
    fault(world, "resume controller-manager")
    world.run(15)
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 1


@pytest.mark.parametrize("is_rewound", [False, True])
def test_a_fork_commits_the_write_that_was_in_flight(world: World, is_rewound: bool) -> None:
    fault(world, "delay etcd 200ms")
    world.host.server.execute([create("a")])
    state = checkpoint.take(world.cluster, now=world.now)
    if is_rewound:
        world.run(2)
        world.cluster.refresh_from_db()
        state = rewound(world.cluster, state.time).checkpoint
    fork = World.as_it_was(state, "fork")
    fork.run()
    assert not names(fork)
    fork.run(1)
    assert names(fork) == {"a"}
