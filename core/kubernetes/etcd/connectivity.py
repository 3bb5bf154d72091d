"""Who hears whom, and what follows from it: whether a majority can meet, and whether time would change anything.

These are pure functions over the members and their `Conditions`. `raft.quorum` defines a majority.
"""

from collections.abc import Collection, Sequence
from operator import attrgetter

from core.kubernetes.etcd.conditions import Conditions, Wire
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.raft import ELECTION_TICKS, Configuration, needed
from core.kubernetes.etcd.raft.quorum import Voter, can_elect, followers

TICK = 0.1  # virtual seconds
ELECTION_TIMEOUT = ELECTION_TICKS * TICK


def are_joined(one: Member, other: Member, cut: Collection[Wire]) -> bool:
    """Whether two members run and hear each other, in both directions."""
    return one.runs and other.runs and (one.id, other.id) not in cut and (other.id, one.id) not in cut


def belonging(members: Sequence[Member]) -> Configuration:
    """Who belongs to the group now: by the newest change that any of them knows to be committed."""
    newest = max((member.log for member in members), key=lambda log: log.commit, default=None)
    return newest.configuration if newest is not None else Configuration()


def standings(members: Sequence[Member], conditions: Conditions) -> dict[int, Voter]:
    """What of each voter decides who can be elected, by id. Learners decide nothing."""
    ids = belonging(members).voters
    voters = [member for member in members if member.id in ids]
    return {member.id: _standing(member, voters, conditions) for member in voters}


def _standing(member: Member, voters: Sequence[Member], conditions: Conditions) -> Voter:
    """A new leader steps down unless a majority responds within one election timeout. An established leader gets a steady
    stream of responses however long the delay is, but none from a member that waits for its disk."""
    hears = frozenset(other.id for other in voters if are_joined(member, other, conditions.cut))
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
    """Whom a client finds: the running leader of the newest term. It may be one that lost its majority."""
    leading = [member for member in members if member.runs and member.leads]
    return leading[0] if len(leading) == 1 else max(leading, key=attrgetter("hard_state.term"), default=None)


def known_leader(member: Member, members: Sequence[Member], cut: Collection[Wire]) -> Member | None:
    """Return the leader that a member follows and reaches, which may be the member itself."""
    reached = (each for each in members if each.leads and are_joined(each, member, cut))
    return next((each for each in reached if member.raft and each.id == member.raft.leader), None)


def working_leader(members: Sequence[Member], conditions: Conditions) -> Member | None:
    """Return the leader, if it has committed in its term and a majority responds to it in time."""
    leader, standing = leader_of(members), standings(members, conditions)
    if leader is None or not leader.is_established or leader.id not in standing:
        return None
    return leader if followers(leader.id, standing) else None


def has_quorum(members: Sequence[Member], conditions: Conditions) -> bool:
    """Whether a majority has a leader or can elect one: enough members run, remember, and reach each other in time."""
    return can_elect(standings(members, conditions))


def is_settled(members: Sequence[Member], conditions: Conditions) -> bool:
    """Whether time would change nothing: the members are in sync, and no message is in flight or could upset them."""
    return not conditions.needs_heartbeats and not has_messages(members) and is_in_sync(members, conditions.cut)


def has_messages(members: Sequence[Member]) -> bool:
    """Whether a message is in flight."""
    return any(map(attrgetter("inbox"), members))


def is_in_sync(members: Sequence[Member], cut: Collection[Wire]) -> bool:
    """Whether all that reach the leader follow it and hold its log, and nobody else leads."""
    leading = [member for member in members if member.runs and member.leads]
    if len(leading) != 1:
        return False
    (leader,) = leading
    ruling, last = leader.raft, leader.log.last_index
    assert ruling is not None
    if ruling.transferee or leader.log.commit != last:
        return False
    level, voices = (leader.id, ruling.term, last, last, False), 0
    for member in members:
        if (raft := member.raft) is None:
            continue
        if are_joined(leader, member, cut):
            if (raft.leader, raft.term, raft.log.commit, raft.log.last_index, raft.blank) != level:
                return False
            voices += member.id in ruling.voters
        elif member.runs and raft.leader == leader.id:
            return False  # it waits for a leader that it cannot hear, and will notice
    return voices >= needed(len(ruling.voters))
