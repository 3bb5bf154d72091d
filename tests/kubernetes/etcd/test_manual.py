"""Raft by hand: the steps of the demos, on held messages."""

import pytest

from core.kubernetes.etcd import Change, Pending
from core.models import NO_PREVOTE, Fault
from tests.support.kubernetes.etcd.store import Store

pytestmark = pytest.mark.django_db(transaction=True)


def campaign(store: Store, name: str) -> None:
    with store.group.transaction() as transaction:
        transaction.force_timeout(name)


def deliver(store: Store, *links: tuple[str, str]) -> None:
    """Deliver the oldest message on each link, in turn."""
    for link in links:
        id = next(one["id"] for one in store.status()["in_flight"] if (one["from"], one["to"]) == link)
        with store.group.transaction() as transaction:
            transaction.deliver(id)


def deliver_all(store: Store) -> None:
    while messages := store.status()["in_flight"]:
        deliver(store, (messages[0]["from"], messages[0]["to"]))


def drop_all(store: Store) -> None:
    messages = store.status()["in_flight"]
    with store.group.transaction() as transaction:
        for message in messages:
            transaction.drop(message["id"])


def standing(store: Store, name: str) -> tuple[str, int, str | None]:
    member = store.member(name)
    return member["role"], member["term"], member["vote"]


def test_split_vote(store: Store) -> None:
    leader, (one, other) = store.leader, store.others
    store.fault("hold", "etcd")
    store.fault("kill", leader)
    store.wait(30)
    assert store.status()["in_flight"] == [], "timers stand still"
    campaign(store, one)
    campaign(store, other)
    deliver_all(store)
    assert [standing(store, name) for name in (one, other)] == [("candidate", 2, one), ("candidate", 2, other)]
    campaign(store, one)
    deliver_all(store)
    assert standing(store, one) == ("leader", 3, one)


def test_a_minority_log_is_overwritten(store: Store) -> None:
    old, (new, _) = store.leader, store.others
    store.fault("hold", "etcd")
    (lost,) = store.write("lost")
    drop_all(store)
    store.fault("split", "etcd", old)
    campaign(store, new)
    deliver_all(store)
    assert store.member(old)["log"][-1] == (2, 1, "/registry/configmaps/lost")
    assert store.member(new)["log"][-1] == (2, 2, "")
    with store.group.transaction() as transaction:
        transaction.propose_empty(old)
    assert store.member(old)["log"][-1] == (3, 1, "")
    store.fault("heal", old)
    campaign(store, new)
    deliver_all(store)
    assert store.member(old)["log"] == store.member(new)["log"]
    assert isinstance(lost, Pending)
    with store.group.transaction() as transaction:
        assert transaction.outcome(lost) == lost


@pytest.mark.parametrize("pre_vote", [True, False])
def test_only_without_pre_vote_does_a_member_that_hears_no_leader_depose_it(store: Store, pre_vote: bool) -> None:
    leader, (deaf, _) = store.leader, store.others
    if not pre_vote:
        Fault.objects.create(cluster=store.cluster, kind=NO_PREVOTE, target="etcd", since=store.now)
    store.fault("block", leader, deaf)
    store.wait(9)
    assert (store.member(deaf)["term"] == 1) is pre_vote
    assert (store.leader, store.member(leader)["term"]) == (leader, 1)
    assert isinstance(*store.write("a"), Change)
    store.fault("heal", leader, deaf)
    store.wait(9)
    assert (store.member(store.leader)["term"] == 1) is pre_vote


def test_appends_that_are_delivered_out_of_order_are_rejected_and_sent_again(store: Store) -> None:
    follower = store.others[0]
    store.fault("hold", "etcd")
    store.write("a")
    store.write("b")
    _, second = (one["id"] for one in store.status()["in_flight"] if one["to"] == follower)
    with store.group.transaction() as transaction:
        transaction.deliver(second)
    response = store.status()["in_flight"][-1]
    assert (response["type"], response["reject"], response["due"]) == ("MsgAppResp", True, None)
    store.fault("clear", "etcd")
    assert len(store.wait(0)) == 2


@pytest.mark.parametrize("fault", [(), ("delay", "etcd", "100ms")])
def test_leadership_transfer(store: Store, fault: tuple[str, ...]) -> None:
    successor = store.others[1]
    if fault:
        store.fault(*fault)
    with store.group.transaction() as transaction:
        assert transaction.transfer_leadership(successor) is not bool(fault)
    store.wait(1)
    assert (store.leader, store.member(successor)["term"]) == (successor, 2)


def test_a_transfer_to_an_unreachable_member_is_given_up(store: Store) -> None:
    leader, (successor, _) = store.leader, store.others
    store.fault("split", "etcd", successor)
    store.wait(5)
    with store.group.transaction() as transaction:
        assert not transaction.transfer_leadership(successor)
    store.wait(1.1)
    assert store.leader == leader
    assert isinstance(*store.write("a"), Change)


def test_refusals(store: Store) -> None:
    leader, (stopped, follower) = store.leader, store.others
    store.fault("kill", stopped)
    with store.group.transaction() as transaction:
        with pytest.raises(ValueError, match="message 7 is not in flight"):
            transaction.deliver(7)
        with pytest.raises(ValueError, match="is not running"):
            transaction.force_timeout(stopped)
        with pytest.raises(ValueError, match="is not a leader"):
            transaction.propose_empty(follower)
        with pytest.raises(ValueError, match="is already the leader"):
            transaction.transfer_leadership(leader)
