"""Operations that the kubelet and the runtime perform on a whole tree of files, as root. Pure."""

from collections.abc import Callable, Mapping
from dataclasses import replace

from core.linux.kernel.filesystem import SETGID
from core.linux.kernel.inodes import DIRECTORY, SYMLINK, Inode, Tree, child_of, parent_of
from core.linux.kernel.limits import SYMLINKS_MAX

GROUP_READS, GROUP_WRITES, GROUP_ENTERS = 0o440, 0o660, 0o110


def real_path(get: Callable[[str], Inode | None], path: str, *, is_root: bool = True) -> str | None:
    """Return `path` without symbolic links. It need not exist.

    Return None for a loop of links, and for a link that leaves a tree which is not a root file system.
    """
    names, current, links = path.split("/")[::-1], "/", 0
    while names:
        name = names.pop()
        if name == "..":
            if current == "/" and not is_root:
                return None
            current = parent_of(current)
        elif name not in ("", "."):
            inode = get(current := child_of(current, name))
            if inode is not None and inode.kind == SYMLINK:
                is_absolute, links = inode.data.startswith("/"), links + 1
                if links > SYMLINKS_MAX or (is_absolute and not is_root):
                    return None
                names += inode.data.split("/")[::-1]
                current = "/" if is_absolute else parent_of(current)
    return current


def is_within(path: str, directory: str) -> bool:
    """Return whether `path` is `directory` or below it."""
    return directory in ("/", path) or path.startswith(f"{directory}/")


def subtree(tree: Mapping[str, Inode], path: str) -> Tree:
    """Return what is at and below `path`, with `path` as the root."""
    if path == "/":
        return dict(tree)
    return {each[len(path) :] or "/": inode for each, inode in tree.items() if is_within(each, path)}


def missing_for(tree: Mapping[str, Inode], path: str, inode: Inode, directory: Inode) -> Tree:
    """Return what `tree` lacks to have `path`: `inode` itself, and a `directory` for each missing parent."""
    missing = Tree()
    while path not in tree and path not in missing:
        missing[path] = directory if missing else inode
        path = parent_of(path)
    return missing


def is_below_file(tree: Mapping[str, Inode], path: str) -> bool:
    """Return whether one of the parents of `path` is not a directory."""
    while path != "/":
        if (inode := tree.get(path := parent_of(path))) is not None and inode.kind != DIRECTORY:
            return True
    return False


def with_group(inode: Inode, group: int, *, read_only: bool = False) -> Inode:
    """Return an inode as `fsGroup` leaves it. Reference: kubelet `volume/volume_linux.go` (changeFilePermission)."""
    if inode.kind == SYMLINK:
        return replace(inode, gid=group)
    mask = (GROUP_READS if read_only else GROUP_WRITES) | (SETGID | GROUP_ENTERS if inode.kind == DIRECTORY else 0)
    return replace(inode, gid=group, mode=inode.mode | mask)


def bytes_in(tree: Mapping[str, Inode], *, in_memory: bool = False) -> int:
    """Return the space that a tree takes on a simulated node, as `du` counts it."""
    return sum(inode.disk_bytes for inode in tree.values() if not in_memory or inode.kind != DIRECTORY)
