"""Lets a user drive Raft step by step, such as by forcing a timeout. Each function raises ValueError to refuse."""

from core.kubernetes.etcd import latency
from core.kubernetes.etcd.connectivity import committed_configuration, leader_of
from core.kubernetes.etcd.election_timers import hears_leader
from core.kubernetes.etcd.envelopes import Envelope
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.transport import Transport
from core.lib.language import noted


def find_message(transport: Transport, id: int) -> Envelope:
    """Return the message in flight that has this ID."""
    for envelope in latency.in_flight(transport.by_id):
        if envelope.id == id:
            return envelope
    raise ValueError(noted("message {id:d} is not in flight", id=id))


def force_timeout(transport: Transport, name: str) -> None:
    """Expire a member's timer now: a leader sends heartbeats, and any other member starts an election.

    The skipped time also passes for the other members, so those without a leader stop ignoring vote requests.
    """
    member = _voter(transport, name)
    assert member.raft is not None
    if member.leads:
        member.raft.broadcast_heartbeat()
        return
    for other in transport.members:
        is_cut_off = transport.conditions.is_held or not hears_leader(other, transport.members, transport.cut)
        if other.raft is not None and other.runs and not other.leads and is_cut_off:
            other.raft.expire_lease()
    transport.time_out(member)


def propose_empty(transport: Transport, name: str) -> None:
    """Append an entry at a member that leads in its own view, even if another has replaced it."""
    member = _voter(transport, name)
    assert member.raft is not None
    if (run := member.raft.propose()) is None:
        raise ValueError(noted("{member} is not a leader that accepts proposals", member=name))
    transport.empty_entries.append((run[0], run[1]))


def transfer_leadership(transport: Transport, name: str) -> Member:
    """Ask the leader to hand over to a member, and return that member."""
    member, leader = _voter(transport, name), leader_of(transport.members)
    if leader is None or leader.raft is None:
        raise ValueError(noted("etcd has no leader that could hand over"))
    if leader is member:
        raise ValueError(noted("{member} is already the leader", member=name))
    leader.raft.transfer_leader(member.id)
    return member


def _voter(transport: Transport, name: str) -> Member:
    member = next((member for member in transport.members if member.name == name), None)
    if member is None or not member.runs:
        raise ValueError(noted("{member} is not running", member=name))
    if member.hard_state.blank or member.id not in committed_configuration(transport.members).voters:
        raise ValueError(noted("{member} is not a voting member", member=name))
    return member
