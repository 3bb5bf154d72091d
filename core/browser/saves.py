"""Saves a visitor's work, and restores it.

A save is a zip file with `save.json`, the SQLite database as `content`, and the data folder's files. It is not
compressed, because the simulation waits while it is written. A job worker gets the same file, with its job as `content`.
"""

import asyncio
import json
import random
import secrets
import sqlite3
from contextlib import suppress
from io import BytesIO
from zipfile import ZipFile

from django.conf import settings
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import F

from core.browser.asgi import cookies
from core.browser.settings import EMPTY_DATABASE
from core.lib.instance.progress import Progress
from core.lib.releases import CURRENT_RELEASE, is_newer
from core.models import Cluster, schema
from core.simulator.engine.clock import wall_time

FORMAT = 1
HEADER, CONTENT = "save.json", "content"
RESERVED_CLUSTERS = 1000  # caches in the snapshot know the IDs of the warm-up's clusters
SIZE_MAX = 128 << 20  # bytes of the database
NEWER = "Your saved work is from a newer version of this site. Reload the page to get that version."


class DamagedSave(Exception):
    """The save cannot be read."""


class NewerSave(Exception):
    """A later release wrote the save."""


class TooLarge(Exception):
    """The database exceeds `SIZE_MAX`."""


def pack(content: bytes) -> bytes:
    """Return a file with the content, the secret key, the cookies and the data folder."""
    header = {
        "format": FORMAT,
        "release": CURRENT_RELEASE,
        "time": wall_time(),
        "secret_key": settings.SECRET_KEY,
        "cookies": cookies,
    }
    with ZipFile(file := BytesIO(), "w", strict_timestamps=False) as archive:
        archive.writestr(CONTENT, content)  # first, so that its pages keep their offsets from one save to the next
        archive.writestr(HEADER, json.dumps(header))
        for path in settings.DATA_DIR.rglob("*"):
            archive.write(path, path.relative_to(settings.DATA_DIR))
    return file.getvalue()


def unpack(data: bytes) -> tuple[float, bytes]:
    """Restore what `pack` added, and return its time and the content. Raises NewerSave."""
    with ZipFile(BytesIO(data)) as archive:
        header = json.loads(archive.read(HEADER))
        if header["format"] > FORMAT or is_newer(header["release"]):
            raise NewerSave(NEWER)
        archive.extractall(settings.DATA_DIR, set(archive.namelist()) - {HEADER, CONTENT})
        settings.SECRET_KEY = header["secret_key"]
        cookies.update(header["cookies"])
        return header["time"], archive.read(CONTENT)


def database() -> sqlite3.Connection:
    """Return the connection below Django's."""
    connection.ensure_connection()
    opened: sqlite3.Connection = connection.connection
    return opened


def load_database() -> None:
    """Replace the database by the empty one from the build."""
    asyncio._set_running_loop(None)  # Pyodide's own loop counts as running, so Django would refuse every query
    database().deserialize(EMPTY_DATABASE.read_bytes())


def restore(saved: bytes | None) -> None:
    """Load a save, or start without any state of the snapshot. Raises DamagedSave or NewerSave."""
    random.seed()
    cookies.clear()
    settings.SECRET_KEY = secrets.token_urlsafe(48)
    load_database()
    if saved is None:
        Cluster.objects.create(pk=RESERVED_CLUSTERS, name="reserved", clock_base=0, clock_anchor=0)
        database().execute("DELETE FROM core_cluster")  # new clusters get higher IDs
        return
    try:
        saved_at, content = unpack(saved)
        _load_and_migrate(content)
    except NewerSave:
        raise
    except Exception as error:  # zipfile, json, SQLite and the migrations each have several errors
        raise DamagedSave(f"Your saved work is damaged, and cannot be loaded ({error}).") from error
    Cluster.objects.update(clock_anchor=F("clock_anchor") + (wall_time() - saved_at))


def _load_and_migrate(content: bytes) -> None:
    """Compare it with the empty database first, because importing the migrations would slow every start."""
    current = set(MigrationRecorder(connection).applied_migrations())
    database().deserialize(content)
    if set(MigrationRecorder(connection).applied_migrations()) != current:
        if schema.newer_migrations():
            raise NewerSave(NEWER)
        from core.teaching.upgrade.steps import run_pending_steps

        schema.update_schema()
        run_pending_steps(Progress(str))


def current() -> bytes:
    """Return a save of the present state. Raises TooLarge."""
    names = ("page_count", "freelist_count", "page_size")
    pages, free, page_size = (database().execute(f"PRAGMA {name}").fetchone()[0] for name in names)
    if (pages - free) * page_size > SIZE_MAX:
        raise TooLarge
    if free > pages / 4:
        with suppress(sqlite3.OperationalError):  # a waiting call has a cursor open; the next save tries again
            database().execute("VACUUM")
    return pack(database().serialize())
