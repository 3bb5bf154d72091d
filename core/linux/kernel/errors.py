"""Linux's error and signal numbers, which do not depend on the host's operating system."""

from enum import IntEnum


class Errno(IntEnum):
    """The errors that system calls return."""

    EPERM = 1
    ENOENT = 2
    ESRCH = 3
    EIO = 5
    ENXIO = 6
    E2BIG = 7
    ENOEXEC = 8
    EBADF = 9
    ECHILD = 10
    EAGAIN = 11
    EACCES = 13
    EBUSY = 16
    EEXIST = 17
    EXDEV = 18
    ENOTDIR = 20
    EISDIR = 21
    EINVAL = 22
    EMFILE = 24
    EFBIG = 27
    ENOSPC = 28
    EROFS = 30
    EPIPE = 32
    ENAMETOOLONG = 36
    ENOSYS = 38
    ENOTEMPTY = 39
    ELOOP = 40
    EADDRINUSE = 98
    EADDRNOTAVAIL = 99
    ENETUNREACH = 101
    ECONNRESET = 104
    ETIMEDOUT = 110
    ECONNREFUSED = 111
    EHOSTUNREACH = 113


MESSAGES = {
    Errno.EPERM: "Operation not permitted",
    Errno.ENOENT: "No such file or directory",
    Errno.ESRCH: "No such process",
    Errno.EIO: "Input/output error",
    Errno.ENXIO: "No such device or address",
    Errno.E2BIG: "Argument list too long",
    Errno.ENOEXEC: "Exec format error",
    Errno.EBADF: "Bad file descriptor",
    Errno.ECHILD: "No child processes",
    Errno.EAGAIN: "Resource temporarily unavailable",
    Errno.EACCES: "Permission denied",
    Errno.EBUSY: "Device or resource busy",
    Errno.EEXIST: "File exists",
    Errno.EXDEV: "Invalid cross-device link",
    Errno.ENOTDIR: "Not a directory",
    Errno.EISDIR: "Is a directory",
    Errno.EINVAL: "Invalid argument",
    Errno.EMFILE: "Too many open files",
    Errno.EFBIG: "File too large",
    Errno.ENOSPC: "No space left on device",
    Errno.EROFS: "Read-only file system",
    Errno.EPIPE: "Broken pipe",
    Errno.ENAMETOOLONG: "File name too long",
    Errno.ENOSYS: "Function not implemented",
    Errno.ENOTEMPTY: "Directory not empty",
    Errno.ELOOP: "Too many levels of symbolic links",
    Errno.EADDRINUSE: "Address already in use",
    Errno.EADDRNOTAVAIL: "Cannot assign requested address",
    Errno.ENETUNREACH: "Network is unreachable",
    Errno.ECONNRESET: "Connection reset by peer",
    Errno.ETIMEDOUT: "Connection timed out",
    Errno.ECONNREFUSED: "Connection refused",
    Errno.EHOSTUNREACH: "No route to host",
}


class SystemCallError(Exception):
    """A system call failed. `str()` gives the text of `strerror`. A `notice` names the simulator's own limit behind it."""

    def __init__(self, errno: int, notice: str = "", missing_path: str = "") -> None:
        self.missing_path = missing_path  # for ENOENT: absolute, and without symbolic links
        self.errno = Errno(errno)
        self.notice = notice
        super().__init__(MESSAGES[self.errno])


class HostCallError(Exception):
    """A host call failed. A program that does not catch this prints the message and exits with 1."""


class Signal(IntEnum):
    """The signals that a process can send."""

    HUP = 1
    INT = 2
    QUIT = 3
    ABRT = 6
    KILL = 9
    USR1 = 10
    SEGV = 11
    USR2 = 12
    PIPE = 13
    ALRM = 14
    TERM = 15
    CHLD = 17
    CONT = 18
    STOP = 19
    TSTP = 20
    URG = 23
    XCPU = 24
    WINCH = 28


IGNORED_BY_DEFAULT = frozenset({Signal.CHLD, Signal.CONT, Signal.URG, Signal.WINCH})
SIGNALED = 128  # the exit status of a process that a signal ended is this plus the signal's number
