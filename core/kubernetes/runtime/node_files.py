"""Reads, writes and watches a node's files from outside its containers, as root. `hostPath` volumes mount the same tree."""

from collections.abc import Callable, Mapping
from dataclasses import replace

from core.kubernetes.runtime.nodefs import initial_tree
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.trees import is_below_file, is_within, missing_for, real_path
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Volumes
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode, Tree, names_in

Changes = Mapping[str, str | Inode | None]
"""By absolute path: the text of a file, any inode, or None to delete the path and everything below it."""

PRIVATE = (".key", ".conf", "-current.pem")
"""Below /etc/kubernetes and /var/lib/kubelet, only root can read new files whose names end like this."""


class FileTree:
    """A read-only view of a tree. Symbolic links are followed."""

    def __init__(self, tree: Tree) -> None:
        self._tree = tree

    @property
    def tree(self) -> Tree:
        """All inodes by path. Do not change it."""
        return self._tree

    def stat(self, path: str) -> Inode | None:
        """Return what is at `path`, if anything."""
        return self.tree.get(self._real(path))

    def read(self, path: str) -> str | None:
        """Return the text of a regular file, or None if there is none."""
        inode = self.stat(path)
        return to_text(inode.data) if inode is not None and inode.kind == FILE else None

    def names(self, directory: str) -> list[str]:
        """Return the sorted names in a directory. A missing directory has none."""
        real = self._real(directory)
        return sorted(map(to_text, names_in(self.tree, real))) if real else []

    def _real(self, path: str) -> str:
        return (real_path(self.tree.get, from_text(path)) or "") if path else ""


class NodeFiles(FileTree):
    """The current files of one node. Changes are saved with the driver's next transaction.

    Pass `tasks` when you write, so that the node's running processes see the change at the right time.
    """

    def __init__(self, volumes: Volumes, node: str, tasks: Tasks | None = None) -> None:
        self.volumes, self.node, self.tasks = volumes, node, tasks
        self.key = NODE + node

    @property
    def tree(self) -> Tree:
        """The files as they are now."""
        stored = self.volumes.get(self.key)
        return stored.files if stored is not None else initial_tree(self.node)

    @property
    def has_changed(self) -> bool:
        """Whether the files may differ from those that every node starts with."""
        return self.volumes.get(self.key) is not None

    def write(self, changes: Changes, now: float) -> None:
        """Create, replace and delete files. Raises OSError, and then nothing has changed."""
        if self.tasks is not None:
            self.tasks.will_change_volume(self.key, self.node, now)
        before = self.volumes.content(self.key, self.node)
        files = changed(before.files, changes, now)
        self.volumes.put(replace(before, files=files))

    def watch(self, callback: Callable[[], None]) -> Callable[[], None]:
        """Call `callback` whenever any file of the node is about to change. Return a function that ends the watch.

        The callback runs inside a system call, before the change. It must only schedule work, such as a queue key.
        """
        watchers = self.volumes.watchers.setdefault(self.key, [])
        watchers.append(callback)
        return lambda: watchers.remove(callback)


def changed(tree: Tree, changes: Changes, now: float) -> Tree:
    """Return a copy of `tree` with `changes` and their missing parent directories. Raises OSError."""
    tree = dict(tree)
    for given, new in changes.items():
        directory, _, name = from_text(given).rstrip("/").rpartition("/")
        path = f"{(real_path(tree.get, directory) or directory).rstrip('/')}/{name}"
        if new is None:
            tree = {each: inode for each, inode in tree.items() if not is_within(each, path)}
            continue
        old = tree.get(path)
        if is_below_file(tree, path):
            raise NotADirectoryError(f"open {given}: not a directory")
        inode = _file(path, new, old, now) if isinstance(new, str) else new
        if old is not None and old.kind == DIRECTORY and inode.kind != DIRECTORY:
            raise IsADirectoryError(f"open {given}: is a directory")
        tree |= missing_for(tree, path, inode, Inode(DIRECTORY, mode=0o755, mtime=now)) | {path: inode}
    return tree


def _file(path: str, text: str, old: Inode | None, now: float) -> Inode:
    if old is not None and old.kind == FILE:
        return replace(old, data=from_text(text), zeros=0, mtime=now)
    is_private = path.startswith(("/etc/kubernetes/", "/var/lib/kubelet/")) and path.endswith(PRIVATE)
    return Inode(FILE, from_text(text), 0o600 if is_private else 0o644, mtime=now)
