"""How the kubelet and clients outside the cluster reach into a container.

Call `Kernel.enter` first, and `Kernel.run` afterward. Streams to the outside live only in memory: when the kernel is
loaded again, the container's ends are at their end of file.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from core.linux.kernel import processes, streams
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.limits import BURST_UNITS, SESSIONS_MAX, UNITS_PER_SECOND
from core.linux.kernel.outside_streams import Stream as Stream
from core.linux.kernel.outside_streams import connect as connect
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import DEVICE, LOG, PIPE, OpenFile, Process
from core.linux.kernel.tables import Locate
from core.linux.kernel.task import Task

FAILED_EXEC = "kubelet/failed-exec"
TOO_MANY_SESSIONS = f"a container can run {SESSIONS_MAX} commands at a time in the simulator"


class Command:
    """A process that was started from outside, as by `kubectl exec`. Raises SystemCallError if it cannot start.

    With `tty`, all three descriptors are the one stream `stdout`. `status` is None while the process runs.
    A `program` runs in place of the one that the command names.
    """

    def __init__(
        self, kernel: Kernel, task: Task, argv: Sequence[str], *, stdin: bool, tty: bool = False, program: str = ""
    ) -> None:
        _check_sessions(task)
        self.kernel, self.task = kernel, task
        self.status: int | None = None
        program, words = (program, list(argv)) if program else locate(task, argv, kernel.trusted_locate)
        self.process = processes.create(kernel, task, None, program, words, {})
        if kernel.trusted_locate:
            task.trusted_sessions += (self.process.session,)
        self.stdout = self._open("012" if tty else "1", tty=tty)
        self.stderr = None if tty else self._open("2")
        self.stdin = self.stdout if tty else self._open("0")
        if not stdin:
            self.stdin.shut_down()
        if tty:
            self.process.env = {"TERM": "xterm", **task.spec.env}
        kernel.exit_handlers[task.id, self.process.pid] = self._exited
        kernel.schedule(task, self.process, kernel.now)

    def close(self) -> None:
        """Close the streams. The process goes on until it notices."""
        self.kernel.exit_handlers.pop((self.task.id, self.process.pid), None)
        for stream in (self.stdin, self.stdout, self.stderr):
            if stream is not None:
                stream.close()

    def _open(self, fds: str, *, tty: bool = False) -> Stream:
        key = self.task.add_file(OpenFile(PIPE, readable="0" in fds, writable=fds != "0", tty=tty, references=len(fds)))
        self.process.fds.update(dict.fromkeys(fds, key))
        stream = Stream(self.kernel, OpenFile(PIPE))
        streams.join(self.task, key, self.kernel.outside, stream.key)
        return stream

    def _exited(self, status: int) -> None:
        self.status = status


def locate(task: Task, argv: Sequence[str], trusted: Locate | None = None) -> tuple[str, list[str]]:
    """Return the program and arguments for a command of the container's user. Raises SystemCallError.

    runc checks only that the file is executable. If `execve` then fails, the process has started and reports the error.
    """
    spec = task.spec
    uid = 0 if task.pod.name and "CAP_DAC_OVERRIDE" in spec.capabilities else spec.uid  # runc holds it until `execve`
    files = task.files_of(Process(0, 0, 0, "", [], 0, cwd=spec.cwd, uid=uid, gid=spec.gid), 0)
    words, search_path = argv or [""], spec.env.get("PATH", processes.DEFAULT_PATH)
    try:
        return (trusted or processes.locate)(files, words, search_path)
    except SystemCallError as error:
        path, _ = processes.find_executable(files, words[0], search_path)
        return FAILED_EXEC, ["runc", f"exec {path}: {str(error).lower()}\n"]


def start(
    kernel: Kernel,
    task: Task,
    argv: Sequence[str],
    at: float,
    *,
    stdin: bool = False,
    tty: bool = False,
    program: str = "",
    trusted: Locate | None = None,
) -> None:
    """Add a new task, and start its own process at the time `at`. Raises SystemCallError, and then adds nothing.

    A `program` runs in place of the one that the command names.
    """
    program, words = (program, list(argv) or [program]) if program else locate(task, argv, trusted)
    source = OpenFile(PIPE, readable=True, tty=tty) if stdin or tty else OpenFile(DEVICE, "null", readable=True)
    files = source, *(OpenFile(LOG, stream, writable=True, tty=tty) for stream in "12")
    fds = {str(fd): task.add_file(file) for fd, file in enumerate(files)}
    process = processes.create(kernel, task, None, program, words, fds)
    if trusted:
        task.trusted_sessions += (process.session,)
    process.started = process.wake = microseconds(at)
    if tty:
        process.env = {"TERM": "xterm", **task.spec.env}
    task.state.init, task.state.stdin = process.pid, fds["0"] if stdin else ""
    kernel.add(task)
    kernel.note_change(task)


def start_hidden(
    kernel: Kernel, task: Task, program: str, state: Mapping[str, Any], at: float, *, lazy: bool = False
) -> Process:
    """Start a program of the kubelet in a container, such as a prober. It has no open files, and `ps` does not list it."""
    spec = task.spec
    process = Process(processes.hidden_pid(task), 0, 0, program, [program], kernel.now, state=dict(state), hidden=True)
    process.cwd, process.uid, process.gid, process.lazy = spec.cwd, spec.uid, spec.gid, lazy
    processes.open_session(kernel, task, process, BURST_UNITS // (1 + len(kernel.throttled)) ** 2)
    processes.add(task, process)
    kernel.schedule(task, process, microseconds(at))
    return process


def end_hidden(kernel: Kernel, task: Task, should_end: Callable[[Process], bool]) -> None:
    """End those of the kubelet's programs in a container that `should_end` selects."""
    for process in [each for each in task.state.processes if each.hidden and not each.is_thread and should_end(each)]:
        processes.end(kernel, task, process, 0)


def start_beside(
    kernel: Kernel,
    task: Task,
    program: str,
    argv: list[str],
    origin: Task,
    caller: Process,
    first_fd: int,
    *,
    tty: bool,
) -> None:
    """Start a program for a process of another task. Raises SystemCallError.

    Pipes join its descriptors 0 to 3 to those of `caller` from `first_fd` on. It reads only the first.
    """
    _check_sessions(task)
    process = processes.create(kernel, task, None, program, argv, {})
    if caller.session in origin.trusted_sessions:
        task.trusted_sessions += (process.session,)
    for fd in range(4):
        inner = OpenFile(PIPE, readable=not fd, writable=bool(fd), tty=tty and fd < 3, references=1)
        key = process.fds[str(fd)] = task.add_file(inner)
        outer = origin.add_file(OpenFile(PIPE, readable=bool(fd), writable=not fd, references=1))
        caller.fds[str(first_fd + fd)] = outer
        streams.join(task, key, origin, outer)
    kernel.note_change(task)
    kernel.schedule(task, process, kernel.now)


def _check_sessions(task: Task) -> None:
    if sum(session.leader > 0 for session in task.state.sessions.values()) > SESSIONS_MAX:
        raise SystemCallError(Errno.EAGAIN, TOO_MANY_SESSIONS)


def open_channel(kernel: Kernel, task: Task, process: Process, fd: int) -> Stream:
    """Give a process a two-way pipe to the outside on the free descriptor `fd`."""
    key = process.fds[str(fd)] = task.add_file(OpenFile(PIPE, readable=True, writable=True, references=1))
    stream = Stream(kernel, OpenFile(PIPE))
    streams.join(task, key, kernel.outside, stream.key)
    return stream


def attach(kernel: Kernel, task: Task, callback: Callable[[int, str], None]) -> Callable[[], None]:
    """Pass a container's output to `callback` as it is written. Return the function that ends this."""
    task.attached += (callback,)
    kernel.wake_lazy(task.pod)

    def detach() -> None:
        task.attached = tuple(each for each in task.attached if each is not callback)

    return detach


def signal_session(kernel: Kernel, task: Task, session_leader: int, signal: int) -> None:
    """Send a signal to every process of a session, as its terminal does. Children get it before their parents."""
    if task.id in kernel.tasks:
        kernel.note_change(task)
        for process in [each for each in reversed(task.state.processes) if each.session == session_leader]:
            processes.send_signal(kernel, task, process, signal)


def forgive(kernel: Kernel, task: Task, session_leader: int) -> None:
    """Drop a session's delays and refill a tenth of its budget. Typed input does this, so a paused shell keeps working."""
    if (session := task.state.sessions.get(str(session_leader))) is not None:
        session.delay = 0
        session.busy_until = min(session.busy_until, kernel.now - session.burst * SECOND // UNITS_PER_SECOND // 10)
