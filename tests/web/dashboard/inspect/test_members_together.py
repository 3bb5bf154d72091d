"""What the panel of an etcd member says of leaders and votes is what that member hears, not what others hear."""

import pytest
from django.test import Client

from core.simulator.engine.lifecycle.status import as_text, cluster_status
from core.simulator.faults import act
from tests.support.markup import compact
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

# "leader" and "other" stand for whoever leads at first, and the first of the others; "wait" lets five seconds pass
WHYS = [
    pytest.param([], "other", "heartbeats from {leader}, the leader of term", "cannot reach", id="a follower"),
    pytest.param(
        ["partition other leader", "partition other third", "wait"], "other",
        "It cannot reach any other member", "It receives heartbeats", id="a member that is cut off hears nobody",
    ),
    pytest.param(
        ["partition other leader", "partition other third"], "other",
        "election attempts fail. It last followed {leader}", "It receives heartbeats",
        id="cut off a moment ago, still a follower",
    ),
    pytest.param(
        ["partition leader other", "partition leader third"], "leader",
        "It reaches 1 of 3 members, including itself", "All writes go through the leader", id="a leader that is cut off",
    ),
    pytest.param(
        ["kill leader", "kill other"], "third",
        "it cannot form a quorum and its election attempts fail", "It receives heartbeats", id="the last that runs",
    ),
    pytest.param(
        ["kill other", "kill leader", "wait", "wipe other", "restart other", "wait"], "third",
        "can reach each other do not form a quorum", "an election is in progress", id="beside a wiped member",
    ),
    pytest.param(
        ["kill other", "kill leader", "wait", "wipe other", "restart other", "wait"], "other",
        "it has lost the log entries that it acknowledged", "It receives heartbeats", id="the wiped member itself",
    ),
    pytest.param(["kill other", "wipe other"], "other", "its disk was wiped", "catches up", id="wiped and stopped"),
    pytest.param(["kill other"], "other", "Its data is still on disk.", "wiped", id="stopped"),
    pytest.param(["pause other"], "other", "Its process is paused", "It receives heartbeats", id="paused"),
]  # fmt: skip


@pytest.mark.parametrize(("faults", "whose", "says", "never"), WHYS)
def test_a_member_tells_what_it_hears(client: Client, faults: list[str], whose: str, says: str, never: str) -> None:
    world = World("lab", workers=0)
    leader = client.get("/api/clusters/lab/status").json()["etcd"]["leader"]
    other, third = (name for name in ("etcd-0", "etcd-1", "etcd-2") if name != leader)
    names = {"leader": leader, "other": other, "third": third}
    for line in faults:
        if line == "wait":
            world.run(5)
            continue
        verb, *ends = line.split()
        target, peer, *_ = [*(names[end] for end in ends), ""]
        act(world.cluster, verb, target, peer, now=lambda cluster: world.now)
    page = " ".join(client.get(f"/clusters/lab/inspect/member/{names[whose]}").content.decode().split())
    assert says.format(**names) in page
    assert never not in page


@pytest.mark.soak
def test_a_wiped_member_is_told_alike_everywhere(client: Client) -> None:
    """Gauge, pill, status, home card and text view are told one verdict."""
    world = World("lab", workers=0)
    for verb, target in (("kill", "etcd-0"), ("kill", "etcd-1"), ("wipe", "etcd-0"), ("restart", "etcd-0")):
        act(world.cluster, verb, target, now=lambda cluster: world.now)
        world.run(5)
    say = "2 of 3 running, 1 without a vote: no writes, quorum needs 2"
    status = client.get("/api/clusters/lab/status").json()["etcd"]
    assert (status["quorum"], status["say"], status["tone"]) == (False, say, "bad")
    assert f"NO QUORUM, leader none; {say}" in as_text(cluster_status(world.cluster))
    assert client.get("/clusters/lab/snapshot.json").json()["status"]["etcd"]["say"] == say
    assert say in client.get("/clusters/lab/text/").content.decode()
    home = compact(client.get("/").content)
    assert f'title="{say}">no quorum' in home
    assert ">∅</text>" in home


@pytest.mark.soak
def test_the_repair_of_a_wiped_member_is_marked_as_simulated(client: Client) -> None:
    world = World("lab", workers=0)
    verbs = ("kill", "restart", "kill", "wipe", "restart")
    messages = [act(world.cluster, verb, "etcd-1", now=lambda cluster: world.now).message for verb in verbs]
    assert ["real etcd refuses" in message for message in messages] == [False, False, False, False, True]
    world.run(5)
    pages = [client.get(f"/clusters/lab/inspect/member/etcd-{number}").content.decode() for number in (0, 1)]
    assert ["etcdctl member remove" in page for page in pages] == [False, True]
