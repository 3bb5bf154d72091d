"""The key space of a cluster within one transaction: what Raft committed is applied to it, in order and once.

All members hold the same entries up to their commits, so one key space stands for all of theirs: `applied` is as far as the
newest of them. An entry's operation is at hand when it was proposed in this transaction; one of an earlier transaction, which no
majority could confirm then, is read back. `ClusterObject` rows are the newest version of each key, `history` has all.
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
    """`changes` is all that was applied within the transaction, oldest first."""

    def __init__(self, cluster: Cluster, now: float, applied: int, index: KeyIndex | None = None) -> None:
        self.cluster = cluster
        self.now = now
        self.applied = applied
        self._index = index
        self.changes: list[Change] = []
        self._proposed: dict[EntryId, Op] = {}  # and not applied yet
        self._outcomes: dict[EntryId, Outcome] = {}

    def add_proposals(self, run: Run, ops: Sequence[Op]) -> None:
        """The leader has appended `ops` as the entries of `run`."""
        self._proposed.update(zip(_entry_ids(run), ops, strict=True))

    def outcomes(self, run: Run) -> list[Outcome]:
        """What became of the entries of `run`; TIMEOUT: no majority has confirmed it."""
        return [self._outcomes.get(id, Failure.TIMEOUT) for id in _entry_ids(run)]

    def apply(self, log: Log, logs: Sequence[Log]) -> None:
        """Apply what is committed in `log` and was not applied yet. A lost entry is kept while one of `logs` may show it."""
        ids = [id for run in log.slice(self.applied + 1, log.commit) for id in _entry_ids(run)]
        late: dict[EntryId, Op] = {}
        if not all(map(self._proposed.__contains__, ids)):
            late = history.uncommitted_ops(self.cluster.pk, self.applied, log.commit)
        self.applied = log.commit
        # A no-op, by which a leader opened its term, is nobody's operation.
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
        for entry, outcome in zip(
            entries, mvcc.apply_entries(entries, cluster.revision, current, self.now), strict=True
        ):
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
        """Keep what was proposed and not confirmed: a majority may still be found for it."""
        if self._proposed:
            history.write_uncommitted(self.cluster.pk, (Entry(*id, op) for id, op in self._proposed.items()), self.now)


def _entry_ids(run: Run) -> list[EntryId]:
    term, first, last = run
    return [(term, index) for index in range(first, last + 1)]


def _write_newest(cluster_id: int, newest: Mapping[str, tuple[Op, Change]]) -> None:
    """Bring the newest version of each key up to date."""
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
