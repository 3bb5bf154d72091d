"""Files, directories and links, and the layers that hold them. Values only."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

FILE, DIRECTORY, SYMLINK, DEVICE, WHITEOUT = "file", "directory", "symlink", "device", "whiteout"
EXECUTABLE = "\x7fELF simulated program: "
"""An executable file holds this and the name of its program."""
BLOCK = 4096
INODE_BYTES = 100  # that a stored inode takes without its path and content


class SharedData(str):
    """Content that is stored once for many file systems, and counts against none of their limits.

    A write derives a plain string from it, which does count.
    """

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Inode:
    """What is at a path.

    data     a file's content, a link's target or a device's name
    zeros    how many NUL bytes follow `data`; they are not stored
    opaque   a directory that hides the directory of the same name in lower layers
    """

    kind: str
    data: str = ""
    mode: int = 0o644
    uid: int = 0
    gid: int = 0
    mtime: float = 0.0
    zeros: int = 0
    opaque: bool = False

    @property
    def is_shared(self) -> bool:
        """Whether it takes no space in its file system."""
        return isinstance(self.data, SharedData)

    @property
    def size(self) -> int:
        """The size that `ls -l` shows."""
        return BLOCK if self.kind == DIRECTORY else 0 if self.kind == DEVICE else len(self.data) + self.zeros

    @property
    def disk_bytes(self) -> int:
        """The space that it takes, in whole blocks."""
        return -(-self.size // BLOCK) * BLOCK if self.kind in (FILE, DIRECTORY) else 0


Tree = dict[str, Inode]
"""Inodes by absolute path, with `/` for the root."""

PLAIN_DIRECTORY = Inode(DIRECTORY, mode=0o755)


def tree_from_row(row: Mapping[str, Any]) -> Tree:
    """Return the tree that was stored as `row`."""
    return {path: Inode(**inode) for path, inode in row.items()}


def stored_bytes(path: str, inode: Inode | None) -> int:
    """Return the bytes that an inode takes in the simulator."""
    return 0 if inode is None else INODE_BYTES + len(path) + len(inode.data)


def parent_of(path: str) -> str:
    """Return the directory of a normalized absolute path."""
    return path.rpartition("/")[0] or "/"


def child_of(directory: str, name: str) -> str:
    """Return the path of a name in a directory."""
    return f"/{name}" if directory == "/" else f"{directory}/{name}"


def with_parents(tree: Mapping[str, Inode]) -> Tree:
    """Return `tree` with a plain directory for each missing parent."""
    whole = dict(tree)
    for path in tree:
        while path != "/" and (path := parent_of(path)) not in whole:
            whole[path] = PLAIN_DIRECTORY
    return whole


class GeneratedTree(dict[str, Inode]):
    """A read-only tree that stores nothing, such as /proc. `find` returns an inode, and `names` a directory's names."""

    def __init__(self, find: Callable[[str], Inode | None], names: Callable[[str], list[str]]) -> None:
        self.find = find
        self.names = names

    def get(self, path: str, default: Any = None, /) -> Any:
        """Generate the inode at `path`."""
        return self.find(path) or default


def names_in(tree: Mapping[str, Inode], directory: str) -> list[str]:
    """Return the names directly below `directory`."""
    if isinstance(tree, GeneratedTree):
        return tree.names(directory)
    prefix = child_of(directory, "")
    start = len(prefix)
    return [path[start:] for path in tree if path.startswith(prefix) and path != prefix and "/" not in path[start:]]


class Layer:
    """A read-only layer of a root file system, which containers share. Every directory of its paths must be in `tree`."""

    def __init__(self, name: str, tree: Mapping[str, Inode]) -> None:
        self.name = name
        self.tree = tree

    def names(self, directory: str) -> list[str]:
        """Return the names in a directory."""
        return self.children.get(directory, [])

    @cached_property
    def children(self) -> dict[str, list[str]]:
        """The names in each directory."""
        found: dict[str, list[str]] = {}
        for path in self.tree:
            if path != "/":
                found.setdefault(parent_of(path), []).append(path.rpartition("/")[2])
        return found
