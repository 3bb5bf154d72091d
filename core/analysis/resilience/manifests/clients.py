"""Runs the server's kubectl or Helm in the terminal's sandbox, on copies of the files and without a cluster."""

import asyncio
import socket
import subprocess
import sys
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from core.lib.language import tr
from core.terminal.kubectl.cli.files import BYTES_MAX
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.sandbox import BaseSandbox
from core.terminal.kubectl.manifest.documents import TOO_LARGE
from core.terminal.kubectl.trials import kubeconfig_for

SECONDS_MAX = 20
REMOVER = "import shutil, sys; sys.stdin.read(); shutil.rmtree(sys.argv[1], ignore_errors=True)"


class Result(NamedTuple):
    """The exit status of a program, and what it has printed."""

    status: int
    output: str
    errors: str


@contextmanager
def offline_sandbox() -> Iterator[BaseSandbox]:
    """Create a sandbox whose kubeconfig names a closed local port. Some builds of kubectl first ask for a version."""
    sandbox = BaseSandbox()
    with _removed_if_killed(sandbox.home), sandbox.folder, socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        sandbox.write_kubeconfig(kubeconfig_for(f"http://127.0.0.1:{unused.getsockname()[1]}"))
        yield sandbox


def run(sandbox: BaseSandbox, arguments: list[str]) -> Result:
    """Run a program to its end. Raises OSError, TimeoutError, Failed."""
    output, errors = bytearray(), bytearray()
    status = wait_for(sandbox.run(arguments, partial(_append, output), partial(_append, errors)))
    return Result(status, output.decode(errors="replace"), errors.decode(errors="replace"))


def wait_for[T](work: Coroutine[Any, Any, T]) -> T:
    """Return the result of some work in a sandbox. Raises TimeoutError."""
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        return runner.run(asyncio.wait_for(work, SECONDS_MAX))


@contextmanager
def _removed_if_killed(folder: Path) -> Iterator[None]:
    """The folder has the values of Secrets, and a canceled job cannot clean up. Its end closes the remover's input."""
    command = [sys.executable, "-I", "-S", "-c", REMOVER, str(folder)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, start_new_session=True) as remover:
        try:
            yield
        finally:
            remover.kill()


async def _append(output: bytearray, data: bytes) -> None:
    if len(output) + len(data) > BYTES_MAX:
        raise Failed(tr(TOO_LARGE, most=BYTES_MAX // 1024))
    output.extend(data)
