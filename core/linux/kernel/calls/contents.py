"""Calls on open files that move no data through the program, and file locks."""

from core.linux.kernel.calls.descriptors import DescriptorCalls
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.kernel.state import FILE, OpenFile

SHARED, EXCLUSIVE, UNLOCKED = "shared", "exclusive", ""


class ContentCalls(DescriptorCalls):
    """The descriptors must lead to regular files."""

    def copy_content(self, source: int, target: int) -> None:
        """Write the whole content of one file into another, as `copy_file_range` does."""

        def copy() -> None:
            file = self._regular(source)
            if (inode := self.task.overlay_at(file.root).get(file.path)) is not None:
                self.work(len(inode.data) // BYTES_PER_UNIT)
                self._write(target, inode.data, may_block=False)
                self.write_zeros(target, inode.zeros)

        self.once(copy, "copy")

    def write_zeros(self, fd: int, count: int) -> None:
        """Write zeros. Those at the end of a file take space in the container but none on the host."""

        def write() -> None:
            file = self._regular(fd)
            if not file.writable:
                raise SystemCallError(Errno.EBADF)
            files = self.task.files_of(self.process, self.kernel.now, file)
            file.offset = files.write_at(file.path, None if file.append else file.offset, "", zeros=count)
            self.uses_more_memory = True
            self.kernel.check_memory(self.task)

        self.once(write, "zeros")

    def flock(self, fd: int, kind: str) -> bool:
        """Take a SHARED or EXCLUSIVE lock without waiting, or release one. It ends when the open file is closed."""

        def lock() -> bool:
            file = self._file(fd)
            mount, name = self.task.overlay_at(file.root).mount_of(file.path), f"{self.task.id}:{file.path}"
            if mount is not None and mount.source:
                name = f"{mount.source}:{mount.root.rstrip('/')}{file.path.removeprefix(mount.path)}"
            tasks = self.kernel.tasks.values() if mount else [self.task]
            self.work(len(tasks) // 8)
            self.task.state.draws += 1
            held = {other.lock for task in tasks for other in task.state.open_files.values() if other is not file}
            if kind and (f"{EXCLUSIVE} {name}" in held or (kind == EXCLUSIVE and f"{SHARED} {name}" in held)):
                return False
            file.lock = kind and f"{kind} {name}"
            return True

        return self.once(lock, "flock")

    def _regular(self, fd: int) -> OpenFile:
        if (file := self._file(fd)).kind != FILE:
            raise SystemCallError(Errno.EINVAL)
        return file
