"""Whether each etcd member can serve its clients. Health checks, etcdctl and the API server all use this module.

Health depends on whether a quorum is possible (`quorum_state`), so an election alone makes no member unhealthy.
"""

from collections.abc import Sequence

from core.kubernetes.etcd.conditions import Conditions
from core.kubernetes.etcd.connectivity import committed_configuration, leader_of, voter_states
from core.kubernetes.etcd.impact import slowdown
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.quorum_state import in_quorum
from core.lib.kube.health import ETCD_CHECK_SECONDS, Problem
from core.models import State


def problems(members: Sequence[Member], conditions: Conditions) -> dict[str, Problem]:
    """Return, by name, why each member cannot serve a linearizable read."""
    quorum, learners = in_quorum(voter_states(members, conditions)), committed_configuration(members).learners

    def problem_of(member: Member) -> Problem:
        if not member.runs:
            return Problem.FROZEN if member.state == State.PAUSED else Problem.UNREACHABLE
        if member.id in learners:
            return Problem.LEARNER
        if member.id not in quorum:
            return Problem.NO_QUORUM
        return Problem.SLOW if commit_seconds(member, members, conditions) >= ETCD_CHECK_SECONDS else Problem.NONE

    return {member.name: problem_of(member) for member in members}


def commit_seconds(member: Member, members: Sequence[Member], conditions: Conditions) -> float:
    """Return the least time of a write through a member, which responds only after it has applied the entry itself."""
    slow, leader = slowdown(members, conditions), leader_of(members)
    majority = slow["seconds"] if slow else 0.0
    if leader is None or leader is member:
        return majority
    return max(majority, conditions.fsync.get(leader.id, 0.0) + conditions.response_time(leader.id, member.id))


def has_applied(member: Member, members: Sequence[Member], index: int) -> bool:
    """Return whether a member knows that an entry is committed, and has acknowledged that it is on its disk."""
    leader = leader_of(members)
    if leader is None or leader.raft is None or member.log.commit < index:
        return False
    progress = leader.raft.memory.progress.get(member.id)
    return leader is member or (progress is not None and progress.match >= index)
