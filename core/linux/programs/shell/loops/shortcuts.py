"""Runs the commands of a lazy loop without starting processes, where nobody could see those processes."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.calls.replay import Blocked, Exited
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.state import Process
from core.linux.programs.processes.sleep import seconds_of
from core.linux.programs.shell import variables
from core.linux.programs.shell.state import Shell

PURE_PROGRAMS = ("date", "hostname", "expr")


class _Captured(System):
    """Collects what a program writes."""

    output = ""

    def write(self, data: str, fd: int = 1) -> None:
        if fd != 1:
            raise Exited(1)
        self.output += data


def output_of(shell: Shell, argv: Sequence[str]) -> str | None:
    """Return the output of a command that succeeds without side effects, or None if it has to run as a process."""
    system = shell.system
    if shell.printed is None or not argv or (program := argv[0].rpartition("/")[2]) not in PURE_PROGRAMS:
        return None

    def run() -> str | None:
        own = system.process
        if not own.lazy:
            return None
        env = {"TZ": variables.get(shell, "TZ") or ""} if "x" in variables.attributes_of(shell, "TZ") else {}
        process = Process(
            own.pid, own.pid, own.session, program, list(argv), 0, env, own.cwd, own.uid, own.gid, lazy=True
        )
        captured = _Captured(system.kernel, system.task, process)
        try:
            return None if system.kernel.programs(program)(captured) else captured.output
        except Blocked, Exited, SystemCallError:
            return None

    return system.once(run, "shortcut")


def has_slept(shell: Shell, argv: Sequence[str]) -> bool:
    """Do the work of a `sleep` that ends before anybody looks. Return False if it has to run as a process."""
    if shell.printed is None or len(argv) != 2 or argv[0].rpartition("/")[2] != "sleep":
        return False
    seconds = seconds_of(argv[1])
    return seconds is not None and shell.system.sleep_unobserved(round(seconds * SECOND))
