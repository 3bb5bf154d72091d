"""Editions: unchanging copies of exercises, from which assignments and practice runs of built-in labs read.

An edition is named by a hash of its files and stored in the database, or named by a released commit and shipped in the
package. A host unpacks it into its data folder on first use. `HASH+COMMIT` names the exercises of both.
"""

import io
import re
import tarfile
import tempfile
import zipfile
import zlib
from collections.abc import Collection, Iterable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from django.conf import settings

from core.models import Edition
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.catalog import ARCHIVED, RELEASED_ARCHIVE
from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.parsing.translations import FILES

PARTS = (CARD, LESSON, *(name for each in formats().values() for name in each.files), *FILES.values())
EMPTY_EDITION = "empty"  # selects the current built-in exercises, without the added ones
FILE_MAX = 4 << 20  # bytes; no exercise reads a larger file
NAME = re.compile(r"[0-9a-f]{32}")
OWN_FOLDER = re.compile(rf"{NAME.pattern}|\.(new|old)-.+")  # the data folder can be one that the user had before
SALT = "2"  # a converted edition keeps its name, which its original files must not get again
GRACE = 3600.0  # wall seconds for which a new edition is kept without an assignment


def editions_folder() -> Path:
    """Return the folder that has a subfolder for each unpacked edition. It is hidden, so backups leave it out.

    Its parent can still have the unconverted copies of an earlier release, under the same names.
    """
    return Path(settings.DATA_DIR) / "editions" / ".unpacked"


def name_of(folders: Iterable[Path]) -> str:
    """Return the name that the edition of these folders would have now."""
    return _digest(_files(folders))


def pin(folders: Iterable[Path]) -> str:
    """Store the folders, unless that edition exists, and return its name. Raises OSError."""
    files = _files(folders)
    name, now = _digest(files), WallClock().wall()
    with turn():
        if files and not Edition.objects.filter(name=name).update(pinned=now):
            Edition.objects.bulk_create([Edition(name=name, archive=pack(files), pinned=now)], ignore_conflicts=True)
    unpack(name)
    return name


def unpack(edition: str) -> list[Path]:
    """Return the folders that contain the edition's exercises. That of a lost edition does not exist."""
    homes = [editions_folder() / name for name in edition.split("+") if name not in ("", EMPTY_EDITION)]
    for home in homes:
        if not home.is_dir() and (files := stored_files(home.name)):
            write(files, home)
    return homes


def files_of(folder: Path) -> dict[Path, bytes]:
    """Return the files of one exercise that an edition keeps, by their path in its folder."""
    return {path.relative_to(folder): path.read_bytes() for path in sorted(folder.rglob("*")) if _is_part(path, folder)}


def delete_unused(used: Collection[str], now: float) -> None:
    """Delete every edition that is not in `used`, and what an interrupted copy has left."""
    names = {name for edition in used for name in edition.split("+")}
    with turn():
        Edition.objects.filter(pinned__lt=now - GRACE).exclude(name__in=names).delete()
    for folder in editions_folder().glob("*"):
        if OWN_FOLDER.fullmatch(folder.name) and folder.name not in names and folder.stat().st_mtime < now - GRACE:
            with tempfile.TemporaryDirectory(prefix=".old-", dir=folder.parent) as trash, suppress(OSError):
                folder.rename(Path(trash) / folder.name)  # so that a crash leaves no partial edition


def pack(files: dict[Path, bytes]) -> bytes:
    """Return a zip file with these contents, by path."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for path, content in files.items():
            archive.writestr(path.as_posix(), content)
    return packed.getvalue()


def stored_files(name: str) -> dict[Path, bytes]:
    """Return the files of an edition, or none if it is lost or damaged."""
    if name in ARCHIVED:
        with tarfile.open(RELEASED_ARCHIVE) as released:
            members = ((each.name, released.extractfile(each)) for each in released if each.name.startswith(name))
            return {Path(path).relative_to(name): file.read() for path, file in members if file}
    if (stored := Edition.objects.filter(name=name).first()) is None:
        return {}
    try:
        with zipfile.ZipFile(io.BytesIO(stored.archive)) as archive:
            inside = [path for path in archive.namelist() if {"", ".."}.isdisjoint(path.split("/"))]
            return {Path(path): archive.read(path) for path in inside}
    except zipfile.BadZipFile, zlib.error:
        return {}


def write(files: dict[Path, bytes], target: Path) -> None:
    """Create the folder `target` with all the files, or not at all."""
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".new-", dir=target.parent) as temporary:
        fresh = Path(temporary) / target.name
        for path, content in files.items():
            (fresh / path).parent.mkdir(parents=True, exist_ok=True)
            (fresh / path).write_bytes(content)
        try:
            fresh.rename(target)
        except OSError:
            if not target.exists():  # otherwise, a parallel request has made the same copy
                raise


def _files(folders: Iterable[Path]) -> dict[Path, bytes]:
    return {folder.name / path: content for folder in folders for path, content in files_of(folder).items()}


def _is_part(path: Path, folder: Path) -> bool:
    """A picture that links out of the folder is never served, so its copy must not be either."""
    is_hidden = any(part.startswith(".") for part in path.relative_to(folder).parts)
    if is_hidden or not path.is_file() or path.stat().st_size > FILE_MAX:
        return False
    return path.name in PARTS or path.resolve().is_relative_to(folder.resolve())


def _digest(files: dict[Path, bytes]) -> str:
    hashes = sorted((str(path), sha256(content).hexdigest()) for path, content in files.items())
    return sha256(f"{SALT}{hashes}".encode()).hexdigest()[:32] if files else EMPTY_EDITION
