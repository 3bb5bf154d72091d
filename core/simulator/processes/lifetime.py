"""Ends a child process when its parent dies, however the parent dies.

On Linux the kernel does it (`PR_SET_PDEATHSIG`). Elsewhere `watched` puts a small shell into the child's process group. The
shell reads a pipe that only the parent can write to, and kills the group when the pipe closes. That works for any program,
Redis included, and across exec.
"""

import ctypes
import signal

PR_SET_PDEATHSIG, PR_GET_PDEATHSIG = 1, 2
WATCHER = """exec 3<&0 </dev/null; /bin/sh -c 'read _; kill -s KILL 0' <&3 >/dev/null 2>&1 & exec "$@" 3<&-"""

_prctl = getattr(ctypes.CDLL(None), "prctl", None)
HAS_DEATH_SIGNAL = _prctl is not None


def watched(command: list[str]) -> list[str]:
    """Return a command that runs `command` under the same pid, and kills it when its standard input closes.

    Start it in a new session: the watcher kills the whole process group.
    """
    return ["/bin/sh", "-c", WATCHER, "sh", *command]


def die_with_parent() -> None:
    """Have the kernel kill this process when its parent dies. Call it in the child, between fork and exec."""
    set_death_signal(signal.SIGKILL)


def set_death_signal(number: int) -> None:
    """Set the signal that this process gets when its parent dies (0: none), if the system has one.

    Each thread has its own, and exec keeps the caller's: a thread other than the first must set it again before exec.
    """
    if _prctl is not None:
        _prctl(PR_SET_PDEATHSIG, number)


def death_signal() -> int:
    """Return the signal that this process gets when its parent dies, or 0."""
    found = ctypes.c_int()
    if _prctl is not None:
        _prctl(PR_GET_PDEATHSIG, ctypes.byref(found))
    return found.value
