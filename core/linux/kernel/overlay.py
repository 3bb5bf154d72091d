"""A container's mount table: a writable layer over the image's layers, with volumes mounted on top.

Paths are absolute and contain no symbolic link. `filesystem.py` resolves paths and checks permissions.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cached_property

from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.indexed_tree import IndexedTree
from core.linux.kernel.inodes import (
    DIRECTORY,
    PLAIN_DIRECTORY,
    WHITEOUT,
    Inode,
    SharedData,
    Tree,
    child_of,
    names_in,
    parent_of,
    stored_bytes,
    with_parents,
)
from core.linux.kernel.limits import CLUSTER_CONTENT_MAX, CONTENT_MAX, DEPTH_MAX, INODES_MAX
from core.linux.kernel.spec import Mount, Spec

WRITABLE_LAYER = "writable layer"
TOO_MUCH_CONTENT = f"a container or volume can store {CONTENT_MAX >> 20} MiB of file content in the simulator"
CLUSTER_IS_FULL = f"a cluster can store {CLUSTER_CONTENT_MAX >> 20} MiB of files in the simulator"
TOO_DEEP = f"directories can be nested {DEPTH_MAX} levels deep in the simulator"
TOO_MANY_FILES = f"a container or volume can store {INODES_MAX} files in the simulator"


class Overlay:
    """`upper` is the writable layer. `on_change` is called before each change, with the mount if there is one.

    `steps` counts the directories and inodes that were passed over, so that a system call can be charged for them.
    """

    def __init__(self, spec: Spec, upper: Tree, on_change: Callable[[Mount | None], None]) -> None:
        self.spec = spec
        self.upper = upper
        self.on_change = on_change
        self.steps = 0
        self.mounts = {mount.path: mount for mount in spec.mounts}

    @cached_property
    def mount_points(self) -> Tree:
        """A directory for each mount and its parents, for paths that the image lacks."""
        return with_parents(dict.fromkeys(self.mounts, PLAIN_DIRECTORY))

    def mount_of(self, path: str) -> Mount | None:
        """Return the innermost mount that holds `path`."""
        while path:
            if (mount := self.mounts.get(path)) is not None:
                return mount
            path = path.rpartition("/")[0]
        return None

    def get(self, path: str) -> Inode | None:
        """Return the inode at `path`."""
        self.steps += path.count("/")
        if (mount := self.mount_of(path)) is not None:
            found = mount.tree().get(_inside(mount, path))
        elif (found := self.upper.get(path)) is None:
            found = self.get_lower(path)
        elif found.kind == WHITEOUT:
            found = None
        return found or self.mount_points.get(path)

    def get_lower(self, path: str) -> Inode | None:
        """Return the inode that the image's layers show at `path`."""
        for layer in reversed(self.spec.layers):
            if (found := layer.tree.get(path)) is not None:
                return None if self.upper and self._is_covered(path) else found
        return None

    def origin(self, path: str) -> str:
        """Return the name of the mount or layer that `path` comes from."""
        if (mount := self.mount_of(path)) is not None:
            return mount.name
        layers = (layer.name for layer in reversed(self.spec.layers) if path in layer.tree)
        return WRITABLE_LAYER if path in self.upper else next(layers, WRITABLE_LAYER)

    def names(self, directory: str) -> list[str]:
        """Return the sorted names in a directory."""
        found = set(names_in(self.mount_points, directory))
        if (mount := self.mount_of(directory)) is not None:
            tree, inside = mount.tree(), _inside(mount, directory)
            names = tree.names(inside) if isinstance(tree, IndexedTree) else names_in(tree, inside)
            self.steps += len(names if isinstance(tree, IndexedTree) else tree)
            return sorted(found.union(names))
        self.steps += len(self.upper)
        found.update(names_in(self.upper, directory), *(layer.names(directory) for layer in self.spec.layers))
        return sorted(name for name in found if self.get(child_of(directory, name)) is not None)

    def walk(self, path: str) -> Iterator[tuple[str, Inode]]:
        """Yield `path` and everything below it, each directory before its contents."""
        waiting = [path]
        while waiting:
            if (inode := self.get(path := waiting.pop())) is not None:
                yield path, inode
                if inode.kind == DIRECTORY:
                    waiting += [child_of(path, name) for name in reversed(self.names(path))]

    def is_read_only(self, path: str) -> bool:
        """Return whether `path` is on a read-only file system."""
        if (mount := self.mount_of(path)) is not None:
            return mount.read_only
        return self.spec.read_only and not any(f"{path}/".startswith(f"{each}/") for each in self.spec.writable)

    def usage(self, path: str) -> tuple[int, int]:
        """Return the used and total bytes of the file system that holds `path`."""
        mount = self.mount_of(path)
        tree, capacity = (mount.tree(), mount.capacity) if mount else (self.upper, self.spec.capacity)
        self.steps += 2 * len(inodes := _unshared(tree))
        return sum(inode.disk_bytes for inode in inodes if inode.kind != DIRECTORY), capacity

    def put(self, path: str, inode: Inode) -> None:
        """Store an inode. A file of the image is copied up. Raises SystemCallError if there is no room."""
        mount = self.mount_of(path)
        tree, key = (mount.tree(), _inside(mount, path)) if mount else (self.upper, path)
        before = tree.get(key)
        if before is not None and before.is_shared and not inode.is_shared:
            before = None
        when_full, inodes_max = (mount.when_full, mount.inodes_max) if mount else ("", INODES_MAX)
        if before is None and len(tree) >= inodes_max and len(_unshared(tree)) >= inodes_max:
            raise SystemCallError(Errno.ENOSPC, when_full or TOO_MANY_FILES)
        old = before or Inode(WHITEOUT)
        if inode.kind != DIRECTORY and (inode.size > old.size or len(inode.data) > len(old.data)):
            self._check_room(path, tree, before, inode, when_full)
        if (growth := stored_bytes(key, inode) - stored_bytes(key, before)) > 0 and not self.spec.reserve(growth):
            raise SystemCallError(Errno.ENOSPC, CLUSTER_IS_FULL)
        if before is not None and before.kind == WHITEOUT and inode.kind == DIRECTORY:
            inode = replace(inode, opaque=True)
        self.on_change(mount)
        tree[key] = inode

    def delete(self, path: str) -> None:
        """Remove a file or an empty directory. One that the image has gets a whiteout."""
        mount = self.mount_of(path)
        self.on_change(mount)
        if mount is not None:
            mount.tree().pop(_inside(mount, path), None)
            return
        if (found := self.get(path)) is not None and found.kind == DIRECTORY:
            self.steps += len(self.upper)
            for whiteout in [each for each in self.upper if each.startswith(f"{path}/")]:
                del self.upper[whiteout]
        self.upper.pop(path, None)
        if self.get_lower(path) is not None:
            self.upper[path] = Inode(WHITEOUT)

    def move(self, source: str, target: str, inode: Inode) -> None:
        """Rename within one file system, over a file or an empty directory. A file of the image is copied up."""
        mount = self.mount_of(source)
        tree, old, new = (
            (mount.tree(), _inside(mount, source), _inside(mount, target)) if mount else (self.upper, source, target)
        )
        if old not in tree:
            self.put(target, inode)
            self.delete(source)
            return
        below = [key for key in tree if key.startswith(f"{old}/")] if inode.kind == DIRECTORY else []
        self.steps += (len(tree) + 4 * len(below)) * (inode.kind == DIRECTORY)
        if any(key.count("/") - old.count("/") + target.count("/") > DEPTH_MAX for key in below):
            raise SystemCallError(Errno.ENAMETOOLONG, TOO_DEEP)
        if (growth := (len(new) - len(old)) * (1 + len(below))) > 0 and not self.spec.reserve(growth):
            raise SystemCallError(Errno.ENOSPC, CLUSTER_IS_FULL)
        self.delete(target)
        tree[new] = replace(inode, opaque=True) if inode.kind == DIRECTORY and new in tree else inode
        for key in below:
            tree[new + key[len(old) :]] = tree.pop(key)
        self.delete(source)

    def _check_room(self, path: str, tree: Tree, before: Inode | None, after: Inode, when_full: str) -> None:
        others = [inode for inode in _unshared(tree) if inode is not before]
        if sum(len(inode.data) for inode in others) + len(after.data) > CONTENT_MAX:
            raise SystemCallError(Errno.ENOSPC, when_full or TOO_MUCH_CONTENT)
        used, capacity = self.usage(path)
        growth = after.disk_bytes - (before.disk_bytes if before else 0)
        if growth > 0 and used + growth > capacity:
            raise SystemCallError(Errno.ENOSPC, when_full)

    def _is_covered(self, path: str) -> bool:
        """Return whether the writable layer has replaced one of the directories above `path`."""
        while path != "/":
            above = self.upper.get(path := parent_of(path))
            if above is not None and (above.opaque or above.kind != DIRECTORY):
                return True
        return False


def _unshared(tree: Tree) -> list[Inode]:
    if isinstance(tree, IndexedTree):
        return list(tree.unshared.values())
    return [inode for inode in tree.values() if not isinstance(inode.data, SharedData)]


def _inside(mount: Mount, path: str) -> str:
    rest = path[len(mount.path) :]
    return (rest or "/") if mount.root == "/" else mount.root + rest
