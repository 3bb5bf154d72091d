"""Decides which of a learner's files need a copy before they are replaced, and where in `~/backup-N` it goes. Pure."""

from itertools import count

from core.linux.kernel.inodes import DIRECTORY, Inode, Tree
from core.terminal.workstation.kit_files import KitData
from core.terminal.workstation.limits import HOME_BYTES, HOME_FILES


def free_directory(home: Tree) -> str:
    """Return the first backup directory that does not exist."""
    return next(name for number in count(1) if (name := f"/backup-{number}") not in home)


def is_same(one: Inode, other: Inode | None) -> bool:
    """Return whether two files have the same content, whatever their times and permissions."""
    return other is not None and (one.kind, one.data, one.zeros) == (other.kind, other.data, other.zeros)


def changed_files(files: Tree, *originals: Tree) -> Tree:
    """Return the files with content that none of the `originals` has at that path."""
    return {
        path: inode
        for path, inode in files.items()
        if inode.kind != DIRECTORY and (inode.data or inode.zeros)
        if not any(is_same(inode, original.get(path)) for original in originals)
    }


def exceeds_quota(home: Tree) -> bool:
    """Return whether the files are too many or too large for a home directory."""
    sizes = [len(inode.data) + inode.zeros for inode in home.values() if not isinstance(inode.data, KitData)]
    return len(sizes) > HOME_FILES + 1 or sum(sizes) > HOME_BYTES
