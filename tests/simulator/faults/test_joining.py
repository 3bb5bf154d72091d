"""Members and nodes that join and leave a running cluster."""

import pytest

from core.kubernetes.etcd import group_status
from core.kubernetes.etcd.membership import NOT_IN_SYNC
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_true
from core.models import Component, Container, EtcdMember, Fault, Image, KernelTable, Sandbox
from core.simulator.engine.lifecycle.status import cluster_status
from core.simulator.faults import NothingToDo, UnknownTarget, act
from tests.support.builders import make_pod
from tests.support.kubernetes.etcd.store import put
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    return World()


def do(world: World, *lines: str) -> str:
    """Each a verb and its target, with time to settle in between; what the last one said."""
    said = ""
    for line in lines:
        verb, target, *peer = line.split()
        said = act(world.cluster, verb, target, *peer, by="test", now=world.clock.now).message
        world.run(4)
    return said


def refusal(world: World, line: str) -> str:
    before = list(EtcdMember.objects.values())
    with pytest.raises(NothingToDo) as caught:
        do(world, line)
    assert list(EtcdMember.objects.values()) == before, "what is refused changes nothing"
    return str(caught.value)


def note(world: World, name: str) -> Obj:
    metadata = {"name": name, "namespace": "default"}
    return world.create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})


def pod_on(node: str) -> Obj:
    pod = make_pod("there").obj()
    pod["spec"]["nodeSelector"] = {"kubernetes.io/hostname": node}
    return pod


def members(world: World) -> dict[str, str]:
    return {row["name"]: row["role"] for row in group_status(world.cluster.pk)["members"]}


# -- etcd members -----------------------------------------------------------------------------------------------------


def test_a_group_grows_from_one_to_three_without_an_outage() -> None:
    world = World(members=1)
    for name in ("etcd-1", "etcd-2"):
        assert do(world, f"add {name}").startswith(f"{name} was added as a learner: ")
        assert members(world)[name] == "learner"
        note(world, f"while-{name}-learns")
        do(world, f"promote {name}")
        note(world, f"after-{name}")
    status = group_status(world.cluster.pk)
    assert (status["say"], status["total"]) == ("3 of 3 running: tolerates one failure", 3)
    assert len({(row["commit"], row["last_index"]) for row in status["members"]}) == 1
    do(world, "kill etcd-0")
    note(world, "the-first-one-is-dead")


def test_a_learner_counts_for_nothing(world: World) -> None:
    do(world, "add etcd-3", "kill etcd-1")
    assert group_status(world.cluster.pk)["say"] == "2 of 3 running: one more failure blocks all writes"
    do(world, "kill etcd-2")
    with pytest.raises(ApiError):
        note(world, "two-of-three-and-a-learner")


def test_a_member_joins_by_snapshot_when_the_log_does_not_go_back(world: World) -> None:
    with world.host.server.group.transaction() as transaction:
        transaction.compact(transaction.revision)
    do(world, "add etcd-3", "promote etcd-3")
    row = next(row for row in group_status(world.cluster.pk)["members"] if row["name"] == "etcd-3")
    assert row["snapshot_index"] > 0
    assert row["role"] == "follower"


def test_a_removed_leader_makes_room_for_another(world: World) -> None:
    leader = group_status(world.cluster.pk)["leader"]
    do(world, f"remove {leader}")
    status = group_status(world.cluster.pk)
    assert leader not in members(world)
    assert status["leader"] in members(world)
    assert status["say"] == "2 of 2 running: one more failure blocks all writes"
    note(world, "by-another-leader")


def test_who_was_away_hears_of_the_change_later(world: World) -> None:
    follower = next(name for name, role in members(world).items() if role == "follower")
    do(world, f"kill {follower}")
    other = next(name for name, role in members(world).items() if role == "follower")
    assert refusal(world, f"remove {other}") == "etcdserver: unhealthy cluster"
    do(world, f"restart {follower}", "add etcd-3", f"kill {follower}", "promote etcd-3", f"restart {follower}")
    held = {str(row["configurations"][-1][1:]) for row in EtcdMember.objects.values("configurations")}
    assert len(held) == 1, "all know the same group"


def test_a_name_may_come_again_but_never_an_id(world: World) -> None:
    ids = set(EtcdMember.objects.values_list("node_id", flat=True))
    for _ in range(3):
        do(world, "remove etcd-1", "add etcd-1", "promote etcd-1")
        newest = EtcdMember.objects.get(name="etcd-1").node_id
        assert newest not in ids
        ids.add(newest)


@pytest.mark.parametrize(
    ("first", "line", "said"),
    [
        (["add etcd-3"], "add etcd-4", "etcdserver: too many learner members in cluster"),
        (["kill etcd-1"], "add etcd-3", "etcdserver: unhealthy cluster"),
        (["kill etcd-1", "kill etcd-2"], "remove etcd-1", "etcdserver: request timed out"),
        ([], "promote etcd-1", "etcdserver: can only promote a learner member"),
        ([], "add etcd-1", "etcd-1 already exists"),
        ([], "add etcd", "cannot add etcd: use a name such as"),
    ],
)
def test_etcd_refuses_in_its_own_words(world: World, first: list[str], line: str, said: str) -> None:
    do(world, *first)
    assert refusal(world, line).startswith(said)


def test_a_learner_that_is_behind_is_not_promoted(world: World) -> None:
    do(world, "add etcd-3", "kill etcd-3")
    with world.host.server.group.transaction() as transaction:
        transaction.propose([put(f"missed-{number}") for number in range(200)])
    assert refusal(world, "promote etcd-3") == NOT_IN_SYNC
    do(world, "restart etcd-3", "promote etcd-3")


def test_the_last_member_stays() -> None:
    said = refusal(World(members=1), "remove etcd-0")
    assert said == "etcdserver: re-configuration failed due to not enough started members"


def test_an_eighth_member_is_refused() -> None:
    world = World(members=7)
    assert "at most 7 members" in refusal(world, "add etcd-7")


# -- Worker nodes -----------------------------------------------------------------------------------------------------


def test_a_node_that_joins_registers_and_is_scheduled_on(world: World) -> None:
    do(world, "add node/worker-4")
    node = world.get("nodes", "", "worker-4")
    assert is_true(node, "Ready")
    assert node["spec"]["podCIDR"] == "10.244.4.0/24"
    world.create("pods", pod_on("worker-4"))
    world.run(5)
    assert is_true(world.get("pods", "default", "there"), "Ready")


def test_a_node_that_leaves_takes_its_machine_with_it(world: World) -> None:
    world.create("pods", pod_on("worker-2"))
    world.run(5)
    do(world, "partition node/worker-2 apiserver", "terminate node/worker-2")
    for model in (Component, Sandbox, Container, Image, KernelTable):
        assert not model._default_manager.filter(node="worker-2").exists(), model
    assert not Fault.objects.filter(healed=None).exists()
    world.run(120)
    assert [node["metadata"]["name"] for node in world.all("nodes")] == ["worker-1", "worker-3"]
    assert not world.all("pods", "default")
    assert "worker-2" not in {lease["metadata"]["name"] for lease in world.all("leases.coordination.k8s.io")}
    assert [row["name"] for row in cluster_status(world.cluster)["nodes"]] == ["worker-1", "worker-3"]
    with pytest.raises(UnknownTarget):
        do(world, "restart node/worker-2")


def test_a_machine_that_comes_back_under_its_name_is_another(world: World) -> None:
    world.create("pods", pod_on("worker-2"))
    world.run(5)
    for line in ("terminate node/worker-2", "add node/worker-2"):  # so fast that nobody notices in between
        act(world.cluster, *line.split(), now=world.clock.now)
    world.run(60)
    assert [row.name for row in Container.objects.filter(node="worker-2")] == ["app"], "its disk was empty"
    assert is_true(world.get("nodes", "", "worker-2"), "Ready")
    assert is_true(world.get("pods", "default", "there"), "Ready"), "still bound to the name, it is started anew"


@pytest.mark.parametrize("name", ["node/worker-0", "node/Worker-9", "node/", "worker-4", "node/4", "node/a-99999"])
def test_a_node_needs_a_name_with_a_number(world: World, name: str) -> None:
    with pytest.raises(NothingToDo, match=r"cannot add .*: use a name such as"):
        do(world, f"add {name}")


def test_two_nodes_never_share_a_number(world: World) -> None:
    with pytest.raises(NothingToDo, match="worker-3 already uses the number 3"):
        do(world, "add node/large-3")
