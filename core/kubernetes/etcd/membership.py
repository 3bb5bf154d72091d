"""Adds, promotes and removes members of a running etcd cluster, with etcd's safety checks and error messages.

A new member normally joins as a learner with an empty disk. After the leader has sent it the log or a snapshot, you can
promote it to a voter. Each step is a log entry (`raft.configuration`) that the leader proposes. As with etcd's default
`--strict-reconfig-check`, a removal that would lose quorum is refused.

Simplified: a change that cannot be committed at once is rolled back instead of waiting in the log.
"""

from collections.abc import Collection

from django.db.models import Q

from core.kubernetes.etcd.connectivity import are_connected, leader_of
from core.kubernetes.etcd.members import MEMBERS_MAX, Member
from core.kubernetes.etcd.metadata import Identity, Metadata
from core.kubernetes.etcd.raft import Configuration, Raft, needed
from core.kubernetes.etcd.transaction import Transaction
from core.lib.kube.etcd import member_id
from core.models import Fault, State

LEARNERS_MAX = 1  # --max-learners
READY_THRESHOLD = 0.9  # of the leader's log; readyPercentThreshold

TIMED_OUT = "etcdserver: request timed out"
UNHEALTHY = "etcdserver: unhealthy cluster"
TOO_FEW = "etcdserver: re-configuration failed due to not enough started members"
TOO_MANY_LEARNERS = "etcdserver: too many learner members in cluster"
PEER_URL_EXISTS = "etcdserver: Peer URLs already exists"
NO_LEARNER = "etcdserver: can only promote a learner member"
NOT_IN_SYNC = "etcdserver: can only promote a learner member which is in sync with leader"


class Refused(ValueError):
    """etcd rejected an operation and changed nothing. The message is etcd's error text."""


def add(transaction: Transaction, name: str, id: int) -> None:
    """Start a new member and add it to the cluster as a learner. `id` must never have been used. Raises Refused."""
    raft, connected = _leader_and_peers(transaction)
    if len(raft.configuration.learners) >= LEARNERS_MAX:
        raise Refused(TOO_MANY_LEARNERS)
    if not connected.issuperset(raft.voters):
        raise Refused(UNHEALTHY)
    transaction.add_member(name, id)
    _reconfigure(transaction, raft, raft.configuration.with_learner(id))


def add_unstarted(transaction: Transaction, name: str, peer_url: str, *, learner: bool = False) -> Identity:
    """Add a member that has not started yet, as `etcdctl member add` does, and return its identity. Raises Refused.

    A voter counts toward the quorum at once, so a group of one stops until the second member starts.
    """
    raft, connected = _leader_and_peers(transaction)
    cluster, metadata = transaction.cluster, Metadata.parse(transaction.cluster.etcd)
    if not connected.issuperset(raft.voters):
        raise Refused(UNHEALTHY)
    if any(member.name == name or metadata.identity(member).peer_url == peer_url for member in transaction.members):
        raise Refused(PEER_URL_EXISTS)
    if learner and len(raft.configuration.learners) >= LEARNERS_MAX:
        raise Refused(TOO_MANY_LEARNERS)
    id = MEMBERS_MAX + 1 + cluster.topology
    cluster.increment_topology()
    transaction.add_member(name, id)
    transaction.members[-1].set_state(State.STOPPED)
    configuration = raft.configuration.with_learner(id) if learner else raft.configuration.with_voter(id)
    _reconfigure(transaction, raft, configuration)
    identity = metadata.members[str(id)] = Identity(member_id(peer_url, f"{id}"), peer_url)
    metadata.save(transaction)
    return identity


def promote(transaction: Transaction, member: Member) -> None:
    """Promote a learner that has caught up with the leader to a voting member. Raises Refused."""
    raft, _ = _leader_and_peers(transaction)
    if member.id not in raft.configuration.learners:
        raise Refused(NO_LEARNER)
    if raft.progress[member.id].match < READY_THRESHOLD * raft.log.last_index:
        raise Refused(NOT_IN_SYNC)
    _reconfigure(transaction, raft, raft.configuration.with_voter(member.id))


def remove(transaction: Transaction, member: Member) -> None:
    """Remove a member from the cluster, delete its data, and end its faults. Raises Refused."""
    raft, connected = _leader_and_peers(transaction)
    if member.id in raft.voters:
        check_removal(member.id, raft.voters, connected)
    _reconfigure(transaction, raft, raft.configuration.without(member.id))
    transaction.remove_member(member)
    heal_faults(transaction, [member.name])
    Metadata.parse(transaction.cluster.etcd).save(transaction)


def heal_faults(transaction: Transaction, removed: Collection[str]) -> None:
    """End the faults of the members with these names, so that a later member of the same name does not inherit them."""
    faults = Fault.open(transaction.cluster.pk).filter(Q(target__in=removed) | Q(peer__in=removed))
    faults.update(healed=transaction.now)


def check_removal(id: int, voters: Collection[int], connected: Collection[int]) -> None:
    """Raise Refused if removing the voter `id` would leave no voters, or too few connected ones for a quorum.

    Removing an unreachable voter is allowed, because that cannot cost the others their quorum.
    """
    staying = [voter for voter in voters if voter != id]
    if not staying:
        raise Refused(TOO_FEW)
    if id in connected and sum(voter in connected for voter in staying) < needed(len(staying)):
        raise Refused(UNHEALTHY)


def _leader_and_peers(transaction: Transaction) -> tuple[Raft, frozenset[int]]:
    """Return the leader and the IDs of the members that it reaches, including itself. Raises Refused without a leader."""
    leader = leader_of(transaction.members)
    if leader is None or leader.raft is None:
        raise Refused(TIMED_OUT)
    cut = transaction.transport.cut
    return leader.raft, frozenset(member.id for member in transaction.members if are_connected(leader, member, cut))


def _reconfigure(transaction: Transaction, raft: Raft, configuration: Configuration) -> None:
    if not transaction.reconfigure(raft, configuration):
        raise Refused(TIMED_OUT)
