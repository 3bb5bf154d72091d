"""Whose time-out runs out first stands first: how long each member waits is told, and why who won did."""

from collections.abc import Callable

import pytest

from core.journal.events import Elected
from core.journal.reading import newest
from tests.support.kubernetes.etcd.store import START, Store

pytestmark = pytest.mark.django_db(transaction=True)

Timers = dict[str, dict[str, float] | None]


def timers(store: Store) -> Timers:
    return {member["name"]: member["timer"] for member in store.status()["members"]}


def last_election(store: Store) -> Elected:
    return newest(store.cluster.pk, [Elected], 1)[0].event


def test_heartbeats_keep_every_time_out_whole(store: Store) -> None:
    first = timers(store)
    store.wait(60)
    assert first[store.leader] is None
    assert all(
        first[name] == {"of": first[name]["of"], "left": first[name]["of"]} for name in store.others if first[name]
    )
    assert timers(store) == first


def test_after_the_last_heartbeat_each_time_out_ends_at_one_moment(store: Store) -> None:
    before, dead = timers(store), store.leader
    store.fault("kill", dead)
    running = timers(store)
    alive = [name for name in running if name != dead]
    assert running[dead] is None
    assert all(
        running[name] == {"of": whole, "ends": round(START + whole, 2)} for name in alive if (whole := of(before, name))
    )
    for _ in range(9):  # the shortest is ten ticks
        store.wait(0.1)
        assert timers(store) == running, "a deadline is told once, not its every tick"


def test_who_waited_least_wins_and_it_is_told_how_long_the_others_would_have(store_of: Callable[[int], Store]) -> None:
    store = store_of(5)
    waits, dead = timers(store), store.leader
    store.fault("kill", dead)
    store.wait(2.0)
    told = last_election(store)
    assert (told.member, told.total) == (store.leader, 5)
    assert dict(told.waits) == {name: of(waits, name) for name in waits if name != dead}
    assert told.waits[0] == (told.member, min(of(waits, name) for name in waits if name != dead))
    assert told.silence == told.waits[0].seconds
    assert len(told.voters) == 3
    assert told.member in told.voters


def test_time_without_a_quorum_counts_as_time_without_a_leader(store: Store) -> None:
    first, second = store.others
    store.fault("kill", first)
    store.fault("kill", second)
    store.wait(60)
    store.fault("restart", first)
    store.wait(10)
    assert last_election(store).silence > 58, "the last leader stepped down when it had missed a majority"


def test_where_no_majority_can_meet_time_outs_stand_still(store: Store) -> None:
    leader, left = store.leader, store.others[0]
    store.fault("kill", store.others[1])
    store.fault("kill", leader)
    still = timers(store)
    assert set(still[left] or {}) == {"of", "left"}
    store.wait(5)
    assert timers(store) == still


def test_a_leader_that_is_cut_off_counts_who_still_answers(store: Store) -> None:
    old = store.leader
    for other in store.others:
        store.fault("partition", old, other)
    assert timers(store)[old] == {"of": 1.0, "ends": round(START + 1.0, 2)}


def test_who_may_not_stand_has_no_time_out(store: Store) -> None:
    blank = store.others[0]
    store.fault("kill", blank)
    store.fault("wipe", blank)
    store.fault("kill", store.leader)  # nobody can fill it now
    store.fault("restart", blank)
    assert timers(store)[blank] is None


def test_a_candidate_that_waits_for_votes_shows_who_answered(store: Store) -> None:
    leader = next(member for member in store.status()["members"] if member["role"] == "leader")
    assert {name for name, granted in leader["tally"].items() if granted} == set(last_election(store).voters)


def of(timers: Timers, name: str) -> float:
    timer = timers[name]
    assert timer is not None
    return timer["of"]
