"""Reads a folder or a zip into memory, within limits. The result is complete, or there is an error and no result."""

import codecs
import os
import posixpath
import re
import stat
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import islice
from typing import IO

from core.lib.language import marked, tr
from core.simulator.engine.archives import ZIP_ERRORS, name_problem, open_zip
from core.terminal.kits.entries import GIT_CONFIG, BadFiles, Entry, is_ignored, zip_entries

MIB = 1 << 20
ZIP_MAX = 256 * MIB
ENTRIES_MAX, UNPACKED_MAX = 60_000, 1024 * MIB  # including the files that are left out
FILES_MAX, BYTES_MAX = 20_000, 64 * MIB  # of the files that are kept
TEXT_MAX, BINARY_MAX = 4 * MIB, 64 << 10  # of one file; a larger one is left out
PATH_MAX, NAME_MAX, DEPTH_MAX = 1024, 255, 40
SAMPLE_BYTES = 8192  # at the start of a file, by which it counts as text or as binary
PICTURES = (".svg", ".png", ".jpg", ".jpeg", ".gif", ".webp", ".pdf", ".eps", ".ai")
ARCHIVES = (".tgz", ".tar.gz")  # which can be charts
DIRECTORY_RECORD = b"PK\x01\x02"
ORIGIN = re.compile(r'\[remote "origin"\]\s+url = (\S+)')
EXAMPLES_MAX = 3

NOT_A_ZIP = marked("the file is not a zip, or it is damaged")
TOO_LARGE = marked("the files are too large: the limit is {size} MiB in {count} files")
BAD_PATH = marked("the path {path} leaves the folder, or is not a valid path")
BAD_LINK = marked("{path} is a link to a file outside the folder; remove it")
DUPLICATE = marked("two files or directories have the path {path}")
LEFT_OUT = marked("Large pictures, large binaries and links were left out ({count}): {examples}")


@dataclass(slots=True)
class Folder:
    """Files by their relative path. `origin` is the Git remote that the folder was cloned from, if it is known."""

    files: dict[str, bytes] = field(default_factory=dict)
    executables: set[str] = field(default_factory=set)
    left_out: list[str] = field(default_factory=list)
    origin: str = ""

    @property
    def top_directory(self) -> str:
        """The one directory that holds all files, or nothing."""
        tops = {path.partition("/")[0] if "/" in path else "" for path in self.files}
        return tops.pop() if len(tops) == 1 else ""

    @property
    def notice(self) -> str:
        """The message about the files that were left out, or nothing."""
        examples = ", ".join(self.left_out[:EXAMPLES_MAX]) + ", …" * (len(self.left_out) > EXAMPLES_MAX)
        return tr(LEFT_OUT, count=len(self.left_out), examples=examples) if self.left_out else ""

    def moved(self, old: str, new: str) -> Folder:
        """Return a copy in which each path starts with `new` instead of `old`."""
        return Folder(
            {new + path.removeprefix(old): content for path, content in self.files.items()},
            {new + path.removeprefix(old) for path in self.executables},
            [new + path.removeprefix(old) for path in self.left_out],
            self.origin,
        )


def read_zip(file: IO[bytes]) -> Folder:
    """Raises BadFiles."""
    check_size(0, file.seek(0, os.SEEK_END), ENTRIES_MAX, ZIP_MAX)
    file.seek(0)
    # zipfile would create an object for each of millions of records before they could be counted.
    records = sum(piece.count(DIRECTORY_RECORD) for piece in iter(lambda: file.read(MIB), b""))
    check_size(records // 2, 0, ENTRIES_MAX, ZIP_MAX)  # directories and nested archives have records too
    try:
        with open_zip(file) as archive:
            return read_entries(zip_entries(archive))
    except BadFiles:
        raise
    except UnicodeDecodeError as error:
        raise BadFiles(name_problem(error).translated()) from None
    except ZIP_ERRORS:
        raise BadFiles(tr(NOT_A_ZIP)) from None


def read_entries(found: Iterable[Entry]) -> Folder:
    """A link to a file in the folder becomes a copy of that file. Raises BadFiles."""
    listed = list(islice(found, ENTRIES_MAX + 1))
    check_size(len(listed), sum(entry.size for entry in listed), ENTRIES_MAX, UNPACKED_MAX)
    entries = [entry for entry in listed if not is_ignored(entry.path)]
    check_paths([entry.path for entry in entries])
    regular = {entry.path: entry for entry in entries if not stat.S_ISLNK(entry.mode)}
    sources = {entry.path: regular.get(entry.path) or regular.get(_link_target(entry)) for entry in entries}
    kept = {path: entry for path, entry in sources.items() if entry is not None and _is_kept(entry)}
    check_size(len(kept), sum(entry.size for entry in kept.values()), FILES_MAX, BYTES_MAX)
    folder = Folder(left_out=sorted(sources.keys() - kept.keys()), origin=_origin(listed))
    for path, entry in sorted(kept.items()):
        content = folder.files[path] = _with_unix_lines(path, entry.read(entry.size))
        if entry.mode & stat.S_IXUSR or content.startswith(b"#!"):  # Explorer stores no permissions
            folder.executables.add(path)
    return folder


def parents_of(path: str) -> Iterator[str]:
    """Yield the directories above a relative path, innermost first."""
    while path := path.rpartition("/")[0]:
        yield path


def check_paths(paths: list[str]) -> None:
    """Raise BadFiles unless the paths can all be files of one folder."""
    taken: set[str] = set()
    for path in paths:
        if not _is_valid(path):
            raise BadFiles(tr(BAD_PATH, path=repr(path[:200])))
        taken.update(parents_of(path))
        check_size(len(taken), 0, FILES_MAX, BYTES_MAX)
    for path in paths:
        if path in taken:
            raise BadFiles(tr(DUPLICATE, path=path))
        taken.add(path)


def _is_valid(path: str) -> bool:
    names = path.split("/")
    if len(path) > PATH_MAX or len(names) > DEPTH_MAX or re.search(r"[\0-\x1f\x7f-\x9f\ud800-\udfff]|^\w:/", path):
        return False
    return all(name not in ("", ".", "..") and len(name.encode()) <= NAME_MAX for name in names)


def check_size(count: int, size: int, count_max: int, size_max: int) -> None:
    """Raise BadFiles if there are too many files or bytes."""
    if count > count_max or size > size_max:
        raise BadFiles(tr(TOO_LARGE, size=size_max // MIB, count=count_max))


def _link_target(link: Entry) -> str:
    written = link.read(PATH_MAX).decode(errors="replace")
    target = posixpath.normpath(posixpath.join(posixpath.dirname(link.path), written))
    if f"{target}/".startswith(("/", "../")):
        raise BadFiles(tr(BAD_LINK, path=link.path))
    return target


def _is_kept(entry: Entry) -> bool:
    if entry.size <= BINARY_MAX:
        return True
    if entry.size > TEXT_MAX or entry.path.lower().endswith(PICTURES):
        return False
    sample = entry.read(SAMPLE_BYTES)
    is_utf16 = sample.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return entry.path.endswith(ARCHIVES) or is_utf16 or b"\0" not in sample


def _with_unix_lines(path: str, content: bytes) -> bytes:
    """A shell cannot run a script that Windows has saved. Every other file keeps its bytes."""
    text = content.removeprefix(codecs.BOM_UTF8)
    is_script = (path.endswith(".sh") or text.startswith(b"#!")) and b"\0" not in text
    return text.replace(b"\r\n", b"\n") if is_script else content


def _origin(entries: list[Entry]) -> str:
    for entry in entries:
        if GIT_CONFIG in (entry.path, entry.path.partition("/")[2]):
            found = ORIGIN.search(entry.read(BINARY_MAX).decode(errors="replace"))
            return found[1] if found else ""
    return ""
