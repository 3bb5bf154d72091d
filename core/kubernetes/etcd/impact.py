"""Estimates how slow or lossy links, slow disks and held Raft messages affect writes, for display on the dashboard."""

from collections.abc import Sequence
from typing import TypedDict

from core.kubernetes.etcd.conditions import Conditions
from core.kubernetes.etcd.connectivity import leader_of, voter_states
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.quorum_state import QuorumState, quorum_state_of
from core.kubernetes.etcd.raft.quorum import can_elect, followers, needed
from core.lib.language import noted

HELD = noted("messages are held")
TOO_SLOW = noted("members respond too slowly to keep a leader")
UNRELIABLE = noted("lost or late messages can delay writes")


class Slowdown(TypedDict):
    """The effect of impaired links and disks on a write to etcd.

    seconds        the least virtual time that a commit takes; 0 without a leader
    members        the leader and the fastest followers that complete its majority
    is_unreliable  a link between these loses or reorders messages
    is_too_slow    a majority could elect a leader if its links and disks were faster
    """

    seconds: float
    members: list[str]
    is_unreliable: bool
    is_too_slow: bool


def slowdown(members: Sequence[Member], conditions: Conditions) -> Slowdown | None:
    """Return how the impaired links and disks affect writes, or None if the leader has a majority without them."""
    if not (conditions.impaired or conditions.fsync):
        return None
    voters, leader = voter_states(members, conditions), leader_of(members)
    if leader is None or leader.id not in voters or not (heard := followers(leader.id, voters)):
        if can_elect(voters) or not can_elect(voter_states(members, Conditions(cut=conditions.cut))):
            return None
        return Slowdown(seconds=0.0, members=[], is_unreliable=False, is_too_slow=True)
    costs = {id: _cost(leader.id, id, conditions) for id in heard - {leader.id}}
    fastest = sorted(costs, key=lambda id: (costs[id], id))[: needed(len(voters)) - 1]
    seconds = conditions.fsync.get(leader.id, 0.0) + max((costs[id][0] for id in fastest), default=0.0)
    is_unreliable = any(costs[id][1] for id in fastest)
    if not seconds and not is_unreliable:
        return None
    names = [leader.name, *(member.name for member in members if member.id in fastest)]
    return Slowdown(seconds=round(seconds, 3), members=names, is_unreliable=is_unreliable, is_too_slow=False)


def quorum_with_caveat(members: Sequence[Member], conditions: Conditions) -> QuorumState:
    """Return the state of the quorum, with a warning if held messages or impaired links or disks delay writes."""
    found = quorum_state_of(voter_states(members, conditions))
    if conditions.is_held:
        return found._replace(caveat=HELD)
    slow = slowdown(members, conditions)
    if slow is None:
        return found
    if slow["seconds"]:
        return found._replace(caveat=noted("a write takes at least {seconds:g} s", seconds=slow["seconds"]))
    return found._replace(caveat=TOO_SLOW if slow["is_too_slow"] else UNRELIABLE)


def _cost(leader: int, follower: int, conditions: Conditions) -> tuple[float, bool]:
    """Return the follower's response time, and whether its link is unreliable."""
    links = conditions.link(leader, follower), conditions.link(follower, leader)
    return conditions.response_time(leader, follower), any(link.loss or link.jitter for link in links)
