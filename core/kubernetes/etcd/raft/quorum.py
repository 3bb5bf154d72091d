"""Quorum arithmetic: pure functions that count votes, find the commit index, and decide who can be elected."""

from collections.abc import Collection, Mapping
from enum import Enum
from typing import NamedTuple


class VoteResult(Enum):
    """The result of an election, which is pending until the outstanding votes cannot change it."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


def needed(members: int) -> int:
    """Return the quorum size for this number of voters. Raft is safe because any two majorities share a member."""
    return members // 2 + 1


def vote_result(voters: Collection[int], votes: Mapping[int, bool]) -> VoteResult:
    """Return WON if a majority has granted its vote, LOST if that is no longer possible, and otherwise PENDING."""
    yes = sum(votes.get(voter) is True for voter in voters)
    no = sum(votes.get(voter) is False for voter in voters)
    if yes >= needed(len(voters)):
        return VoteResult.WON
    if len(voters) - no < needed(len(voters)):
        return VoteResult.LOST
    return VoteResult.PENDING


def committed_index(matches: Collection[int]) -> int:
    """The highest index that a majority holds, given how far each member's log matches the leader's."""
    return sorted(matches, reverse=True)[needed(len(matches)) - 1]


class Voter(NamedTuple):
    """The state of one voting member that determines who can win an election.

    hears    the IDs of the voters that it reaches, including itself; empty while it does not run
    blank    its disk was replaced: it neither campaigns nor votes until a leader has restored its log
    log      (term, index) of its last entry
    slow     those of `hears` that would not respond within its first election timeout as the leader
    stalled  those of `slow` whose disks block them for so long that even an established leader steps down
    """

    hears: frozenset[int]
    blank: bool = False
    log: tuple[int, int] = (0, 0)
    term: int = 0
    leads: bool = False
    slow: frozenset[int] = frozenset()
    stalled: frozenset[int] = frozenset()


def followers(candidate: int, members: Mapping[int, Voter]) -> frozenset[int]:
    """Return the members that `candidate` leads or could lead, including itself. Empty if it cannot get a majority.

    A member votes only if its disk is intact and the candidate's log is at least as up to date as its own (§5.4.1). An
    existing leader also counts members with a wiped disk, because its first append restores their logs.
    """
    own = members[candidate]
    enough = needed(len(members))
    if own.blank or len(own.hears) < enough:
        return frozenset()
    if own.leads and len(own.hears - own.stalled) >= enough and all(members[id].term <= own.term for id in own.hears):
        return own.hears
    votes = sum(not members[id].blank and members[id].log <= own.log for id in own.hears - own.slow)
    return own.hears if votes >= enough and not _is_deposed_while_stalled(candidate, members) else frozenset()


def _is_deposed_while_stalled(candidate: int, members: Mapping[int, Voter]) -> bool:
    """Return whether the candidate's slow disk would block its heartbeats until the others elect another leader."""
    others = [one for id, one in members.items() if id != candidate]
    is_stalled = any(candidate in one.stalled for one in others)
    return is_stalled and any(len(one.hears - {candidate}) >= needed(len(members)) for one in others)


def can_elect(members: Mapping[int, Voter]) -> bool:
    """Whether a majority has a leader or can elect one: whether anything can be written, now or after an election."""
    return any(followers(id, members) for id in members)
