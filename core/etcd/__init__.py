"""etcd: a consistent key-value store whose members are simulated and whose algorithm is not.

One `Section` is one critical section on one cluster: it loads the members (`roster`, `members`), lets Raft catch up with
virtual time (`ticking`), proposes a batch, carries messages until nothing moves (`wires`), applies what a majority holds
(`keyspace`, `mvcc`, `history`), and all of it commits together or not at all. `raft` is the consensus core, without I/O. Who
may import this package is a contract of its own: the API server, the faults, from outside the cluster's world, and the
engine's clockwork. May import: `journal`, `language`, `models`. Start with: `section.py`.
"""

from core.etcd.group import Group
from core.etcd.history import changes_since, kept_since, newest_versions, values_of
from core.etcd.mvcc import Change, Failure, Op, Outcome
from core.etcd.section import Section
from core.etcd.status import group_status, group_status_then

__all__ = [
    "Change",
    "Failure",
    "Group",
    "Op",
    "Outcome",
    "Section",
    "changes_since",
    "group_status",
    "group_status_then",
    "kept_since",
    "newest_versions",
    "values_of",
]
