"""What seccomp and AppArmor profiles keep a container's processes from doing."""

from collections.abc import Iterable
from fnmatch import fnmatchcase

FILTERED_CALLS = {
    "chdir": ("chdir",),
    "chmod": ("chmod", "fchmodat"),
    "chown": ("chown", "fchownat"),
    "chroot": ("chroot",),
    "connect": ("connect",),
    "kill": ("kill",),
    "listdir": ("getdents64",),
    "listen": ("listen",),
    "mkdir": ("mkdir", "mkdirat"),
    "rename": ("rename", "renameat", "renameat2"),
    "rmdir": ("rmdir", "unlinkat"),
    "setuid": ("setuid", "setresuid"),
    "symlink": ("symlink", "symlinkat"),
    "unlink": ("unlink", "unlinkat"),
}
"""The simulated calls that seccomp can block → the Linux system calls of which a real program would use one."""
KILL = -1  # in place of an error number: the process gets SIGSYS
SIGSYS = 31


def is_denied(patterns: Iterable[str], path: str) -> bool:
    """Return whether a path matches one of AppArmor's patterns. Only one with `**` spans directories."""
    return any(("**" in each or each.count("/") == path.count("/")) and fnmatchcase(path, each) for each in patterns)
