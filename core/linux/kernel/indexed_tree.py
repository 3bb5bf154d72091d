"""A tree that stays fast with tens of thousands of shared inodes, such as a home directory with a cloned course."""

from collections.abc import Mapping
from typing import Any

from core.linux.kernel.inodes import Inode, Tree, parent_of


class IndexedTree(dict[str, Inode]):
    """Change it only by assigning to a path, and with `pop`.

    unshared   the inodes that take space
    previous   what was at each path that has changed since its owner last cleared this
    """

    def __init__(self, inodes: Mapping[str, Inode]) -> None:
        self.unshared: Tree = {}
        self.previous: dict[str, Inode | None] = {}
        self._children: dict[str, list[str]] = {}
        for path, inode in inodes.items():
            self[path] = inode
        self.previous.clear()

    def __setitem__(self, path: str, inode: Inode) -> None:
        self.previous.setdefault(path, self.get(path))
        if path not in self and path != "/":
            self._children.setdefault(parent_of(path), []).append(path)
        if inode.is_shared:
            self.unshared.pop(path, None)
        else:
            self.unshared[path] = inode
        super().__setitem__(path, inode)

    def pop(self, path: str, default: Any = None, /) -> Any:
        """Remove an inode other than the root, and return it."""
        if path not in self:
            return default
        self.previous.setdefault(path, self[path])
        self.unshared.pop(path, None)
        siblings = self._children[parent_of(path)]
        siblings.remove(path)
        if not siblings:
            del self._children[parent_of(path)]
        return super().pop(path)

    def names(self, directory: str) -> list[str]:
        """Return the names directly below a directory."""
        return [path.rpartition("/")[2] for path in self._children.get(directory, ())]
