"""The backup file: a zip of `backup.json` and part of a data folder. Its database is always an SQLite file."""

import json
import os
import shutil
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import IO

from core.lib import releases
from core.lib.instance.environment import DATABASE
from core.lib.instance.progress import Progress

MANIFEST, FORMAT, VERSION = "backup.json", "cluster-viz backup", 1
MANIFEST_MAX = 64 * 1024  # bytes
SECRET_KEY = "secret-key"
FOLDERS = ("pki", "labs", "editions")
CHUNK = 1 << 20
UNREADABLE = (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, RuntimeError, UnicodeError)


class BackupError(Exception):
    """The backup or restore failed; the message gives the reason."""


def write(path: Path, database: Path, data: Path, progress: Progress) -> None:
    """Create the file at `path`, readable only by its owner, from a snapshot and the data folder. Raises OSError."""
    files = {DATABASE: database, **{file.relative_to(data).as_posix(): file for file in _files_in(data)}}
    created = datetime.now(UTC).isoformat(timespec="seconds")
    manifest = {"format": FORMAT, "version": VERSION, "release": releases.CURRENT_RELEASE, "created": created}
    progress.step("compressing", sum(file.stat().st_size for file in files.values()))
    with _create(path) as output:
        with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED, compresslevel=3) as archive:
            archive.writestr(MANIFEST, json.dumps(manifest))
            for name, file in files.items():
                with file.open("rb") as source, archive.open(name, "w", force_zip64=True) as target:
                    _copy(source, target, progress)
        output.flush()
        os.fsync(output.fileno())


def extract(path: Path, folder: Path, progress: Progress) -> None:
    """Unpack the file into the empty `folder`, checking every name and checksum. Raises BackupError and OSError."""
    try:
        with zipfile.ZipFile(path) as archive:
            _check_manifest(archive)
            members = {info.filename: info for info in archive.infolist() if _is_content(info)}
            _check_members(members)
            size, free = sum(info.file_size for info in members.values()), shutil.disk_usage(folder).free
            if size > free:
                raise BackupError(
                    f"unpacking it takes {size >> 20} MiB, but the data folder's disk has {free >> 20} MiB free"
                )
            progress.step("unpacking", size)
            for name, info in members.items():
                (folder / name).parent.mkdir(parents=True, exist_ok=True)
                with archive.open(info) as source, _create(folder / name) as target:
                    _copy(source, target, progress)
    except UNREADABLE as error:
        raise BackupError(f"it is damaged, or not a cluster-viz backup ({error})") from None
    for name in FOLDERS:
        if (folder / name).is_dir():
            (folder / name).chmod(0o700)


def is_backup(file: IO[bytes]) -> bool:
    """Return whether the file is a backup that this version can read, to which no other file was added."""
    try:
        with zipfile.ZipFile(file) as archive:
            _check_manifest(archive)
            _check_members({info.filename: info for info in archive.infolist() if _is_content(info)})
    except (BackupError, *UNREADABLE):
        return False
    return True


def _is_content(info: zipfile.ZipInfo) -> bool:
    return not info.is_dir() and info.filename != MANIFEST


def _files_in(data: Path) -> Iterator[Path]:
    """Hidden folders hold uploads that are still being checked."""
    if (data / SECRET_KEY).is_file():
        yield data / SECRET_KEY
    for name in FOLDERS:
        for file in sorted((data / name).rglob("*")):
            if file.is_file() and not file.relative_to(data).parts[1].startswith("."):
                yield file


def _check_manifest(archive: zipfile.ZipFile) -> None:
    try:
        with archive.open(MANIFEST) as file:
            manifest = json.loads(file.read(MANIFEST_MAX))
        is_backup, is_newer = manifest["format"] == FORMAT, manifest["version"] > VERSION
    except KeyError, TypeError, ValueError:
        is_backup = is_newer = False
    if not is_backup:
        raise BackupError(f"it is not a cluster-viz backup: it has no valid {MANIFEST}")
    if releases.is_newer(release := str(manifest.get("release"))):
        raise BackupError(releases.release_error(release))
    if is_newer:
        raise BackupError("it was written by a newer cluster-viz; restore it with that version")


def _check_members(members: Mapping[str, zipfile.ZipInfo]) -> None:
    if DATABASE not in members:
        raise BackupError("it contains no database")
    for name in members.keys() - {DATABASE, SECRET_KEY}:
        top, *rest = name.split("/")
        if top not in FOLDERS or not rest or {"", ".", ".."} & set(rest):
            raise BackupError(f"it contains {name[:80]!r}, which is not part of a backup")


def _create(path: Path) -> IO[bytes]:
    return os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb")


def _copy(source: IO[bytes], target: IO[bytes], progress: Progress) -> None:
    while chunk := source.read(CHUNK):
        target.write(chunk)
        progress.advance(len(chunk))
