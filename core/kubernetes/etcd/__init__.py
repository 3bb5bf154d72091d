"""etcd, with simulated members that run the real Raft algorithm.

A `Transaction` works on one cluster. It loads the members (`member_store`, `members`), ticks Raft up to the virtual time
(`ticker`), proposes a batch of writes, and delivers messages until none is due (`transport`). It then applies the
entries that a quorum has stored (`keyspace`, `mvcc`, `history`). All of this commits atomically. `raft/` is the
consensus algorithm, without I/O. `membership`, `space` and `restore` are the operations of an administrator.

Upstream: `server/etcdserver` and `server/storage/mvcc` in etcd-io/etcd. Here, a member is a database row instead of a
process, and all members share one copy of the keys, in SQL instead of bbolt. There is no gRPC API, and there are no
leases. Each write compares and changes one key. A `Transaction` is a database transaction, not etcd's `Txn`. While the
members are in sync and no fault can disturb them, the cluster is *settled*, and heartbeats are not simulated.

An import contract limits this package to the API server, the faults, the engine and the processes.

Start with: `transaction.py`.
"""

from core.kubernetes.etcd.group import Group
from core.kubernetes.etcd.history import changes_since, kept_since, newest_versions, range_at, values_of
from core.kubernetes.etcd.mvcc import Change, Failure, Op, Outcome, Pending
from core.kubernetes.etcd.status import group_status, group_status_then
from core.kubernetes.etcd.transaction import Transaction

__all__ = [
    "Change",
    "Failure",
    "Group",
    "Op",
    "Outcome",
    "Pending",
    "Transaction",
    "changes_since",
    "group_status",
    "group_status_then",
    "kept_since",
    "newest_versions",
    "range_at",
    "values_of",
]
