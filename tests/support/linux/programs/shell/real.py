"""Runs a script with a real shell and with the simulated one.

The real shells run only harmless scripts, in a temporary directory, and without the rights of root.
"""

import os
import shutil
import signal
import subprocess
import tempfile
from contextlib import contextmanager
from pathlib import Path

from core.linux.kernel.encoding import from_bytes
from tests.support.linux.kernel.node import Node, Result

NOT_AS_ROOT = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] if os.geteuid() == 0 else []
"""With `user` or `preexec_fn`, `subprocess` would copy the large test process for each script."""
ENVIRONMENT = {"GREETING": "hello  world", "EMPTY": "", "N": "3", "STAR": "a*"}
SHELLS = {"ash": ("busybox", "sh", "busybox"), "dash": ("debian", "sh", "dash"), "bash": ("debian", "bash", "bash")}
"""Flavor → the image, the command, and the real program."""


@contextmanager
def default_signals_for_children():
    """A test run in the background inherits ignored signals, which a shell would list and refuse to trap.

    A new program does not inherit a handler, so handle those signals by doing nothing.
    """
    numbers = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT)
    ignored = [number for number in numbers if signal.getsignal(number) == signal.SIG_IGN]
    for number in ignored:
        signal.signal(number, lambda *_: None)
    try:
        yield
    finally:
        for number in ignored:
            signal.signal(number, signal.SIG_IGN)


def real(flavor, script) -> Result:
    _, command, program = SHELLS[flavor]
    executable = shutil.which(program)
    assert executable, f"install {program}: the tests compare the simulated shell with it"
    with tempfile.TemporaryDirectory(prefix="shell-") as folder, default_signals_for_children():
        work = Path(folder) / "work"
        work.mkdir()
        work.chmod(0o777)
        Path(folder).chmod(0o755)
        (Path(folder) / command).symlink_to(executable)  # first on the PATH, also for a nested shell
        done = subprocess.run(
            [*NOT_AS_ROOT, command, "-c", script],
            cwd=work,
            env={**ENVIRONMENT, "PATH": f"{folder}:{os.defpath}", "LC_ALL": "C"},
            capture_output=True,
            timeout=30,
            stdin=subprocess.DEVNULL,
            umask=0o022,
            start_new_session=True,
        )
    status = done.returncode if done.returncode >= 0 else 128 - done.returncode
    return Result(from_bytes(done.stdout), from_bytes(done.stderr), status)


def simulated(flavor, script) -> Result:
    image, command, _ = SHELLS[flavor]
    return Node().idle(image, env=ENVIRONMENT, cwd="/tmp").exec(command, "-c", script)
