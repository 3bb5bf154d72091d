"""Databases that released versions wrote, opened as a start of this version opens them.

A test names its data in the parameter `release`: a commit, the file name of a backup, or a `Stored` database with changes.
"""

import fcntl
import json
import shutil
import tempfile
import time
import zipfile
from contextlib import contextmanager
from functools import cache
from hashlib import sha256
from pathlib import Path
from unittest.mock import patch

import pytest
from django.test import override_settings

from core.lib.instance.environment import DATABASE
from core.lib.instance.progress import Progress
from core.simulator.engine.lifecycle import servers
from core.teaching.upgrade.steps import run_pending_steps
from tests.support.teaching.classroom.shared_results import cached_catalog
from tests.support.upgrade.backups import restore
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database
from tests.support.upgrade.migrating import Stored, migrate_together
from tests.support.wall_clock import ManualWallClock, wall_time_from

__all__ = ["cached_catalog"]  # fixtures


def as_stored(release):
    return release if isinstance(release, Stored) else Stored(release)


def is_backup(stored):
    return stored.release.endswith(".zip")


def selected_databases(session):
    """Return the databases that the tests of this run open."""
    tests = [each for each in session.items if "migrated" in each.fixturenames]
    selected = {as_stored(each.callspec.params["release"]) for each in tests}
    return sorted(each for each in selected if not is_backup(each))


@pytest.fixture(scope="session")
def migrated(request, tmp_path_factory, django_db_blocker):
    """Return the path of a release's database after all migrations. The workers of a run share these files."""
    is_worker = hasattr(request.config, "workerinput")
    own_folder = tmp_path_factory.getbasetemp()
    folder = (own_folder.parent if is_worker else own_folder) / "releases"
    folder.mkdir(exist_ok=True)

    def path_of(stored):
        digest = sha256(stored.changes.encode()).hexdigest()[:8]
        return folder / f"{stored.release}-{digest}.sqlite3"

    def migrate_selected(drafts_folder):
        drafts = {each: drafts_folder / path_of(each).name for each in selected_databases(request.session)}
        for stored, draft in drafts.items():
            stored.write(draft)
        with django_db_blocker.unblock():
            migrate_together(drafts.values())
        for stored, draft in drafts.items():
            draft.rename(path_of(stored))

    def migrate(stored):
        path = path_of(stored)
        lock_path = folder / (f"{stored.release}.lock" if is_backup(stored) else "databases.lock")
        with lock_path.open("w") as lock, tempfile.TemporaryDirectory(dir=folder) as drafts_folder:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if path.exists():
                return path
            if is_backup(stored):
                restore(stored.release, Path(drafts_folder) / "data").rename(path)
            else:
                migrate_selected(Path(drafts_folder))
        return path

    return migrate


def unpack_exercises(stored, data_folder):
    """Copy the pinned and the uploaded exercises from the release's backup, if it has one."""
    data_folder.mkdir(exist_ok=True)
    if (backup := FIXTURES / f"{stored.release.removesuffix('-backup.zip')}-backup.zip").exists():
        with zipfile.ZipFile(backup) as archive:
            exercises = [name for name in archive.namelist() if name.startswith(("editions/", "labs/"))]
            archive.extractall(data_folder, exercises)


def clock_of_upgrade(stored):
    """A class with a term is upgraded in the middle of it."""
    if (term := FIXTURES / f"{stored.release}-term.json").exists():
        return ManualWallClock(json.loads(term.read_text())["grades"][0]["time"])
    return time.time


@pytest.fixture(scope="session")
def upgraded(migrated, tmp_path_factory):
    """Return a data folder with a release's database after the upgrade steps, which each process runs once."""

    @cache
    def upgrade(stored):
        folder = tmp_path_factory.mktemp("upgraded")
        unpack_exercises(stored, folder)
        shutil.copy(migrated(stored), folder / DATABASE)
        with (
            override_settings(DATA_DIR=folder),
            default_database(folder / DATABASE),
            patch.object(servers, "_servers", {}),
            wall_time_from(clock_of_upgrade(stored)),
        ):
            run_pending_steps(Progress(print))
        return folder

    return upgrade


@contextmanager
def private_copy(path, folder):
    """The API servers are cached by cluster number, and these numbers belong to another database."""
    with default_database(shutil.copy(path, folder / "copy.sqlite3")), patch.object(servers, "_servers", {}):
        yield


@pytest.fixture
def migrated_database(release, migrated, tmp_path, django_db_blocker, settings):
    """A private copy of the migrated database of `release` and of its exercises, before its upgrade steps."""
    stored = as_stored(release)
    settings.DATA_DIR = tmp_path / "data"
    unpack_exercises(stored, settings.DATA_DIR)
    with django_db_blocker.unblock(), private_copy(migrated(stored), tmp_path):
        yield


@pytest.fixture
def database(release, upgraded, tmp_path, django_db_blocker, settings):
    """A private copy of the database of `release` and of its data folder, after the whole upgrade."""
    with django_db_blocker.unblock():
        shared = upgraded(as_stored(release))
        settings.DATA_DIR = shutil.copytree(
            shared, tmp_path / "upgraded", ignore=shutil.ignore_patterns(f"{DATABASE}*")
        )
        with private_copy(shared / DATABASE, tmp_path):
            yield
