"""Calls that take a path."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from core.linux.kernel import inodes
from core.linux.kernel.calls.descriptors import DescriptorCalls
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import EXECUTE, READ, FileSystem
from core.linux.kernel.state import DEVICE, FILE, LOG, OpenFile

DESCRIPTOR, CONTAINER_LOG = "fd/", "log/"
"""A device named `fd/1` is the opener's own descriptor 1, as /dev/stdout is. `log/1` is that stream of the log."""
TERMINAL, HARDWARE = "tty", "hardware"


class Stat(NamedTuple):
    """An inode without its content. `kind` is one of `core.linux.kernel.inodes`."""

    kind: str
    mode: int
    uid: int
    gid: int
    size: int
    mtime: float
    disk_bytes: int


class MountInfo(NamedTuple):
    """A line of `mount` and `df`."""

    path: str
    device: str
    type: str
    read_only: bool
    used: int
    capacity: int


class FileCalls(DescriptorCalls):
    """Relative paths start at the working directory."""

    def open(self, path: str, mode: str = "r", permissions: int = 0o666) -> int:
        """Return a descriptor. `mode` is `r`, `w`, `a`, `x` (must be new) or `+` (read and write, without truncating)."""
        return self.once(lambda: self._open(path, mode, permissions), "open")

    def read_file(self, path: str) -> str:
        """Return a file's content."""
        fd = self.open(path)
        try:
            content = self.read_all(fd)
        except SystemCallError:
            self.close(fd)
            raise
        self.close(fd)
        return content

    def write_file(self, path: str, data: str, mode: str = "w", permissions: int = 0o666) -> None:
        """Replace a file's content, or add to it with the mode `a`."""
        fd = self.open(path, mode, permissions)
        try:
            self.write(data, fd)
        except SystemCallError:
            self.close(fd)
            raise
        self.close(fd)

    def stat(self, path: str, *, follow: bool = True) -> Stat:
        """Return what is at `path`."""

        def stat() -> list[Any]:
            inode = self._files(path).find(path, follow=follow)[1]
            return [inode.kind, inode.mode, inode.uid, inode.gid, inode.size, inode.mtime, inode.disk_bytes]

        return Stat(*self.once(stat, "stat"))

    def kind_of(self, path: str, *, follow: bool = True) -> str:
        """Return the kind of what is at `path`, or nothing if `stat` fails."""
        try:
            return self.stat(path, follow=follow).kind
        except SystemCallError:
            return ""

    def access(self, path: str, wanted: int) -> bool:
        """Return whether the process may READ, WRITE or EXECUTE (`core.linux.kernel.filesystem`)."""
        try:
            self.once(lambda: self._files(path).check(path, wanted)[0], "access")
        except SystemCallError:
            return False
        return True

    def listdir(self, path: str) -> Sequence[str]:
        """Return the sorted names in a directory."""
        names = self.once(lambda: self._files(path).listdir(path), "listdir")
        self.work(len(names) // 16)
        return names

    def realpath(self, path: str) -> str:
        """Return the absolute path without symbolic links. Its last name need not exist."""
        return self.once(lambda: self._files().resolve(path)[0], "realpath")

    def readlink(self, path: str) -> str:
        """Return the target of a symbolic link."""

        def read() -> str:
            inode = self._files().find(path, follow=False)[1]
            if inode.kind != inodes.SYMLINK:
                raise SystemCallError(Errno.EINVAL)
            return inode.data

        return self.once(read, "readlink")

    def mkdir(self, path: str, mode: int = 0o777) -> None:
        """Create a directory."""
        self.once(lambda: self._files().mkdir(path, mode), "mkdir")

    def symlink(self, target: str, path: str) -> None:
        """Create a symbolic link at `path`."""
        self.once(lambda: self._files().symlink(target, path), "symlink")

    def unlink(self, path: str) -> None:
        """Remove anything but a directory."""
        self.once(lambda: self._reopen(self._files().remove(path, directory=False), ""), "unlink")

    def rmdir(self, path: str) -> None:
        """Remove an empty directory."""
        self.once(lambda: self._files().remove(path, directory=True), "rmdir")

    def rename(self, old: str, new: str) -> None:
        """Move a file or directory. Raises EXDEV between file systems."""
        self.once(lambda: self._reopen(*self._files().rename(old, new)), "rename")

    def truncate(self, path: str, size: int) -> None:
        """Cut a file, or extend it with zeros, which take space in the container but none on the host."""

        def resize() -> None:
            self._files().truncate(path, size)
            self.uses_more_memory = True
            self.kernel.check_memory(self.task)

        self.once(resize, "truncate")

    def chmod(self, path: str, mode: int) -> None:
        """Change the permission bits."""
        self.once(lambda: self._files().chmod(path, mode), "chmod")

    def chown(self, path: str, uid: int | None, gid: int | None, *, follow: bool = True) -> None:
        """Change the owner, the group or both."""
        self.once(lambda: self._files().chown(path, uid, gid, follow=follow), "chown")

    def utime(self, path: str, mtime: float | None = None) -> None:
        """Set the modification time, by default to now."""
        self.once(lambda: self._files().utime(path, mtime), "utime")

    def getcwd(self) -> str:
        """Return the working directory."""
        return self.once(lambda: self.process.cwd, "getcwd")

    def chdir(self, path: str) -> None:
        """Change the working directory."""

        def change() -> None:
            if self._files().find(path)[1].kind != inodes.DIRECTORY:
                raise SystemCallError(Errno.ENOTDIR)
            self.process.cwd = self._files().check(path, EXECUTE)[0]

        self.once(change, "chdir")

    def chroot(self, path: str) -> bool:
        """Make a directory the root and the working directory. Return False unless it is the root of a node."""

        def change() -> bool:
            files = self._files(path)
            real, inode = files.find(path)
            if inode.kind != inodes.DIRECTORY:
                raise SystemCallError(Errno.ENOTDIR)
            if self.process.uid or "CAP_SYS_CHROOT" not in self.spec.capabilities:
                raise SystemCallError(Errno.EPERM)
            if real != "/":
                if (mount := files.overlay.mounts.get(real)) is None or mount.chroot is None:
                    return False
                self.process.root = real
            self.process.cwd = "/"
            return True

        return self.once(change, "chroot")

    def umask(self, mask: int | None = None) -> int:
        """Return the umask, and set a new one if it is given."""

        def change() -> int:
            before = self.process.umask
            self.process.umask = before if mask is None else mask & 0o777
            return before

        return self.once(change, "umask")

    def mounts(self) -> list[MountInfo]:
        """Return the mounted file systems, starting with the root."""

        def read() -> list[list[Any]]:
            spec, usage = self.spec, self.task.overlay_at(self.process.root).usage
            self.task.state.draws += 1
            others = ([each.path, each.device, each.type, each.read_only, *usage(each.path)] for each in spec.mounts)
            device, kind = (spec.root.device, spec.root.type) if spec.root else ("overlay", "overlay")
            return [["/", device, kind, spec.read_only, *usage("/")], *others]

        return [MountInfo(*row) for row in self.once(read, "mounts")]

    def _files(self, path: str = "") -> FileSystem:
        if path:
            self._note_generated(path if path.startswith("/") else self.process.cwd)
        return self.task.files_of(self.process, self.kernel.now)

    def _note_generated(self, path: str) -> None:
        mount = self.task.overlay_at(self.process.root).mount_of(path)
        if mount is not None and mount.is_generated:
            self.task.state.draws += 1

    def _terminal(self) -> str:
        """Return the key of the terminal that the process or the leader of its session has open."""
        for process in (self.process, self.task.processes.get(self.process.session, self.process)):
            for key in process.fds.values():
                if self.task.state.open_files[key].tty:
                    return key
        raise SystemCallError(Errno.ENXIO)

    def _open(self, path: str, mode: str, permissions: int) -> int:
        fd, files = self._free_fd(), self._files(path)
        if mode == "r":
            real, inode = files.check(path, READ)
        else:
            real, inode = files.open_for_writing(path, truncate=mode == "w", exclusive=mode == "x", mode=permissions)
        kind, name = (DEVICE, inode.data) if inode.kind == inodes.DEVICE else (FILE, real)
        self._note_generated(real)
        if kind == DEVICE and name == HARDWARE:
            raise SystemCallError(Errno.ENXIO, f"the device {real} is not simulated")
        if kind == DEVICE and name == TERMINAL:
            return self._install(self._terminal(), fd)
        if kind == DEVICE and name.startswith(DESCRIPTOR):
            return self._install(self._key(int(name.removeprefix(DESCRIPTOR))), fd)
        if kind == DEVICE and name.startswith(CONTAINER_LOG):
            kind, name = LOG, name.removeprefix(CONTAINER_LOG)
        file = OpenFile(kind, name, readable=mode in "r+" and kind != LOG, writable=mode != "r", append=mode == "a")
        file.root = self.process.root
        return self._install(self.task.add_file(file), fd)

    def _reopen(self, old: str, new: str) -> None:
        """Let the container's open files follow a rename. An empty path stands for a deleted file."""
        for file in self.task.state.open_files.values():
            if file.kind == FILE and old != new and file.root == self.process.root:
                if file.path == old or (new and file.path.startswith(f"{old}/")):
                    file.path = new + file.path[len(old) :]
                elif file.path == new:
                    file.path = ""
