"""The Raft panel, and the panels that inject impairments and fill etcd."""

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.kubernetes.etcd.raft import Type
from core.simulator.faults import act
from core.web.dashboard.inspect.etcd.panel import etcd
from core.web.dashboard.inspect.impairments import impair
from core.web.dashboard.inspect.packet.panel import packet
from core.web.dashboard.inspect.raft import logs, words
from core.web.dashboard.inspect.raft.panel import raft
from tests.support.builders import make_pod
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once


@pytest.fixture
@played_once
def world():
    world = World(members=3, workers=1)
    world.run(3)
    return world


def after(world, *lines):
    for line in lines:
        act(world.cluster, *line.split(), now=world.clock.now)
    return raft(moment_of(world), "")


def last_states(panel):
    return [row.cells[-1].state for row in panel.rows["members"]]


@pytest.mark.django_db(transaction=True)
def test_you_drop_one_message_and_the_other_stays(world):
    assert "Hold the messages, and then deliver" in after(world).why.text
    panel = after(world, "hold etcd", "propose etcd-0", "discard etcd etcd-0:etcd-1")
    assert "every message waits" in panel.why.text
    ((message, _, (deliver, _)),) = panel.rows["in_flight"]
    assert (message["type"], message["to"]) == ("MsgApp", "etcd-2")
    assert last_states(after(world, f"deliver etcd {deliver.peer}")) == ["uncommitted", "absent", "uncommitted"]


@pytest.mark.django_db(transaction=True)
def test_logs_diverge_and_are_repaired(world):
    panel = after(world, "hold etcd", "split etcd etcd-0", "propose etcd-0", "campaign etcd-1", *["deliver etcd"] * 4)
    assert "Two leaders each appended an entry" in panel.why.text
    assert last_states(panel) == ["conflicting", "uncommitted", "absent"]
    after(world, "heal etcd")
    world.run(3)
    assert last_states(after(world)) == ["committed"] * 3


@pytest.mark.django_db(transaction=True)
def test_two_candidates_split_the_vote(world):
    panel = after(world, "hold etcd", "kill etcd-0", "campaign etcd-1", "campaign etcd-2", *["deliver etcd all"] * 2)
    assert "Each candidate (etcd-1, etcd-2) has voted for itself" in panel.why.text


def test_the_logs_are_shown_where_they_begin_to_conflict():
    stale = {"runs": [(1, 1, 40)], "last_index": 40, "snapshot_index": 0, "commit": 10}
    current = {"runs": [(1, 1, 10), (2, 11, 30)], "last_index": 30, "snapshot_index": 0, "commit": 30}
    shown = logs.indexes([stale, current])
    assert shown == range(9, 17)
    assert [cell.title for cell in logs.cells(stale, [stale, current], shown)[1:3]] == [
        "index 10, term 1: committed",
        "index 11, term 1: conflicts with a newer log",
    ]
    assert logs.Cell(3, 0, logs.COMPACTED).title == "index 3: in the snapshot"
    assert logs.Cell(3, 0, logs.ABSENT).title == "index 3 has no entry"
    assert logs.Cell(3, 1, logs.UNCOMMITTED).title == "index 3, term 1: not committed yet"


@pytest.mark.parametrize(
    ("type", "fields", "meaning"),
    [
        (Type.PRE_VOTE, {}, "Would you vote for me in term 2?"),
        (Type.PRE_VOTE_RESP, {}, "I would vote for you."),
        (Type.PRE_VOTE_RESP, {"reject": True}, "I would not vote for you."),
        (Type.VOTE, {}, "Vote for me in term 2."),
        (Type.VOTE_RESP, {}, "You have my vote in term 2."),
        (Type.VOTE_RESP, {"reject": True}, "You do not get my vote in term 2."),
        (Type.APP, {"entries": 2}, "Append up to index 9. Committed: 5."),
        (Type.APP, {}, "No new entries. Committed: 5."),
        (Type.APP_RESP, {}, "My term is 2, and my log matches up to 7."),
        (Type.APP_RESP, {"reject": True}, "My log does not match at index 7."),
        (Type.HEARTBEAT, {}, "I am the leader of term 2."),
        (Type.HEARTBEAT_RESP, {}, "I follow you in term 2."),
        (Type.SNAP, {}, "Replace your log with this snapshot."),
        (Type.TIMEOUT_NOW, {}, "Start an election now."),
    ],
)
def test_each_message_has_a_meaning(type, fields, meaning):
    assert (
        words.meaning({"type": type, "term": 2, "index": 7, "commit": 5, "entries": 0, "reject": False} | fields)
        == meaning
    )


@pytest.mark.django_db(transaction=True)
def test_a_full_etcd_offers_the_three_steps_of_the_cure(world):
    after(world, "fill etcd")
    panel = etcd(moment_of(world), "")
    assert "The database has reached its quota" in panel.why.text
    assert [each.verb for each in panel.acts] == ["add", "compact", "defrag", "disarm"]


@pytest.mark.django_db(transaction=True)
def test_a_target_is_offered_the_impairments_of_its_kind(world):
    panel = impair(moment_of(world), "node/worker-1")
    assert "short of a crash" in panel.why.text
    delay, _, block, split = panel.rows["forms"]
    assert [dict(form.peers) for form in (delay, block)] == [
        {"": "all links", "apiserver": "apiserver"},
        {"apiserver": "apiserver"},
    ]
    assert (split.target, split.value, split.help[:26]) == ("nodes", "worker-1", "Separate names with commas")
    with pytest.raises(NothingThere, match="is not an etcd member, a node"):
        impair(moment_of(world), "scheduler")


@pytest.mark.django_db(transaction=True)
def test_a_packet_says_what_the_faults_on_its_path_mean(world):
    world.create("pods", make_pod("web").obj())
    world.run(3)
    after(world, "delay pod/default/web 1s", "lose pod/default/web 0.1%")
    assert packet(moment_of(world), "pod/default/web,service/default/kubernetes,,1").notes[:2] == (
        "Injected faults add 2 s to each round trip.",
        "This is one packet. TCP sends a lost packet again, so a real connection is often slow but succeeds.",
    )
