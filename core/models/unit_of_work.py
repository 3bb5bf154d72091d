"""A unit of work: consecutive transactions on one cluster that share one database transaction.

The unit buffers their writes until it *flushes*, which takes SQLite's write lock. Usually, it flushes just before its
commit. It flushes earlier (*autoflush*) if other SQL writes, or reads a table that has buffered rows, so every query
sees all earlier writes. After the flush, writes go directly to the database.
"""

import logging
import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from copy import copy
from functools import lru_cache
from time import monotonic
from typing import Any

from django.db import DatabaseError, connection, transaction

from core.db.sqlite.base import READ
from core.lib.kube.errors import StaleState
from core.models.cluster import Cluster
from core.models.cluster_lock import lock_cluster
from core.models.prepared import prepared_cursor
from core.models.write_buffer import Write, coalesce

logger = logging.getLogger(__name__)

LOCK_SECONDS = 0.05  # wall time after which a unit takes no further transaction, because clients may be waiting
COMPARE_AND_SWAP = (
    "UPDATE core_cluster SET revision = %s, journal_seq = %s"
    " WHERE id = %s AND revision = %s AND journal_seq = %s AND topology = %s"
)


class WriteConflict(StaleState):
    """Another writer changed the cluster without its lock, so the buffered writes are outdated."""


class UnitOfWork:
    """Holds the cluster's lock from its creation until `commit` or `rollback`.

    cluster         the row as the last buffered transaction left it
    preconditions   called under the write lock before the rows are written; each can raise
    """

    def __init__(self, cluster_id: int) -> None:
        self._resources = ExitStack()
        self.cluster = self._resources.enter_context(lock_cluster(cluster_id, deferred=True))
        self._resources.enter_context(connection.execute_wrapper(self._before_statement))
        self.preconditions: set[Callable[[], None]] = set()
        self.is_flushed = False
        self.autoflush = True
        self._expected = self.cluster.position
        self._deadline = monotonic() + LOCK_SECONDS
        self._writes: list[Write] = []  # of the transactions that have ended
        self._open_writes: list[Write] | None = None  # of the open transaction, if it began before the flush
        self._savepoint: str | None = None  # of that transaction, after the flush
        self._depth = 0
        self._has_outer_savepoint = False
        self._error: Exception | None = None

    @property
    def is_nested(self) -> bool:
        """Whether the caller is inside a transaction of this unit, or may be inside an `atomic` block."""
        return self._depth > 0 or self._has_outer_savepoint

    @property
    def should_commit(self) -> bool:
        """Whether the unit can commit now, and would otherwise keep other writers waiting."""
        return not self.is_nested and (self.is_flushed or monotonic() > self._deadline)

    @contextmanager
    def transaction(self) -> Iterator[Cluster]:
        """Yield the cluster's row. An exception undoes only the writes of this block."""
        if self.is_nested:
            self._flush()
        self._depth += 1
        try:
            with lock_cluster(self.cluster.pk) if self.is_flushed else self._buffered_transaction() as cluster:
                yield cluster
        finally:
            self._depth -= 1

    def add(self, write: Write) -> None:
        """Buffer a write. The unit must not be flushed."""
        writes = self._writes if self._open_writes is None else self._open_writes
        writes.append(write)

    def check(self) -> None:
        """Raise the error of a failed flush or statement again."""
        if self._error is not None:
            raise self._error

    def commit(self) -> None:
        """Store all writes or none, and release the locks. Raises any earlier database error, even one that was caught."""
        with self._resources:
            if self._writes or self.cluster.position != self._expected:
                self._flush()
            self.check()
            if transaction.get_rollback():
                raise DatabaseError("an earlier error rolled the transaction back")

    def rollback(self) -> None:
        """Discard all writes, and release the locks."""
        with self._resources:
            transaction.set_rollback(True)

    @contextmanager
    def _buffered_transaction(self) -> Iterator[Cluster]:
        cluster = copy(self.cluster)
        self._open_writes = []
        try:
            yield cluster
        except Exception:
            if self._savepoint is not None and self._error is None:
                transaction.savepoint_rollback(self._savepoint)
            raise
        else:
            self.cluster = cluster
            self._writes += self._open_writes
        finally:
            self._open_writes = None

    def _flush(self) -> None:
        if self.is_flushed:
            return
        self.is_flushed = True
        writes = coalesce(self._writes)
        try:
            self._compare_and_swap()
            for check in self.preconditions:
                check()
            execute(writes)
            if self._open_writes is not None:
                self._savepoint = transaction.savepoint_create()
                execute(self._open_writes)
        except Exception as error:
            self._error = error
            raise

    def _compare_and_swap(self) -> None:
        cluster = self.cluster
        with prepared_cursor() as cursor:
            cursor.execute(COMPARE_AND_SWAP, [cluster.revision, cluster.journal_seq, cluster.pk, *self._expected])
            if cursor.rowcount != 1:
                raise WriteConflict(f"another process changed cluster {cluster.pk} during a slice")

    def _before_statement(self, run: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        self.check()
        if not self.is_flushed and self.autoflush and self._needs_flush(sql):
            logger.debug("autoflush before %s", sql)
            self._flush()
        if not self._depth and sql.startswith("SAVEPOINT"):
            self._has_outer_savepoint = True
        try:
            return run(sql, *arguments)
        except DatabaseError as error:
            self._error = error  # the database may have ended the transaction
            raise

    def _needs_flush(self, sql: str) -> bool:
        if not READ.match(sql):
            return True
        changed = {write.table.name for write in (*self._writes, *(self._open_writes or ()))}
        if self.cluster.position != self._expected:
            changed.add("core_cluster")
        return not changed.isdisjoint(_tables_in(sql))


def execute(writes: Iterable[Write]) -> None:
    """Send writes to the database."""
    with prepared_cursor() as cursor:
        for write in writes:
            for sql, rows in write.statements:
                cursor.executemany(sql, rows)


@lru_cache(256)
def _tables_in(sql: str) -> frozenset[str]:
    return frozenset(re.findall(r"\bcore_\w+", sql))
