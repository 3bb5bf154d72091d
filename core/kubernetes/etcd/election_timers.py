"""Reports the members' election timers, so that the dashboard can draw them and explain who won an election.

The member whose timeout expires first campaigns first, and usually wins. Random timeouts make ties rare (§5.2).
"""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from core.journal.events import Elected, Waited
from core.kubernetes.etcd.conditions import Direction
from core.kubernetes.etcd.connectivity import TICK, are_connected
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import ELECTION_TICKS

Timer = dict[str, float]
"""A timeout `of` some virtual seconds. A running timer has the time at which it `ends`, a stopped one the seconds `left`."""


def timer_of(member: Member, *, is_led: bool, is_ticking: bool) -> Timer | None:
    """Return a member's election timer for display, or the CheckQuorum timer of a leader that has lost its majority.

    The result is None for a healthy leader, and for a member that is not running or cannot campaign.

    is_led       whether its leader's heartbeats reset the timer at each tick, or it leads a majority itself
    is_ticking   whether the members' timers are advancing
    """
    raft = member.raft
    if raft is None or not member.runs or raft.ticks_until_timeout is None or (member.leads and is_led):
        return None
    timeout = seconds(ELECTION_TICKS if member.leads else raft.timeout)
    if is_led:
        return {"of": timeout, "left": timeout}
    if member.ticked is None or not is_ticking:
        return {"of": timeout, "left": seconds(raft.ticks_until_timeout)}
    return {"of": timeout, "ends": round(member.ticked + raft.ticks_until_timeout * TICK, 2)}


def hears_leader(member: Member, members: Sequence[Member], cut: Collection[Direction]) -> bool:
    """Return whether a member receives the heartbeats of the leader that it follows."""
    leader = next(
        (one for one in members if member.raft is not None and one.id == member.raft.leader != member.id), None
    )
    if leader is None or not leader.leads:
        return False
    return leader.hard_state.term == member.hard_state.term and leader.runs and (leader.id, member.id) not in cut


def seconds(ticks: int) -> float:
    """Convert Raft ticks to virtual seconds."""
    return round(ticks * TICK, 1)


class ElectionTimer(NamedTuple):
    """A member's election `timeout` and the part that is `left`, in ticks, and the seconds since it heard from a leader."""

    timeout: int
    left: int
    silence: float


def election_timers(members: Sequence[Member], now: float) -> dict[int, ElectionTimer]:
    """Return the election timer of each running member that can campaign, by member ID."""
    return {
        member.id: ElectionTimer(
            member.raft.timeout, member.raft.ticks_until_timeout, 0.0 if member.heard is None else now - member.heard
        )
        for member in members
        if member.runs and not member.leads and member.raft is not None and member.raft.ticks_until_timeout is not None
    }


def elected(
    winner: Member,
    members: Mapping[int, Member],
    before: Mapping[int, ElectionTimer],
    cut: Collection[Direction],
    now: float,
) -> Elected:
    """Return the journal event for the election that `winner` has just won.

    `before` has the timers before the tick in which it campaigned. It is empty if the election took time, or if no
    timeout started it.
    """
    raft = winner.raft
    assert raft is not None
    voters = tuple(members[id].name for id, granted in sorted(raft.votes.items()) if granted and id in members)
    if (own := before.get(winner.id)) is None:
        silence = 0.0 if winner.heard is None else round(now - winner.heard, 1)
        return Elected(winner.name, raft.term, total=len(raft.voters), voters=voters, silence=silence)
    heard = {members[id].name: one for id, one in before.items() if are_connected(winner, members[id], cut)}
    alike = [(name, one) for name, one in heard.items() if one.timeout - one.left == own.timeout - own.left]
    waits = [Waited(name, seconds(one.timeout)) for name, one in alike]  # only timers that started with the winner's
    return Elected(
        winner.name,
        raft.term,
        total=len(raft.voters),
        voters=voters,
        waits=tuple(sorted(waits, key=lambda one: (one.seconds, one.member != winner.name))),
        silence=round(max(one.silence for one in heard.values()), 1),
    )
