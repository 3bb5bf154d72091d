"""The processes of this machine, from `/proc` or, where the system has none (macOS), from `ps`."""

import socket
import subprocess
from pathlib import Path

PROC = Path("/proc")
PS_SECONDS = 2.0
HOST_NAME_MAX = 36  # characters, so that `RoleState.owner` also has room for a PID and a time


def host_name() -> str:
    """Return the name by which a worker records this machine."""
    return socket.gethostname()[:HOST_NAME_MAX]


def command_of(pid: int) -> str:
    """Return the command line of a process, or an empty string if there is no such process."""
    if not PROC.is_dir():
        return _ps("-p", str(pid), "-o", "args=").strip()
    try:
        return (PROC / str(pid) / "cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace")
    except OSError:
        return ""


def children_of(parent: int) -> dict[int, str]:
    """Return the command lines of a process's children, by pid."""
    try:
        pids = (PROC / str(parent) / "task" / str(parent) / "children").read_text().split()
    except OSError:  # Linux can be built without this file, too
        rows = (line.split(None, 2) for line in _ps("-A", "-o", "pid=", "-o", "ppid=", "-o", "args=").splitlines())
        return {int(row[0]): row[2] for row in rows if len(row) == 3 and row[1] == str(parent)}
    return {int(pid): command_of(int(pid)) for pid in pids}


def _ps(*options: str) -> str:
    """Return the output of `ps` with untruncated lines, or an empty string if it cannot run."""
    try:
        done = subprocess.run(["ps", "-ww", *options], capture_output=True, timeout=PS_SECONDS, check=False)
    except OSError, subprocess.TimeoutExpired:
        return ""
    return done.stdout.decode(errors="replace")
