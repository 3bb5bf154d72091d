"""Puts one version into the paths of all static files: `/static/v-0123456789ab/js/layout.js`.

The version is a directory, so relative imports and `url()` keep it without a build step. It is a hash of the contents,
so all web processes agree on it, and a restart does not change it.

A process scans the files once, because `stat` is slow on some file systems. Outside debug mode, it scans again only if a
request shows that they were replaced while it ran.
"""

import hashlib
import os
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from django.conf import settings
from django.contrib.staticfiles.finders import FileSystemFinder
from django.contrib.staticfiles.storage import StaticFilesStorage
from django.core.files.storage import FileSystemStorage

from core.lib.instance.paths import STATIC

VERSIONED = re.compile(r"(v-[0-9a-f]{12})/(.*)")
SERVER_SOURCE = Path(__file__).with_name("static.py").read_bytes()  # part of the hash, because it rewrites the files

Stamp = tuple[int, int, int]


class Snapshot(NamedTuple):
    """The files at one moment. `stamps` has the size and the times of each, by its path below `static/`."""

    version: str
    stamps: dict[str, Stamp]


_latest: Snapshot | None = None


def latest_snapshot() -> Snapshot:
    """Return the result of the last scan."""
    return _latest or scan()


def snapshot_for(version: str) -> Snapshot:
    """Return the snapshot for a request. An unknown version causes one scan: another process may have seen a change."""
    if (known := latest_snapshot().version) != version:
        _scan_once(known, version)
    return latest_snapshot()


@lru_cache(maxsize=64)
def _scan_once(known: str, requested: str) -> None:
    scan()


def is_unchanged(path: Path) -> bool:
    """Return whether a file is as the last scan found it. Raises FileNotFoundError."""
    return latest_snapshot().stamps.get(path.relative_to(STATIC).as_posix()) == _stamp(path.stat())


def scan() -> Snapshot:
    """Look for changed files, and compute the version again if there are any."""
    global _latest
    stamps = dict(_stamps(str(STATIC)))
    if _latest is None or _latest.stamps != stamps:
        _latest = Snapshot(_version_of(sorted(stamps)), stamps)
    return _latest


def _stamps(directory: str, prefix: str = "") -> Iterator[tuple[str, Stamp]]:
    for entry in os.scandir(directory):
        if entry.name.startswith("."):  # such as an editor's swap file
            continue
        with suppress(FileNotFoundError):
            if entry.is_dir():
                yield from _stamps(entry.path, f"{prefix}{entry.name}/")
            else:
                yield prefix + entry.name, _stamp(entry.stat())


def _stamp(stat: os.stat_result) -> Stamp:
    return stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns


def _version_of(names: list[str]) -> str:
    digest = hashlib.sha256(SERVER_SOURCE)
    for name in names:
        with suppress(OSError):
            digest.update(os.fsencode(name) + hashlib.sha256((STATIC / name).read_bytes()).digest())
    return f"v-{digest.hexdigest()[:12]}"


class VersionedStorage(StaticFilesStorage):
    """The storage behind `{% static %}`."""

    def url(self, name: str | None) -> str:
        """Add the version to this project's files and directories. Debug mode omits it, so breakpoints survive edits."""
        version, stamps = latest_snapshot()
        is_own = name in stamps or os.path.isdir(f"{STATIC}/{name}")
        return super().url(f"{version}/{name}" if is_own and not settings.DEBUG else name)


class VersionedFinder(FileSystemFinder):
    """Finds the files with and without the current version, also for `collectstatic`."""

    def find(self, path: str, *args: Any, **options: Any) -> Any:
        """Find nothing under another version, so that a page never mixes the modules of two."""
        if (versioned := VERSIONED.fullmatch(path)) and versioned[1] == snapshot_for(versioned[1]).version:
            path = versioned[2]
        return super().find(path, *args, **options)

    def list(self, ignore_patterns: Any) -> Iterator[tuple[str, Any]]:
        """Yield each file under both paths."""
        yield from super().list(ignore_patterns)
        version, stamps = scan()
        storage: Any = FileSystemStorage(STATIC)
        storage.prefix = version
        yield from ((name, storage) for name in stamps)
