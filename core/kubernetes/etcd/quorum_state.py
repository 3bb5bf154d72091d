"""Computes whether an etcd cluster has quorum and how many more failures it tolerates.

The dashboard, `manage.py status` and the messages of faults all show this result, and none of them counts members
itself. A running member does not always count: it can be partitioned, or have no vote because its disk was replaced.
"""

from collections.abc import Mapping
from functools import lru_cache
from itertools import combinations
from typing import NamedTuple

from core.kubernetes.etcd.raft.quorum import Voter, can_elect, followers, needed
from core.lib.language import noted, noted_n

NO_MEMBERS: frozenset[int] = frozenset()


class QuorumState(NamedTuple):
    """Whether an etcd cluster has quorum, and its remaining failure tolerance.

    quorum     a majority has a leader or can elect one
    together   members of that majority's side; without one, those of the largest side that have a vote
    cut_off    members that run, but on another side
    voteless   members that run, but whose disk was replaced and is still empty
    spare      how many more may fail, whichever they are
    fatal      whether any one more failure stops all writes; with spare 0 and not fatal, some would
    caveat     how slow or lossy links and disks, or held messages, affect writes; empty if they do not
    has_leader whether a member on the side of `together` leads
    """

    total: int
    alive: int
    needed: int
    quorum: bool
    together: int
    cut_off: int
    voteless: int
    spare: int
    fatal: bool
    caveat: str = ""
    has_leader: bool = True

    @property
    def tone(self) -> str:
        """The status color for the dashboard: `bad` without quorum, `wait` if degraded, and otherwise `ok`."""
        if not self.quorum:
            return "bad"
        has_lost_tolerance = not self.spare and self.total > self.needed  # one or two members never have any
        return "wait" if has_lost_tolerance or self.caveat else "ok"

    @property
    def exclusions(self) -> str:
        """Text about the running members that do not count toward quorum, such as `, 1 partitioned`. Empty if all count."""
        counts = ((self.cut_off, noted("{count} partitioned")), (self.voteless, noted("{count} without a vote")))
        return "".join(f", {words.format(count=count)}" for count, words in counts if count)

    @property
    def summary(self) -> str:
        """The state as one line, such as `2 of 3 running: one more failure blocks all writes`."""
        alive = noted("{alive:d} of {total:d} running", alive=self.alive, total=self.total)
        return f"{alive}{self.exclusions}: {self._tolerance()}" + (f"; {self.caveat}" if self.caveat else "")

    def _tolerance(self) -> str:
        if not self.quorum:
            return noted("no writes, quorum needs {count}", count=self.needed)
        if self.spare:
            return noted_n("tolerates one failure", "tolerates {count} failures", self.spare)
        if self.total == 1:
            return noted("one failure blocks all writes")
        if self.fatal:
            return noted("one more failure blocks all writes")
        return noted("one more failure can block all writes")


def quorum_state_of(members: Mapping[int, Voter]) -> QuorumState:
    """Return whether these voters, keyed by member ID, have quorum, and how many more failures they tolerate."""
    running = [id for id, one in members.items() if one.hears]
    quorum = can_elect(members)
    side = _main_partition(members, running)
    spare, fatal = _failure_tolerance(_ranked(members)) if quorum else (0, True)
    return QuorumState(
        total=len(members),
        alive=len(running),
        needed=needed(len(members)),
        quorum=quorum,
        together=len(side) if quorum else sum(not members[id].blank for id in side),
        cut_off=len(running) - len(side),
        voteless=sum(members[id].blank for id in running),
        spare=spare,
        fatal=fatal,
        has_leader=any(members[id].leads for id in side),
    )


def in_quorum(members: Mapping[int, Voter]) -> frozenset[int]:
    """Return the members that follow a leader with a majority, or that will after an election."""
    running = [id for id, one in members.items() if one.hears]
    return _main_partition(members, running) if can_elect(members) else NO_MEMBERS


def _main_partition(members: Mapping[int, Voter], running: list[int]) -> frozenset[int]:
    """Return the members on the side of the leader or of a possible leader, or else the largest connected group."""
    sides = [(members[id].leads, members[id].term, followers(id, members)) for id in running]
    able = [(leads, term, len(side), sorted(side)) for leads, term, side in sides if side]
    if able:
        return frozenset(max(able)[3])
    return max((members[id].hears for id in running), key=len, default=NO_MEMBERS)


def _ranked(members: Mapping[int, Voter]) -> tuple[tuple[int, Voter], ...]:
    """Return the voters with their logs and terms replaced by ranks, so that equivalent states share a cache key."""
    logs = sorted({one.log for one in members.values()})
    terms = sorted({one.term for one in members.values()})
    return tuple(
        (id, one._replace(log=(0, logs.index(one.log)), term=terms.index(one.term))) for id, one in members.items()
    )


@lru_cache(512)
def _failure_tolerance(ranked: tuple[tuple[int, Voter], ...]) -> tuple[int, bool]:
    """Return how many arbitrary members can fail without losing quorum, and whether every single failure loses it."""
    members = dict(ranked)
    running = [id for id, one in ranked if one.hears]
    single = [can_elect(_without(members, {id})) for id in running]
    if not all(single):
        return 0, not any(single)
    spare = 1
    while all(can_elect(_without(members, set(lost))) for lost in combinations(running, spare + 1)):
        spare += 1
    return spare, False


def _without(members: Mapping[int, Voter], lost: set[int]) -> dict[int, Voter]:
    return {
        id: one._replace(hears=NO_MEMBERS if id in lost else one.hears - lost, leads=one.leads and id not in lost)
        for id, one in members.items()
    }


class Size(NamedTuple):
    """The failure tolerance of a healthy cluster of `members`: a write needs `quorum` of them, so `spare` can fail."""

    members: int
    quorum: int
    spare: int


@lru_cache(8)
def sizes(most: int) -> tuple[Size, ...]:
    """Return the quorum size and failure tolerance of healthy clusters with 1 to `most` members."""
    found = []
    for members in range(1, most + 1):
        ids = frozenset(range(members))
        whole = quorum_state_of({id: Voter(hears=ids, leads=id == 0) for id in ids})
        found.append(Size(members, whole.needed, whole.spare))
    return tuple(found)
