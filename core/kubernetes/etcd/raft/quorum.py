"""Majorities: pure functions over sets of members."""

from collections.abc import Collection, Mapping
from enum import Enum
from typing import NamedTuple


class VoteResult(Enum):
    """How an election stands: it is decided as soon as the votes that are out cannot change it."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


def needed(members: int) -> int:
    """The size of a majority. Any two majorities share a member: that is the whole of Raft's safety."""
    return members // 2 + 1


def vote_result(voters: Collection[int], votes: Mapping[int, bool]) -> VoteResult:
    """What the answers so far decide: won by a majority of yes, lost once yes can no longer reach it."""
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
    """What of one member decides who can be elected.

    hears    ids of those it can talk with, itself included; empty while it does not run
    blank    its disk was replaced: it neither stands nor votes until a leader has filled it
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
    """Whom a member leads, or would lead after an election, itself included; nobody when it cannot have a majority.

    Votes are given by those that remember, to a log that holds all that theirs holds (§5.4.1). A leader fills a blank
    member with its first append, so whoever leads already may count it.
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
    """Whether its disk would silence it as a new leader, while the others are enough to start the next term."""
    others = [one for id, one in members.items() if id != candidate]
    is_stalled = any(candidate in one.stalled for one in others)
    return is_stalled and any(len(one.hears - {candidate}) >= needed(len(members)) for one in others)


def can_elect(members: Mapping[int, Voter]) -> bool:
    """Whether a majority has a leader or can elect one: whether anything can be written, now or after an election."""
    return any(followers(id, members) for id in members)
