"""Messages of runc, which starts the processes of containers."""

from collections.abc import Sequence

from core.linux.kernel import outside
from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import STDERR
from core.linux.kernel.errors import Errno, SystemCallError

FAILED_EXEC_STATUS = 1


def exec_error(command: str, error: SystemCallError) -> str:
    """Return why a command cannot start, in the words of runc."""
    if error.errno in (Errno.ENOENT, Errno.EACCES) and "/" not in command:
        return f'exec: "{command}": executable file not found in $PATH'
    stat = f"stat {command}: " if error.errno in (Errno.ENOENT, Errno.ENOTDIR) else ""
    return f'exec: "{command}": {stat}{str(error).lower()}'


def failed_exec(system: System) -> int:
    """Run in place of an executable file that the kernel cannot load, such as a script without its interpreter."""
    system.write(system.argv[1], STDERR)
    return FAILED_EXEC_STATUS


def failed_exec_output(system: System, argv: Sequence[str]) -> str:
    """Return what `failed_exec` would write for a command, or an empty string if it would not run."""
    try:
        program, words = system.once(lambda: list(outside.locate(system.task, argv)))
    except SystemCallError:
        return ""
    return words[1] if program == outside.FAILED_EXEC else ""
