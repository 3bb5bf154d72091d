"""Keeps the lines that a learner adds to /etc/hosts in the home directory, so that they outlast the workstation."""

from contextlib import suppress
from dataclasses import replace

from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import FILE, Inode
from core.linux.kernel.overlay import Overlay
from core.linux.programs.resolver import FILE_MAX, HOSTS
from core.terminal.workstation.image import HOME, UID


class HostsFile:
    """The entries of the nodes are not kept, because the nodes can change. Create it once the home directory is loaded."""

    def __init__(self, files: Overlay, cluster: str) -> None:
        self._files, self._path = files, f"{HOME}/.hosts-{cluster}"
        initial, kept = files.get_lower(HOSTS), files.get(self._path)
        assert initial is not None
        self._initial = set(initial.data.split("\n"))
        if kept is not None and kept.kind == FILE:
            files.put(HOSTS, replace(initial, data=initial.data + kept.data[:FILE_MAX]))
        self._saved = files.get(HOSTS)

    def save(self) -> None:
        """Copy the added lines, if the file has changed and the home directory has room."""
        current = self._files.get(HOSTS)
        if current is None or current is self._saved or current.kind != FILE:
            return
        self._saved, kept = current, self._files.get(self._path)
        added = "".join(f"{line}\n" for line in current.data[:FILE_MAX].split("\n") if line not in self._initial)
        if kept is None or kept.kind == FILE:
            with suppress(SystemCallError):
                self._files.put(self._path, Inode(FILE, added, 0o644, UID, UID, current.mtime))
