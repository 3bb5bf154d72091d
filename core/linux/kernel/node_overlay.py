"""A node's root file system: its own files, and beneath them the programs of its operating system.

Only the node's own files are stored, and they have no whiteouts, because `hostPath` volumes mount them too. So a process
can replace a file of the operating system, but not delete it.
"""

from collections.abc import Callable

from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, Inode, parent_of
from core.linux.kernel.overlay import Overlay
from core.linux.kernel.spec import Mount, Spec

PERMANENT = "the files of a node's operating system cannot be deleted in the simulator"


class NodeOverlay(Overlay):
    """`root` is mounted at the empty path, so it holds everything that no other mount does."""

    def __init__(self, spec: Spec, root: Mount, on_change: Callable[[Mount | None], None]) -> None:
        super().__init__(spec, {}, on_change)
        self.root = root

    def mount_of(self, path: str) -> Mount:
        """Return the innermost mount that holds `path`."""
        return super().mount_of(path) or self.root

    def get(self, path: str) -> Inode | None:
        """Return the inode at `path`."""
        if self.mount_of(path) is not self.root:
            return super().get(path)
        self.steps += path.count("/")
        return self.root.tree().get(path) or self.get_lower(path) or self.mount_points.get(path)

    def names(self, directory: str) -> list[str]:
        """Return the sorted names in a directory."""
        own = super().names(directory)
        if self.mount_of(directory) is not self.root:
            return own
        return sorted(set(own).union(*(layer.names(directory) for layer in self.spec.layers)))

    def put(self, path: str, inode: Inode) -> None:
        """Store an inode. Raises SystemCallError if there is no room."""
        self._copy_parent(path)
        super().put(path, inode)

    def delete(self, path: str) -> None:
        """Remove a file or an empty directory."""
        if path not in self.root.tree():
            self._check_own(path)
        super().delete(path)

    def move(self, source: str, target: str, inode: Inode) -> None:
        """Rename within one file system."""
        if inode.kind == DIRECTORY or source not in self.root.tree():
            self._check_own(source)
        self.put(target, inode)
        super().move(source, target, inode)

    def _check_own(self, path: str) -> None:
        if self.get_lower(path) is not None:
            raise SystemCallError(Errno.EPERM, PERMANENT)

    def _copy_parent(self, path: str) -> None:
        parent = parent_of(path)
        if self.mount_of(parent) is self.root and parent not in self.root.tree() and (found := self.get(parent)):
            self.put(parent, found)
