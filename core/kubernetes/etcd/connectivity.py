"""Determines which etcd members can reach each other, who leads, whether there is a quorum, and whether all are in sync.

These are pure functions over the members and their `Conditions`. `raft.quorum` defines a majority.
"""

from collections.abc import Collection, Sequence
from operator import attrgetter

from core.kubernetes.etcd.conditions import Conditions, Direction
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import ELECTION_TICKS, Configuration, needed
from core.kubernetes.etcd.raft.quorum import Voter, can_elect, followers

TICK = 0.1  # virtual seconds
ELECTION_TIMEOUT = ELECTION_TICKS * TICK


def are_connected(one: Member, other: Member, cut: Collection[Direction]) -> bool:
    """Return whether both members are running and can reach each other in both directions."""
    return one.runs and other.runs and (one.id, other.id) not in cut and (other.id, one.id) not in cut


def committed_configuration(members: Sequence[Member]) -> Configuration:
    """Return the cluster's voters and learners, according to the member with the highest commit index."""
    newest = max((member.log for member in members), key=lambda log: log.commit, default=None)
    return newest.configuration if newest is not None else Configuration()


def voter_states(members: Sequence[Member], conditions: Conditions) -> dict[int, Voter]:
    """Return the state that decides elections (reachable peers, log and term) for each voting member, by ID."""
    ids = committed_configuration(members).voters
    voters = [member for member in members if member.id in ids]
    return {member.id: _voter_state(member, voters, conditions) for member in voters}


def _voter_state(member: Member, voters: Sequence[Member], conditions: Conditions) -> Voter:
    """Return a member's log position and term, the voters that it reaches, and which of them respond too slowly.

    A new leader steps down unless a majority responds within one election timeout. An established leader gets a steady
    stream of responses however long the delay is, but none from a member that waits for its disk.
    """
    hears = frozenset(other.id for other in voters if are_connected(member, other, conditions.cut))
    peers = hears - {member.id} if conditions.is_timed and not conditions.is_held else ()
    slow = frozenset(id for id in peers if conditions.response_time(member.id, id) >= ELECTION_TIMEOUT)
    return Voter(
        hears=hears,
        blank=member.hard_state.blank,
        log=(member.log.last_term, member.log.last_index),
        term=member.hard_state.term,
        leads=member.leads and (not slow or member.is_established),
        slow=slow,
        stalled=frozenset(id for id in slow if conditions.fsync.get(id, 0.0) >= 2 * ELECTION_TIMEOUT),
    )


def leader_of(members: Sequence[Member]) -> Member | None:
    """Return the running leader with the highest term, or None. That leader may have lost its majority."""
    leading = [member for member in members if member.runs and member.leads]
    return leading[0] if len(leading) == 1 else max(leading, key=attrgetter("hard_state.term"), default=None)


def known_leader(member: Member, members: Sequence[Member], cut: Collection[Direction]) -> Member | None:
    """Return the leader that a member follows and reaches, which may be the member itself."""
    reached = (each for each in members if each.leads and are_connected(each, member, cut))
    return next((each for each in reached if member.raft and each.id == member.raft.leader), None)


def working_leader(members: Sequence[Member], conditions: Conditions) -> Member | None:
    """Return the leader, if it has committed in its term and a majority responds to it in time."""
    leader, voters = leader_of(members), voter_states(members, conditions)
    if leader is None or not leader.is_established or leader.id not in voters:
        return None
    return leader if followers(leader.id, voters) else None


def has_quorum(members: Sequence[Member], conditions: Conditions) -> bool:
    """Return whether a majority of the voters has a leader or can elect one."""
    return can_elect(voter_states(members, conditions))


def is_settled(members: Sequence[Member], conditions: Conditions) -> bool:
    """Return whether Raft ticks can be skipped: the members are in sync, and no message or fault can change that."""
    return not conditions.needs_heartbeats and not has_messages(members) and is_in_sync(members, conditions.cut)


def has_messages(members: Sequence[Member]) -> bool:
    """Return whether any Raft message is in flight between the members."""
    return any(map(attrgetter("inbox"), members))


def is_in_sync(members: Sequence[Member], cut: Collection[Direction]) -> bool:
    """Return whether there is exactly one leader, it reaches a majority, and every member it reaches has its whole log."""
    leading = [member for member in members if member.runs and member.leads]
    if len(leading) != 1:
        return False
    (leader,) = leading
    leader_raft, last = leader.raft, leader.log.last_index
    assert leader_raft is not None
    if leader_raft.transferee or leader.log.commit != last:
        return False
    level, in_sync = (leader.id, leader_raft.term, last, last, False), 0
    for member in members:
        if (raft := member.raft) is None:
            continue
        if are_connected(leader, member, cut):
            if (raft.leader, raft.term, raft.log.commit, raft.log.last_index, raft.blank) != level:
                return False
            in_sync += member.id in leader_raft.voters
        elif member.runs and raft.leader == leader.id:
            return False  # it cannot reach its leader, so its election timer will expire
    return in_sync >= needed(len(leader_raft.voters))
