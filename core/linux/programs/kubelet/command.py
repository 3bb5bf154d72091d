"""Runs the command of an exec probe or hook, as the runtime's ExecSync does."""

import hashlib
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.programs.kubelet.runc import FAILED_EXEC_STATUS, exec_error, failed_exec_output
from core.linux.programs.omitted_files import command_notice

OUTPUT_MAX = 10 << 10  # bytes that the kubelet reads
CANNOT_EXEC = (
    'rpc error: code = Unknown desc = failed to exec in container: failed to start exec "{id}": '
    "OCI runtime exec failed: exec failed: unable to start container process: {why}"
)


class ExecError(Exception):
    """The runtime could not start the command."""


class Executed(NamedTuple):
    """The exit status, or None after the timeout; and the start of standard output and standard error."""

    status: int | None
    output: str


def execute(system: System, argv: Sequence[str], timeout: float | None = None) -> Executed:
    """Run a command in the container, and kill it after the timeout. Raises ExecError."""
    nothing, unused = system.pipe()
    system.close(unused)
    reader, writer = system.pipe()
    try:
        pid = system.spawn(argv or [""], None, {0: nothing, 1: writer, 2: writer})
    except SystemCallError as error:
        for fd in (nothing, reader, writer):
            system.close(fd)
        if output := failed_exec_output(system, argv):
            return Executed(FAILED_EXEC_STATUS, output)
        id = hashlib.sha256(system.task.id.encode()).hexdigest()
        raise ExecError(CANNOT_EXEC.format(id=id, why=exec_error(argv[0] if argv else "", error))) from None
    system.close(nothing)
    system.close(writer)
    deadline = None if timeout is None else system.time() + timeout
    output, is_complete = _read_output(system, reader, deadline)
    ended = system.wait(pid, timeout=_left(system, deadline) if is_complete else 0)
    if ended is None:
        with suppress(SystemCallError):
            system.kill(pid, Signal.KILL)
        system.wait(pid, timeout=0)
    system.close(reader)
    status = ended[1] if ended is not None and is_complete else None
    return Executed(status, _with_notice(system, argv, output) if status else output)


def _with_notice(system: System, argv: Sequence[str], output: str) -> str:
    """Name the simulator in the output of a command that may have failed because of it."""
    if "cluster-viz: " in output:
        return output
    notice = system.once(lambda: command_notice(system.task, " ".join(argv)), "notice")
    return f"{output.rstrip()}\ncluster-viz: {notice}\n".lstrip() if notice else output


def _read_output(system: System, fd: int, deadline: float | None) -> tuple[str, bool]:
    """Return the output, and whether it ended in time."""
    for state in system.loop(output=""):
        left = _left(system, deadline)
        try:
            data = system.read(fd, timeout=left)
        except SystemCallError:
            return state["output"], False
        if not data or left == 0:
            return state["output"], not data
        state["output"] = (state["output"] + data)[:OUTPUT_MAX]
    raise AssertionError


def _left(system: System, deadline: float | None) -> float | None:
    return None if deadline is None else max(round((deadline - system.time()) * SECOND), 0) / SECOND
