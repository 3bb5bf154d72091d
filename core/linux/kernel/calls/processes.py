"""Calls for starting processes, waiting for them and signaling them."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, NoReturn

import orjson

from core.linux.kernel import jobs, processes, streams
from core.linux.kernel.calls.descriptors import FIRST_FREE, DescriptorCalls
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, HostCallError, Signal, SystemCallError
from core.linux.kernel.limits import ARGUMENTS_MAX, BYTES_PER_UNIT, HOST_CALL_UNITS, SPAWN_DELAY, SPAWN_UNITS
from core.linux.kernel.processes import CHILD, DEFAULT_PATH, PAUSE_PID, PAUSE_UID, SIGNALS
from core.linux.kernel.state import DEFAULT, IGNORE, Json, Process

NOT_SIMULATED = 125  # the exit status of a command that the simulator cannot run
CHILD_ALLOWANCE = 50
STOP_SIGNALS = (Signal.INT, Signal.QUIT, Signal.TERM)
CONTAINER, EXEC, KUBELET = "container", "exec", "kubelet"

Descriptors = Mapping[int, int | None]
"""For a new process: its descriptor → the parent's descriptor, or None to close it. It inherits the others below 10."""


class ProcessInfo(NamedTuple):
    """A line of `ps`. `state` is R, S, T or Z."""

    pid: int
    parent: int
    uid: int
    argv: Sequence[str]
    state: str
    started: float
    cpu_millis: float
    memory_mib: float
    tty: bool
    title: str = ""


class ProcessCalls(DescriptorCalls):
    """An exit status above 128 means that a signal ended the process."""

    def spawn(
        self,
        argv: Sequence[str],
        env: Mapping[str, str] | None = None,
        fds: Descriptors | None = None,
        *,
        program: str = "",
    ) -> int:
        """Start a command, found on the PATH, and return its pid. Raises ENOENT, EACCES, ENOEXEC or EAGAIN.

        A `program` of the registry runs in place of the one that the command names.
        """

        def start() -> int:
            found = (program, list(argv)) if program else self._locate(argv, env)
            child = self._create_child(*found, fds or {})
            child.env = child.env if env is None else self._stored_env(env)
            return child.pid

        return self.once(start, "spawn")

    def fork(self, state: Mapping[str, Json], fds: Descriptors | None = None, *, program: str = "") -> int:
        """Start this program, or another of the registry, with the same arguments and a copy of `state`."""

        def start() -> int:
            stored = orjson.dumps(state)
            self.work(len(stored) // BYTES_PER_UNIT)
            child = self._create_child(program or self.process.program, self.process.argv, fds or {})
            child.state = orjson.loads(stored)
            return child.pid

        return self.once(start, "fork")

    def exec(self, argv: Sequence[str], env: Mapping[str, str] | None = None, *, program: str = "") -> NoReturn:
        """Replace this process with a command, or with a program of the registry. Raises as `spawn` does."""
        found, words = (program, list(argv)) if program else self.once(lambda: self._locate(argv, env), "exec")
        process = self.process
        for fd in [fd for fd in process.fds if int(fd) >= FIRST_FREE]:
            streams.release(self.kernel, self.task, process.fds.pop(fd))
        self.task.state.listeners = [each for each in self.task.state.listeners if each.pid != process.pid]
        process.program, process.argv, process.state, process.pending = found, words, {}, []
        process.title = ""
        self.kernel.set_flows(self.task, process, [])
        process.env = process.env if env is None else self._stored_env(env)
        process.handlers = {name: action for name, action in process.handlers.items() if action == IGNORE}
        self.work(SPAWN_UNITS)
        self.commit()
        self._block(wake=self.kernel.now)

    def which(self, command: str, search_path: str | None = None) -> str:
        """Return the path of a command, or nothing if the image does not have it."""

        def find() -> str:
            files = self.task.files_of(self.process, self.kernel.now)
            try:
                return processes.find_executable(files, command, search_path or self.env.get("PATH", DEFAULT_PATH))[0]
            except SystemCallError:
                return ""

        return self.once(find, "which")

    def wait(
        self, pid: int | None = None, *, timeout: float | None = None, interruptible: bool = False
    ) -> tuple[int, int] | None:
        """Wait for a child, by default for any. Return its pid and status, or None after the timeout or a caught signal."""
        found = self.wait_for_cause(pid, timeout=timeout, interruptible=interruptible)
        return None if found is None else found[:2]

    def wait_for_cause(
        self,
        pid: int | None = None,
        *,
        timeout: float | None = None,
        interruptible: bool = False,
        job: Sequence[int] = (),
    ) -> tuple[int, int, bool] | None:
        """Like `wait`, and also return whether a signal ended the child. A stopped process of `job` counts too."""

        def wait() -> list[Json] | None:
            task, own = self.task, self.pid
            candidates = task.state.processes if pid is None else filter(None, [task.processes.get(pid)])
            if not any(each.parent == own and not each.is_thread for each in candidates):
                raise SystemCallError(Errno.ECHILD)
            self.work(len(task.zombies) // 64)
            for child in (task.processes[each] for each in sorted(task.zombies) if pid in (None, each)):
                if child.parent == own:
                    processes.reap(self.task, child)
                    return [child.pid, child.status, child.signaled]
            if stopped := [each for each in job if each in task.processes and task.processes[each].stopped]:
                return [stopped[0], jobs.STOPPED, True]
            if not ((interruptible and self.process.pending) or self._has_passed(deadline := self._deadline(timeout))):
                self._block(CHILD, *[SIGNALS] * interruptible, wake=deadline)
            return None

        found = self.once(wait, "wait")
        return None if found is None else (found[0], found[1], any(found[2:]))

    def run(self, argv: Sequence[str], env: Mapping[str, str] | None = None, fds: Descriptors | None = None) -> int:
        """Run a command to its end, and return its status."""
        ended = self.wait(self.spawn(argv, env, fds))
        assert ended is not None
        return ended[1]

    def kill(self, pid: int, signal: int = Signal.TERM) -> None:
        """Send a signal. The signal 0 only checks that the process exists. On a node, it reaches all its processes."""

        def send() -> None:
            self.task.state.draws += 1
            task = next((each for each in self.task.neighbors() if pid > 0 and pid in each.processes), None)
            if task is None and self.spec.root is not None and self.kernel.host is not None:
                self.work(HOST_CALL_UNITS)
                try:
                    self.kernel.host(self.task, self.process, "machine/kill", {"pid": pid, "signal": int(signal)})
                except HostCallError:
                    raise SystemCallError(Errno.EPERM) from None
                return
            if pid == PAUSE_PID and self.task.pod.shares_pids and self.process.uid not in (0, PAUSE_UID):
                raise SystemCallError(Errno.EPERM)
            if task is None:
                raise SystemCallError(Errno.ESRCH)
            target, uid = task.processes[pid], self.process.uid
            if uid != target.uid and not (uid == 0 and "CAP_KILL" in self.spec.capabilities):
                raise SystemCallError(Errno.EPERM)
            is_stop = signal in STOP_SIGNALS and pid == task.state.init and not processes.ignores(target, signal)
            if is_stop and self.task.is_exec(self.process):
                task.state.stop_signal = int(signal)
            if signal:
                self.kernel.note_change(task)
                processes.send_signal(self.kernel, task, target, signal)

        self.once(send, "kill")

    def suspend_job(self) -> None:
        """Stop the foreground job of this session, as Ctrl-Z does."""
        self.once(lambda: jobs.signal_foreground(self.kernel, self.task, self.process.session, Signal.TSTP), "suspend")

    def resume_job(self, pids: Sequence[int], *, in_background: bool) -> None:
        """Let children of this process go on, with their descendants."""
        self.once(lambda: jobs.resume(self.kernel, self.task, pids, in_background=in_background), "resume")

    def signal(self, signal: int, action: str) -> None:
        """CATCH or IGNORE a signal, or restore its DEFAULT (`core.linux.kernel.state`)."""

        def change() -> None:
            if signal in (Signal.KILL, Signal.STOP):
                raise SystemCallError(Errno.EINVAL)
            self.process.handlers.pop(str(int(signal)), None)
            if action != DEFAULT:
                self.process.handlers[str(int(signal))] = action

        self.once(change, "signal")

    def take_signals(self) -> Sequence[int]:
        """Return the caught signals that have arrived since the last call."""

        def take() -> list[int]:
            pending, self.process.pending = self.process.pending, []
            return pending

        return self.once(take, "signals")

    def processes(self) -> list[ProcessInfo]:
        """Return the processes in this PID namespace, by pid."""

        def read() -> list[list[Json]]:
            self.task.state.draws += 1
            rows = [[PAUSE_PID, 0, PAUSE_UID, ["/pause"], "S", 0.0, 0.0, 0.5, False]] * self.task.pod.shares_pids
            for task in self.task.neighbors():
                for each in task.state.processes:
                    if not each.hidden:
                        file = task.state.open_files.get(each.fds.get("0", ""))
                        parent = each.parent if each.parent > 0 else PAUSE_PID * (each.session != each.pid)
                        usage = each.started / SECOND, each.cpu_millis, each.memory_mib, file is not None and file.tty
                        rows.append([each.pid, parent, each.uid, each.argv, self._letter(each), *usage, each.title])
            self.work(len(rows) // 8)
            return sorted(rows, key=lambda row: int(str(row[0])))

        return [ProcessInfo(*row) for row in self.once(read, "processes")]

    @property
    def origin(self) -> str:
        """Who started the command that this process descends from: CONTAINER, EXEC, or the KUBELET for a probe or hook."""
        session = self.process.session
        return CONTAINER if session == self.task.state.init else KUBELET if session < 0 else EXEC

    @property
    def is_trusted(self) -> bool:
        """Whether this process descends from a grader's command, which must not run a user's code unasked."""
        return self.process.session in self.task.trusted_sessions

    def set_title(self, title: str) -> None:
        """Set what `ps` shows instead of the arguments."""
        self.once(lambda: setattr(self.process, "title", title), "title")

    def identity(self) -> tuple[int, int, Sequence[int]]:
        """Return the user id, the group id and all groups."""
        uid, gid = self.once(lambda: [self.process.uid, self.process.gid], "identity")
        return uid, gid, self.spec.groups if uid == self.spec.uid else (gid,)

    def set_identity(self, uid: int, gid: int) -> None:
        """Become another user, as root can with CAP_SETUID and CAP_SETGID."""

        def change() -> None:
            process = self.process
            may = process.uid == 0 and {"CAP_SETUID", "CAP_SETGID"} <= self.spec.capabilities
            if (uid, gid) != (process.uid, process.gid) and not may:
                raise SystemCallError(Errno.EPERM)
            process.uid, process.gid = uid, gid

        self.once(change, "setuid")

    def report(self, name: str, value: Json, *, wake: bool = True) -> None:
        """Store a result for the kubelet, and by default wake it."""

        def store() -> None:
            self.task.state.reports[name] = orjson.loads(orjson.dumps(value))
            if wake:
                self.kernel.supervisor.reported(self.task)

        self.once(store, "report")

    def warn(self, message: str) -> None:
        """Have the kubelet report a limit of the simulator as a Warning Event, once for each container."""
        self.once(lambda: self.kernel.warn(self.task, message[:300]), "warn")

    def not_simulated(self, what: str) -> NoReturn:
        """End with a visible refusal, because the real program can do `what` and the simulator cannot."""
        self.once(lambda: self.write_notice(f"{what} is not simulated"), "notice")
        self.warn(f"{what} is not simulated")
        self.exit(NOT_SIMULATED)

    def _letter(self, process: Process) -> str:
        if process.status is not None or process.stopped:
            return "T" if process.stopped else "Z"
        return "R" if process is self.process or process.computing else "S"

    def _stored_env(self, env: Mapping[str, str]) -> dict[str, str] | None:
        return None if env == self.task.spec.env else dict(env)

    def _locate(self, argv: Sequence[str], env: Mapping[str, str] | None) -> tuple[str, list[str]]:
        env = self.env if env is None else env
        size = sum(map(len, argv)) + len(argv) + sum(map(len, env.values()))
        if size > ARGUMENTS_MAX:
            raise SystemCallError(Errno.E2BIG)
        self.work(size // BYTES_PER_UNIT)
        files = self.task.files_of(self.process, self.kernel.now)
        trusted = self.kernel.trusted_locate if self.is_trusted else None
        return (trusted or processes.locate)(files, argv, env.get("PATH", DEFAULT_PATH))

    def _create_child(self, program: str, argv: list[str], fds: Descriptors) -> Process:
        inherited = {fd: key for fd, key in self.process.fds.items() if int(fd) < FIRST_FREE and int(fd) not in fds}
        given = {str(fd): self._key(own) for fd, own in fds.items() if own is not None}
        self.work(SPAWN_UNITS + len(self.task.processes) // 1024)
        child = processes.create(self.kernel, self.task, self.process, program, argv, inherited | given)
        child.allowance = min(self.process.allowance // 2, CHILD_ALLOWANCE)
        self.process.allowance -= child.allowance
        self._add_delay(SPAWN_DELAY)
        self.kernel.schedule(self.task, child, self.kernel.now)
        return child
