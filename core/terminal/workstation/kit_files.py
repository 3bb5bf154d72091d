"""A kit's files as inodes, which all workstations of a process share.

A clone puts these same inodes into a home directory. They take none of its space, and a write replaces one with an
ordinary inode. A directory lists its children, so one stored row stands for a whole clone (`home.py`).
"""

import threading
from collections.abc import Callable, Iterator, Mapping
from weakref import WeakKeyDictionary

from core.linux.kernel.encoding import from_bytes, from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, GeneratedTree, Inode, SharedData, Tree, child_of, parent_of
from core.linux.kernel.spec import Mount
from core.terminal.kits.kit import MOUNT, Kit
from core.terminal.workstation.image import UID

_trees: WeakKeyDictionary[Kit, Tree] = WeakKeyDictionary()
_building = threading.Lock()


class KitData(SharedData):
    """The content at `path` in the tree of the kit with `digest`. Only a directory has `children`."""

    __slots__ = ("children", "digest", "path")
    digest: str
    path: str
    children: dict[str, Inode]


def tree_of(kit: Kit) -> Tree:
    """Return the inodes of a kit."""
    with _building:
        if kit not in _trees:
            _trees[kit] = _build(kit)
        return _trees[kit]


def children_of(inode: Inode | None) -> Mapping[str, Inode]:
    """Return what the kit has in a cloned directory, and nothing for any other inode."""
    return inode.data.children if inode is not None and isinstance(inode.data, KitData) else {}


def original_files(path: str, inode: Inode) -> Iterator[tuple[str, Inode]]:
    """Yield an inode at `path`, and all that the kit has below it. A directory comes before its contents."""
    yield path, inode
    for name, child in children_of(inode).items():
        yield from original_files(child_of(path, name), child)


def kit_mount(current: Callable[[], Kit | None]) -> Mount:
    """Return the read-only file system with the current kit. It is empty without one."""

    def find(path: str) -> Inode | None:
        kit = current()
        return tree_of(kit).get(path) if kit else None

    tree = GeneratedTree(find, lambda path: list(children_of(find(path))))
    return Mount(MOUNT, "course kit", lambda: tree, "/dev/vdc", read_only=True, capacity=0)


def _build(kit: Kit) -> Tree:
    tree: Tree = {}
    children: dict[str, dict[str, Inode]] = {}
    for name in sorted([*kit.directories, *kit.files]):
        path, is_file = from_text(f"/{name}"), name in kit.files
        data = KitData(from_bytes(kit.files.get(name, b"")))
        data.digest, data.path, data.children = kit.digest, path, children.setdefault(path, {})
        mode = 0o644 if is_file and name not in kit.folder.executables else 0o755
        tree[path] = Inode(FILE if is_file else DIRECTORY, data, mode, UID, UID, kit.created)
        if name:
            children[parent_of(path)][path.rpartition("/")[2]] = tree[path]
    return tree
