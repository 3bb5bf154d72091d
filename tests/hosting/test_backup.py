"""Backup and restore of a stopped instance with SQLite. `test_deployment.py` has a running one, and PostgreSQL."""

import errno
import json
import lzma
import shutil
import sqlite3
import stat
import zipfile
from contextlib import closing

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.db import connection

from core.hosting.backup import archive, operations
from core.hosting.backup.database import as_default
from core.lib.confidential import Value
from core.lib.instance import restarts
from core.lib.instance.environment import DATABASE
from core.lib.instance.progress import Progress
from core.lib.releases import CURRENT_RELEASE
from core.management.commands import up
from core.models import Cluster, Course, FrozenSubmission
from core.models.schema import newer_migrations
from core.models.secret_attempts import attempts_in, record_attempt
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import servers
from core.teaching.classes.expiry import retention
from core.teaching.classes.grading import scores
from tests.support.teaching.classroom.people import student_in
from tests.support.upgrade.clusters import FIXTURES

pytestmark = pytest.mark.django_db

LAB = "labs/week-1/pods/lab.yaml"


@pytest.fixture
def data(own_database, settings, monkeypatch):
    """A data folder with the cluster `first`, a certificate authority, a secret key and an uploaded lab."""
    settings.DATA_DIR = folder = own_database.parent
    monkeypatch.setattr(servers, "_servers", {})
    clusters.create("first", members=1, workers=0)
    (folder / LAB).parent.mkdir(parents=True)
    (folder / LAB).write_text("title: old")
    (folder / "secret-key").write_text("old key")
    return folder


@pytest.fixture
def backup(data, tmp_path):
    call_command("backup", tmp_path / "backup.zip")
    return tmp_path / "backup.zip"


def state_of(folder):
    with closing(sqlite3.connect(folder / DATABASE)) as database:
        names = [name for (name,) in database.execute("SELECT name FROM core_cluster ORDER BY name")]
    return names, *((folder / name).read_text() for name in (LAB, "secret-key", "pki/ca.pem"))


def leftovers(folder):
    return [path.name for pattern in (".restore-*", ".backup-*", "replaced-*") for path in folder.glob(pattern)]


def change(data):
    Cluster.objects.update(name="second")
    (data / LAB).write_text("title: new")
    (data / "secret-key").write_text("new key")


def altered(backup, changes):
    """A copy of the backup with members replaced, added or (None) removed."""
    with zipfile.ZipFile(backup) as source, zipfile.ZipFile(backup.with_name("altered.zip"), "w") as target:
        for name, content in ({name: source.read(name) for name in source.namelist()} | changes).items():
            if content is not None:
                target.writestr(name, content)
    return backup.with_name("altered.zip")


def database_after(backup, script):
    with zipfile.ZipFile(backup) as source:
        path = source.extract(DATABASE, backup.parent / "unpacked")
    with closing(sqlite3.connect(path)) as database:
        database.executescript(script)
    return (backup.parent / "unpacked" / DATABASE).read_bytes()


def test_restore_brings_everything_back_and_keeps_what_it_replaces(data, backup, capsys):
    before = state_of(data)
    change(data)
    changed = state_of(data)
    call_command("restore", backup)
    (replaced,) = leftovers(data)
    assert (state_of(data), state_of(data / replaced)) == (before, changed)
    assert replaced in capsys.readouterr().out
    assert {stat.S_IMODE(path.stat().st_mode) for path in (backup, data / "secret-key", data / "pki/ca.pem")} == {0o600}


def test_backup_has_the_frozen_submissions(data, tmp_path):
    scores.hand_in(student_in(Cluster.objects.get(), "Ada"), now=1)
    before = FrozenSubmission.objects.exclude(cluster=None).values().get()
    call_command("backup", tmp_path / "backup.zip")
    FrozenSubmission.objects.all().delete()
    call_command("restore", tmp_path / "backup.zip")
    assert FrozenSubmission.objects.values().get() == before


def test_a_restored_class_outlasts_the_next_start(data, tmp_path, settings):
    settings.KEEP_CLASSES = 180 * 86_400
    Course.objects.create(code="ABCDE", opened=0)
    call_command("backup", tmp_path / "backup.zip")
    call_command("restore", tmp_path / "backup.zip")
    retention.forget_the_old()
    assert Course.objects.exists()


def test_restore_works_without_a_usable_database(data, backup):
    before = state_of(data)
    connection.close()
    (data / DATABASE).write_bytes(b"damaged" * 1000)
    call_command("restore", backup)
    assert state_of(data) == before
    connection.close()
    shutil.rmtree(data)
    data.mkdir()
    call_command("restore", backup)
    assert (state_of(data), leftovers(data)) == (before, [])


def test_backup_has_no_uncommitted_or_deleted_data(data, tmp_path):
    User.objects.create(username="forgotten-student").delete()
    with closing(sqlite3.connect(data / DATABASE)) as writer:
        writer.execute("UPDATE core_cluster SET name = 'uncommitted'")
        call_command("backup", tmp_path / "backup.zip")
    with zipfile.ZipFile(tmp_path / "backup.zip") as file:
        content = file.read(DATABASE)
    assert [word in content for word in (b"first", b"uncommitted", b"forgotten-student")] == [True, False, False]


def test_backup_has_no_value_that_was_never_stored_in_a_secret(data, tmp_path):
    record_attempt(Cluster.objects.get().pk, {Value("only-a-dry-run")})
    call_command("backup", tmp_path / "backup.zip")
    with zipfile.ZipFile(tmp_path / "backup.zip") as file:
        assert b"only-a-dry-run" not in file.read(DATABASE)
    assert attempts_in(Cluster.objects.get().pk).values == {Value("only-a-dry-run")}


def test_invalid_backup_is_refused_and_changes_nothing(data, backup, tmp_path):
    change(data)
    before, content = state_of(data), backup.read_bytes()
    newer = "INSERT INTO django_migrations (app, name, applied) VALUES ('core', '9999_future', '2030-01-01')"
    pages = database_after(backup, "")

    def refused(path, message):
        with pytest.raises(CommandError, match=message):
            call_command("restore", path)
        assert (state_of(data), leftovers(data)) == (before, [])

    for changes, message in (
        ({archive.MANIFEST: None}, "not a cluster-viz backup"),
        ({archive.MANIFEST: "[]"}, "not a cluster-viz backup"),
        ({archive.MANIFEST: json.dumps({"format": archive.FORMAT, "version": 2})}, "newer cluster-viz"),
        (
            {archive.MANIFEST: json.dumps({"format": archive.FORMAT, "version": 1, "release": "9.0.0"})},
            f"cluster-viz 9.0.0, but you have {CURRENT_RELEASE}",
        ),
        ({DATABASE: None}, "no database"),
        ({DATABASE: ""}, "not a cluster-viz database"),
        ({DATABASE: "text" * 100}, "not a database"),
        ({DATABASE: pages[:-40960] + bytes(40960)}, "damaged|malformed"),
        ({DATABASE: database_after(backup, newer)}, "core.9999_future"),
        ({"labs/../../outside": "x"}, "not part of a backup"),
        ({"public.json": "{}"}, "not part of a backup"),
        ({"pki/ca.pem": "x"}, "certificate authority"),
        ({"pki/ca.pem": None}, "certificate authority"),
        ({"secret-key": ""}, "secret key"),
    ):
        refused(altered(backup, changes), message)
    for damaged in (b"", content[: len(content) // 2], content[:2000] + bytes(100) + content[2100:]):
        backup.write_bytes(damaged)
        refused(backup, "damaged")
    refused(tmp_path / "missing.zip", "no such file")


def test_failed_backup_leaves_the_earlier_file(data, backup, monkeypatch):
    def full(source, target, progress):
        target.write(b"half")
        raise OSError(errno.ENOSPC, "No space left on device")

    earlier = backup.read_bytes()
    monkeypatch.setattr(archive, "_copy", full)
    for path, message in (
        (backup, "no space left"),
        (data / DATABASE, "part of the instance"),
        (data, "not a regular file"),
        (data / "missing" / "backup.zip", "no such file"),
    ):
        with pytest.raises(CommandError, match=message):
            call_command("backup", path)
    assert (backup.read_bytes(), leftovers(backup.parent)) == (earlier, [])


def test_restore_that_cannot_finish_changes_nothing(data, backup, monkeypatch):
    change(data)
    before, move = state_of(data), shutil.move

    def fail_last(source, target):
        if source.parent.name.startswith(".restore-") and source.name == DATABASE:
            raise OSError(errno.EIO, "Input/output error")
        move(source, target)

    with restarts.requested(data), pytest.raises(CommandError, match="another restore"):
        call_command("restore", backup)
    monkeypatch.setattr(operations, "CLOSE_SECONDS", 0)
    with closing(sqlite3.connect(data / DATABASE)) as other, pytest.raises(CommandError, match="has the database open"):
        other.execute("SELECT * FROM core_cluster").fetchall() and call_command("restore", backup)
    monkeypatch.setattr(shutil, "move", fail_last)
    with pytest.raises(CommandError, match="input/output error"):
        call_command("restore", backup)
    assert (state_of(data), leftovers(data)) == (before, [])


def test_backup_with_an_older_database_is_migrated(data, backup, tmp_path):
    with closing(sqlite3.connect(tmp_path / "old")) as old:
        old.executescript(lzma.decompress((FIXTURES / "6d0b96d3.sql.xz").read_bytes()).decode())
        names = sorted(name for (name,) in old.execute("SELECT name FROM core_cluster"))
    call_command("restore", altered(backup, {DATABASE: (tmp_path / "old").read_bytes()}))
    assert state_of(data)[0] == names
    with as_default(data / DATABASE):
        call_command("migrate", check_unapplied=True)
        assert newer_migrations() == []


def test_long_step_reports_percentages():
    lines, now = [], [0.0]
    progress = Progress(lines.append, lambda: now[0])
    progress.step("copying", 8)
    for _ in range(8):
        now[0] += 0.25
        progress.advance(1)
    assert lines == ["copying", "copying: 50%", "copying: 100%"]


def test_a_restore_into_a_new_instance_requires_its_logins(data, tmp_path, capsys, client):
    User.objects.create(username="teacher", is_staff=True)
    call_command("backup", tmp_path / "backup.zip")
    User.objects.all().delete()
    assert client.get("/class/").status_code == 200
    call_command("restore", tmp_path / "backup.zip")
    assert "has logins (teacher), so visitors must log in" in capsys.readouterr().out
    assert client.get("/class/").url == "/login/?next=/class/"


@pytest.mark.parametrize("has_login", [True, False])
def test_up_says_how_to_log_in(data, capsys, monkeypatch, has_login):
    def stop(self):
        raise CommandError("stopped before the first process starts")

    if has_login:
        User.objects.create_user("teacher", is_staff=True)
    monkeypatch.setattr(up.Command, "choose_size", stop)
    monkeypatch.setattr(up, "allow_open_files", lambda: "")
    monkeypatch.setattr(up.paths, "prepare_for_children", lambda: None)
    with pytest.raises(CommandError, match="stopped before"):
        call_command("up")
    assert ("instructor NAME" in capsys.readouterr().out) == has_login
