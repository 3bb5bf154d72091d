"""Changes many files of a workstation at once: all of them, or none."""

from collections.abc import Mapping

from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import EXECUTE, WRITE, FileSystem
from core.linux.kernel.inodes import DIRECTORY, Inode, parent_of
from core.linux.kernel.limits import DEPTH_MAX, INODES_MAX, PATH_MAX
from core.terminal.workstation.limits import CLONED_FILES

TOO_MANY_CLONES = f"all your clones together can have {CLONED_FILES} files; delete one with rm -rf"


def change_files(files: FileSystem, directory: str, changes: Mapping[str, Inode | None]) -> None:
    """Put inodes at real paths in or below an existing real directory. None deletes one. Raises SystemCallError."""
    overlay = files.overlay
    files.check(directory, WRITE | EXECUTE)
    mount = overlay.mount_of(directory)
    tree, start = (mount.tree(), len(mount.path)) if mount else (overlay.upper, 0)
    for path, inode in changes.items():
        if inode is not None:
            _check_place(path, changes.get(parent_of(path)) or overlay.get(parent_of(path)))
    inside = {path[start:]: inode for path, inode in changes.items()}
    merged = {**tree, **inside}
    result = {path: inode for path, inode in merged.items() if inode is not None}
    own = [inode for inode in result.values() if not inode.is_shared]
    if len(result) - len(own) > CLONED_FILES:
        raise SystemCallError(Errno.ENOSPC, TOO_MANY_CLONES)
    used = sum(inode.disk_bytes for inode in own if inode.kind != DIRECTORY)
    if len(own) > (mount.inodes_max if mount else INODES_MAX) or used > overlay.usage(directory)[1]:
        raise SystemCallError(Errno.ENOSPC, mount.when_full if mount else "")
    overlay.on_change(mount)
    for path, inode in inside.items():
        if inode is None:
            tree.pop(path, None)
        else:
            tree[path] = inode


def _check_place(path: str, parent: Inode | None) -> None:
    if parent is None or parent.kind != DIRECTORY:
        raise SystemCallError(Errno.ENOTDIR)
    if path.count("/") > DEPTH_MAX or len(path) > PATH_MAX:
        raise SystemCallError(Errno.ENAMETOOLONG)
