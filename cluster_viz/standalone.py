"""Runs a command that needs no instance, so that it neither touches an instance's data nor leaves any behind."""

import os
import signal
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

from core.lib.instance.environment import refuse
from core.lib.instance.instances import DATA
from core.lib.instance.paths import CLIENTS, DEFAULT_DATA

COMMANDS = frozenset(["resilience", "demo export"])
SIGNALED = 128  # a shell reports this plus the number of the signal
RETRY_SECONDS = 0.25


@contextmanager
def temporary_data() -> Iterator[None]:
    """Select a temporary data folder and a database in memory. Enter it before the settings are read."""
    _exit_on_signals()
    try:
        directory = tempfile.TemporaryDirectory(prefix="cluster-viz-")
    except OSError as error:
        raise refuse(f"cannot create a temporary folder ({error.strerror}); set TMPDIR to a writable one") from None
    clients = os.path.join(os.environ.get(DATA) or DEFAULT_DATA, CLIENTS)
    os.environ["PATH"] = os.pathsep.join([os.path.expanduser(clients), *os.get_exec_path()])
    with directory as folder:
        os.environ.update({DATA: folder, "DATABASE_URL": "sqlite://:memory:", "REDIS_URL": f"unix://{folder}/unused"})
        yield


def _exit_on_signals() -> None:
    """Turn signals into SystemExit, so that the command ends its children and removes its folder."""
    parent = os.getpid()

    def stop(number: int, frame: object) -> None:
        if os.getpid() != parent:  # a fork must not run its parent's cleanup
            os._exit(SIGNALED + number)
        sys.exit(SIGNALED + number)

    def retry(error: sys.UnraisableHookArgs) -> None:
        """Python discards an exception in a finalizer or a fork hook, so raise it again a moment later."""
        if not isinstance(error.exc_value, SystemExit):
            sys.__unraisablehook__(error)
            return
        code = error.exc_value.code
        signal.signal(signal.SIGALRM, lambda *_: sys.exit(code))
        signal.setitimer(signal.ITIMER_REAL, RETRY_SECONDS)

    sys.unraisablehook = retry
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # `nohup` keeps working
            signal.signal(number, stop)
