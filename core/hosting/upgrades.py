"""Upgrades the stored data before an instance uses it: first the migrations, then the steps that they request.

Several processes can start at once, also on several machines. One upgrades, and the others wait for its lock. The lock
ends with its process, so the next start continues an upgrade that was killed.
"""

import fcntl
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from pathlib import Path

from django.db import DEFAULT_DB_ALIAS, connection, connections

from core.lib.instance.progress import Progress
from core.models import UpgradeStep
from core.models.schema import is_migrated, update_schema

LOCK_KEY = 0x63767A  # among the advisory locks of a PostgreSQL database


def upgrade_data(progress: Progress) -> None:
    """Create or migrate the database, and run the pending upgrade steps."""
    if is_migrated() and not UpgradeStep.objects.exists():
        return
    from core.teaching.upgrade.steps import run_pending_steps  # only an upgrade loads this package

    with _lock():
        update_schema(progress)
        run_pending_steps(progress)


def _lock() -> AbstractContextManager[None]:
    if connection.vendor == "postgresql":
        return _postgresql_lock()
    if connection.is_in_memory_db():  # type: ignore[attr-defined]  # SQLite's backend has it
        return nullcontext()
    return _file_lock(Path(f"{connection.settings_dict['NAME']}.locks", "upgrade"))


@contextmanager
def _file_lock(path: Path) -> Iterator[None]:
    path.parent.mkdir(exist_ok=True)
    with path.open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        try:
            yield
        finally:
            fcntl.flock(file, fcntl.LOCK_UN)  # a child that a step has forked can still have the file open


@contextmanager
def _postgresql_lock() -> Iterator[None]:
    """Hold the lock in a transaction of a second connection. A session's lock would not work behind a pooler."""
    with closing(connections.create_connection(DEFAULT_DB_ALIAS)) as holder:
        holder.set_autocommit(False)
        with holder.cursor() as cursor:
            cursor.execute("SET LOCAL idle_in_transaction_session_timeout = 0")
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [LOCK_KEY])
        yield
        holder.rollback()
