"""Pinned editions: unchanging copies of added exercises, named by a hash of their files.

An assignment and its runs read from such a copy, so replacing or removing the original does not affect them.
Built-in exercises are not copied, because they are written for the simulator of their release.
"""

import shutil
import tempfile
from collections.abc import Collection, Iterable
from hashlib import sha256
from pathlib import Path

from core.teaching.labs.loading.registry import EMPTY_EDITION, PARTS, editions_folder

FILE_MAX = 4 << 20  # bytes; no exercise reads a larger file
GRACE = 3600.0  # wall seconds for which a new edition is kept without an assignment


def name_of(folders: Iterable[Path]) -> str:
    """Return the name that the edition of these folders would have now."""
    return _digest(_files(folders))


def pin(folders: Iterable[Path]) -> str:
    """Copy the folders, unless that copy exists, and return the name of the edition. Raises OSError."""
    files = _files(folders)
    target = editions_folder() / _digest(files)
    if target.exists():
        target.touch()
    elif files:
        _write(files, target)
    return target.name


def delete_unused(used: Collection[str], now: float) -> None:
    """Delete every edition that is not in `used`, and what an interrupted copy has left."""
    for folder in editions_folder().glob("*"):
        if folder.name not in used and folder.stat().st_mtime < now - GRACE:
            shutil.rmtree(folder, ignore_errors=True)


def _write(files: dict[Path, bytes], target: Path) -> None:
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
    return {
        path.relative_to(folder.parent): path.read_bytes()
        for folder in folders
        for path in sorted(folder.rglob("*"))
        if _is_part(path, folder)
    }


def _is_part(path: Path, folder: Path) -> bool:
    """A picture that links out of the folder is never served, so its copy must not be either."""
    is_hidden = any(part.startswith(".") for part in path.relative_to(folder).parts)
    if is_hidden or not path.is_file() or path.stat().st_size > FILE_MAX:
        return False
    return path.name in PARTS or path.resolve().is_relative_to(folder.resolve())


def _digest(files: dict[Path, bytes]) -> str:
    hashes = sorted((str(path), sha256(content).hexdigest()) for path, content in files.items())
    return sha256(repr(hashes).encode()).hexdigest()[:32] if files else EMPTY_EDITION
