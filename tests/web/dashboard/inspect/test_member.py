"""An etcd member: what it hears decides what is said of it."""

from dataclasses import replace
from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.journal.events import Elected, Waited
from core.web.dashboard.inspect.member import facts, words
from core.web.dashboard.inspect.member.facts import Entry, Group, Member, Peer
from core.web.dashboard.inspect.member.panel import acts
from tests.support.web.dashboard.scene import member, past, scene

pytestmark = pytest.mark.quick

WHOLE = Group(3, 2, has_quorum=True, leader="etcd-0")
BROKEN = Group(3, 2, has_quorum=False, leader=None)
OTHERS = ("etcd-1", "etcd-2")

LEADER = Member(
    "etcd-0",
    "running",
    "leader",
    is_blank=False,
    term=4,
    voted_for="etcd-0",
    follows="etcd-0",
    is_led=False,
    hears=OTHERS,
    followers=OTHERS,
    group=WHOLE,
    voters=("etcd-0", "etcd-2"),
    elected=75,
    waited="etcd-0 waited 1.0 s, etcd-2 would have waited 1.4 s",
)
FOLLOWER = replace(
    LEADER,
    name="etcd-1",
    role="follower",
    is_led=True,
    hears=("etcd-0", "etcd-2"),
    followers=(),
    voters=(),
    elected=None,
)
LOST = replace(FOLLOWER, is_led=False)
ALONE = replace(LOST, hears=())
STOPPED = replace(ALONE, state="stopped", role="", killed=12)

WELL = {
    "leader": (
        LEADER,
        (
            "It was elected 1 min 15 s ago in term 4, with 2 of 3 votes: etcd-0, etcd-2. It was the first "
            "eligible member to request votes: etcd-0 waited 1.0 s, etcd-2 would have waited 1.4 s."
        ),
    ),
    "leader since nobody remembers when": (
        replace(LEADER, elected=None),
        "It was elected in term 4 with 2 of 3 votes: etcd-0, etcd-2.",
    ),
    "leader of an old election": (
        replace(LEADER, voters=("etcd-0",)),
        "Why is it the leader? It won the election for term 4, but the votes are no longer on record.",
    ),
    "follower": (
        FOLLOWER,
        "It receives heartbeats from etcd-0, the leader of term 4, and replicates the leader's log.",
    ),
    "learner": (
        replace(FOLLOWER, is_learner=True),
        (
            "It joined as a learner: it replicates the log from etcd-0 but does not count toward the quorum. You "
            "can promote it once it has caught up. A new member that voted immediately could raise the quorum "
            "before it had any data."
        ),
    ),
    "joined again": (
        replace(LOST, follows=None),
        "etcd-0 is the leader. This member becomes its follower when the next heartbeat arrives.",
    ),
    "candidate": (
        replace(LOST, role="candidate", group=replace(WHOLE, leader=None)),
        (
            "Why is it a candidate? It received no heartbeat from a leader within the election timeout, and an "
            "election is in progress (term 4)."
        ),
    ),
}
WRONG = {
    "leader that is cut off": (
        replace(LEADER, hears=(), followers=()),
        "It reaches 1 of 3 members, including itself, but a write needs 2, so it cannot commit anything.",
    ),
    "leader whose wires were joined again": (
        replace(LEADER, followers=(), group=replace(WHOLE, leader="etcd-2")),
        "It has not learned yet that etcd-2 was elected in a newer term.",
    ),
    "cut off": (
        ALONE,
        (
            "Why does it have no leader? It cannot reach any other member, so it cannot form a quorum and its "
            "election attempts fail. It last followed etcd-0 in term 4. etcd-0 is the leader on the other side of "
            "the partition, and its writes do not reach this member."
        ),
    ),
    "learner without a leader": (
        replace(LOST, is_learner=True),
        (
            "It joined as a learner and cannot reach a leader right now. It must catch up with the leader's log "
            "before you can promote it."
        ),
    ),
    "last that runs": (
        replace(ALONE, follows=None, group=BROKEN),
        (
            "It cannot reach any other member, so it cannot form a quorum and its election attempts fail. Its "
            "latest term is 4."
        ),
    ),
    "one of two that run of five": (
        replace(LOST, hears=("etcd-2",), group=Group(5, 3, has_quorum=False, leader=None)),
        (
            "It can reach only etcd-2, so it cannot form a quorum and its election attempts fail. It last "
            "followed etcd-0 in term 4."
        ),
    ),
    "beside a wiped member": (
        replace(LOST, group=BROKEN),
        "No member can win an election after term 4, so all writes fail.",
    ),
    "stopped": (
        STOPPED,
        (
            "Why is it not responding? It was stopped 12 s ago. Its data is still on disk. After a restart, it "
            "catches up from the leader's log as soon as there is a leader."
        ),
    ),
    "stopped long ago": (replace(STOPPED, killed=None), "It was stopped. Its data is still on disk."),
    "stopped and wiped": (replace(STOPPED, is_blank=True), "It was stopped 12 s ago and its disk was wiped"),
    "paused": (replace(FOLLOWER, state="paused"), "Its process is paused, so it does not send or receive messages."),
    "with a new disk": (
        replace(FOLLOWER, is_blank=True),
        "Its disk was wiped, so it has lost the log entries that it acknowledged earlier.",
    ),
}
STANDINGS = {
    "leader": LEADER,
    "leader without followers": replace(LEADER, hears=(), followers=()),
    "leader without quorum": replace(
        LEADER, hears=("etcd-1",), followers=("etcd-1",), group=Group(5, 3, has_quorum=True, leader="etcd-4")
    ),
    "follower": FOLLOWER,
    "stopped": STOPPED,
}


PAYLOADS = {
    "a write": (Entry(9, 2, "pods/default/a", is_committed=True, held=()), "pods/default/a"),
    "the first of a term": (Entry(9, 2, "", is_committed=True, held=()), "no-op that starts the term"),
    "of an old leader": (
        Entry(9, 2, None, is_committed=False, held=()),
        "discarded: the other members have a different entry at this index",
    ),
    "a member that joined": (
        Entry(9, 2, "", is_committed=True, held=(), voters=("etcd-0", "etcd-1"), learners=("etcd-2",)),
        "membership change, voters: etcd-0, etcd-1; learner: etcd-2",
    ),
    "a comparison that failed": (
        Entry(9, 2, None, is_committed=True, held=()),
        "no longer on record: it changed no key",
    ),
}


@pytest.mark.parametrize(("entry", "says"), PAYLOADS.values(), ids=PAYLOADS)
def test_entry_says_what_it_writes(entry: Entry, says: str) -> None:
    assert words.payload(entry) == says


@pytest.mark.parametrize(("member", "says"), WELL.values(), ids=WELL)
def test_member_at_work_says_why_it_is_what_it_is(member: Member, says: str) -> None:
    why = words.why(member)
    assert says in why.text
    assert not why.is_wrong


@pytest.mark.parametrize(("member", "says"), WRONG.values(), ids=WRONG)
def test_member_in_trouble_says_which(member: Member, says: str) -> None:
    why = words.why(member)
    assert says in why.text
    assert why.is_wrong


@pytest.mark.parametrize(("standing", "member"), STANDINGS.items(), ids=STANDINGS)
def test_role_says_whether_anybody_follows(standing: str, member: Member) -> None:
    assert words.standing(member) == standing


class TestFacts:
    def test_leader_knows_its_voters_and_how_far_the_others_are(self) -> None:
        waits = (Waited("etcd-0", 1.0), Waited("etcd-2", 1.4))
        votes = [
            past(Elected("etcd-0", 2, 3, ("etcd-0", "etcd-2"), waits), 7),
            past(Elected("etcd-0", 1, 3, ("etcd-0", "etcd-1"), waits), 99),
            past(Elected("etcd-1", 2, 3, ("etcd-1", "etcd-2"), waits), 5),
        ]
        leader = member("etcd-0", "leader", match={"etcd-1": 9, "etcd-2": 7})
        found = facts.read(scene(members=[leader, member("etcd-1"), member("etcd-2")], journal=votes), "etcd-0")
        assert found.voters == ("etcd-0", "etcd-2")
        assert (found.elected, found.followers) == (7, OTHERS)
        assert found.waited == "etcd-0 waited 1.0 s, etcd-2 would have waited 1.4 s"
        assert [(peer.name, peer.match) for peer in found.peers] == [("etcd-1", 9), ("etcd-2", 7)]

    def test_entry_is_held_by_those_whose_log_has_it_in_the_same_term(self) -> None:
        behind = member("etcd-1", runs=[(1, 5, 7), (2, 8, 8)])
        far_ahead_of_another_leader = member("etcd-2", runs=[(1, 5, 7), (3, 8, 40)])
        found = facts.read(
            scene(members=[member("etcd-0", "leader", commit=8), behind, far_ahead_of_another_leader]), "etcd-0"
        )
        assert found.log == (
            Entry(9, 2, "", is_committed=False, held=("etcd-0",)),
            Entry(8, 2, "pods/default/a", is_committed=True, held=("etcd-0", "etcd-1")),
        )

    def test_entry_may_change_the_group(self) -> None:
        rows = [member("etcd-0", "leader", groups=[(9, ["etcd-0"], ["etcd-1"])]), member("etcd-1", votes=False)]
        newest = facts.read(scene(members=rows), "etcd-0").log[0]
        assert (newest.voters, newest.learners) == (("etcd-0",), ("etcd-1",))
        assert facts.read(scene(members=rows), "etcd-1").is_learner

    def test_entry_may_be_in_a_snapshot(self) -> None:
        assert facts.holds(member("etcd-1"), 4, 1)
        assert not facts.holds(member("etcd-1", snapshot_index=0, runs=[]), 4, 1)

    @pytest.mark.parametrize(
        ("leader", "hears", "is_led"),
        [
            pytest.param({}, ["etcd-0", "etcd-1"], True, id="heard"),
            pytest.param({}, ["etcd-1"], False, id="not heard"),
            pytest.param({"role": "follower"}, ["etcd-0", "etcd-1"], False, id="no leader any more"),
            pytest.param({"term": 3}, ["etcd-0", "etcd-1"], False, id="of another term"),
        ],
    )
    def test_follower_is_led_by_who_leads_its_term_and_is_heard(
        self, leader: dict[str, Any], hears: list[str], is_led: bool
    ) -> None:
        rows = [member("etcd-0", "leader") | leader, member("etcd-1", hears=hears), member("etcd-2")]
        assert facts.read(scene(members=rows), "etcd-1").is_led is is_led

    def test_member_that_is_not_there_names_those_that_are(self) -> None:
        with pytest.raises(NothingThere, match="unknown etcd member etcd-9; choose from: etcd-0, etcd-1, etcd-2"):
            facts.read(scene(), "etcd-9")


def test_buttons_fit_its_process_its_disk_and_its_wires() -> None:
    peers = (
        Peer("etcd-0", "leader", "running", 4, 9, is_cut=True),
        Peer("etcd-2", "follower", "running", 4, 9, is_cut=False),
    )
    assert [(act.verb, act.peer) for act in acts(replace(FOLLOWER, peers=peers))] == [
        ("kill", ""),
        ("pause", ""),
        ("heal", "etcd-0"),
        ("partition", "etcd-2"),
        ("remove", ""),
    ]
    assert [act.verb for act in acts(STOPPED)] == ["restart", "wipe"]
    assert [act.verb for act in acts(replace(FOLLOWER, is_learner=True))] == ["promote", "kill", "pause"]
