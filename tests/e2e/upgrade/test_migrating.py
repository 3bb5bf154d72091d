"""The other tests get their databases from one pass over the migrations. The command `migrate` gives the same."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime

import pytest
from django.core.management import call_command
from django.utils import timezone

from tests.support.soak import sweep
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database
from tests.support.upgrade.migrating import Stored, migrate_together

RELEASES = sorted(path.name.removesuffix(".sql.xz") for path in FIXTURES.glob("*.sql.xz"))
NOW = datetime(2030, 1, 1, tzinfo=UTC)


def core_tables(path):
    with closing(sqlite3.connect(path)) as database:
        return sorted(statement for statement in database.iterdump() if '"core_' in statement)


@pytest.mark.parametrize("release", sweep(RELEASES, checked=["7cd8a73a"]))
def test_the_command_gives_the_same_tables_and_rows(release, tmp_path, django_db_blocker, monkeypatch):
    monkeypatch.setattr(timezone, "now", lambda: NOW)
    alone, first, second = (tmp_path / f"{name}.sqlite3" for name in ("alone", "first", "second"))
    for path in (alone, first, second):
        Stored(release).write(path)
    with django_db_blocker.unblock():
        with default_database(alone):
            call_command("migrate", verbosity=0)
        migrate_together([first, second])
    assert core_tables(first) == core_tables(second) == core_tables(alone)
