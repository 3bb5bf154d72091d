"""Puts the files, folders and zips that a learner drops on the terminal into the home directory: all of them, or none."""

import io
import posixpath
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import accumulate
from typing import IO

from core.kubernetes.runtime.trees import is_within
from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_bytes, from_text, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode, Tree, with_parents
from core.terminal.kits.entries import BadFiles, Entry
from core.terminal.kits.folders import BYTES_MAX, FILES_MAX, Folder, check_paths, check_size, read_entries, read_zip
from core.terminal.kits.kit import EMPTY, Kit
from core.terminal.kits.storage import load, store
from core.terminal.workstation.bulk_changes import change_files
from core.terminal.workstation.image import HOME, UID
from core.terminal.workstation.kit_files import tree_of
from core.terminal.workstation.limits import HOME_BYTES, HOME_FILES

ZIPS_MAX = 10  # in one upload

TOO_LARGE = marked("a home directory holds {size} MiB in {count} files; an instructor can add a larger course as a kit")
TOO_MANY_ZIPS = marked("upload at most {count} zips at a time")


class WouldReplace(Exception):
    """Files with other content exist at these relative `paths`."""

    def __init__(self, paths: list[str]) -> None:
        super().__init__()
        self.paths = paths


def read_upload(sizes: Sequence[tuple[str, int]], contents: IO[bytes]) -> Folder:
    """Split the concatenated files, and unpack each zip that is not inside a folder. Raises BadFiles."""
    starts = accumulate((size for _, size in sizes), initial=0)
    entries = [Entry(path, size, 0, partial(_read, contents, next(starts), size)) for path, size in sizes]
    zips = [entry for entry in entries if _is_zip(entry)]
    if len(zips) > ZIPS_MAX:
        raise BadFiles(tr(TOO_MANY_ZIPS, count=ZIPS_MAX))
    folder = read_entries(entry for entry in entries if not _is_zip(entry))
    for entry in zips:
        unpacked = read_zip(contents if len(entries) == 1 else io.BytesIO(entry.read(entry.size)))
        _add(
            folder, unpacked if unpacked.top_directory else unpacked.moved("", f"{posixpath.splitext(entry.path)[0]}/")
        )
    if not folder.files:
        raise BadFiles(folder.notice or tr(EMPTY))
    return replace(folder, origin="")


def inodes_of(folder: Folder, *, may_store_kit: bool) -> Tree:
    """Return the files, with `/` for their destination. Raises BadFiles.

    A folder that would fill half of a home directory is stored like a kit, and then takes none of its space.
    """
    modes = dict.fromkeys(folder.executables, 0o755)
    files = {
        from_text(f"/{path}"): Inode(FILE, from_bytes(content), modes.get(path, 0o644))
        for path, content in folder.files.items()
    }
    tree = with_parents(files)
    share = max(len(tree) / HOME_FILES, sum(inode.disk_bytes for inode in files.values()) / HOME_BYTES)
    if share > 1 / 2 and may_store_kit and folder.top_directory:
        return tree_of(load(store(Kit("upload", folder))))
    if share > 1:
        raise BadFiles(tr(TOO_LARGE, size=HOME_BYTES >> 20, count=HOME_FILES))
    return tree


def place(tree: Tree, files: FileSystem, *, replaces: bool) -> str:
    """Write into the working directory if it is stored, or else into the home directory. Return that directory.

    Raises SystemCallError, WouldReplace.
    """
    directory = files.cwd if is_within(files.cwd, HOME) else HOME
    changes, replaced = {}, []
    for path, inode in tree.items():
        found = files.overlay.get(target := directory + path.rstrip("/"))
        if found is not None and (found.kind == DIRECTORY) != (inode.kind == DIRECTORY):
            raise SystemCallError(Errno.EEXIST, f"{target}: {SystemCallError(Errno.EEXIST)}")
        if found is None or (found.data, found.size) != (inode.data, inode.size):
            changes[target] = inode if inode.is_shared else replace(inode, uid=UID, gid=UID, mtime=files.now)
            replaced += [to_text(path[1:])] if found else []
    if replaced and not replaces:
        raise WouldReplace(sorted(replaced))
    change_files(files, directory, changes)
    return to_text(directory)


def _is_zip(entry: Entry) -> bool:
    return "/" not in entry.path and entry.path.lower().endswith(".zip")


def _read(contents: IO[bytes], start: int, size: int, most: int) -> bytes:
    contents.seek(start)
    return contents.read(min(size, most))


def _add(folder: Folder, more: Folder) -> None:
    check_paths([*folder.files, *more.files])
    folder.files |= more.files
    folder.executables |= more.executables
    folder.left_out += more.left_out
    check_size(len(folder.files), sum(map(len, folder.files.values())), FILES_MAX, BYTES_MAX)
