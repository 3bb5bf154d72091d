"""Migrates the tests' SQLite database once, and gives each later process a copy of the file."""

import fcntl
import hashlib
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import django
from django.db import connection

from tests.support.machine import ROOT

CACHE = ROOT / ".pytest_cache" / "database"
SCHEMA_SOURCES = (
    "core/migrations/*.py",
    "cluster_viz/settings.py",
    "core/db/sqlite/*.py",
    "core/db/postgresql/*.py",
)


def schema_digest() -> str:
    digest = hashlib.sha256(django.__version__.encode())
    for pattern in SCHEMA_SOURCES:
        for path in sorted(ROOT.glob(pattern)):
            digest.update(path.read_bytes())
    return digest.hexdigest()[:16]


@contextmanager
def cache_lock(vendor: str) -> Iterator[None]:
    """Let one process migrate, while the others wait for its result."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / f"{vendor}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@contextmanager
def cached_migrations() -> Iterator[None]:
    """Wrap the creation of the test database: start from the copy in `CACHE`, or store one there afterward."""
    if connection.vendor != "sqlite":
        yield
        return
    database = Path(connection.settings_dict["TEST"]["NAME"])
    template = CACHE / f"{schema_digest()}.sqlite3"
    with cache_lock("sqlite"):
        if template.exists():
            shutil.copy(template, database)
        yield
        if database.exists() and not template.exists():
            store(database, template)


def store(database: Path, template: Path) -> None:
    for outdated in template.parent.glob("*.sqlite3*"):
        outdated.unlink()
    partial = template.with_name("partial.sqlite3")
    with closing(sqlite3.connect(database)) as source, closing(sqlite3.connect(partial)) as target:
        source.backup(target)
    partial.rename(template)
