"""Resource limits of processes, on Linux and on macOS.

macOS has no `prlimit`, so a process can limit only itself. This file is therefore also a script that sets limits and then
executes another program; it imports only the standard library.
"""

import json
import os
import resource
import signal
import sys
from contextlib import suppress

Limits = dict[int, int]
"""`resource.RLIMIT_*` → the soft and hard limit."""

FEW_FILES, OPEN_FILES = 1024, 10_240  # the second is OPEN_MAX of macOS


def limit_self(limits: Limits) -> None:
    """Apply the limits that the system accepts. macOS rejects limits on memory, and no system raises a hard limit."""
    for kind, most in limits.items():
        with suppress(ValueError, OSError):
            resource.setrlimit(kind, (most, most))


def limited_command(command: list[str], limits: Limits) -> list[str]:
    """Return the command to start for `command`. Then call `limit_process`: between them, the limits apply everywhere."""
    if hasattr(resource, "prlimit"):
        return command
    return [sys.executable, "-I", "-S", __file__, json.dumps(list(limits.items())), *command]


def limit_process(pid: int, limits: Limits) -> None:
    """Apply the limits to a process that was started with `limited_command`."""
    if hasattr(resource, "prlimit"):
        with suppress(ProcessLookupError):
            for kind, most in limits.items():
                resource.prlimit(pid, kind, (most, most))


def allow_open_files() -> None:
    """Raise a low soft limit on open files. The default of macOS, 256, is too few for the connections of a class."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 <= soft < FEW_FILES:
        wanted = OPEN_FILES if hard == resource.RLIM_INFINITY else min(hard, OPEN_FILES)
        with suppress(ValueError, OSError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))


if __name__ == "__main__":
    limit_self(dict(json.loads(sys.argv[1])))
    for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores them, and exec would keep that
        signal.signal(number, signal.SIG_DFL)
    os.execvp(sys.argv[2], sys.argv[2:])
