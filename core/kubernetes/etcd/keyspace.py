"""etcd's state machine: applies committed Raft entries to the keys, in order and exactly once.

All members hold the same committed entries, so they share one key space, which follows the highest commit index.
Operations that the current transaction proposed are in memory. Those that an earlier transaction could not commit are
read from the database. `ClusterObject` rows hold the latest version of each key, and `history` holds all versions.
"""

from collections.abc import Mapping, Sequence
from operator import itemgetter

from core.kubernetes.etcd import history, mvcc
from core.kubernetes.etcd.history import EntryId
from core.kubernetes.etcd.key_index import KeyIndex, read_versions
from core.kubernetes.etcd.mvcc import Change, Entry, Failure, Op, Outcome
from core.kubernetes.etcd.raft import Log, Run
from core.models import Cluster
from core.models.store import store
from core.models.write_buffer import Table

OBJECTS = Table(
    "core_clusterobject",
    put="INSERT INTO core_clusterobject (cluster_id, key, resource, namespace, name, uid, revision,"
    " create_revision, version, value) VALUES (%s, %s, %s, %s, %s, %s, %s, %s, %s, %s)"
    " ON CONFLICT (cluster_id, key) DO UPDATE SET uid = excluded.uid, revision = excluded.revision,"
    " create_revision = excluded.create_revision, version = excluded.version, value = excluded.value",
    key=itemgetter(0, 1),
    delete="DELETE FROM core_clusterobject WHERE cluster_id = %s AND key = %s",
)


class KeySpace:
    """Applies committed entries to a cluster's keys during one transaction.

    `applied` is the index of the last applied entry, and `changes` lists this transaction's changes, oldest first.
    """

    def __init__(self, cluster: Cluster, now: float, applied: int, index: KeyIndex | None = None) -> None:
        self.cluster = cluster
        self.now = now
        self.applied = applied
        self._index = index
        self.changes: list[Change] = []
        self._proposed: dict[EntryId, Op] = {}  # and not applied yet
        self._outcomes: dict[EntryId, Outcome] = {}

    def add_proposals(self, run: Run, ops: Sequence[Op]) -> None:
        """Remember the operations that the leader appended as the entries of `run`, to apply them once they commit."""
        self._proposed.update(zip(_entry_ids(run), ops, strict=True))

    def outcomes(self, run: Run) -> list[Outcome]:
        """Return the outcome of each log entry in `run`. An entry that is not committed gets `Failure.TIMEOUT`."""
        return [self._outcomes.get(id, Failure.TIMEOUT) for id in _entry_ids(run)]

    def apply(self, log: Log, logs: Sequence[Log]) -> None:
        """Apply the committed entries of `log` that are not applied yet.

        `logs` are the logs of all members. An overwritten entry stays in the database while one of them may hold it.
        """
        ids = [id for run in log.slice(self.applied + 1, log.commit) for id in _entry_ids(run)]
        late: dict[EntryId, Op] = {}
        if not all(map(self._proposed.__contains__, ids)):
            late = history.uncommitted_ops(self.cluster.pk, self.applied, log.commit)
        self.applied = log.commit
        # The no-op entry that starts a leader's term has no operation.
        self._apply_entries([Entry(*id, op) for id in ids if (op := self._proposed.pop(id, None) or late.get(id))])
        if late:
            undecided = (each.commit for each in logs if each.last_index > each.commit)
            history.delete_unapplied(self.cluster.pk, min(undecided, default=self.applied))

    def _apply_entries(self, entries: list[Entry]) -> None:
        cluster = self.cluster
        versions = read_versions if self._index is None else self._index.versions
        current = versions(cluster, list({entry.op.key: None for entry in entries}))
        applied: list[tuple[Entry, Change]] = []
        newest: dict[str, tuple[Op, Change]] = {}
        outcomes = mvcc.apply_entries(entries, cluster.revision, current, self.now)
        for entry, outcome in zip(entries, outcomes, strict=True):
            self._outcomes[entry.term, entry.index] = outcome
            if isinstance(outcome, Change):
                self.changes.append(outcome)
                applied.append((entry, outcome))
                newest[outcome.key] = (entry.op, outcome)
                if self._index is not None:
                    self._index.apply(outcome)
        if applied:
            cluster.revision = self.changes[-1].revision
            history.write_applied(cluster.pk, applied)
            _write_newest(cluster.pk, newest)

    def save(self) -> None:
        """Store the proposals that are not committed yet, because a later transaction may still commit them."""
        if self._proposed:
            history.write_uncommitted(self.cluster.pk, (Entry(*id, op) for id, op in self._proposed.items()), self.now)


def _entry_ids(run: Run) -> list[EntryId]:
    term, first, last = run
    return [(term, index) for index in range(first, last + 1)]


def _write_newest(cluster_id: int, newest: Mapping[str, tuple[Op, Change]]) -> None:
    """Write the latest version of each changed key to its `ClusterObject` row, and remove the rows of deleted keys."""
    gone = [(cluster_id, key) for key, (_, change) in newest.items() if change.value is None]
    puts = [
        (
            cluster_id, key, op.resource, op.namespace, op.name, op.uid, change.revision, change.create_revision,
            change.version, change.value.decode(),
        )
        for key, (op, change) in newest.items()
        if change.value is not None
    ]  # fmt: skip
    store.write(OBJECTS, puts, deleted=gone)
