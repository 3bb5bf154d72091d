"""Job control: which processes get the signals of a terminal's keyboard.

The kernel has no process groups. A job is some children of an interactive shell, with all their descendants.
"""

from collections.abc import Iterable

from core.linux.kernel import processes
from core.linux.kernel.errors import SIGNALED, Signal
from core.linux.kernel.state import IGNORE, Process
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

STOPPED = SIGNALED + Signal.TSTP
"""The status that a shell gets for a job that has stopped."""
SHELLS = ("sh", "ash", "dash", "bash")
KEYBOARD_SIGNALS = (str(int(Signal.INT)), str(int(Signal.QUIT)))


def signal_foreground(kernel: KernelTables, task: Task, session: int, signal: Signal) -> None:
    """Send the signal of Ctrl-C, Ctrl-\\ or Ctrl-Z. Children get it before their parents."""
    if task.id not in kernel.tasks:
        return
    kernel.note_change(task)
    foreground = [each for each in task.state.processes if each.session == session and not each.in_background]
    shells = [each for each in foreground if each.program in SHELLS and each.state.get("interactive")]
    if signal == Signal.TSTP:
        foreground = _foreground_job(task, shells[-1]) if shells else []
    for process in reversed(foreground):
        process.in_background = signal == Signal.TSTP
        processes.send_signal(kernel, task, process, signal)
    if signal == Signal.INT and not shells:
        _end_script(kernel, task, session)


def resume(kernel: KernelTables, task: Task, pids: Iterable[int], *, in_background: bool) -> None:
    """Let a job go on, in the background or in the foreground."""
    kernel.note_change(task)
    for process in _with_descendants(task, pids):
        if not in_background and not process.in_background:  # it was started with `&`
            handlers = process.handlers.items()
            process.handlers = {name: how for name, how in handlers if how != IGNORE or name not in KEYBOARD_SIGNALS}
        process.in_background = in_background
        processes.send_signal(kernel, task, process, Signal.CONT)


def waits_for(kernel: KernelTables, process: Process, key: str) -> bool:
    """Return whether a process in the foreground has nothing to do but to read the terminal with this key."""
    return key in process.waits and not process.in_background and (process.wake is None or process.wake > kernel.now)


def _foreground_job(task: Task, shell: Process) -> list[Process]:
    match shell.state.get("stack"):
        case [*_, ["wait", pids, *_]]:
            return _with_descendants(task, pids)
    return []


def _with_descendants(task: Task, pids: Iterable[int]) -> list[Process]:
    found = set(pids)
    for process in task.state.processes:  # a parent comes before its children
        if process.parent in found:
            found.add(process.pid)
    return [each for each in task.state.processes if each.pid in found and each.status is None]


def _end_script(kernel: KernelTables, task: Task, pid: int) -> None:
    """PID 1 gets only the signals that it handles, and a real shell handles SIGINT even without a trap."""
    leader = task.processes.get(pid)
    if leader is not None and leader.program in SHELLS and str(int(Signal.INT)) not in leader.handlers:
        processes.end(kernel, task, leader, SIGNALED + Signal.INT)
