"""Lists the files of a zip or of a directory on the host, without reading them or following links."""

import os
import stat
import zipfile
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

from core.lib.language import marked, tr
from core.simulator.engine.archives import METHODS, SYSTEM_FILES, member_path

IGNORED = SYSTEM_FILES | {".ds_store", ".git", ".venv", "__pycache__", "node_modules"}
GIT_CONFIG = ".git/config"
ENCRYPTED_FLAG = 0x1

UNREADABLE = marked("{path} is encrypted or uses an unsupported compression method; create a plain zip")


class BadFiles(ValueError):
    """A folder, a zip or a kit cannot be used. The message is for the user."""


class Entry(NamedTuple):
    """A file or a link. `read` returns at most that many bytes of the content, or of the link's target."""

    path: str
    size: int
    mode: int
    read: Callable[[int], bytes]


def is_ignored(path: str) -> bool:
    """Return whether an operating system or a tool has added a file."""
    return any(name in IGNORED or name.startswith("._") for name in path.lower().split("/"))


def zip_entries(archive: zipfile.ZipFile) -> Iterator[Entry]:
    """Yield the members that are not directories. Raises BadFiles."""
    for info in archive.infolist():
        path = member_path(info).removeprefix("./")
        if not path or path.endswith("/"):
            continue
        if info.flag_bits & ENCRYPTED_FLAG or info.compress_type not in METHODS:
            raise BadFiles(tr(UNREADABLE, path=repr(path[:200])))
        yield Entry(path, info.file_size, info.external_attr >> 16, partial(_read_member, archive, info))


def directory_entries(root: Path) -> Iterator[Entry]:
    """Yield the regular files and links. Of an ignored directory, only Git's configuration is listed. Raises OSError."""
    pending = [root]
    while pending:
        for path in sorted(pending.pop().iterdir()):
            name, status = path.relative_to(root).as_posix(), path.lstat()
            if is_ignored(name) and name not in (".git", GIT_CONFIG):
                continue
            if stat.S_ISDIR(status.st_mode):
                pending.append(path)
            elif stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
                yield Entry(name, status.st_size, status.st_mode, partial(_read_file, path))


def _read_member(archive: zipfile.ZipFile, info: zipfile.ZipInfo, size: int) -> bytes:
    with archive.open(info) as member:
        return member.read(size)


def _read_file(path: Path, size: int) -> bytes:
    if path.is_symlink():
        return os.fsencode(path.readlink())
    with path.open("rb") as file:
        return file.read(size)
