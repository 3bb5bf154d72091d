"""Creates processes, delivers signals to them and ends them."""

from collections.abc import Mapping, Sequence
from posixpath import join, normpath

from core.linux.kernel import streams
from core.linux.kernel.capacity import WORKER
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import IGNORED_BY_DEFAULT, SIGNALED, Errno, Signal, SystemCallError
from core.linux.kernel.filesystem import EXECUTE, FileSystem
from core.linux.kernel.inodes import EXECUTABLE, FILE
from core.linux.kernel.limits import BURST_UNITS, PIDS_MAX, UNITS_PER_SECOND
from core.linux.kernel.state import CATCH, IGNORE, Process, Session
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

CHILD, SIGNALS = "child", "signal"
"""Events that a process can wait for, besides those of its open files."""
DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
OOM_KILLED = "OOMKilled"
APP = "/app"
INTERPRETERS_MAX = 4
LAZY_PIDS = 4  # in the range of each lazy process
PAUSE_PID, PAUSE_UID = 1, 65535  # in a Pod that shares its process namespace


def locate(files: FileSystem, argv: Sequence[str], search_path: str) -> tuple[str, list[str]]:
    """Return the program that a command runs, and its arguments. Raises SystemCallError as `execvp` fails."""
    words = list(argv)
    for _ in range(INTERPRETERS_MAX):
        try:
            path, content = find_executable(files, words[0], search_path)
        except SystemCallError as error:
            is_absent = error.errno == Errno.ENOENT or _is_assumed_directory(files, words[0])
            if is_absent and (program := files.overlay.spec.fallback(words[0])) is not None:
                return program, words
            raise
        if content.startswith(EXECUTABLE):
            return content[len(EXECUTABLE) :].partition("\n")[0], words
        interpreter = content[2:256].partition("\n")[0].strip(" \t") if content.startswith("#!") else ""
        if not interpreter:
            raise SystemCallError(Errno.ENOEXEC)
        command, _, argument = interpreter.partition(" ")
        words = [command, *filter(None, [argument.strip(" \t")]), path, *words[1:]]
    raise SystemCallError(Errno.ELOOP)


def _is_assumed_directory(files: FileSystem, command: str) -> bool:
    """An unknown image gets a directory /app, but in the real image, that can be the program."""
    spec = files.overlay.spec
    if spec.application.get("known") is not False or normpath(join(spec.cwd, command)) != APP:
        return False
    return not any(f"{path}/".startswith(f"{APP}/") for path in (spec.cwd, *(mount.path for mount in spec.mounts)))


def find_executable(files: FileSystem, command: str, search_path: str) -> tuple[str, str]:
    """Return the path and the content of a command's file."""
    failure = SystemCallError(Errno.ENOENT)
    for path in [command] if "/" in command else (f"{folder or '.'}/{command}" for folder in search_path.split(":")):
        try:
            inode = files.check(path, EXECUTE)[1]
        except SystemCallError as error:
            failure = error if error.errno == Errno.EACCES or "/" in command else failure
        else:
            if inode.kind == FILE:
                return path, inode.data
            failure = SystemCallError(Errno.EACCES) if "/" in command else failure
    raise failure


def create(
    kernel: KernelTables, task: Task, parent: Process | None, program: str, argv: list[str], fds: Mapping[str, str]
) -> Process:
    """Add a process that has not run yet. Without a parent, it leads a new session. Raises SystemCallError."""
    if sum(len(each.processes) for each in task.pod.tasks.values()) >= PIDS_MAX:
        raise SystemCallError(Errno.EAGAIN)
    pid = _next_pid(task, parent)
    process = Process(pid, 0, pid, program, argv, kernel.now, fds=dict(fds))
    if parent is None:
        process.cwd, process.uid, process.gid = task.spec.cwd, task.spec.uid, task.spec.gid
        open_session(kernel, task, process, kernel.share_of(BURST_UNITS))
    else:
        process.parent, process.session, process.env = parent.pid, parent.session, parent.env
        process.cwd, process.uid, process.gid, process.umask = parent.cwd, parent.uid, parent.gid, parent.umask
        process.lazy, process.weight, process.root = parent.lazy, parent.weight, parent.root
        process.mode, process.in_background = parent.mode, parent.in_background
        process.handlers = {name: action for name, action in parent.handlers.items() if action == IGNORE}
    add(task, process)
    return process


def add(task: Task, process: Process) -> None:
    """Enter a process into its task's tables."""
    for key in process.fds.values():
        task.state.open_files[key].references += 1
    task.state.processes.append(process)
    task.processes[process.pid] = process


def open_session(kernel: KernelTables, task: Task, leader: Process, credit: int, burst: int = BURST_UNITS) -> None:
    """Give a process a budget of its own, with `credit` units to spend."""
    leader.session = leader.pid
    busy_until = kernel.now - credit * SECOND // UNITS_PER_SECOND
    task.state.sessions[str(leader.pid)] = Session(leader.pid, busy_until, burst)


def hidden_pid(task: Task) -> int:
    """Return a free number for a thread or a process of the kubelet. They are negative, and use up no pid."""
    pid = -1
    while pid in task.processes or str(pid) in task.state.sessions:
        pid -= 1
    return pid


def _next_pid(task: Task, parent: Process | None) -> int:
    """The children of a lazy process reuse a range of pids of their own, so that skipping some of them changes nothing."""
    is_counted = parent is None or not parent.lazy
    tasks = task.neighbors()
    pid = max(PAUSE_PID if task.pod.shares_pids else 0, *(each.state.last_pid for each in tasks)) + 1
    if parent is not None and parent.lazy:
        while (above := task.processes.get(parent.parent)) is not None and above.lazy and parent.pid >= pid:
            parent = above
        pid += LAZY_PIDS * sum(0 < other < parent.pid for each in tasks for other in each.processes)
    while any(pid in each.processes for each in tasks):
        pid += 1
    if is_counted:
        task.state.last_pid = pid
    return pid


def ignores(process: Process, signal: int, *, from_outside: bool = False) -> bool:
    """Return whether a signal neither runs a handler of a process nor takes its default action."""
    action = process.handlers.get(str(signal))
    is_protected = process.pid == PAUSE_PID and not (from_outside and signal == Signal.KILL)
    return action != CATCH and (action == IGNORE or signal in IGNORED_BY_DEFAULT or is_protected)


def send_signal(kernel: KernelTables, task: Task, process: Process, signal: int, *, from_outside: bool = False) -> None:
    """Deliver a signal. PID 1 gets only those that it handles, and SIGKILL from outside its container."""
    if process.status is not None:
        return
    action = process.handlers.get(str(signal))
    if signal == Signal.CONT and process.stopped:
        process.stopped = False
        threads = [each for each in task.state.processes if each.is_thread and each.parent == process.pid]
        for each in (process, *threads):
            kernel.schedule(task, each, kernel.now)
    if action == CATCH:
        if signal not in process.pending:
            process.pending.append(signal)
        process.lazy = False
        kernel.schedule(task, process, kernel.now if SIGNALS in process.waits else process.wake)
    elif ignores(process, signal, from_outside=from_outside):
        return
    elif signal in (Signal.STOP, Signal.TSTP):
        process.stopped = True
        if (parent := task.processes.get(process.parent)) is not None and CHILD in parent.waits:
            kernel.schedule(task, parent, kernel.now)
    else:
        process.signaled = True
        end(kernel, task, process, SIGNALED + signal)
    kernel.dirty[task.id] = task


def end(kernel: KernelTables, task: Task, process: Process, status: int) -> None:
    """End a process with its threads. The container ends with its own process."""
    state = task.state
    if process.pid == state.init:
        end_task(kernel, task, status)
        return
    for child in [each for each in state.processes if each.parent == process.pid]:
        if child.is_thread:
            end(kernel, task, child, status)
        else:
            child.parent = 0
            if child.status is not None:
                reap(task, child)
    if any(listener.pid == process.pid for listener in state.listeners):
        state.listeners = [listener for listener in state.listeners if listener.pid != process.pid]
        kernel.note_change(task)
    for key in process.fds.values():
        streams.release(kernel, task, key)
    if process.trace is not None and process.trace.has_worker:
        _wake_next_request(kernel, task)
    kernel.set_flows(task, process, [])
    process.trace = None
    used_cpu = process.computing or process.cpu_millis
    kernel.note_computing(task, process, False)
    process.fds, process.state, process.results, process.waits = {}, {}, [], []
    process.status, process.wake, process.cpu_millis, process.memory_mib = status, None, 0.0, 0.0
    if used_cpu and not process.lazy:
        kernel.supervisor.usage_changed(task)
    task.zombies.add(process.pid)
    task.prompts.pop(process.pid, None)
    parent = task.processes.get(process.parent)
    if parent is None or process.is_thread:
        reap(task, process)
    if parent is not None and CHILD in parent.waits:
        kernel.schedule(task, parent, kernel.now)
    if (on_exit := kernel.exit_handlers.pop((task.id, process.pid), None)) is not None:
        on_exit(status)
    kernel.dirty[task.id] = task


def _wake_next_request(kernel: KernelTables, task: Task) -> None:
    waiting = (each for each in task.state.processes if WORKER in each.waits and each.wake is None)
    if (thread := next(waiting, None)) is not None:
        kernel.schedule(task, thread, kernel.now)


def hand_over(kernel: KernelTables, task: Task, process: Process, status: int) -> None:
    """Replace the container's own process, which has exited, with the task's `successor`."""
    state = task.state
    state.listeners = [listener for listener in state.listeners if listener.pid != process.pid]
    kernel.note_change(task)
    kernel.set_flows(task, process, [])
    process.program, state.successor = state.successor, ""
    process.state, process.results, process.handlers, process.pending = {"status": status}, [], {}, []
    process.deadline, process.lazy = None, False
    kernel.schedule(task, process, kernel.now)


def reap(task: Task, process: Process) -> None:
    """Forget a process that has ended."""
    del task.processes[process.pid]
    task.zombies.discard(process.pid)
    task.state.processes.remove(process)
    if not any(each.session == process.session for each in task.state.processes):
        task.state.sessions.pop(str(process.session), None)


def end_task(kernel: KernelTables, task: Task, status: int, reason: str = "") -> None:
    """Kill every process of a container. Its files and its log stay."""
    state = task.state
    if task.id not in kernel.tasks:
        return
    for key in list(state.open_files):
        streams.close(kernel, task, key)
    for process in state.processes:
        process.status, process.wake = SIGNALED + Signal.KILL, None
    pids = list(task.processes)
    state.processes, state.sessions, state.listeners, state.stdin = [], {}, [], ""
    task.processes.clear()
    task.zombies.clear()
    kernel.note_change(task)
    kernel.supervisor.exited(task, status, reason)
    kernel.remove(task)
    for pid in pids:
        if (on_exit := kernel.exit_handlers.pop((task.id, pid), None)) is not None:
            on_exit(status if pid == state.init else SIGNALED + Signal.KILL)
