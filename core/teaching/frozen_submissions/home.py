"""Selects the files of an assignment from a home directory, which also serves other work. Pure."""

import posixpath
import re

from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import DIRECTORY, Inode, Tree
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.kit_files import KitData


def own_files(home: Tree) -> Tree:
    """Return everything except the unchanged files of course kits."""
    return {path: inode for path, inode in home.items() if not _is_from_kit(inode)}


def used_files(home: Tree, started: float, commands: list[str]) -> Tree:
    """Return the files that have changed since a wall-clock time, or that a command names."""
    words = set(re.findall(r"[\w.-]+", "\n".join(commands)))
    return {
        path: inode
        for path, inode in own_files(home).items()
        if inode.kind != DIRECTORY and path != HISTORY and not path.startswith("/.kube/")
        if inode.mtime >= started or posixpath.basename(to_text(path)) in words
    }


def _is_from_kit(inode: Inode) -> bool:
    return inode.kind != DIRECTORY and isinstance(inode.data, KitData)
