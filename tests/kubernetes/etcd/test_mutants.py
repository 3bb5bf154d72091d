"""The checker is not blind: a core with one rule broken is caught, by random search or by the case that needs the rule.

A simulation that finds nothing proves nothing until it finds what was hidden in it. The seeds are few, so that a change
of the faults that blinds the search is noticed here.
"""

from collections.abc import Callable, Sequence
from contextlib import nullcontext
from types import ModuleType
from typing import Any

import pytest

from core.kubernetes.etcd import raft as real
from core.kubernetes.etcd.raft import Log, Message, Raft, Ready, Role, Type
from tests.support.kubernetes.etcd.mutants import STUCK, UNSAFE, Mutant
from tests.support.kubernetes.etcd.simulation import STEPS, Broken, Disk, Simulation
from tests.support.kubernetes.etcd.slow_simulation import SlowSimulation
from tests.support.soak import in_soak, sweep

SEEDS = 100


def search(core: ModuleType = real, disk: type[Disk] = Disk, *, heal: bool = False) -> None:
    for seed in range(SEEDS):
        simulation = Simulation(seed, core, disk)
        simulation.run(STEPS)
        if heal:
            simulation.heal()


# -- Cases, for rules that need a rare order of events -----------------------------------------------------------------


def member(core: ModuleType, *, runs: Any = (), term: int = 1, commit: int = 0) -> Raft:
    made: Raft = core.Raft(1, [1, 2, 3], seed="s", log=core.Log(runs, commit=commit), term=term)
    return made


def leader(core: ModuleType) -> Raft:
    """The leader of term 1, which has committed the entry that opened it."""
    raft = member(core, term=0)
    raft.campaign()
    for type_ in (Type.PRE_VOTE_RESP, Type.VOTE_RESP):
        raft.step(Message(type_, 2, 1, 1))
    raft.step(Message(Type.APP_RESP, 2, 1, 1, index=1))
    raft.ready()
    assert raft.role == Role.LEADER
    return raft


def votes_for(raft: Raft, candidate: int, term: int) -> bool:
    raft.ready()
    raft.step(Message(Type.VOTE, candidate, raft.id, term, index=99, log_term=term - 1))
    return not sent(raft)[-1].reject


def sent(raft: Raft) -> tuple[Message, ...]:
    ready = raft.ready()
    return ready.messages if ready else ()


def a_vote_outlives_a_candidacy_that_failed(core: ModuleType) -> None:
    """It voted for 2, missed who won, found out that it cannot win, and is asked by 3."""
    raft = member(core)
    assert votes_for(raft, 2, term=5)
    raft.campaign()
    for voter in (2, 3):
        raft.step(Message(Type.PRE_VOTE_RESP, voter, 1, 5, reject=True))
    if votes_for(raft, 3, term=5):
        raise Broken("two votes in one term")


def a_vote_outlives_a_snapshot(core: ModuleType) -> None:
    raft = member(core)
    assert votes_for(raft, 2, term=5)
    raft.step(Message(Type.SNAP, 2, 1, 5, index=7, log_term=4))
    ready = raft.ready()
    again = core.Raft(1, [1, 2, 3], seed="s", log=core.Log(snapshot_index=7, snapshot_term=4), term=5, vote=raft.vote)
    if (ready and ready.hard_state and ready.hard_state.vote != 2) or votes_for(again, 3, term=5):
        raise Broken("two votes in one term")


def a_follower_commits_no_further_than_it_was_sent(core: ModuleType) -> None:
    """Its entries 3 to 5 are not the leader's, who has committed others there."""
    raft = member(core, runs=[(1, 1, 5)])
    raft.step(Message(Type.APP, 2, 1, 2, index=2, log_term=1, commit=5))
    if raft.log.commit > 2:
        raise Broken("it committed what the leader does not have")


def a_read_is_confirmed_by_answers_to_its_own_round(core: ModuleType) -> None:
    raft = leader(core)
    for context in (1, 2):
        raft.read_index(context)
    raft.ready()
    raft.step(Message(Type.HEARTBEAT_RESP, 2, 1, 1, context=1))
    ready = raft.ready()
    if [read.context for read in (ready.reads if ready else ())] != [1]:
        raise Broken("an answer that was under way before a read was asked confirmed it")


def a_stale_member_is_told_the_newer_term(core: ModuleType) -> None:
    raft = member(core, term=5)
    raft.step(Message(Type.HEARTBEAT, 2, 1, 3))
    if [message.term for message in sent(raft)] != [5]:
        raise Broken("it would never know")


def who_was_filled_by_a_snapshot_alone_does_not_stand(core: ModuleType) -> None:
    """Entries that it once confirmed may come after the snapshot."""
    raft: Raft = core.Raft(1, [1, 2, 3], seed="s", log=core.Log(snapshot_index=7, snapshot_term=1), blank=True)
    raft.campaign()
    if raft.role != Role.FOLLOWER:
        raise Broken("it stands without what it has confirmed")


def new_leader(core: ModuleType) -> Raft:
    """That of term 2, with five entries of term 1; nobody has answered it yet."""
    raft = member(core, runs=[(1, 1, 5)], commit=4)
    raft.campaign()
    for type_ in (Type.PRE_VOTE_RESP, Type.VOTE_RESP):
        raft.step(Message(type_, 2, 1, 2))
    assert raft.role == Role.LEADER
    return raft


def a_new_leader_takes_no_log_for_its_own(core: ModuleType) -> None:
    """2 holds all of it by now; of 3 nothing is known, so it is told to commit nothing."""
    raft = new_leader(core)
    raft.step(Message(Type.APP_RESP, 2, 1, 2, index=6))
    raft.ready()
    raft.tick()
    if any(message.commit for message in sent(raft) if message.receiver == 3):
        raise Broken("3 would commit whatever it holds")


def an_old_snapshot_takes_nothing_back(core: ModuleType) -> None:
    raft: Raft = core.Raft(1, [1, 2, 3], seed="s", log=core.Log(snapshot_index=9, snapshot_term=1), term=1)
    raft.step(Message(Type.SNAP, 2, 1, 1, index=7, log_term=1))
    if raft.log.commit != 9:
        raise Broken("it forgot what is committed")


def a_new_leader_changes_nobody_before_it_has_committed(core: ModuleType) -> None:
    raft = new_leader(core)
    if raft.reconfigure(raft.configuration.with_learner(4)):
        raise Broken("another change may be open, which it does not know of")


def a_change_goes_with_its_entry(core: ModuleType) -> None:
    """An old leader removed 3, and nobody else heard of it; the new one has another entry in that place."""
    raft = member(core, runs=[(1, 1, 4)], commit=4)
    raft.step(Message(Type.APP, 2, 1, 1, 4, 1, ((1, 5, 5),), 4, configurations=((5, core.Configuration((1, 2))),)))
    raft.step(Message(Type.APP, 3, 1, 2, 4, 1, ((2, 5, 5),), 5))
    if raft.voters != (1, 2, 3):
        raise Broken("it lives by a change that was never committed")


def a_snapshot_says_who_belongs_to_the_group(core: ModuleType) -> None:
    raft = member(core)
    held = core.Configuration((1, 2, 3, 4))
    raft.step(Message(Type.SNAP, 2, 1, 5, index=7, log_term=4, configurations=((7, held),)))
    if raft.voters != held.voters:
        raise Broken("it would count by a group that is no more")


CASES: dict[str, Callable[[ModuleType], None]] = {
    # what the mutant does → the case that catches it
    "forgets its vote when it follows": a_vote_outlives_a_candidacy_that_failed,
    "forgets its vote with a snapshot": a_vote_outlives_a_snapshot,
    "commits beyond what it was sent": a_follower_commits_no_further_than_it_was_sent,
    "reads by an older round": a_read_is_confirmed_by_answers_to_its_own_round,
    "tells a stale member nothing": a_stale_member_is_told_the_newer_term,
    "believes to know its followers when elected": a_new_leader_takes_no_log_for_its_own,
    "takes an old snapshot": an_old_snapshot_takes_nothing_back,
    "stands with a replaced disk": who_was_filled_by_a_snapshot_alone_does_not_stand,
    "keeps a change whose entry was replaced": a_change_goes_with_its_entry,
    "changes before its term is opened": a_new_leader_changes_nobody_before_it_has_committed,
    "forgets who belongs to the group with a snapshot": a_snapshot_says_who_belongs_to_the_group,
}


def checked_first(mutants: Sequence[Mutant]) -> list[Any]:
    """`make check` runs the mutants that have a case, and the first of those that need a search."""
    searched = [mutant for mutant in mutants if mutant.does not in CASES]
    return [in_soak(mutant) if mutant in searched[1:] else mutant for mutant in mutants]


@pytest.mark.parametrize("case", CASES.values(), ids=lambda case: case.__name__)
def test_the_rule_holds(case: Callable[[ModuleType], None]) -> None:
    case(real)


@pytest.mark.parametrize("mutant", checked_first(UNSAFE), ids=lambda mutant: mutant.does)
def test_a_member_is_caught_that(mutant: Mutant) -> None:
    with mutant.core() as core, pytest.raises(AssertionError):
        CASES.get(mutant.does, search)(core)


@pytest.mark.parametrize("mutant", checked_first(STUCK), ids=lambda mutant: mutant.does)
def test_a_group_is_seen_to_be_stuck_whose_member(mutant: Mutant) -> None:
    case = CASES.get(mutant.does)
    with mutant.core() as core, pytest.raises(AssertionError):
        case(core) if case else search(core, heal=True)


# -- Disks that lose what they were given ------------------------------------------------------------------------------


class ForgetsVote(Disk):
    def save(self, ready: Ready) -> None:
        super().save(ready)
        self.hard = self.hard._replace(vote=0)


class ForgetsTerm(Disk):
    def save(self, ready: Ready) -> None:
        super().save(ready)
        self.hard = self.hard._replace(term=0, vote=0)


class ForgetsLog(Disk):
    def save(self, ready: Ready) -> None:
        super().save(ready)
        self.log = Log()


class WritesEntriesLater(Disk):
    """What is confirmed is on the disk only when the next thing is."""

    def save(self, ready: Ready) -> None:
        super().save(self.late)
        self.late = ready

    def __post_init__(self) -> None:
        super().__post_init__()
        self.late = Ready(None, (), None, (), None, ())


class LosesSnapshots(Disk):
    def save(self, ready: Ready) -> None:
        if not ready.snapshot:
            super().save(ready)


class KeepsTheWipeSecret(Disk):
    """A replaced disk that does not say so: the member votes as if it had never confirmed anything."""

    def boot(self, id: int, seed: str) -> Raft:
        self.hard = self.hard._replace(blank=False)
        return super().boot(id, seed)


@pytest.mark.parametrize(
    "disk", sweep([ForgetsTerm, ForgetsLog, WritesEntriesLater, LosesSnapshots, KeepsTheWipeSecret], [ForgetsLog])
)
def test_a_disk_is_caught_that(disk: type[Disk]) -> None:
    with pytest.raises(AssertionError):
        search(disk=disk)


class SendsBeforeTheFsync(SlowSimulation):
    def send(self, id: int, messages: Sequence[Message]) -> None:
        self.post(messages)


def search_with_early_sends() -> None:
    for seed in range(SEEDS):
        SendsBeforeTheFsync(seed).run(STEPS)


def test_a_member_is_caught_that_answers_before_its_fsync() -> None:
    with pytest.raises(Broken):
        search_with_early_sends()


@pytest.mark.parametrize(("disk", "is_caught"), [(Disk, False), (ForgetsVote, True)])
def test_a_vote_that_is_forgotten_makes_two_leaders_of_one_term(disk: type[Disk], is_caught: bool) -> None:
    """It takes a crash between two candidates of one term, which a random search meets too seldom."""
    simulation = Simulation(0, disk=disk, members=3)
    simulation.drop = simulation.duplicate = simulation.unsent = 0.0
    with pytest.raises(Broken) if is_caught else nullcontext():
        for candidate in (1, 2):
            simulation.at(candidate).campaign(transfer=True)
            simulation.handle(candidate)
            (request,) = (one for one in simulation.wire if (one.sender, one.receiver) == (candidate, 3))
            simulation.wire.remove(request)
            simulation.carry(request)
            simulation.stop(3)
            simulation.boot(3)
        while simulation.wire:
            simulation.carry(simulation.wire.pop(0))
