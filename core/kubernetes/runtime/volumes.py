"""The files in a cluster's volumes. Each volume is one tree, which the kernel changes in place.

A volume has no record until its files differ from those that it starts with. Changed volumes are saved together with the
processes that changed them (`Tasks.flush`).
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Protocol, Self

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.nodefs import node_files, with_unit_files
from core.kubernetes.runtime.quota import Quota
from core.kubernetes.runtime.records import Container, Row
from core.kubernetes.runtime.trees import bytes_in, is_within, missing_for, subtree, with_group
from core.kubernetes.runtime.volume_mounts import (
    BLOCK,
    DISK,
    EMPTY_DIR,
    EXPORT,
    IN_MEMORY,
    LOCAL,
    NFS,
    NODE,
    OWN,
    PROJECTIONS,
    VolumeMount,
    is_own,
    key_of,
)
from core.linux.kernel.inodes import DIRECTORY, FILE, PLAIN_DIRECTORY, Inode, Tree, tree_from_row

OPEN_DIRECTORY = Inode(DIRECTORY, mode=0o777)
AccountFiles = Callable[[Container, str, float], Tree]
"""Returns the files of a container's service account volume, given the volume's name and the time."""


@dataclass(frozen=True, slots=True)
class Content:
    """One volume. `node` mounted it last. `is_fixed`: its sources are immutable, so the kubelet never updates it.

    is_upgraded   always true; a node's files that were stored without it lack the files of its systemd units
    """

    key: str
    node: str
    files: Tree = field(default_factory=dict)
    is_fixed: bool = False
    is_upgraded: bool = True

    @classmethod
    def from_row(cls, row: Row) -> Self:
        """Return the value that was stored as `row`."""
        files = tree_from_row(row["files"])
        if row["key"].startswith(NODE) and "is_upgraded" not in row:
            files = with_unit_files(files)
        return cls(**{**row, "files": files})


class Records(Protocol):
    """Where the contents are stored."""

    def keys(self) -> Collection[str]:
        """Return the keys of all records."""

    def get(self, key: str, /) -> Content | None:
        """Return a record, if it exists. Until it is replaced, this is always the same object."""

    def put(self, record: Content) -> None:
        """Store a record in place of the one with its key."""

    def delete(self, key: str) -> None:
        """Delete a record, if it exists."""


class Volumes:
    """The volumes of all nodes of a cluster. `watchers`: by key, what to call when a volume changes."""

    def __init__(
        self, records: Records, disks: Mapping[str, Disk], account_files: AccountFiles = lambda *_: {}
    ) -> None:
        self.records = records
        self.disks = disks
        self.account_files = account_files
        self.quota = Quota(disks, lambda: {*records.keys(), *self._dirty}, lambda key: self.content(key, "").files)
        self.watchers: dict[str, list[Callable[[], None]]] = {}
        self._dirty: dict[str, Content] = {}

    def get(self, key: str) -> Content | None:
        """Return a volume, unless it still has the files that it started with."""
        return self._dirty.get(key) or self.records.get(key)

    def content(self, key: str, node: str) -> Content:
        """Return a volume as `node` finds it."""
        return self.get(key) or Content(key, node, initial_files(key))

    def will_change(self, content: Content) -> None:
        """A process is about to change a volume's files."""
        self._dirty[content.key] = content
        self.quota.note_volume(content.key)
        self._notify(content.key)

    def flush(self) -> None:
        """Mark the volumes that processes have changed for saving."""
        for content in self._dirty.values():
            self.records.put(content)
        self._dirty.clear()

    def put(self, content: Content) -> None:
        """Replace a volume. First tell the kernel about the containers that mount it."""
        self._dirty.pop(content.key, None)
        self.records.put(content)
        self.quota.note_volume(content.key, content.files)
        self._notify(content.key)

    def size(self, key: str) -> int:
        """Return the bytes in a volume."""
        return bytes_in(self.content(key, "").files, in_memory=key.startswith(IN_MEMORY))

    def own_sizes(self, node: str) -> dict[str, int]:
        """Return the bytes in each emptyDir and projection of a node's Pods, by key."""
        keys = (mount.key for container in self.disks[node].containers for mount in container.config.volume_mounts)
        return {key: self.size(key) for key in dict.fromkeys(keys) if is_own(key)}

    def users(self, key: str, node: str, folder: str = "/") -> list[Container]:
        """Return the containers that see a part of a volume's `folder`. Only an NFS server has users on other nodes."""
        disks = self.disks.values() if key.startswith(EXPORT) else [self.disks[node]]
        return [
            container
            for disk in disks
            for container in disk.containers
            for mount in container.config.volume_mounts
            if mount.key == key and (is_within(mount.folder, folder) or is_within(folder, mount.folder))
        ]

    def mount(self, container: Container, node: str, now: float, will_change: Callable[[str], None]) -> None:
        """Prepare the volumes of a new container. `will_change` is called with the key before a volume changes."""
        for index, mount in enumerate(container.config.volume_mounts):
            if mount.kind in PROJECTIONS and mount.folder != "/":
                files = subtree(self.content(mount.key, node).files, mount.folder) or {"/": OPEN_DIRECTORY}
                self.put(Content(snapshot_key(container, index), node, files))
            elif mount.key and mount.kind not in PROJECTIONS:
                before = self.content(mount.key, node)
                files = _prepared(before.files, mount, now, is_first=self._is_first(container, mount, node))
                is_moving = mount.kind in (DISK, BLOCK) and not mount.read_only and before.node != node
                if is_moving or files != before.files:
                    will_change(mount.key)
                    self.put(replace(before, node=node, files=files))

    def forget_pod(self, uid: str) -> None:
        """Delete a Pod's own volumes."""
        self._forget_below(f"{OWN}{uid}/", f"{IN_MEMORY}{uid}/")

    def clear_memory(self, uid: str) -> None:
        """Delete the volumes that a Pod keeps in memory, because its node has restarted."""
        self._forget_below(f"{IN_MEMORY}{uid}/")

    def forget_machine(self, disk: Disk) -> None:
        """Delete the files of a machine that is gone."""
        self.forget([f"{NODE}{disk.node}"])
        for sandbox in disk.sandboxes:
            self.forget_pod(sandbox.pod_uid)

    def forget(self, keys: Iterable[str]) -> None:
        """Delete volumes with their files."""
        for key in keys:
            self._dirty.pop(key, None)
            self.records.delete(key)
            self.quota.note_volume(key)

    def _notify(self, key: str) -> None:
        for watcher in self.watchers.get(key, ()):
            watcher()

    def _forget_below(self, *prefixes: str) -> None:
        self.forget([key for keys in (self.records.keys(), self._dirty) for key in keys if key.startswith(prefixes)])

    def _is_first(self, container: Container, mount: VolumeMount, node: str) -> bool:
        """Return whether no other container of the Pod has mounted the volume in this sandbox."""
        others = self.disks[node].containers.of_pod(container.pod)
        return not any(
            each.key == mount.key
            for other in others
            if other.sandbox_id == container.sandbox_id and other.id != container.id
            for each in other.config.volume_mounts
        )


class Unsaved(dict[str, Content]):
    """Records that are only kept in memory."""

    def put(self, record: Content) -> None:
        """Store a record in place of the one with its key."""
        self[record.key] = record

    def delete(self, key: str) -> None:
        """Delete a record, if it exists."""
        self.pop(key, None)


def volumes_of(disk: Disk) -> Volumes:
    """Return empty volumes for a node that has no cluster around it."""
    return Volumes(Unsaved(), {disk.node: disk})


def initial_files(key: str) -> Tree:
    """Return the files that a volume starts with. A cloud disk has a new ext4 file system."""
    if key.startswith(NODE):
        return node_files(key.removeprefix(NODE))
    if key.startswith(IN_MEMORY):
        return {"/": Inode(DIRECTORY, mode=0o1777)}
    if key.startswith((OWN, EXPORT)):
        return {"/": OPEN_DIRECTORY}
    return {"/": PLAIN_DIRECTORY, "/lost+found": Inode(DIRECTORY, mode=0o700)}


def snapshot_key(container: Container, index: int) -> str:
    """Return the key of the files that a `subPath` mount of a projection got. The kubelet never updates them."""
    return key_of(container.pod_uid, f".subpaths/{container.name}/{index}")


def _prepared(files: Tree, mount: VolumeMount, now: float, *, is_first: bool) -> Tree:
    """Return a volume's files with the Pod's fsGroup, and with the mounted path."""
    if mount.kind == BLOCK:
        device = Inode(FILE, mode=0o660, gid=mount.group or 0, zeros=mount.capacity)
        return {"/": PLAIN_DIRECTORY, mount.folder: files.get(mount.folder, device)}
    if mount.group is not None and is_first and mount.kind != LOCAL:
        files = _owned_by(files, "/", mount)
    root = files["/"] if mount.kind in (EMPTY_DIR, DISK) else OPEN_DIRECTORY if mount.kind == NFS else PLAIN_DIRECTORY
    directory = Inode(DIRECTORY, mode=root.mode, gid=root.gid, mtime=now)
    last = Inode(FILE, mtime=now) if mount.is_file else replace(directory, mode=0o777) if mount.is_public else directory
    files = files | missing_for(files, mount.folder, last, directory)
    return _owned_by(files, mount.folder, mount) if mount.kind == LOCAL and is_first else files


def _owned_by(files: Tree, root: str, mount: VolumeMount) -> Tree:
    group = mount.group
    if group is None or (mount.group_if_mismatch and with_group(files[root], group) == files[root]):
        return files
    return files | {path: with_group(each, group) for path, each in files.items() if is_within(path, root)}
