"""The faults that affect an etcd cluster's links, disks and elections, by member ID."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from django.db.models import QuerySet

from core.kubernetes.etcd.members import Member
from core.lib.impairments import Link, Links
from core.models import HOLD, NO_PREVOTE, SLOW_DISK, Fault
from core.models.prepared import prepared

Direction = tuple[int, int]
"""One direction of a link: the IDs of the sender and the receiver."""

HEALTHY_LINK = Link()


@dataclass(frozen=True)
class Conditions:
    """The effects of the active faults on the links, disks and elections of an etcd cluster.

    cut        the directions in which no message arrives
    impaired   the other directions that delay, reorder or lose messages
    fsync      virtual seconds for one fsync, of the members that have a slow disk
    is_held    messages wait until a user delivers them, and the members' timers stand still
    """

    cut: frozenset[Direction] = frozenset()
    impaired: Mapping[Direction, Link] = field(default_factory=dict)
    fsync: Mapping[int, float] = field(default_factory=dict)
    is_held: bool = False
    pre_vote: bool = True

    @cached_property
    def is_timed(self) -> bool:
        """Whether replication can take virtual time."""
        return self.is_held or bool(self.impaired or self.fsync)

    @cached_property
    def needs_heartbeats(self) -> bool:
        """Whether heartbeats and timeouts can change a cluster that is in sync, so that each must be simulated."""
        is_one_way = any((receiver, sender) not in self.cut for sender, receiver in self.cut)
        return bool(self.impaired or self.fsync) or is_one_way or (bool(self.cut) and not self.pre_vote)

    def link(self, sender: int, receiver: int) -> Link:
        """Return the delay, jitter and loss of the link from one member to another. Partitions are in `cut`."""
        return self.impaired.get((sender, receiver), HEALTHY_LINK)

    def response_time(self, leader: int, follower: int) -> float:
        """Return the least virtual seconds from sending an entry to receiving its acknowledgment."""
        return self.link(leader, follower).delay + self.fsync.get(follower, 0.0) + self.link(follower, leader).delay


def conditions_now(cluster_id: int, members: Sequence[Member]) -> Conditions:
    """Read the cluster's active faults from the database, and return their effects on `members`."""
    return conditions_of(members, _active(cluster_id))


def conditions_of(members: Sequence[Member], faults: Iterable[Fault]) -> Conditions:
    """Return the effects of `faults` on the links, disks and elections of `members`."""
    faults = list(faults)
    if not faults:
        return Conditions()
    links, ids = Links(faults), {member.name: member.id for member in members}
    found = {(ids[one], ids[other]): links.between(one, other) for one in ids for other in ids if one != other}
    cut = frozenset(pair for pair, link in found.items() if link.is_cut or link.loss >= 1)
    kinds = {fault.kind for fault in faults}
    return Conditions(
        cut=cut,
        impaired={pair: link for pair, link in found.items() if pair not in cut and link != HEALTHY_LINK},
        fsync={ids[fault.target]: fault.amount for fault in faults if fault.kind == SLOW_DISK and fault.target in ids},
        is_held=HOLD in kinds,
        pre_vote=NO_PREVOTE not in kinds,
    )


@prepared
def _active(cluster_id: int) -> QuerySet[Fault]:
    return Fault.open(cluster_id)
