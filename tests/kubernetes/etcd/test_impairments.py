"""Slow and lossy links, one-way cuts and slow disks: what a write costs, and whether the quorum gauge tells the truth."""

from collections.abc import Callable

import pytest

from core.kubernetes.etcd import Change, Failure, Group, Outcome, Pending
from core.kubernetes.etcd.envelopes import INBOX_MAX
from core.kubernetes.etcd.transaction import UNCOMMITTED_MAX
from core.models import JournalEntry
from tests.support.kubernetes.etcd.store import Store

pytestmark = pytest.mark.django_db(transaction=True)


def impair(store: Store, *lines: str) -> None:
    """Apply faults. `L` stands for the leader, and `F` and `G` for the followers."""
    names = dict(zip("LFG", [store.leader, *store.others], strict=False))
    for line in lines:
        verb, target, *rest = (names.get(word, word) for word in line.split())
        store.fault(verb, target, " ".join(rest))


def await_outcome(store: Store, outcome: Outcome, seconds: float = 7.0) -> Outcome:
    deadline = store.now + seconds
    while isinstance(outcome, Pending) and store.now < deadline:
        with store.group.transaction() as transaction:
            outcome = transaction.outcome(outcome)
            if isinstance(outcome, Pending):
                store.now = transaction.next_event
    return outcome


@pytest.mark.parametrize(
    ("faults", "seconds"),
    [
        (["delay etcd 100ms"], 0.2),
        (["delay L F 300ms"], 0.0),
        (["delay L F 300ms", "delay L G 50ms"], 0.1),
        (["slow F 500ms"], 0.0),
        (["slow F 500ms", "kill G"], 0.5),
        (["slow L 300ms"], 0.3),
        (["slow L 300ms", "slow F 200ms", "slow G 400ms", "delay etcd 10ms"], 0.52),
    ],
)
def test_a_write_waits_for_the_fastest_majority(store: Store, faults: list[str], seconds: float) -> None:
    impair(store, *faults)
    began, say = store.now, store.status()["say"]
    assert isinstance(await_outcome(store, *store.write("a")), Change)
    assert store.now - began == pytest.approx(seconds, abs=0.005)
    assert say.partition("; ")[2] == (f"a write takes at least {seconds:g} s" if seconds else "")


def test_a_single_member_responds_after_its_fsync(store_of: Callable[[int], Store]) -> None:
    store = store_of(1)
    impair(store, "slow L 300ms")
    began = store.now
    assert isinstance(await_outcome(store, *store.write("a")), Change)
    assert store.now - began == pytest.approx(0.3, abs=0.005)


def test_writes_that_arrive_during_an_fsync_share_the_next_one(store: Store) -> None:
    impair(store, "slow L 300ms")
    began, outcomes = store.now, []
    for key in "abcd":
        outcomes += store.write(key)
        store.wait(0.05)
    assert isinstance(await_outcome(store, outcomes[-1]), Change)
    assert store.now - began == pytest.approx(0.6, abs=0.005)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("faults", "has_quorum"),
    [
        (["delay etcd 400ms"], True),
        (["delay etcd 3s"], False),
        (["delay L 3s"], True),
        (["jitter etcd 300ms", "lose etcd 20%"], True),
        (["lose etcd 100%"], False),
        (["slow L 5s"], True),
        (["slow F 5s", "slow G 5s", "kill L"], False),
        (["slow F 5s", "slow G 5s", "slow L 5s"], False),
        (["slow F 5s", "slow G 5s"], False),
        (["slow F 3s", "kill G"], True),
        (["block F L", "block G L"], True),
        (["block L F", "block F G", "block G L"], False),
    ],
)
def test_the_gauge_says_whether_writes_commit(store: Store, faults: list[str], has_quorum: bool) -> None:
    impair(store, *faults)
    committed = []
    for attempt in range(10):
        (outcome,) = store.write(f"key-{attempt}")
        committed.append(bool(store.wait(9.9)) or isinstance(outcome, Change))
    assert (store.status()["quorum"], any(committed[5:])) == (has_quorum, has_quorum)


def test_a_leader_that_waits_for_its_disk_sends_no_heartbeats_and_is_replaced(store: Store) -> None:
    slow = store.leader
    impair(store, "slow L 3s")
    store.wait(5)
    assert store.leader == slow, "heartbeats need no fsync"
    (pending,) = store.write("a")
    assert await_outcome(store, pending) == pending
    assert store.leader in {"etcd-0", "etcd-1", "etcd-2"} - {slow}


@pytest.mark.parametrize(("fault", "survives"), [("delay etcd 200ms", True), ("slow L 200ms", False)])
def test_a_write_survives_its_leader_if_it_had_left(store: Store, fault: str, survives: bool) -> None:
    impair(store, fault)
    (pending,) = store.write("a")
    impair(store, "kill L")
    assert isinstance(await_outcome(store, pending), Change) is survives
    assert store.status()["leader"]


def test_messages_in_flight_survive_a_restart_of_the_process(store: Store) -> None:
    impair(store, "delay etcd 200ms")
    (pending,) = store.write("a")
    store.group = Group(store.cluster.pk, lambda cluster: store.now)
    assert [change.key for change in store.wait(0.41)] == [pending.key]


def test_jitter_reorders_messages(store: Store) -> None:
    impair(store, "jitter L F 500ms")
    follower = store.others[0]
    for key in "abcdef":
        store.write(key)
    arrivals = [message["due"] for message in store.status()["in_flight"] if message["to"] == follower]
    assert arrivals != sorted(arrivals)
    store.wait(2)
    assert store.member(follower)["commit"] == store.member(store.leader)["commit"]


def test_messages_and_uncommitted_entries_are_bounded(store: Store) -> None:
    leader = store.leader
    impair(store, "hold etcd")
    with store.group.transaction() as transaction:
        for _ in range(INBOX_MAX + 1):
            transaction.force_timeout(leader)
    assert len(store.status()["in_flight"]) == 2 * INBOX_MAX
    store.write(*map(str, range(UNCOMMITTED_MAX)))
    assert store.write("one-more") == [Failure.NO_LEADER]
    store.fault("clear", "etcd")
    assert len(store.wait(1)) == UNCOMMITTED_MAX


def test_a_healed_cluster_settles_and_records_nothing_more(store: Store) -> None:
    impair(store, "delay etcd 200ms", "lose etcd 30%", "slow L 100ms")
    store.write("a")
    store.wait(3)
    impair(store, "clear etcd")
    store.wait(3)
    recorded = JournalEntry.objects.count()
    with store.group.transaction() as transaction:
        assert (transaction.wait, transaction.is_timed) == (None, False)
    assert isinstance(*store.write("b"), Change)
    assert JournalEntry.objects.count() == recorded
