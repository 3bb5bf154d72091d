"""Lowers the CPU priority of this process."""

import os
import time
from pathlib import Path

AUTOGROUP = Path("/proc/self/autogroup")
ATTEMPTS, RETRY_SECONDS = 20, 0.1  # without root, Linux accepts ten changes a second from all processes together


def lower_priority(increment: int) -> None:
    """Raise the nice value. Linux can divide CPU time between sessions first, so a session's leader raises its value too."""
    nice = os.nice(increment)
    if os.getsid(0) != os.getpid():
        return
    for _ in range(ATTEMPTS):
        try:
            AUTOGROUP.write_text(str(nice))
        except BlockingIOError:
            time.sleep(RETRY_SECONDS)
        except OSError:  # this system has no autogroups
            return
        else:
            return
