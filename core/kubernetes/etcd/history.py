"""Stores and queries the revision history of etcd's keys. The table `core_revision` has one row for each Raft entry.

An entry is stored once, identified by its term and index, however many members hold it. It gets a revision when it is
applied. Until then, it can still be committed, or be overwritten by another leader's entry. The applied rows are the
versions of the keys, which clients can read until they are compacted.
"""

from collections.abc import Iterable, Iterator, Sequence
from operator import itemgetter
from typing import Any

import orjson
from django.db import connection

from core.kubernetes.etcd.mvcc import Change, CompactedError, Entry, Op
from core.models import Cluster
from core.models.journal import ACTOR_MAX
from core.models.prepared import prepared_cursor
from core.models.store import store
from core.models.write_buffer import Table

EntryId = tuple[int, int]
"""An entry's (term, index)."""

COLUMNS = (
    'cluster_id, term, "index", sub, revision, key, resource, value, expected, prev_revision, create_revision, version,'
    " actor, cause, time"
)
WRITE = (
    f"INSERT INTO core_revision ({COLUMNS}) VALUES ({', '.join(['%s'] * 15)})"
    ' ON CONFLICT (cluster_id, "index", term, sub) DO UPDATE SET revision = excluded.revision,'
    " prev_revision = excluded.prev_revision, create_revision = excluded.create_revision,"
    " version = excluded.version, time = excluded.time"
)
REVISIONS = Table("core_revision", WRITE, key=itemgetter(0, 1, 2, 3))
CHANGE_COLUMNS = "revision, key, value, prev_revision, create_revision, version, actor, cause, time"
"""The columns of a `Change`."""
CHUNK = 500  # revisions in one statement


# -- Writing ------------------------------------------------------------------------------------------------------------


def write_applied(cluster_id: int, applied: Iterable[tuple[Entry, Change]]) -> None:
    """Store applied entries with their revisions. An entry that was stored while uncommitted has its row updated."""
    store.write(
        REVISIONS,
        [
            _row(cluster_id, entry, one.revision, one.prev_revision, one.create_revision, one.version, one.time)
            for entry, one in applied
        ],
    )


def write_uncommitted(cluster_id: int, entries: Iterable[Entry], now: float) -> None:
    """Store entries that a leader has appended but not yet committed. They have no revision."""
    store.write(REVISIONS, [_row(cluster_id, entry, None, 0, 0, 0, now) for entry in entries])


def write_empty(cluster_id: int, names: Iterable[EntryId], now: float) -> None:
    """Store entries that change no key, such as the no-op entry with which a leader starts its term."""
    store.write(
        REVISIONS,
        [(cluster_id, term, index, 0, None, "", "", None, None, 0, 0, 0, "", 0, now) for term, index in names],
    )


def delete_unapplied(cluster_id: int, applied: int) -> None:
    """Delete the writes up to log index `applied` that never took effect: overwritten entries and failed comparisons."""
    with connection.cursor() as cursor:
        cursor.execute(
            "DELETE FROM core_revision WHERE cluster_id = %s AND revision IS NULL AND key <> '' AND \"index\" <= %s",
            [cluster_id, applied],
        )


def compact(cluster: Cluster, revision: int) -> None:
    """Mark the revisions before `revision` as compacted, so that clients cannot read them.

    Raises CompactedError if `revision` is already compacted, or is in the future.
    The rows remain for the dashboard's timeline until `purge` deletes them.
    """
    if revision <= cluster.compacted or revision > cluster.revision:
        raise CompactedError(revision, cluster.compacted)
    cluster.compacted = revision
    Cluster.objects.filter(pk=cluster.pk).update(compacted=revision)


def purge(cluster: Cluster, revision: int) -> None:
    """Delete the key versions that no read at `revision` or later needs. `revision` must already be compacted."""
    assert cluster.forgotten < revision <= cluster.compacted
    with connection.cursor() as cursor:
        cursor.execute(
            "DELETE FROM core_revision WHERE cluster_id = %s AND revision <= %s AND (value IS NULL OR revision <"
            " (SELECT MAX(n.revision) FROM core_revision n WHERE n.cluster_id = core_revision.cluster_id"
            " AND n.key = core_revision.key AND n.revision <= %s))",
            [cluster.pk, revision, revision],
        )
    cluster.forgotten = revision
    Cluster.objects.filter(pk=cluster.pk).update(forgotten=revision)


def _row(
    cluster_id: int, entry: Entry, revision: int | None, previous: int, created: int, version: int, time: float
) -> tuple[Any, ...]:
    """Return the `core_revision` row for an entry, in the order of COLUMNS."""
    op = entry.op
    value = None if op.value is None else op.value.decode()
    return (
        cluster_id, entry.term, entry.index, 0, revision, op.key, op.resource, value, op.expected, previous, created,
        version, op.actor[:ACTOR_MAX], op.cause, time,
    )  # fmt: skip


# -- Reading ------------------------------------------------------------------------------------------------------------


def uncommitted_ops(cluster_id: int, after: int, last: int) -> dict[EntryId, Op]:
    """Return the stored operations that are not applied yet and have a log index in (`after`, `last`]."""
    with connection.cursor() as cursor:
        cursor.execute(
            'SELECT term, "index", key, value, expected, resource, actor, cause FROM core_revision'
            ' WHERE cluster_id = %s AND revision IS NULL AND "index" > %s AND "index" <= %s AND key <> \'\'',
            [cluster_id, after, last],
        )
        return {(term, index): _stored_op(*row) for term, index, *row in cursor.fetchall()}


def applied_entry(cluster_id: int, name: EntryId) -> Change | None:
    """Return the change that the Raft entry with this term and index made, or None if it has made none."""
    with connection.cursor() as cursor:
        cursor.execute(
            f'SELECT {CHANGE_COLUMNS} FROM core_revision WHERE cluster_id = %s AND term = %s AND "index" = %s'
            " AND revision IS NOT NULL",
            [cluster_id, *name],
        )
        row = cursor.fetchone()
    return _change(row) if row else None


def changes_since(cluster_id: int, revision: int, limit: int = 100_000) -> list[Change]:
    """Return the changes after `revision`, oldest first, leaving out compacted ones."""
    with prepared_cursor() as cursor:
        cursor.execute(
            f"SELECT {CHANGE_COLUMNS} FROM core_revision WHERE cluster_id = %s AND revision > %s AND revision >="
            " (SELECT compacted FROM core_cluster WHERE id = %s) ORDER BY revision LIMIT %s",
            [cluster_id, revision, cluster_id, limit],
        )
        return [_change(row) for row in cursor.fetchall()]


def kept_since(cluster_id: int, revision: int, limit: int) -> list[Change]:
    """Return the changes after `revision`, oldest first, including compacted ones that are still stored."""
    with connection.cursor() as cursor:
        cursor.execute(
            f"SELECT {CHANGE_COLUMNS} FROM core_revision WHERE cluster_id = %s AND revision > %s ORDER BY revision LIMIT %s",
            [cluster_id, revision, limit],
        )
        return [_change(row) for row in cursor.fetchall()]


def newest_versions(cluster_id: int, revision: int) -> list[tuple[str, int]]:
    """Return each key with its latest revision as of `revision`, including deleted keys. The query reads only an index."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT key, MAX(revision) FROM core_revision WHERE cluster_id = %s AND key > '' AND revision <= %s"
            " GROUP BY key",
            [cluster_id, revision],
        )
        found: list[tuple[str, int]] = cursor.fetchall()
        return found


def values_of(cluster_id: int, revisions: Sequence[int]) -> Iterator[tuple[str, int, bytes]]:
    """Yield the key, revision and value of the writes at `revisions`, skipping deletions."""
    with connection.cursor() as cursor:
        for start in range(0, len(revisions), CHUNK):
            some = revisions[start : start + CHUNK]
            cursor.execute(
                "SELECT key, revision, value FROM core_revision WHERE cluster_id = %s AND value IS NOT NULL"
                f" AND revision IN ({', '.join(['%s'] * len(some))})",
                [cluster_id, *some],
            )
            yield from ((key, revision, value.encode()) for key, revision, value in cursor.fetchall())


def get(cluster: Cluster, key: str, revision: int | None = None) -> Change | None:
    """Return the version of `key` at `revision` (default: the latest), or None if it has none. Raises CompactedError."""
    found, _ = range_at(cluster, key, revision, exact=True)
    return found[0] if found else None


def range_at(
    cluster: Cluster, prefix: str, revision: int | None = None, *, limit: int = 0, after: str = "", exact: bool = False
) -> tuple[list[Change], int]:
    """Return the keys that start with `prefix` at `revision`, sorted, and their count regardless of `limit`.

    This is etcd's Range. With `exact`, the key must equal `prefix`. A `limit` of 0 returns all keys. For the next page,
    pass the last key as `after`, and the same revision. Raises CompactedError.
    """
    at = cluster.revision if revision is None else revision
    if at < cluster.compacted:
        raise CompactedError(at, cluster.compacted)
    low, high = (prefix, prefix) if exact else (prefix, prefix + "\U0010ffff")
    where = (
        " FROM core_revision r JOIN (SELECT key, MAX(revision) AS newest FROM core_revision WHERE cluster_id = %s"
        " AND revision <= %s AND key >= %s AND key <= %s AND key > %s GROUP BY key) n ON r.revision = n.newest"
        " AND r.key = n.key WHERE r.cluster_id = %s AND r.value IS NOT NULL"
    )
    given: list[int | str] = [cluster.pk, at, low, high, after, cluster.pk]
    columns = ", ".join(f"r.{column}" for column in CHANGE_COLUMNS.split(", "))
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {columns}{where} ORDER BY r.key" + (f" LIMIT {int(limit)}" if limit else ""), given)
        found = [_change(row) for row in cursor.fetchall()]
        if not limit or len(found) < limit:
            return found, len(found)
        cursor.execute(f"SELECT COUNT(*){where}", given)
        return found, cursor.fetchone()[0]


def _change(row: tuple[Any, ...]) -> Change:
    revision, key, value, *rest = row
    return Change(revision, key, None if value is None else value.encode(), *rest)


def _stored_op(key: str, value: str | None, expected: int | None, resource: str, actor: str, cause: int) -> Op:
    """Rebuild an operation from its database row. The name, namespace and UID come from the object's metadata."""
    meta: dict[str, Any] = orjson.loads(value)["metadata"] if value is not None else {}
    name = meta.get("name", key.rsplit("/", 1)[-1])
    encoded = None if value is None else value.encode()
    return Op(key, encoded, expected, resource, meta.get("namespace", ""), name, meta.get("uid", ""), actor, cause)
