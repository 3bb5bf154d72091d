"""Breaking and healing, target by target: what each verb does and says, and what it refuses."""

import pytest

from core.journal import on_announcement
from core.journal.fault_verbs import FAULT_VERBS
from core.kubernetes.etcd import group_status
from core.models import Cluster, Component, Fault, JournalEntry
from core.simulator.faults import VERBS, NothingToDo, UnknownTarget, act, targets
from tests.support.builders import make_pod, make_service
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    return World()


def do(world: World, verb: str, target: str, peer: str = "") -> str:
    return act(world.cluster, verb, target, peer, by="test", now=world.clock.now).message


@pytest.mark.quick
def test_every_verb_can_be_told() -> None:
    assert set(VERBS) == set(FAULT_VERBS)


def test_killing_a_member_counts_who_is_left(world: World) -> None:
    assert do(world, "kill", "etcd-1") == "etcd-1 was killed: 2 of 3 members running, a quorum needs 2: writes continue"
    assert "writes are blocked" in do(world, "kill", "etcd-2")


@pytest.mark.parametrize(
    ("first", "again", "said"),
    [
        ([], "restart", "is already running; kill it first"),
        ([], "resume", "is not paused"),
        ([], "wipe", "kill it before"),
        (["kill"], "kill", "is already stopped"),
        (["kill"], "pause", "is not running"),
    ],
)
def test_a_member_that_is_so_already_stays_so(world: World, first: list[str], again: str, said: str) -> None:
    for verb in first:
        do(world, verb, "etcd-0")
    topology = Cluster.objects.get().topology
    with pytest.raises(NothingToDo, match=said):
        do(world, again, "etcd-0")
    assert Cluster.objects.get().topology == topology


def test_an_unknown_target_is_told_the_valid_ones(world: World) -> None:
    with pytest.raises(UnknownTarget, match="scheduler") as caught:
        do(world, "kill", "schedular")
    assert caught.value.valid == targets(world.cluster)
    with pytest.raises(UnknownTarget):
        do(world, "kill", "pod/default/none")


def test_a_restarted_component_is_a_new_process(world: World) -> None:
    do(world, "kill", "scheduler")
    do(world, "restart", "scheduler")
    row = Component.objects.get(target="scheduler")
    assert (row.state, row.starts) == ("running", 2)


def test_a_kube_proxy_is_started_anew_in_another_mode(world: World) -> None:
    target = "kube-proxy/worker-1"
    with pytest.raises(NothingToDo, match=r"choose a proxy mode for .*: iptables, or userspace"):
        do(world, "switch", target, "ipvs")
    with pytest.raises(NothingToDo, match="is already in iptables mode"):
        do(world, "switch", target, "iptables")
    assert do(world, "switch", target, "userspace") == f"{target} was restarted with --proxy-mode=userspace"
    do(world, "kill", target)
    assert do(world, "switch", target, "iptables") == f"{target} will use --proxy-mode=iptables when it next starts"
    row = Component.objects.get(target=target)
    assert (row.state, row.mode, row.starts) == ("stopped", "iptables", 2)


def test_every_act_is_journaled_counted_and_announced(world: World) -> None:
    heard = []
    stop = on_announcement(heard.append)
    before = world.cluster.topology
    do(world, "pause", "kubelet/worker-1")
    stop()
    assert world.cluster.topology == before + 1
    entry = JournalEntry.objects.filter(kind="fault").latest("seq")
    assert (entry.data["verb"], entry.data["target"], entry.actor) == ("pause", "kubelet/worker-1", "test")
    assert [announcement.topology for announcement in heard] == [True]


def test_a_pod_to_kill_is_left_for_its_node(world: World) -> None:
    world.create("pods", make_pod("waiting").obj())
    with pytest.raises(NothingToDo, match="no processes"):
        do(world, "kill", "pod/default/waiting")
    world.create("pods", make_pod("web").on("worker-1").obj())
    do(world, "kill", "pod/default/web")
    assert Fault.objects.filter(kind="kill", target="pod/default/web", healed=None).exists()
    with pytest.raises(NothingToDo):
        do(world, "kill", "pod/default/web")


@pytest.mark.parametrize(
    ("target", "peer"), [("etcd-0", "etcd-1"), ("node/worker-1", "apiserver"), ("node/worker-1", "node/worker-2")]
)
def test_a_wire_is_cut_once_and_healed_from_either_end(world: World, target: str, peer: str) -> None:
    do(world, "partition", target, peer)
    with pytest.raises(NothingToDo, match="is already partitioned"):
        do(world, "partition", target, peer)
    if not peer.startswith("api"):
        do(world, "heal", peer, target)
    else:
        do(world, "heal", target)
    assert not Fault.objects.filter(kind="partition", healed=None).exists()
    with pytest.raises(NothingToDo, match="is not partitioned from"):
        do(world, "heal", target, peer)


def test_a_wire_has_two_ends(world: World) -> None:
    assert do(world, "partition", "apiserver", "node/worker-1") == "node/worker-1 was partitioned from apiserver"
    with pytest.raises(NothingToDo, match="is already partitioned"):
        do(world, "partition", "node/worker-1", "apiserver")
    do(world, "heal", "apiserver", "node/worker-1")
    assert not Fault.objects.filter(kind="partition", healed=None).exists()


ON_LINKS = {"partition", "delay", "lose", "block", "heal", "clear"}
ON_NODES = {
    "kill",
    "restart",
    "pause",
    "resume",
    "terminate",
    "exhaust",
    "relieve",
}
ON_PODS = {
    "randomize-dns",
    "isolate",
    "corrupt",
    "duplicate",
    "limit-bandwidth",
    "stress-cpu",
    "stress-memory",
    "fail-pod",
}
ON_OBJECTS = {"delay", "lose", "fail-dns", "fail-http", "heal", "clear"}


@pytest.mark.parametrize(
    ("target", "verbs"),
    [
        (
            "etcd-0",
            {"kill", "restart", "pause", "resume", "wipe", "promote", "remove", "jitter", "slow"}
            | ON_LINKS
            | {"campaign", "transfer", "propose", "defrag"},
        ),
        ("node/worker-1", ON_NODES | ON_LINKS),
        ("apiserver", {"kill", "restart", "pause", "resume", "drop", "relist", "block", "clear"}),
        ("kubelet/worker-1", {"kill", "restart", "pause", "resume", "drop", "relist"}),
        ("scheduler", {"kill", "restart", "pause", "resume", "drop", "relist", "replicate", "take-over", "hand-back"}),
        ("controller-manager", {"kill", "restart", "pause", "resume", "drop", "relist", "replicate"}),
        ("controller/job", {"disable", "enable"}),
        ("controller/node", {"disable", "enable", "take-over", "hand-back"}),
        ("kube-proxy/worker-1", {"kill", "restart", "pause", "resume", "drop", "relist", "switch"}),
        ("pod/default/web", {"kill"} | ON_OBJECTS | ON_PODS),
        ("service/default/web", {"load", "unload"} | ON_OBJECTS),
        ("nodes", {"split", "heal", "clear"}),
    ],
)
def test_each_kind_can_only_what_it_can(world: World, target: str, verbs: set[str]) -> None:
    """What it cannot is refused with what it can; what it can, never so."""
    world.create("pods", make_pod("web").obj())
    world.create("services", make_service("web").port(80).obj())
    for verb in sorted(VERBS, key="terminate".__eq__):  # at last: then there is no target any more
        if verb == "add":
            continue  # what is there already
        try:
            do(world, verb, target)
        except NothingToDo as refusal:
            assert (f"{verb} does not apply to this" in str(refusal)) is (verb not in verbs)
        else:
            assert verb in verbs


@pytest.mark.parametrize(("target", "peer"), [("etcd-0", "node/worker-1"), ("etcd-0", "etcd-0"), ("etcd-0", "")])
def test_there_are_no_other_wires(world: World, target: str, peer: str) -> None:
    with pytest.raises(NothingToDo):
        do(world, "partition", target, peer)


def test_the_cluster_elects_a_leader_though_nobody_asks_it_anything(world: World) -> None:
    world.run(1)
    old = group_status(world.cluster.pk)["leader"]
    do(world, "kill", old)
    world.run(5)
    assert group_status(world.cluster.pk)["leader"] not in (None, old)
    world.create("pods", make_pod("web").obj())


def test_after_a_lost_quorum_the_cluster_works_on_by_itself(world: World) -> None:
    world.run(1)
    do(world, "kill", "etcd-0")
    do(world, "kill", "etcd-1")
    world.run(30)
    do(world, "restart", "etcd-0")
    world.run(10)
    assert group_status(world.cluster.pk)["leader"]
    world.create("pods", make_pod("web").obj())
    world.run(5)
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"
