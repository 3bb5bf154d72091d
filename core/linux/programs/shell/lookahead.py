"""Tells whether a script waits for a process and then goes on. It reads the stored frames of the shells (`state.py`)."""

from core.linux.kernel.errors import Signal
from core.linux.kernel.state import IGNORE, Process
from core.linux.kernel.task import Task
from core.linux.programs.shell.state import Frame
from core.linux.programs.shell.syntax.units import skip_empty_lines

SHELLS = frozenset({"sh", "ash", "dash", "bash"})
WITHOUT_COMMANDS = frozenset({"wait", "restore", "call", "time", "not"})


def is_in_middle_of_script(task: Task, process: Process) -> bool:
    """Return whether a shell above the process has more to run once the process has ended."""
    while (parent := task.processes.get(process.parent)) is not None and parent is not process:
        if parent.program in SHELLS:
            stack: list[Frame] = parent.state.get("stack", [])
            if not (stack and stack[-1][0] == "wait" and process.pid in stack[-1][1]):
                return not _is_background_job(process)  # otherwise, the shell reads its output in `$(…)`
            if any(_has_commands(parent, frame) for frame in stack):
                return True
        process = parent
    return False


def _is_background_job(process: Process) -> bool:
    return process.handlers.get(str(int(Signal.INT))) == IGNORE


def _has_commands(shell: Process, frame: Frame) -> bool:
    if frame[0] != "script":
        return frame[0] not in WITHOUT_COMMANDS
    text = shell.argv[frame[1]] if isinstance(frame[1], int) else frame[1]
    return skip_empty_lines(text, frame[2]) < len(text)
