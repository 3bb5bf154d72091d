"""`back_up` and `restore`. Both prepare their result in a temporary folder, so a failure leaves everything as it was."""

import os
import shutil
import socket
import sqlite3
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from django.conf import settings
from django.contrib.auth.models import User
from django.core.management import call_command
from django.db import DatabaseError

from core.hosting.backup import archive, database
from core.hosting.backup.archive import FOLDERS, SECRET_KEY, BackupError
from core.kubernetes.apiserver.http.certificates import authority_pem
from core.lib.instance import instances, restarts
from core.lib.instance.environment import DATABASE
from core.lib.instance.outputs import OutputKind, check_replaceable
from core.lib.instance.progress import Progress
from core.models import Assignment, Cluster, Course, IdentityProvider, Week
from core.models.schema import newer_migrations
from core.simulator.engine.clock import WallClock

BACKUP = OutputKind("a backup of this or an earlier version", archive.is_backup)
STOP_SECONDS = 60.0  # for a running instance to stop its processes
SKIPPED_IDS = 10_000
START_SECONDS = 120.0  # for it to start again
CLOSE_SECONDS = 5.0  # for the last connections to the database to close
SQLITE_SUFFIXES = ("-wal", "-shm", "")
IN_USE = (
    "another process has the database open; stop every process that was started with --role, every other server and"
    " every database shell, and try again"
)


@dataclass(frozen=True, slots=True)
class Restored:
    """`replaced` is a data folder with what was there before; None if there was no database."""

    clusters: int
    replaced: Path | None
    was_running: bool


def back_up(path: Path, progress: Progress) -> None:
    """Write a backup to `path`. An earlier one stays until the new one is complete. Raises BackupError, ForeignFile."""
    data = settings.DATA_DIR
    with _naming_errors():
        path = path.resolve()
        own = (data / SECRET_KEY, *(data / name for name in FOLDERS), *_sqlite_files())
        if path.is_dir() or (path.exists() and not path.is_file()):
            raise BackupError("it is not a regular file; give a file name")
        if any(path.is_relative_to(each.resolve()) for each in own):
            raise BackupError("it is part of the instance; choose another file")
        check_replaceable(path, BACKUP)
        if not database.is_initialized():
            raise BackupError("the database has no cluster-viz tables")
        with tempfile.TemporaryDirectory(prefix=".backup-", dir=path.parent) as name:
            snapshot, draft = Path(name) / DATABASE, Path(name) / "draft"
            database.snapshot(snapshot, progress)
            database.erase_attempts(snapshot)
            archive.write(draft, snapshot, data, progress)
            draft.replace(path)


def restore(path: Path, progress: Progress) -> Restored:
    """Replace the instance's data by the backup's. A running instance restarts. Raises BackupError.

    The next start runs the upgrade steps, because they need the backup's folders and secret key in place.
    """
    data = settings.DATA_DIR
    with _naming_errors(), tempfile.TemporaryDirectory(prefix=".restore-", dir=data) as name:
        staged = Path(name)
        archive.extract(path, staged, progress)
        with instances.kept_free(data) as is_free:
            is_running = not is_free
        clusters = _prepare(staged, progress, needs_instructor=is_running and settings.IS_SHARED)
        if is_running:
            progress.step("stopping the instance")
        with _stopped(data):
            return Restored(clusters, _swap(staged, data, progress), is_running)


def held_scores_warning() -> str:
    """Return what the operator must tell the instructors after a restore, or an empty string."""
    names = IdentityProvider.objects.filter(kind=IdentityProvider.Kind.LTI).values_list("name", flat=True)
    if not names or not Course.objects.filter(holds_scores=True).exists():
        return ""
    return (
        f"Warning: {', '.join(sorted(names))} may hold newer grades than the restored data. "
        "A restored class sends no scores until its instructor decides on its Campus page."
    )


def wait_until_serving() -> bool:
    """Wait for the restarted instance to open its ports; whether it did in time."""
    note = instances.note_of(settings.DATA_DIR)
    host, *ports = (note[name] for name in instances.ADDRESS)

    def is_serving() -> bool:
        with suppress(OSError):
            for port in ports:
                socket.create_connection((host, int(port)), timeout=1).close()
            return True
        return False

    return _becomes_true(is_serving, START_SECONDS)


def _prepare(staged: Path, progress: Progress, *, needs_instructor: bool) -> int:
    """Check that an instance can start on the unpacked backup, and migrate it. Return its number of clusters."""
    progress.step("checking the backup")
    if (staged / SECRET_KEY).exists() and not (staged / SECRET_KEY).read_bytes().strip():
        raise BackupError("its secret key is empty")
    try:
        if (staged / "pki").exists():
            (staged / "pki" / "ca.pem").stat()  # or a new authority would be generated
            authority_pem(staged)
    except FileNotFoundError, ValueError, TypeError, AssertionError:
        raise BackupError("its certificate authority is damaged") from None
    with database.as_default(staged / DATABASE):
        database.check_integrity()
        if unknown := newer_migrations():
            raise BackupError(
                f"it was written by a newer cluster-viz ({', '.join(unknown)}); restore it with that version"
            )
        progress.step("applying migrations")
        call_command("migrate", verbosity=0, interactive=False)
        if needs_instructor and not User.objects.filter(is_staff=True, is_active=True).exists():
            raise BackupError(
                "it has no instructor, and a shared instance does not start without one; stop the instance first"
            )
        Course.objects.update(holds_scores=True)  # also without links, which can be newer than the backup
        Course.objects.update(used=WallClock().wall())  # or the retention period could delete them at the next start
        for model in (Assignment, Week):  # a platform can have links to IDs that are newer than the backup
            database.skip_ids(model._meta.db_table, SKIPPED_IDS)
        clusters = Cluster.objects.count()
    for file in filter(Path.is_file, staged.rglob("*")):
        with file.open("rb") as opened:
            os.fsync(opened.fileno())
    return clusters


@contextmanager
def _stopped(data: Path) -> Iterator[None]:
    """No process of the instance runs within the block, so none keeps a cache or a key of the replaced data."""
    with ExitStack() as stack:

        def hold() -> bool:
            with suppress(instances.AlreadyRunning):
                stack.callback(os.close, instances.hold(data))
                return True
            return False

        try:
            stack.enter_context(restarts.requested(data))
        except BlockingIOError:
            raise BackupError("another restore is in progress") from None
        if not _becomes_true(hold, STOP_SECONDS):
            raise BackupError("the running instance did not stop; stop it yourself and try again")
        if not _becomes_true(lambda: not database.is_in_use(), CLOSE_SECONDS):
            raise BackupError(IN_USE)
        yield


def _swap(staged: Path, data: Path, progress: Progress) -> Path | None:
    """Move the current data to a new folder and the staged data into its place; after a failure, move both back."""
    sqlite = database.sqlite_path()
    had_database = sqlite.exists() if sqlite else database.is_initialized()
    replaced = Path(tempfile.mkdtemp(prefix=f"replaced-{datetime.now(UTC):%Y%m%d-%H%M%S}-", dir=data))
    names = [*FOLDERS, *([SECRET_KEY] if (staged / SECRET_KEY).exists() else [])]
    moves = [(data / name, replaced / name) for name in names] + [(staged / name, data / name) for name in names]
    if sqlite:
        moves += [(Path(f"{sqlite}{suffix}"), replaced / f"{DATABASE}{suffix}") for suffix in SQLITE_SUFFIXES]
        moves.append((staged / DATABASE, sqlite))
    with ExitStack() as undo:
        undo.callback(_remove_unless_it_has_files, replaced)
        if had_database and not sqlite:
            progress.step("saving the current data")
            undo.callback((replaced / DATABASE).unlink, missing_ok=True)
            database.snapshot(replaced / DATABASE, progress)
        progress.step("replacing the data")
        for source, target in moves:
            if source.exists():
                shutil.move(source, target)
                undo.callback(shutil.move, target, source)
        if not sqlite:
            database.load_into_postgresql(staged / DATABASE, progress)
        undo.pop_all()
    if had_database or any((replaced / name).exists() for name in FOLDERS):
        return replaced
    shutil.rmtree(replaced)  # only the secret key that this command generated when it started
    return None


def _remove_unless_it_has_files(folder: Path) -> None:
    with suppress(OSError):
        folder.rmdir()


def _sqlite_files() -> list[Path]:
    path = database.sqlite_path()
    return [Path(f"{path}{suffix}") for suffix in SQLITE_SUFFIXES] if path else []


def _becomes_true(check: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not check():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)  # noqa: TID251  a command, not a component
    return True


@contextmanager
def _naming_errors() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise BackupError((error.strerror or str(error)).lower()) from error
    except (DatabaseError, sqlite3.DatabaseError) as error:
        raise BackupError(str(error).strip().partition("\n")[0]) from error
