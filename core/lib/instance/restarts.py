"""How `restore` stops a running instance and lets it start again.

`restore` locks a file in the data folder. The supervisor notices, ends its children and becomes `python -m
core.lib.instance.restarts`, which releases the data folder, waits for that lock and becomes `up` again. The process ID stays
the same, so a terminal or a service manager sees no exit. The kernel releases the lock if `restore` dies.
"""

import fcntl
import os
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NoReturn

from core.lib.instance.paths import PYTHON_ARGUMENTS

LOCK = "restore.lock"
INHERITED_MAX = 1024  # `up` opens the files that the supervisor inherits early, so their numbers are low


@contextmanager
def requested(folder: Path) -> Iterator[None]:
    """Ask the instance on `folder` to stay stopped within the block. Raises BlockingIOError if another process asks."""
    with (folder / LOCK).open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        try:
            yield
        finally:
            (folder / LOCK).unlink(missing_ok=True)


def is_requested() -> bool:
    """Whether a restore waits for the instance of this process's environment."""
    path = _own_lock()
    if not os.path.exists(path):
        return False
    with suppress(OSError), open(path) as file:
        try:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def wait_and_start_again() -> NoReturn:
    """For the supervisor, after its children have ended."""
    os.execv(sys.executable, [sys.executable, "-m", "core.lib.instance.restarts"])


def _own_lock() -> str:
    return os.path.join(os.environ.get("CLUSTER_VIZ_DATA", ""), LOCK)


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    os.closerange(3, INHERITED_MAX)  # among them the lock on the data folder
    with suppress(FileNotFoundError), open(_own_lock()) as lock:
        fcntl.flock(lock, fcntl.LOCK_SH)
    os.execv(sys.executable, [sys.executable, *PYTHON_ARGUMENTS, "up", "--no-demo"])
