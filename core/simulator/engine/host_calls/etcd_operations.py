"""etcd's membership and maintenance requests, as one member serves them. Responses have the fields of etcd's API."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from core.journal import announce
from core.journal.events import EtcdChanged
from core.kubernetes.etcd import Transaction, health, membership, space
from core.kubernetes.etcd.connectivity import committed_configuration, known_leader, leader_of
from core.kubernetes.etcd.members import MEMBERS_MAX, Member
from core.kubernetes.etcd.membership import Refused
from core.kubernetes.etcd.metadata import Metadata, key_of
from core.kubernetes.etcd.status import applied_revision
from core.lib.kube import controlplane
from core.lib.kube.controlplane import node_at
from core.lib.language import noted
from core.linux.programs.servers.web import split_url
from core.simulator.engine.host_calls.call import Call

Response = dict[str, Any]

NOT_FOUND = "etcdserver: member not found"
BAD_TRANSFEREE = "etcdserver: bad leader transferee"
NO_LEADER = "etcdserver: no leader"


class WaitForQuorum(Exception):
    """The member cannot serve the request yet. The client tries again until its time-out."""


@contextmanager
def open_transaction(call: Call) -> Iterator[Transaction]:
    """Lock the cluster for a host call, and announce what has changed."""
    with call.engine.server.group.transaction() as transaction:
        call.engine.fence.check()
        topology = transaction.cluster.topology
        yield transaction
    if transaction.changes or transaction.journal:
        call.changed()
        announce(transaction, topology=transaction.cluster.topology != topology)


@dataclass(frozen=True, slots=True)
class Serving:
    """A request to `member` from a client on the node `by`."""

    transaction: Transaction
    member: Member
    by: str
    version: str

    @property
    def metadata(self) -> Metadata:
        """The metadata as it is now."""
        return Metadata.parse(self.transaction.cluster.etcd)

    @property
    def is_learner(self) -> bool:
        """Whether the member has no vote."""
        return self.member.id in committed_configuration(self.transaction.members).learners

    @property
    def revision(self) -> int:
        """The newest revision that the member has applied."""
        return applied_revision(self.transaction.cluster, self.member, self.transaction.members)

    def id_of(self, member: Member) -> int:
        """Return the ID that clients know a member by."""
        return int(self.metadata.identity(member).id, 16)

    def find(self, id: int, error: str = NOT_FOUND) -> Member:
        """Return the member with this ID. Raises Refused."""
        for member in self.transaction.members:
            if self.id_of(member) == id:
                return member
        raise Refused(error)

    def header(self) -> Response:
        """Return the header of a response."""
        ids = {"cluster_id": int(self.metadata.cluster_id or "0", 16), "member_id": self.id_of(self.member)}
        return ids | {"revision": self.revision, "raft_term": self.member.hard_state.term}

    def need_quorum(self) -> None:
        """Raise WaitForQuorum unless the member reaches a leader that has a majority."""
        transaction = self.transaction
        problem = health.problems(transaction.members, transaction.transport.conditions)[self.member.name]
        if problem.blocks_requests or not transaction.confirm_read():
            raise WaitForQuorum

    def record(self, operation: str, message: str) -> None:
        """Journal a change, and have the drivers and the dashboard read the members again."""
        self.transaction.cluster.increment_topology()
        self.transaction.record(EtcdChanged(operation, message, self.by))


def list_members(serving: Serving, *, serializable: bool = True) -> Response:
    """Return the members in the order of their IDs."""
    if not serializable:
        serving.need_quorum()
    members = [_describe(serving, member) for member in serving.transaction.members]
    return {"header": serving.header(), "members": sorted(members, key=lambda each: each["ID"])}


def add_member(serving: Serving, *, peer_url: str, learner: bool) -> Response:
    """Add the member of the control plane node at this URL. It takes part once etcd starts there."""
    transaction, node = serving.transaction, node_at(split_url(peer_url)[0])
    if not transaction.cluster.components.filter(target=f"node/{node}").exists():
        return {"refusal": "a member whose peer URL is not the address of a control plane node"}
    serving.need_quorum()
    name = controlplane.target_on(controlplane.ETCD, node)
    if len(transaction.members) >= MEMBERS_MAX and transaction.member(name) is None:
        return {"refusal": f"a cluster of more than {MEMBERS_MAX} members"}
    membership.add_unstarted(transaction, name, peer_url, learner=learner)
    serving.record("member add", noted("{member} was added to etcd, and has not started yet", member=name))
    return list_members(serving) | {"member": _describe(serving, transaction.members[-1])}


def remove_member(serving: Serving, *, id: int) -> Response:
    """Remove a member, which may be the one that serves the request."""
    serving.need_quorum()
    member, header = serving.find(id), serving.header()
    membership.remove(serving.transaction, member)
    serving.record("member remove", noted("{member} was removed from etcd", member=member.name))
    return list_members(serving) | {"header": header}


def promote_member(serving: Serving, *, id: int) -> Response:
    """Give a learner its vote."""
    serving.need_quorum()
    member = serving.find(id)
    membership.promote(serving.transaction, member)
    serving.record("member promote", noted("{member} was promoted to a voting member", member=member.name))
    return list_members(serving)


def move_leader(serving: Serving, *, id: int) -> Response:
    """Start the transfer, and respond once the other member leads."""
    transaction, successor = serving.transaction, serving.find(id, BAD_TRANSFEREE)
    if successor.id not in committed_configuration(transaction.members).voters:
        raise Refused(BAD_TRANSFEREE)
    if successor is leader_of(transaction.members):
        return {}
    try:
        has_moved = transaction.transfer_leadership(successor.name)
    except ValueError:
        raise WaitForQuorum from None
    serving.record("move-leader", noted("the leader of etcd was asked to hand over to {member}", member=successor.name))
    if not has_moved:
        raise WaitForQuorum
    return {}


def status(serving: Serving) -> Response:
    """Return what the member knows about itself."""
    transaction, member = serving.transaction, serving.member
    size = space.sizes(transaction.cluster)[member.name]
    leader = known_leader(member, transaction.members, transaction.transport.cut)
    alarms = [f"memberID:{id} alarm:NOSPACE " for id in _alarms(serving)]
    return {
        "header": serving.header(),
        "version": serving.version,
        "dbSize": size.total,
        "leader": serving.id_of(leader) if leader else 0,
        "raftIndex": member.log.commit,
        "raftTerm": member.hard_state.term,
        "raftAppliedIndex": member.log.commit,
        "errors": alarms if leader else [NO_LEADER, *alarms],
        "dbSizeInUse": size.in_use,
        "isLearner": serving.is_learner,
        "storageVersion": f"{serving.version.rpartition('.')[0]}.0",
        "dbSizeQuota": size.quota,
    }


def list_alarms(serving: Serving) -> Response:
    """Return the IDs of the members that have raised the NOSPACE alarm, and the `seconds` that a commit takes."""
    serving.need_quorum()
    transaction = serving.transaction
    seconds = health.commit_seconds(serving.member, transaction.members, transaction.transport.conditions)
    return {"header": serving.header(), "alarms": _alarms(serving), "seconds": seconds}


def disarm(serving: Serving) -> Response:
    """Clear the alarms, and return them."""
    response = list_alarms(serving)
    if response["alarms"]:
        space.disarm(serving.transaction)
        serving.record("alarm disarm", noted("the alarms of etcd were disarmed"))
    return response


def compact(serving: Serving, *, revision: int) -> Response:
    """Discard the revisions before `revision`."""
    serving.need_quorum()
    space.compact(serving.transaction, revision)
    serving.record("compaction", noted("etcd was compacted up to revision {revision}", revision=revision))
    return {}


def defragment(serving: Serving) -> Response:
    """Shrink the member's database file."""
    space.defragment(serving.transaction, serving.member)
    serving.record("defrag", noted("the database of {member} was defragmented", member=serving.member.name))
    return {}


def _alarms(serving: Serving) -> list[int]:
    raised = serving.metadata.alarms
    return [serving.id_of(member) for member in serving.transaction.members if key_of(member) in raised]


def _describe(serving: Serving, member: Member) -> Response:
    identity = serving.metadata.identity(member)
    return {
        "ID": int(identity.id, 16),
        "name": identity.name,
        "peerURLs": [identity.peer_url],
        "clientURLs": identity.client_urls,
        "isLearner": member.id in committed_configuration(serving.transaction.members).learners,
    }
