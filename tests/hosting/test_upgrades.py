"""Upgrade steps run before upgraded data is used, in one process at a time, and again after a kill."""

import select
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from io import StringIO
from itertools import count
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.management import CommandError, call_command
from django.db.migrations import Migration
from django.db.migrations.recorder import MigrationRecorder

from core.hosting.upgrades import upgrade_data
from core.lib.instance import programs
from core.lib.instance.progress import Progress
from core.management import checks
from core.management.commands import up
from core.models import UpgradeStep
from core.teaching.upgrade.steps import ORDER
from tests.support.machine import ROOT, Machine
from tests.support.scaleout import migrate, postgres

STEP = ORDER[0]
MODULE = f"core.teaching.upgrade.{STEP}"
UPGRADE = f"""
import sys, types
from core.hosting.upgrades import upgrade_data
from core.lib.instance.progress import Progress
from core.models import UpgradeStep, schema

def run(step, progress):
    print("step", flush=True)
    sys.stdin.readline()

sys.modules["{MODULE}"] = types.SimpleNamespace(run=run)
if sys.stdin.readline() == "request\\n":
    schema.update_schema()
    UpgradeStep.objects.create(name="{STEP}")
print("start", flush=True)
upgrade_data(Progress(print))
print("done", UpgradeStep.objects.count(), flush=True)
"""
KILLED_MIGRATION = """
from contextlib import suppress
from unittest.mock import patch
from django.core.management import call_command
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from core.models import schema

schema.update_schema()
call_command("migrate", "core", "0105", verbosity=0)
with patch.object(MigrationExecutor, "record_migration", side_effect=KeyboardInterrupt), suppress(KeyboardInterrupt):
    schema.update_schema()
print(not schema.is_migrated())
schema.update_schema()
constraints = connection.introspection.get_constraints(connection.cursor(), "core_totalchange").values()
print(schema.is_migrated(), any(each["foreign_key"] for each in constraints))
"""
WAIT_SECONDS = 3  # in which a process that took no lock would reach the step


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.system)])
def environment(request: pytest.FixtureRequest) -> Iterator[dict[str, str]]:
    with ExitStack() as stack:
        machine = Machine()
        stack.enter_context(machine.folder)
        if request.param == "postgresql":
            url = stack.enter_context(postgres(Path(stack.enter_context(tempfile.TemporaryDirectory()))))
            migrate(url)
            machine.environment["DATABASE_URL"] = url
        yield machine.environment


def test_one_process_runs_a_step_and_another_continues_after_a_kill(environment: dict[str, str]) -> None:
    with ExitStack() as stack:

        def start(line: bytes) -> subprocess.Popen[bytes]:
            command = [sys.executable, "manage.py", "shell", "--no-imports", "-c", UPGRADE]
            pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "bufsize": 0}
            process = stack.enter_context(subprocess.Popen(command, cwd=ROOT, env=environment, **pipes))
            stack.callback(process.kill)
            process.stdin.write(line)
            assert process.stdout.readline() == b"start\n"
            return process

        killed = start(b"request\n")
        assert killed.stdout.readline() == b"step\n"
        second = start(b"\n")
        assert select.select([second.stdout], [], [], WAIT_SECONDS)[0] == []
        killed.kill()
        assert second.stdout.readline() == b"step\n"
        third = start(b"\n")
        second.stdin.write(b"\n")
        assert [each.stdout.readline() for each in (second, third)] == [b"done 0\n"] * 2


def test_a_migration_that_is_killed_before_its_record_can_run_again(environment: dict[str, str]) -> None:
    command = [sys.executable, "manage.py", "shell", "--no-imports", "-c", KILLED_MIGRATION]
    assert subprocess.check_output(command, cwd=ROOT, env=environment).split() == [b"True"] * 3


@pytest.fixture
def runs(own_database: Path, settings, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Request a step, and return the list to which each of its runs adds the text of `labs/note`."""
    settings.DATA_DIR = own_database.parent
    note, texts = settings.DATA_DIR / "labs/note", []
    note.parent.mkdir()
    note.write_text("first")
    monkeypatch.setitem(sys.modules, MODULE, SimpleNamespace(run=lambda *_: texts.append(note.read_text())))
    UpgradeStep.objects.create(name=STEP)
    return texts


@pytest.mark.parametrize("role", ["web", "worker"])
def test_a_role_that_is_started_by_hand_upgrades_first(runs: list[str], monkeypatch, role: str) -> None:
    monkeypatch.delenv(programs.CHOSEN, raising=False)
    monkeypatch.setattr(checks, "select_programs", list)
    monkeypatch.setattr(checks, "refuse_old_redis", list)
    for _ in range(2):
        up.Command().prepare_role(role)
    assert runs == ["first"]


def test_a_command_refuses_data_that_is_not_upgraded(runs: list[str]) -> None:
    with pytest.raises(CommandError, match="the upgrade of the stored data has not finished; run `"):
        call_command("drill", "start", "any")
    call_command("instructor", "grace", stdout=StringIO())
    up.prepare_database()
    call_command("cluster", "list", stdout=StringIO())
    assert runs == ["first"]


def test_the_steps_of_a_backup_run_on_its_own_files(runs: list[str], settings, tmp_path: Path) -> None:
    call_command("backup", tmp_path / "backup.zip", stdout=StringIO())
    UpgradeStep.objects.all().delete()
    (settings.DATA_DIR / "labs/note").write_text("second")
    call_command("restore", tmp_path / "backup.zip", stdout=StringIO())
    assert runs == []
    up.prepare_database()
    assert runs == ["first"]


def test_only_pending_migrations_are_reported(own_database: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    lines: list[str] = []
    upgrade_data(Progress(lines.append))
    assert lines == []
    for _ in range(2):
        MigrationRecorder.Migration.objects.filter(app="core").latest("name").delete()
    monkeypatch.setattr(Migration, "apply", lambda _, state, editor: state)  # the tables are already there
    upgrade_data(Progress(lines.append, count().__next__))
    assert lines == ["applying migrations", "applying migrations: 50%", "applying migrations: 100%"]
