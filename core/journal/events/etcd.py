"""Journal events of etcd: Raft messages, elections and quorum."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.events.base import JournalEvent, each


@dataclass(frozen=True, slots=True)
class RaftMessage(JournalEvent):
    """An etcd member sent a Raft message. `entries` is the number of log entries after `index` that it carries. `lost`
    means that a partition or a stopped receiver dropped it."""

    kind = "raft.message"
    fine = True
    packed = True
    author = "from_"
    type: str
    from_: str
    to: str
    term: int
    index: int = 0
    log_term: int = 0
    entries: int = 0
    commit: int = 0
    reject: bool = False
    lost: bool = False


@dataclass(frozen=True, slots=True)
class RoleChanged(JournalEvent):
    """An etcd member changed its role or started to follow another leader."""

    kind = "raft.role"
    author = "member"
    member: str
    role: str
    term: int
    leader: str | None = None


@dataclass(frozen=True, slots=True)
class VoteCast(JournalEvent):
    """An etcd member granted or refused a vote. `pre` marks a pre-vote, which is not binding."""

    kind = "raft.vote"
    author = "member"
    member: str
    candidate: str
    term: int
    granted: bool
    pre: bool = False


class Waited(NamedTuple):
    """The virtual seconds without a leader after which a member started an election, or would have."""

    member: str
    seconds: float


@dataclass(frozen=True, slots=True)
class Elected(JournalEvent):
    """An etcd member won an election with the votes of `voters`, out of `total` voting members. `waits` lists the
    election timeouts of the winner and of the members that started to wait at the same time. It is empty
    after a leadership transfer, a forced timeout or delayed votes. `silence` is the time without a leader, in
    virtual seconds."""

    kind = "raft.election"
    author = "member"
    member: str
    term: int
    total: int
    voters: tuple[str, ...] = each(str)
    waits: tuple[Waited, ...] = each(Waited._make)
    silence: float = 0.0


@dataclass(frozen=True, slots=True)
class Committed(JournalEvent):
    """An etcd member learned a new commit index."""

    kind = "raft.commit"
    fine = True
    packed = True
    author = "member"
    member: str
    commit: int
    term: int


@dataclass(frozen=True, slots=True)
class QuorumChanged(JournalEvent):
    """etcd lost or regained quorum (`has`). `alive` members are running and `needed` make a quorum. `but` describes
    running members that do not count."""

    kind = "etcd.quorum"
    has: bool
    alive: int
    needed: int
    but: str = ""
