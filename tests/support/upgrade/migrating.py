"""Migrates the databases of several releases in one pass.

Django spends most of a migration on building the model classes for each operation, which are the same for every database.
"""

import lzma
import sqlite3
from collections.abc import Collection
from contextlib import ExitStack, closing
from pathlib import Path
from typing import NamedTuple

from django.core.management.sql import emit_pre_migrate_signal
from django.db import connections
from django.db.migrations import RunPython
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.recorder import MigrationRecorder
from django.db.migrations.state import ProjectState

from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database


class Stored(NamedTuple):
    """The database of a release, and SQL statements that change it before the upgrade."""

    release: str
    changes: str = ""

    def write(self, path: Path) -> None:
        script = lzma.decompress((FIXTURES / f"{self.release}.sql.xz").read_bytes()).decode()
        with closing(sqlite3.connect(path)) as database:
            database.executescript(script + self.changes)


def migrate_together(paths: Collection[Path]) -> None:
    """Apply to each SQLite file the migrations that it lacks, as `migrate` does. It creates no permissions."""
    with ExitStack() as stack:
        applied = {}
        for path in paths:
            stack.enter_context(default_database(path))
            database = connections["default"]
            applied[database] = MigrationRecorder(database).applied_migrations()

        executor = MigrationExecutor(None)
        plan = executor.migration_plan(executor.loader.graph.leaf_nodes(), clean_start=True)
        emit_pre_migrate_signal(0, False, "default", plan=plan)
        state = ProjectState(real_apps=executor.loader.unmigrated_apps)
        for migration, _ in plan:
            key = (migration.app_label, migration.name)
            if behind := [database for database in applied if key not in applied[database]]:
                apply_migration(migration, state, behind)
            else:
                migration.mutate_state(state, preserve=False)


def use(database) -> None:
    """Django finds the connection of a query or a transaction by its alias, which all these connections share."""
    connections["default"] = database


def apply_migration(migration, state: ProjectState, databases: list) -> None:
    """Run each operation on all databases, with one transaction on each."""
    assert migration.atomic
    assert state.apps  # from now on, each operation builds only the models that it affects
    with ExitStack() as stack:
        stack.callback(use, connections["default"])
        editors = []
        for database in databases:
            use(database)
            editors.append(stack.enter_context(database.schema_editor()))
            stack.callback(use, database)  # for the editor's commit

        for operation in migration.operations:
            before = state.clone()
            operation.state_forwards(migration.app_label, state)
            if isinstance(operation, RunPython):  # it would build all models again for each database
                before.clear_delayed_apps_cache()
                before.is_delayed = False
            for editor in editors:
                use(editor.connection)
                operation.database_forwards(migration.app_label, editor, before, state)

        for database in databases:
            use(database)
            MigrationRecorder(database).record_applied(migration.app_label, migration.name)
