"""Multi-version concurrency control: what an operation asks for, and what becomes of it when it is applied.

Every change has a revision, the next number of the whole store. The comparison of an operation (`expected`) is made when it
is applied, as in an etcd Txn: an entry that commits late, after a lost quorum, compares against what is there by then. Only
what Raft committed gets here (`keyspace`). Simplified: one key a transaction, no leases.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

COMPACTED = "etcdserver: mvcc: required revision has been compacted"


@dataclass(slots=True)
class Op:
    """One proposed change: put (`value` is the JSON text) or delete (`value` None) of `key`.

    expected    mod_revision the key must have when this is applied; 0: must not exist; None: whatever there is
    resource, namespace, name, uid   columns of `ClusterObject`
    """

    key: str
    value: bytes | None
    expected: int | None
    resource: str
    namespace: str
    name: str
    uid: str
    actor: str = ""
    cause: int = 0


@dataclass(slots=True)
class Change:
    """One applied change, as watchers see it. `value` is None for a deletion; `prev_revision` 0 for a creation."""

    revision: int
    key: str
    value: bytes | None
    prev_revision: int
    create_revision: int
    version: int
    actor: str
    cause: int
    time: float


class Failure(Enum):
    """NO_LEADER: nothing was proposed. TIMEOUT: no majority confirmed the entry; it may still be applied later."""

    COMPARE = "compare"
    NO_LEADER = "no leader"
    TIMEOUT = "timeout"


@dataclass(frozen=True, slots=True)
class Pending:
    """An entry that is being replicated. Its outcome is not known before the virtual time `synced`."""

    term: int
    index: int
    key: str
    synced: float = 0.0
    member: str = ""  # that has to apply it before the client gets a response


Outcome = Change | Failure | Pending


class CompactedError(LookupError):
    """etcd's ErrCompacted: the wanted revision lies before the oldest that is kept."""

    def __init__(self, revision: int, compacted: int) -> None:
        super().__init__(COMPACTED)
        self.revision = revision
        self.compacted = compacted


class Version(NamedTuple):
    """Where a key stands: its newest change, its creation, and the changes since."""

    revision: int
    create_revision: int
    version: int


@dataclass(slots=True)
class Entry:
    """A committed operation and the Raft entry that carried it."""

    term: int
    index: int
    op: Op


def apply_entries(entries: Sequence[Entry], revision: int, current: dict[str, Version], now: float) -> list[Outcome]:
    """Apply `entries` in order on a store at `revision`, whose touched keys are at `current` (brought up to date)."""
    outcomes: list[Outcome] = []
    for entry in entries:
        op = entry.op
        before = current.get(op.key)
        if (op.expected is not None and op.expected != (before.revision if before else 0)) or (
            op.value is None and before is None
        ):
            outcomes.append(Failure.COMPARE)
            continue
        revision += 1
        mod, created, version = before or (0, revision, 0)
        version = version + 1 if op.value is not None else 0
        outcomes.append(Change(revision, op.key, op.value, mod, created, version, op.actor, op.cause, now))
        if op.value is None:
            del current[op.key]
        else:
            current[op.key] = Version(revision, created, version)
    return outcomes
