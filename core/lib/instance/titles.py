"""What `ps` shows of our processes: the command that runs one role, also for a fork of a process that ran another."""

import sys

from setproctitle import setproctitle


def set_title(command: list[str]) -> None:
    """What `ps` shows of this process."""
    setproctitle(" ".join([sys.executable, *command]))
