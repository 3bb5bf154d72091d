"""File operations as one user sees them: path resolution, symbolic links, owners and modes.

Every method raises SystemCallError as the system call of the same name fails. There are no hard links.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from posixpath import normpath

from core.linux.kernel.confinement import is_denied
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK, Inode, child_of, parent_of
from core.linux.kernel.limits import CONTENT_MAX, DEPTH_MAX, LOOKUPS_MAX, NAME_MAX, PATH_MAX, SYMLINKS_MAX
from core.linux.kernel.overlay import TOO_DEEP, TOO_MUCH_CONTENT, Overlay

READ, WRITE, EXECUTE = 4, 2, 1
SETGID, STICKY = 0o2000, 0o1000
MISSING_PATH_MAX = 200  # characters that an error keeps, because it is stored with the process
TOO_MANY_NAMES = f"a path and its symbolic links can have {LOOKUPS_MAX} names in the simulator"


@dataclass(slots=True)
class FileSystem:
    """A process's view of its container's files. `now` is the time of the files that it changes."""

    overlay: Overlay
    cwd: str = "/"
    uid: int = 0
    gid: int = 0
    groups: Sequence[int] = (0,)
    umask: int = 0o022
    now: float = 0.0

    def resolve(self, path: str, *, follow: bool = True) -> tuple[str, Inode | None]:
        """Return the real path and its inode. Only the last name may be missing; `follow` applies to it too."""
        if not path or "\0" in path:
            raise SystemCallError(Errno.ENOENT)
        if len(path) > PATH_MAX:
            raise SystemCallError(Errno.ENAMETOOLONG)
        names = (path if path[0] == "/" else f"{self.cwd}/{path}").split("/")[::-1]
        current, inode, links = "/", self.overlay.get("/"), 0
        for _ in range(LOOKUPS_MAX):
            if not names:
                return current, inode
            name = names.pop()
            if inode is None:
                if name or any(names):
                    missing = normpath("/".join([current, name, *reversed(names)]))
                    raise SystemCallError(Errno.ENOENT, missing_path=missing[:MISSING_PATH_MAX])
            elif inode.kind != DIRECTORY:
                raise SystemCallError(Errno.ENOTDIR)
            elif name == "." and not self.allows(inode, EXECUTE):
                raise SystemCallError(Errno.EACCES)
            elif name not in ("", "."):
                current = self._step(current, inode, name)
                inode = self.overlay.get(current)
                if inode is not None and inode.kind == SYMLINK and (follow or names):
                    if (links := links + 1) > SYMLINKS_MAX:
                        raise SystemCallError(Errno.ELOOP)
                    names += inode.data.split("/")[::-1]
                    current = "/" if inode.data.startswith("/") else parent_of(current)
                    inode = self.overlay.get(current)
        raise SystemCallError(Errno.ENAMETOOLONG, TOO_MANY_NAMES)

    def find(self, path: str, *, follow: bool = True) -> tuple[str, Inode]:
        """Return the real path and the inode of something that exists."""
        real, inode = self.resolve(path, follow=follow)
        if inode is None:
            raise SystemCallError(Errno.ENOENT, missing_path=real[:MISSING_PATH_MAX])
        return real, inode

    def allows(self, inode: Inode, wanted: int) -> bool:
        """Return whether the user has the permission bits `wanted`."""
        if self._has("CAP_DAC_OVERRIDE"):
            return not wanted & EXECUTE or inode.kind == DIRECTORY or bool(inode.mode & 0o111)
        if (wanted == READ or (inode.kind == DIRECTORY and not wanted & WRITE)) and self._has("CAP_DAC_READ_SEARCH"):
            return True
        shift = 6 if inode.uid == self.uid else 3 if self._is_in(inode.gid) else 0
        return inode.mode >> shift & wanted == wanted

    def check(self, path: str, wanted: int) -> tuple[str, Inode]:
        """Like `find`, for something that the user may access as `wanted`."""
        real, inode = self.find(path)
        if wanted & WRITE and inode.kind != DEVICE:
            self._check_writable(real)
        if wanted & READ:
            self._check_profile(self.overlay.spec.unreadable, real)
        if not self.allows(inode, wanted):
            raise SystemCallError(Errno.EACCES)
        mount = self.overlay.mount_of(real) if wanted & EXECUTE and inode.kind == FILE else None
        if mount is not None and mount.device == "shm":  # mounted with noexec
            raise SystemCallError(Errno.EACCES)
        return real, inode

    def listdir(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        real, inode = self.check(path, READ)
        if inode.kind != DIRECTORY:
            raise SystemCallError(Errno.ENOTDIR)
        return self.overlay.names(real)

    def open_for_writing(self, path: str, *, truncate: bool, exclusive: bool, mode: int) -> tuple[str, Inode]:
        """Create a file, or check that the user may write to it."""
        real, inode = self.resolve(path, follow=not exclusive)
        if (inode is not None and inode.kind == DIRECTORY) or path.endswith("/"):
            raise SystemCallError(Errno.EISDIR)
        if inode is None:
            return real, self._create(real, FILE, mode & ~self.umask)
        if exclusive:
            raise SystemCallError(Errno.EEXIST)
        if inode.kind == FILE and self._write_handler(real):
            if not (inode.mode & 0o200 and self.allows(inode, WRITE)):
                raise SystemCallError(Errno.EACCES)
            return real, inode
        self.check(real, WRITE)
        if truncate and inode.kind == FILE:
            self.overlay.put(real, inode := replace(inode, data="", zeros=0, mtime=self.now))
        return real, inode

    def write_at(self, real: str, offset: int | None, data: str, *, zeros: int = 0) -> int:
        """Write `data` or some `zeros` into an open file, at its end if `offset` is None. Return the new offset."""
        inode = self.overlay.get(real)
        if inode is None or inode.kind != FILE:
            return 0  # the file was deleted while it was open
        if handler := self._write_handler(real):
            handler(real, data)
            return 0
        start = inode.size if offset is None else offset
        end, content = start + len(data) + zeros, inode.data
        data += "\0" * min(zeros, len(content) - start)
        size = max(inode.size, end)
        if start < len(content) or data.strip("\0"):
            if start > CONTENT_MAX:
                raise SystemCallError(Errno.ENOSPC, TOO_MUCH_CONTENT)
            content = (content[:start].ljust(start, "\0") + data + content[start + len(data) :]).rstrip("\0")
        self.overlay.put(real, replace(inode, data=content, zeros=size - len(content), mtime=self.now))
        return end

    def truncate(self, path: str, size: int) -> None:
        """Cut a file, or extend it with zeros."""
        real, inode = self.check(path, WRITE)
        if inode.kind != FILE or size < 0:
            raise SystemCallError(Errno.EISDIR if inode.kind == DIRECTORY else Errno.EINVAL)
        data = inode.data[:size]
        self.overlay.put(real, replace(inode, data=data, zeros=size - len(data), mtime=self.now))

    def mkdir(self, path: str, mode: int) -> None:
        """Create a directory."""
        self._create(self._new_name(path), DIRECTORY, mode & ~self.umask)

    def symlink(self, target: str, path: str) -> None:
        """Create a symbolic link."""
        if not target or len(target) > PATH_MAX:
            raise SystemCallError(Errno.ENAMETOOLONG if target else Errno.ENOENT)
        self._create(self._new_name(path), SYMLINK, 0o777, target)

    def remove(self, path: str, *, directory: bool) -> str:
        """Remove a file, or an empty directory. Return its real path."""
        real, inode = self.find(path, follow=False)
        if directory and path.rstrip("/").rpartition("/")[2] == ".":
            raise SystemCallError(Errno.EINVAL)
        self._check_replaceable(real, inode, directory=directory)
        self.overlay.delete(real)
        return real

    def rename(self, old: str, new: str) -> tuple[str, str]:
        """Move a file or directory within its file system. Return both real paths."""
        source, inode = self.find(old, follow=False)
        target, replaced = self.resolve(new, follow=False)
        if source == target:
            return source, target
        overlay, is_directory = self.overlay, inode.kind == DIRECTORY
        if overlay.mount_of(parent_of(source)) is not overlay.mount_of(parent_of(target)):
            raise SystemCallError(Errno.EXDEV)
        self._check_removable(source, inode)
        if target.startswith(f"{source}/"):
            raise SystemCallError(Errno.EINVAL)
        self.check(parent_of(target), WRITE | EXECUTE)
        self._check_profile(overlay.spec.unwritable, target)
        if replaced is not None:
            self._check_replaceable(target, replaced, directory=is_directory)
        elif new.endswith("/") and not is_directory:
            raise SystemCallError(Errno.ENOTDIR)
        if source in overlay.mount_points:
            raise SystemCallError(Errno.EBUSY)
        if is_directory and overlay.mount_of(source) is None and not inode.opaque and overlay.get_lower(source):
            raise SystemCallError(Errno.EXDEV)  # overlayfs cannot rename a directory of the image, so mv copies it
        overlay.move(source, target, inode)
        return source, target

    def chmod(self, path: str, mode: int) -> None:
        """Change the permission bits."""
        real, inode = self._owned(path)
        self.overlay.put(real, replace(inode, mode=mode & 0o7777))

    def chown(self, path: str, uid: int | None, gid: int | None, *, follow: bool) -> None:
        """Change the owner, the group or both."""
        real, inode = self.find(path, follow=follow)
        self._check_writable(real)
        uid, gid = inode.uid if uid is None else uid, inode.gid if gid is None else gid
        keeps_owner = uid == inode.uid == self.uid and (gid == inode.gid or self._is_in(gid))
        if not (keeps_owner or self._has("CAP_CHOWN")):
            raise SystemCallError(Errno.EPERM)
        self.overlay.put(real, replace(inode, uid=uid, gid=gid))

    def utime(self, path: str, mtime: float | None) -> None:
        """Set the modification time, by default to now."""
        real, inode = self.check(path, WRITE) if mtime is None else self._owned(path)
        self.overlay.put(real, replace(inode, mtime=self.now if mtime is None else mtime))

    def _step(self, current: str, directory: Inode, name: str) -> str:
        if not self.allows(directory, EXECUTE):
            raise SystemCallError(Errno.EACCES)
        if len(name) > NAME_MAX or len(current) + len(name) > PATH_MAX:
            raise SystemCallError(Errno.ENAMETOOLONG)
        return parent_of(current) if name == ".." else child_of(current, name)

    def _new_name(self, path: str) -> str:
        real, inode = self.resolve(path, follow=False)
        if inode is not None:
            raise SystemCallError(Errno.EEXIST)
        return real

    def _create(self, real: str, kind: str, mode: int, data: str = "") -> Inode:
        self._check_writable(real)
        if real.count("/") > DEPTH_MAX:
            raise SystemCallError(Errno.ENAMETOOLONG, TOO_DEEP)
        _, directory = self.find(parent_of(real))
        if not self.allows(directory, WRITE | EXECUTE):
            raise SystemCallError(Errno.EACCES)
        inherits = directory.mode & SETGID
        mode |= inherits if kind == DIRECTORY else 0
        inode = Inode(kind, data, mode, self.uid, directory.gid if inherits else self.gid, self.now)
        self.overlay.put(real, inode)
        return inode

    def _check_replaceable(self, real: str, inode: Inode, *, directory: bool) -> None:
        if (inode.kind == DIRECTORY) != directory:
            raise SystemCallError(Errno.ENOTDIR if directory else Errno.EISDIR)
        self._check_removable(real, inode)
        if directory and self.overlay.names(real):
            raise SystemCallError(Errno.ENOTEMPTY)

    def _check_removable(self, real: str, inode: Inode) -> None:
        _, directory = self.check(parent_of(real), WRITE | EXECUTE)
        self._check_profile(self.overlay.spec.unwritable, real)
        if real == "/" or real in self.overlay.mounts:
            raise SystemCallError(Errno.EBUSY)
        if directory.mode & STICKY and self.uid not in (inode.uid, directory.uid) and not self._has("CAP_FOWNER"):
            raise SystemCallError(Errno.EPERM)

    def _owned(self, path: str) -> tuple[str, Inode]:
        real, inode = self.find(path)
        self._check_writable(real)
        if inode.uid != self.uid and not self._has("CAP_FOWNER"):
            raise SystemCallError(Errno.EPERM)
        return real, inode

    def _check_writable(self, real: str) -> None:
        if self.overlay.is_read_only(real):
            raise SystemCallError(Errno.EROFS)
        self._check_profile(self.overlay.spec.unwritable, real)

    def _check_profile(self, denied: Sequence[str], real: str) -> None:
        if denied:
            self.overlay.steps += len(denied) * (1 + len(real) // 16)
            if is_denied(denied, real):
                raise SystemCallError(Errno.EACCES)

    def _write_handler(self, real: str) -> Callable[[str, str], None] | None:
        mount = self.overlay.mount_of(real)
        return None if mount is None else mount.write

    def _has(self, capability: str) -> bool:
        return self.uid == 0 and capability in self.overlay.spec.capabilities

    def _is_in(self, gid: int) -> bool:
        return gid == self.gid or gid in self.groups
