"""Databases that released versions wrote, opened as a start of this version opens them."""

import lzma
import shutil
import sqlite3
import zipfile
from contextlib import closing

import pytest
from django.core.management import call_command

from core.lib.instance.progress import Progress
from core.simulator.engine.lifecycle import servers
from core.teaching.upgrade.steps import run_pending_steps
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database


@pytest.fixture(scope="session")
def migrated(tmp_path_factory, django_db_blocker):
    """Return the path of a release's database after all migrations. Each is migrated once."""
    folder = tmp_path_factory.mktemp("releases")

    def migrate(release):
        path = folder / f"{release}.sqlite3"
        if not path.exists():
            draft = path.with_suffix(".draft")
            with closing(sqlite3.connect(draft)) as database:
                database.executescript(lzma.decompress((FIXTURES / f"{release}.sql.xz").read_bytes()).decode())
            with django_db_blocker.unblock(), default_database(draft):
                call_command("migrate", verbosity=0)
            draft.rename(path)
        return path

    return migrate


@pytest.fixture
def migrated_database(release, migrated, tmp_path, django_db_blocker, monkeypatch, settings):
    """A private copy of the migrated database of `release` and of its exercises, before its upgrade steps."""
    settings.DATA_DIR = tmp_path / "data"
    settings.DATA_DIR.mkdir(exist_ok=True)
    if (backup := FIXTURES / f"{release.removesuffix('-backup.zip')}-backup.zip").exists():
        with zipfile.ZipFile(backup) as archive:
            exercises = [name for name in archive.namelist() if name.startswith(("editions/", "labs/"))]
            archive.extractall(settings.DATA_DIR, exercises)
    path = shutil.copy(migrated(release), tmp_path / "copy.sqlite3")
    monkeypatch.setattr(
        servers, "_servers", {}
    )  # cached by cluster number, and these numbers belong to another database
    with django_db_blocker.unblock(), default_database(path):
        yield


@pytest.fixture
def database(migrated_database):
    """A private copy of the database of `release`, after the whole upgrade."""
    run_pending_steps(Progress(print))
