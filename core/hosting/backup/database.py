"""Copying the instance's database to an SQLite file and back.

PostgreSQL is copied row by row, so a backup needs no `pg_dump` of the server's version and fits either database.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.color import no_style
from django.db import DEFAULT_DB_ALIAS, connection, connections, transaction
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.sqlite3.base import DatabaseWrapper
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import AutoField, Field, JSONField, Model

from core.hosting.backup.archive import BackupError
from core.lib.instance.progress import Progress
from core.models import AttemptedValue
from core.models.fields import RowIdField
from core.models.paging import paged
from core.models.schema import newer_migrations

FILE_ALIAS = "backup"
BATCH = 100  # rows; a checkpoint's row can have megabytes
OTHER_SESSIONS = (
    "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()"
    " AND backend_type = 'client backend'"
)


def sqlite_path() -> Path | None:
    """The instance's database file; None with PostgreSQL."""
    return Path(connection.settings_dict["NAME"]) if connection.vendor == "sqlite" else None


def snapshot(path: Path, progress: Progress) -> None:
    """Write the database as it is at one instant to a new SQLite file. Writers are not blocked."""
    if source := sqlite_path():
        _vacuum_into(source, path, progress)
        return
    with _opened(path, FILE_ALIAS) as file, transaction.atomic():
        with connection.cursor() as cursor:
            cursor.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY")
        models = _models(connections[DEFAULT_DB_ALIAS])
        with file.schema_editor() as editor:
            for model in models:
                if not model._meta.auto_created:  # those come with their many-to-many field
                    editor.create_model(model)
        with transaction.atomic(using=FILE_ALIAS):
            _copy_rows(models, connections[DEFAULT_DB_ALIAS], file, progress)


def erase_attempts(path: Path) -> None:
    """Overwrite the values that were never stored in a Secret. A snapshot of an earlier release has no such table."""
    table = AttemptedValue._meta.db_table
    with closing(sqlite3.connect(path, isolation_level=None)) as file:
        if file.execute("SELECT 1 FROM sqlite_master WHERE name = ?", [table]).fetchone():
            file.execute("PRAGMA secure_delete = ON")
            file.execute(f"DELETE FROM {table}")


def load_into_postgresql(path: Path, progress: Progress) -> None:
    """Replace all rows by those of the SQLite file, in one transaction."""
    call_command("migrate", verbosity=0, interactive=False)
    with _opened(path, FILE_ALIAS) as file, transaction.atomic():
        models = _models(file)
        connection.ops.execute_sql_flush(
            connection.ops.sql_flush(no_style(), [model._meta.db_table for model in models])
        )
        _copy_rows(models, file, connections[DEFAULT_DB_ALIAS], progress)


@contextmanager
def as_default(path: Path) -> Iterator[None]:
    """Make the SQLite file this thread's default database, which is the one that data migrations use."""
    live = connections[DEFAULT_DB_ALIAS]
    try:
        with _opened(path, DEFAULT_DB_ALIAS):
            yield
    finally:
        connections[DEFAULT_DB_ALIAS] = live


def check_integrity() -> None:
    """Raise BackupError unless the default database is an intact SQLite database of cluster-viz."""
    with connection.cursor() as cursor:
        (verdict,) = cursor.execute("PRAGMA integrity_check(1)").fetchone()
    if verdict != "ok":
        raise BackupError(f"its database is damaged ({verdict.splitlines()[-1]})")
    if not is_initialized():
        raise BackupError("its database is not a cluster-viz database")


def is_initialized() -> bool:
    """Whether the default database has tables of cluster-viz."""
    return any(app == "core" for app, _ in MigrationRecorder(connection).applied_migrations())


def is_in_use() -> bool:
    """Whether another process has the database open."""
    path = sqlite_path()
    if path is None:
        with connection.cursor() as cursor:
            cursor.execute(OTHER_SESSIONS)
            return bool(cursor.fetchone()[0])
    connection.close()
    if not path.exists():
        return False
    try:
        with closing(sqlite3.connect(path, timeout=0, isolation_level=None)) as probe:
            probe.executescript("PRAGMA locking_mode=EXCLUSIVE; BEGIN EXCLUSIVE; ROLLBACK")
    except sqlite3.DatabaseError as error:  # a damaged database is a reason to restore, not an obstacle
        return error.sqlite_errorname.startswith("SQLITE_BUSY")
    return False


def _vacuum_into(source: Path, path: Path, progress: Progress) -> None:
    """Unlike a copy of all pages, this leaves out the free ones, which may still hold deleted data."""

    def report() -> None:
        with suppress(OSError):
            progress.advance(path.stat().st_size - progress.done)

    with closing(sqlite3.connect(source, timeout=20, isolation_level=None)) as live:
        pages, free, size = (
            live.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "freelist_count", "page_size")
        )
        progress.step("copying the database", (pages - free) * size)
        live.set_progress_handler(report, 50_000)
        live.execute("VACUUM INTO ?", [str(path)])


@contextmanager
def _opened(path: Path, alias: str) -> Iterator[BaseDatabaseWrapper]:
    options = {"init_command": "PRAGMA synchronous=OFF"}  # a temporary file until it is complete
    file = DatabaseWrapper({**connection.settings_dict, **settings.SQLITE, "NAME": path, "OPTIONS": options}, alias)
    with file.wrap_database_errors, closing(sqlite3.connect(path)) as probe:
        probe.execute("SELECT count(*) FROM sqlite_master")  # Django would leave its connection to a damaged file open
    connections[alias] = file
    try:
        yield file
    finally:
        file.close()
        del connections[alias]


def _models(database: BaseDatabaseWrapper) -> list[type[Model]]:
    """The tables as the database has them now, which may be before the newest migrations."""
    if newer_migrations(database.alias):
        raise BackupError("the database was written by a newer cluster-viz; use that version, or an empty database")
    loader = MigrationLoader(database)
    state = loader.project_state(list(loader.applied_migrations))
    models = [model for model in state.apps.get_models(include_auto_created=True) if not model._meta.proxy]
    return [*models, MigrationRecorder.Migration]


def _copy_rows(
    models: list[type[Model]], source: BaseDatabaseWrapper, target: BaseDatabaseWrapper, progress: Progress
) -> None:
    """Plain INSERTs, because `bulk_create` would overwrite the fields that have `auto_now_add`."""
    progress.step("copying the database", sum(model._base_manager.using(source.alias).count() for model in models))
    quote = target.ops.quote_name
    for model in models:
        fields = model._meta.concrete_fields
        columns, places = ", ".join(quote(str(field.column)) for field in fields), ", ".join(["%s"] * len(fields))
        insert = f"INSERT INTO {quote(model._meta.db_table)} ({columns}) VALUES ({places})"
        stored = model._base_manager.using(source.alias)
        rows = paged(stored, model._meta.pk.attname, [field.attname for field in fields], BATCH)
        while batch := list(islice(rows, BATCH)):
            values = [
                [_prepared(field, value, target) for field, value in zip(fields, row, strict=True)] for row in batch
            ]
            with target.cursor() as cursor:
                cursor.executemany(insert, values)
            progress.advance(len(batch))
        if isinstance(model._meta.pk, RowIdField):
            with target.cursor() as cursor:
                for statement in target.ops.sequence_reset_sql(no_style(), [model]):  # none for SQLite
                    cursor.execute(statement)
        elif isinstance(model._meta.pk, AutoField):
            _copy_sequence(model._meta.db_table, str(model._meta.pk.column), source, target)


def _prepared(field: Field[Any, Any], value: Any, target: BaseDatabaseWrapper) -> Any:
    if value is None and isinstance(field, JSONField) and not field.null:
        return field.get_db_prep_value(None, target)  # JSON's null, not SQL's
    return field.get_db_prep_save(value, target)


def skip_ids(table: str, count: int) -> None:
    """Make a table of the default SQLite database leave its next IDs unused."""
    with connections[DEFAULT_DB_ALIAS].cursor() as cursor:
        cursor.execute("UPDATE sqlite_sequence SET seq = seq + %s WHERE name = %s", [count, table])
        if not cursor.rowcount:
            cursor.execute("INSERT INTO sqlite_sequence (name, seq) VALUES (%s, %s)", [table, count])


def _copy_sequence(table: str, column: str, source: BaseDatabaseWrapper, target: BaseDatabaseWrapper) -> None:
    """Keep the IDs of deleted rows out of use: the session of a deleted student must not match a new one."""
    with source.cursor() as reading, target.cursor() as writing:
        if source.vendor == "sqlite":
            reading.execute("SELECT max(seq) FROM sqlite_sequence WHERE name = %s", [table])
            if last := reading.fetchone()[0]:
                writing.execute("SELECT setval(pg_get_serial_sequence(%s, %s), %s)", [table, column, last])
        else:
            reading.execute("SELECT pg_sequence_last_value(pg_get_serial_sequence(%s, %s)::regclass)", [table, column])
            if last := reading.fetchone()[0]:
                writing.execute("DELETE FROM sqlite_sequence WHERE name = %s", [table])
                writing.execute("INSERT INTO sqlite_sequence (name, seq) VALUES (%s, %s)", [table, last])
