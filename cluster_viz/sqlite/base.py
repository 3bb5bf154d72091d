"""Django's SQLite backend, with a cursor that adds less to each statement.

Django's two cursor wrappers take several times as long as SQLite needs for a lookup by primary key. This cursor does
the two things that callers rely on: it converts `%s` placeholders, and it raises Django's exception classes. Django's
own cursor still opens the connection, logs queries, runs `execute_wrapper`s and refuses work in a broken transaction.
"""

import sqlite3
from collections.abc import Iterable
from typing import Any, Self

from django.conf import settings
from django.db.backends.sqlite3 import base
from django.db.transaction import TransactionManagementError

BROKEN_TRANSACTION = "an error occurred in the current transaction, so it takes no more statements"


class Cursor(sqlite3.Cursor):
    """A cursor of `db` that is also a context manager."""

    db: "DatabaseWrapper"

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        if self.db.connection is self.connection and not self.db.closed_in_transaction:
            self.close()

    def execute(self, sql: str, parameters: Any = None, /) -> Self:
        """Run one statement. Without parameters, a percent sign stands for itself."""
        if self.db.needs_rollback:
            raise TransactionManagementError(BROKEN_TRANSACTION)
        try:
            if parameters is None:
                return super().execute(sql)
            return super().execute(with_question_marks(sql), parameters)
        except sqlite3.Error:
            with self.db.wrap_database_errors:
                raise

    def executemany(self, sql: str, parameters: Iterable[Any], /) -> Self:
        """Run one statement for each sequence of parameters."""
        if self.db.needs_rollback:
            raise TransactionManagementError(BROKEN_TRANSACTION)
        try:
            return super().executemany(with_question_marks(sql), parameters)
        except sqlite3.Error:
            with self.db.wrap_database_errors:
                raise

    def fetchone(self) -> Any:
        """Return the next row, or None."""
        return next(iter(self.fetchmany(1)), None)

    def fetchmany(self, size: int | None = 1) -> list[Any]:
        """Return the next `size` rows, or all that are left if it is None."""
        try:
            return super().fetchall() if size is None else super().fetchmany(size)
        except sqlite3.Error:
            with self.db.wrap_database_errors:
                raise

    def fetchall(self) -> list[Any]:
        """Return the rows that are left."""
        return self.fetchmany(None)


def with_question_marks(sql: str) -> str:
    """Convert `%s` and `%%` to SQLite's style. Named placeholders are not supported."""
    if "%%" in sql:
        return base.FORMAT_QMARK_REGEX.sub("?", sql).replace("%%", "%")
    return sql.replace("%s", "?")


class DatabaseWrapper(base.DatabaseWrapper):
    """One thread's connection."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._is_debugging = settings.DEBUG  # reading a setting takes as long as the rest of `cursor`

    def cursor(self) -> Any:
        """Return the light cursor if none of the features of Django's is needed."""
        is_logged = self._is_debugging or self.force_debug_cursor
        if self.connection is None or is_logged or self.execute_wrappers or self.closed_in_transaction:
            return super().cursor()
        cursor = self.connection.cursor(Cursor)
        cursor.db = self
        return cursor
