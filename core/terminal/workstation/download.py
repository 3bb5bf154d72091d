"""`download PATH...`: saves files of the workstation on the learner's computer."""

import io
import posixpath
import stat
import zipfile
from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial

from core.kubernetes.runtime.trees import is_within, subtree
from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_text, to_bytes, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import READ, FileSystem
from core.linux.kernel.inodes import DIRECTORY, FILE, SYMLINK, Inode, Tree
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.workstation.image import HOME
from core.terminal.workstation.limits import DOWNLOAD_BYTES
from core.terminal.workstation.process import ClientProcess

PATHS_MAX = 100
TYPES = {FILE: stat.S_IFREG, DIRECTORY: stat.S_IFDIR, SYMLINK: stat.S_IFLNK}
EARLIEST, LATEST = 315_532_800, 4_000_000_000  # times that a zip can hold

USAGE = marked("usage: download PATH... saves a file on your computer, or a zip of directories and several files")
NO_BROWSER = marked("this command works only in the terminal of the page")
TOO_LARGE = marked("a download can have {size} MiB; download a smaller directory")


async def download(process: ClientProcess) -> int:
    """Send the files to the tab in which the learner typed last."""
    return await report_failure(process, _run(process), prefix="download: ")


def collect(paths: Sequence[str], files: FileSystem) -> Tree:
    """Return what is at and below these paths, by its path in the archive. Raises Failed."""
    roots = {_real_path(files, path) for path in paths}
    start = len(posixpath.commonpath([posixpath.dirname(root) for root in roots]).rstrip("/")) + 1
    tops = (root for root in sorted(roots) if not any(other != root and is_within(root, other) for other in roots))
    found = (pair for root in tops for pair in _below(files, root).items())
    return {
        path[start:]: inode
        for path, inode in found
        if path[start:] and inode.kind in TYPES and files.allows(inode, READ)
    }


def pack(tree: Tree) -> tuple[str, bytes]:
    """Return the name and content of the one file in `tree`, or of a zip. Raises Refused."""
    if sum(inode.size for inode in tree.values() if inode.kind == FILE) > DOWNLOAD_BYTES:
        raise Refused(tr(TOO_LARGE, size=DOWNLOAD_BYTES >> 20))
    tops = {path.partition("/")[0] for path in tree}
    name = tops.pop() if len(tops) == 1 else "files"
    if len(tree) == 1 and name in tree and tree[name].kind == FILE:
        return to_text(name), _content(tree[name])
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for path, inode in sorted(tree.items()):
            modified = datetime.fromtimestamp(min(max(inode.mtime, EARLIEST), LATEST), UTC)
            member = zipfile.ZipInfo(to_text(path) + "/" * (inode.kind == DIRECTORY), modified.timetuple()[:6])
            member.external_attr = (TYPES[inode.kind] | inode.mode) << 16
            archive.writestr(member, _content(inode), zipfile.ZIP_DEFLATED, 1)
    return f"{to_text(name)}.zip", buffer.getvalue()


async def _run(process: ClientProcess) -> int:
    if process.args == ["--help"]:
        await process.write(f"{tr(USAGE)}\n".encode())
        return 0
    if not 0 < len(process.args) <= PATHS_MAX or process.args[0].startswith("-"):
        raise Failed(tr(USAGE), 2)
    tree = await process.with_files(partial(collect, process.args))
    if not process.downloads.browsers:
        raise Refused(tr(NO_BROWSER))
    await process.downloads.browsers[-1].save(partial(pack, tree))
    return 0


def _real_path(files: FileSystem, path: str) -> str:
    try:
        real, _ = files.check(from_text(path), READ)
    except SystemCallError as error:
        raise Failed(f"download: {path}: {error}") from None
    if real != HOME and is_within(HOME, real):
        raise Failed(f"download: {path}: {SystemCallError(Errno.EACCES)}")
    return real


def _below(files: FileSystem, root: str) -> Tree:
    """Walking the home directory would pass over all of its files for each directory."""
    if not is_within(root, HOME):
        return dict(files.overlay.walk(root))
    inside = subtree(files.overlay.mounts[HOME].tree(), root.removeprefix(HOME) or "/")
    return {root + path.rstrip("/"): inode for path, inode in inside.items()}


def _content(inode: Inode) -> bytes:
    return to_bytes(inode.data) + bytes(inode.zeros)
