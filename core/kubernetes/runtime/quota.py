"""Limits the files of a whole cluster, so that many replicas cannot fill the host's memory or a cluster file."""

from collections.abc import Callable, Collection, Mapping

from core.kubernetes.runtime.disk import Disk
from core.linux.kernel.inodes import Inode, stored_bytes
from core.linux.kernel.limits import CLUSTER_CONTENT_MAX

Files = Mapping[str, Inode]


class Quota:
    """Counts the stored bytes of all writable layers and volumes.

    It adds up what is granted, and only counts again when that estimate reaches the limit. A refusal therefore depends on
    the files alone, and not on when the cluster was loaded.
    """

    def __init__(
        self, disks: Mapping[str, Disk], keys: Callable[[], Collection[str]], files_of: Callable[[str], Files]
    ) -> None:
        self._disks, self._keys, self._files_of = disks, keys, files_of
        self._estimate: int | None = None
        self._volumes: dict[str, int] = {}
        self._layers: dict[str, tuple[int, int]] = {}  # by container: its count of changes, and its bytes then

    def has_room(self, size: int) -> bool:
        """Return whether the cluster can store `size` more bytes."""
        if size > 0 and (self._estimate is None or self._estimate + size > CLUSTER_CONTENT_MAX):
            self._estimate = self._count()
            return self._estimate + size <= CLUSTER_CONTENT_MAX
        return True

    def reserve(self, size: int) -> bool:
        """Like `has_room`, and count the bytes."""
        if (is_granted := self.has_room(size)) and self._estimate is not None:
            self._estimate += size
        return is_granted

    def note_volume(self, key: str, added: Files | None = None) -> None:
        """A volume changes. `added` are files that were stored without a reservation."""
        if self._estimate is not None:
            self._estimate += size_of(added or {})
        self._volumes.pop(key, None)

    def _count(self) -> int:
        known = self._volumes
        self._volumes = {key: known.get(key) or size_of(self._files_of(key)) for key in self._keys()}
        before, self._layers = self._layers, {}
        for disk in self._disks.values():
            for container in disk.containers:
                if (state := container.task) is not None and state.files:
                    changes, size = before.get(container.id, (-1, 0))
                    self._layers[container.id] = (
                        state.changes,
                        size if changes == state.changes else size_of(state.files),
                    )
        return sum(self._volumes.values()) + sum(size for _, size in self._layers.values())


def size_of(files: Files) -> int:
    """Return the bytes that files take in the simulator."""
    return sum(stored_bytes(path, inode) for path, inode in files.items())
