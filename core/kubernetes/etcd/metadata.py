"""The metadata of an etcd cluster: its IDs, member URLs, alarms and database file sizes.

It is stored in `Cluster.etcd`, which stays empty until something differs from the defaults. Members are keyed by their
Raft ID, which is never used twice.
"""

from dataclasses import asdict, dataclass, field
from typing import Any

from core.journal.events import Before
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.transaction import Transaction
from core.lib.kube import controlplane
from core.lib.kube.etcd import member_id
from core.models import Cluster


@dataclass(slots=True)
class Identity:
    """A member as `etcdctl member list` shows it. `name` and `client_urls` are empty until it has started.

    container   the container that created its data directory
    """

    id: str
    peer_url: str
    name: str = ""
    client_urls: list[str] = field(default_factory=list)
    container: str = ""


@dataclass(slots=True)
class Generation:
    """An earlier etcd cluster that a snapshot restore replaced at `revision`. `members` is keyed by member name."""

    number: int
    cluster_id: str
    revision: int
    members: dict[str, Identity]


@dataclass(slots=True)
class Metadata:
    """The IDs, alarms, space quotas and restore history of an etcd cluster.

    generation   counts the restores; a data directory records the generation that it belongs to
    snapshot     the checksum of the snapshot that this generation started from
    quotas       bytes, of the members that do not have the default
    allocated    bytes of a member's database file at the last compaction, until it is defragmented
    filler       the revision and the bytes of the old revisions that the fault `fill` simulates
    measured     the compacted revision, a later revision, and the bytes in use at that revision
    """

    cluster_id: str = ""
    generation: int = 0
    snapshot: str = ""
    members: dict[str, Identity] = field(default_factory=dict)
    earlier: list[Generation] = field(default_factory=list)
    alarms: list[str] = field(default_factory=list)
    quotas: dict[str, int] = field(default_factory=dict)
    allocated: dict[str, int] = field(default_factory=dict)
    filler: tuple[int, int] | None = None
    measured: tuple[int, int, int] | None = None

    @classmethod
    def parse(cls, stored: dict[str, Any]) -> Metadata:
        """Deserialize the JSON field `Cluster.etcd`. Changing the result does not change `stored`."""
        parsed = cls(**stored)
        parsed.members = _identities(parsed.members)
        parsed.earlier = [
            Generation(**each | {"members": _identities(each["members"])}) for each in stored.get("earlier", ())
        ]
        parsed.alarms, parsed.quotas, parsed.allocated = [*parsed.alarms], {**parsed.quotas}, {**parsed.allocated}
        parsed.filler = tuple(stored["filler"]) if parsed.filler else None
        parsed.measured = tuple(stored["measured"]) if parsed.measured else None
        return parsed

    def identity(self, member: Member) -> Identity:
        """Return a member's identity. One that has not started yet has the peer URL that kubeadm gives its node."""
        peer_url = f"https://{controlplane.address_of(controlplane.node_of(member.name))}:2380"
        return self.members.get(key_of(member)) or Identity(member_id(peer_url), peer_url)

    def save(self, transaction: Transaction, *, undoable: bool = True) -> None:
        """Store the metadata of the current members. With `undoable`, the timeline can show the previous value."""
        keys = {key_of(member) for member in transaction.members}
        stored = {**asdict(self), "alarms": [key for key in self.alarms if key in keys]}
        for name in ("members", "quotas", "allocated"):
            stored[name] = {key: value for key, value in stored[name].items() if key in keys}
        stored = {name: list(value) if isinstance(value, tuple) else value for name, value in stored.items() if value}
        cluster = transaction.cluster
        if stored == cluster.etcd:
            return
        if undoable:
            transaction.record(Before("cluster", {"etcd": {"etcd": cluster.etcd}}))
        cluster.etcd = stored
        Cluster.objects.filter(pk=cluster.pk).update(etcd=stored)


def key_of(member: Member) -> str:
    """Return the key of a member in the metadata."""
    return str(member.id)


def _identities(stored: dict[str, Any]) -> dict[str, Identity]:
    return {key: Identity(**value) for key, value in stored.items()}
