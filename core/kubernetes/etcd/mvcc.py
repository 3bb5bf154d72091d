"""Multi-version concurrency control: the types of etcd's writes, and the rules for applying them.

Each change gets the next revision of the whole store. As in an etcd Txn, an operation's precondition (`expected`) is
checked when it is applied, so an entry that commits late is compared with the state at that time. `keyspace` passes in
only committed entries. Simplified: an operation has one key, and there are no leases.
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
    """The reason why a write did not succeed.

    COMPARE    the key did not have the expected revision
    NO_LEADER  nothing was proposed
    TIMEOUT    no majority acknowledged the entry, which may still be applied later
    """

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
    """etcd's ErrCompacted: the requested revision has been compacted."""

    def __init__(self, revision: int, compacted: int) -> None:
        super().__init__(COMPACTED)
        self.revision = revision
        self.compacted = compacted


class Version(NamedTuple):
    """The MVCC counters of a key: etcd's `mod_revision`, `create_revision` and `version`."""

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
    """Apply `entries` in order to a store at `revision`, and return the change or failed comparison of each.

    `current` holds the versions of the affected keys, and is updated in place.
    """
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
