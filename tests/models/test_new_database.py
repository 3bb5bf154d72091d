"""A new SQLite database gets the same schema from the models as from the migrations."""

from contextlib import contextmanager

import pytest
from django.contrib.contenttypes.models import ContentType
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.recorder import MigrationRecorder

from core.models.schema import is_migrated, update_schema
from tests.support.upgrade.databases import default_database

pytestmark = pytest.mark.django_db(transaction=True)


@contextmanager
def empty_database(folder):
    try:
        with default_database(folder / "new.sqlite3"):
            yield
    finally:
        ContentType.objects.clear_cache()


def describe(table):
    """Leave out the order of columns and the generated names of constraints. Django never relies on either."""
    with connection.cursor() as cursor:
        columns = connection.introspection.get_table_description(cursor, table)
        constraints = connection.introspection.get_constraints(cursor, table).values()
        (sql,) = cursor.execute("SELECT sql FROM sqlite_master WHERE name = %s", [table]).fetchone()
    return sorted(columns), sorted(str(sorted(one.items())) for one in constraints), "AUTOINCREMENT" in sql


def schema():
    return {table: describe(table) for table in connection.introspection.table_names()}


def test_models_give_the_same_schema_as_migrations(tmp_path, permissions):
    migrated, applied = schema(), set(MigrationRecorder(connection).applied_migrations())
    with empty_database(tmp_path):
        assert schema() == {}
        update_schema()
        assert schema() == migrated
        assert set(MigrationRecorder(connection).applied_migrations()) == applied
        executor = MigrationExecutor(connection)
        assert executor.migration_plan(executor.loader.graph.leaf_nodes()) == []
        assert is_migrated()


def test_an_interrupted_creation_leaves_an_empty_database(tmp_path, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    with empty_database(tmp_path):
        monkeypatch.setattr("django.db.models.QuerySet.bulk_create", interrupt)
        with pytest.raises(KeyboardInterrupt):
            update_schema()
        assert schema() == {}
