"""The settings that an environment gives."""

import runpy
import sqlite3
from contextlib import closing

import pytest
from django.db import connection

from core.lib.instance import public
from core.lib.instance.environment import DATABASE
from tests.support.upgrade.databases import default_database

DERIVED = (
    "PUBLIC",
    "NAMES",
    "IS_SHARED",
    "ALLOWED_HOSTS",
    "CSRF_TRUSTED_ORIGINS",
    "SESSION_COOKIE_SECURE",
    "CSRF_COOKIE_SECURE",
)


@pytest.fixture
def configure(settings, monkeypatch):
    """Call it with environment variables, without their prefix."""

    def apply(**variables):
        for name in public.VARIABLES:
            monkeypatch.delenv(name, raising=False)
        for name, value in variables.items():
            monkeypatch.setenv(f"CLUSTER_VIZ_{name}", value)
        loaded = runpy.run_path(f"{settings.BASE_DIR}/cluster_viz/settings.py")
        for name in DERIVED:
            setattr(settings, name, loaded[name])

    return apply


@pytest.fixture
def own_database(db, tmp_path):
    """A copy of the empty test database in its own data folder, as the default database. Returns its path."""
    path = tmp_path / "data" / DATABASE
    path.parent.mkdir()
    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as empty:
        empty.execute("VACUUM INTO ?", [str(path)])
    with default_database(path):
        yield path
