"""Group commit: consecutive transactions of one thread become savepoints of one transaction.

They then share the wait for the write lock, the sync to disk, and the pages that several of them change. Until the commit,
nothing may leave the process: use `after_commit` for that. Call `commit` before you wait, or compute for long.
Outside a `GroupCommit`, the functions here change nothing.
"""

import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from time import monotonic

from django.db import DatabaseError, connection, transaction

from core.models.turns import turn

OPEN_MAX = 0.03  # wall seconds after which the transaction is committed, because other writers wait

Callback = Callable[[], object]


class GroupCommit:
    """A context manager that commits at its end. Do the work of each cluster inside `member`."""

    def __init__(self) -> None:
        self._transaction: ExitStack | None = None
        self._deadline = 0.0
        self._on_rollback: list[Callback] = []
        self._error: Exception | None = None

    def __enter__(self) -> "GroupCommit":
        return self

    def __exit__(self, *exception: object) -> None:
        self._error = None
        self.commit()

    @contextmanager
    def member(self, discard: Callback = lambda: None) -> Iterator[None]:
        """Let the block's writes join the group. `discard` is called if they are rolled back after the block has ended.

        On PostgreSQL, each member commits by itself: two workers that lock several clusters could deadlock.
        """
        _current.group = self
        try:
            yield
        finally:
            _current.group = None
            error, self._error = self._error, None
            if self._transaction is not None:
                self._on_rollback.append(discard)
                if connection.vendor != "sqlite" or self.is_due or not _is_intact():
                    self.commit()
        if error is not None:
            raise error

    @contextmanager
    def ending_on_error(self) -> Iterator[None]:
        """End the transaction if the block raises, so that the error is handled outside it."""
        try:
            yield
        except Exception:
            with suppress(DatabaseError):  # `commit` has called each member's `discard`
                self.commit()
            raise

    @property
    def is_due(self) -> bool:
        """Whether the transaction has been open for long enough."""
        return monotonic() > self._deadline

    @property
    def is_open(self) -> bool:
        """Whether writes wait for the commit."""
        return self._transaction is not None

    def check(self) -> None:
        """Raise what a failed commit of this member raised, because its caches are ahead of the database."""
        if self._error is not None:
            raise self._error

    def begin(self) -> None:
        """Open the transaction, unless one is open. Raises what a failed commit of this member raised."""
        self.check()
        if connection.in_atomic_block:
            return
        with ExitStack() as stack:
            stack.enter_context(turn())
            stack.enter_context(transaction.atomic())
            self._transaction = stack.pop_all()
        self._deadline = monotonic() + OPEN_MAX

    def on_rollback(self, callback: Callback) -> None:
        """Call `callback` if the open transaction is not committed."""
        self._on_rollback.append(callback)

    def commit(self) -> None:
        """Commit, unless a savepoint is open. Raises DatabaseError."""
        if self._transaction is None or connection.savepoint_ids:
            return
        stack, self._transaction = self._transaction, None
        callbacks, self._on_rollback = self._on_rollback, []
        try:
            with stack:
                if not _is_intact():
                    raise DatabaseError("an earlier error rolled the transaction back")
        except Exception as error:
            if _current.group is self:
                self._error = error  # the member must not continue, even if it catches the error
            for callback in callbacks:
                callback()
            raise


class Current(threading.local):
    """The group whose member this thread runs."""

    group: GroupCommit | None = None


_current = Current()


def _is_intact() -> bool:
    """After some errors, the database aborts the transaction, and a commit would still report success."""
    if transaction.get_rollback():
        return False
    if connection.vendor == "sqlite":
        return bool(connection.connection.in_transaction)
    return bool(connection.connection.info.transaction_status.name == "INTRANS")


def begin() -> None:
    """Let the following transactions share a commit."""
    if _current.group is not None:
        _current.group.begin()


def commit() -> None:
    """Commit what the group has written so far."""
    if _current.group is not None:
        _current.group.commit()


def commit_if_due() -> None:
    """Commit if other writers have waited for long enough."""
    if _current.group is not None and _current.group.is_due:
        _current.group.commit()


def after_commit(callback: Callback) -> None:
    """Call `callback` when the group has committed, or now if no write waits for that."""
    if _current.group is not None and _current.group.is_open:
        transaction.on_commit(callback)
    else:
        callback()


def notify_of_rollback(callback: Callback) -> bool:
    """Have `callback` called if the next write is rolled back later. Return False if that could happen unnoticed.

    Raises what a failed commit of this member raised.
    """
    group = _current.group
    if group is not None:
        group.check()
    if group is None or not group.is_open or connection.savepoint_ids:
        return not connection.in_atomic_block
    group.on_rollback(callback)
    return True
