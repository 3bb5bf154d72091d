"""Connects the kernel to the nodes' disks: starts the processes of containers, and records how they end.

The kernel changes a container's `task` in place. `flush` marks the changed containers for saving, all at once, so the
stored processes are always consistent with each other. After a crash, they repeat what they did since the last save.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace

import orjson

from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.cgroups import is_too_small_to_start
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.machine import SYSTEM_MILLIS
from core.kubernetes.runtime.mounts import mount_error, mount_point_error
from core.kubernetes.runtime.node_spec import INIT, is_node_task, node_spec, node_task_id
from core.kubernetes.runtime.processor import available, counted_rate, has_other_throttling, rates_on_node, with_rate
from core.kubernetes.runtime.records import Container, LogChunk, NodeProcesses
from core.kubernetes.runtime.removed_logs import keep_end_of_log
from core.kubernetes.runtime.seccomp import start_error
from core.kubernetes.runtime.specs import command_line, spec_of
from core.kubernetes.runtime.trees import real_path
from core.kubernetes.runtime.volumes import Volumes
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.stops import DETAIL_MAX, Stop
from core.linux.kernel import outside, usage
from core.linux.kernel.capacity import IDLE_MILLIS, NEGLIGIBLE_MILLIS
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, PLAIN_DIRECTORY
from core.linux.kernel.interfaces import Network
from core.linux.kernel.limits import LOG_LINES
from core.linux.kernel.log import Line
from core.linux.kernel.processes import end_task
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import Log, TaskState
from core.linux.kernel.streams import peer_of
from core.linux.kernel.task import Pod, Task
from core.linux.programs.kubelet import ANNOTATIONS, LINGER, STOPPER
from core.linux.programs.kubelet.runc import exec_error
from core.linux.programs.registry import find_program
from core.linux.programs.servers.lifecycle import RUNNING, has_assumed_memory, memory_of

COMPLETED, ERROR, START_ERROR = "Completed", "Error", "StartError"
SHELLS = ("sh", "ash", "bash")
START_ERROR_CODE, SIGKILLED = 128, SIGNALED + Signal.KILL
BRIEF_STEPS = 200
STOPPING_LINES = 100  # of a lazy process's output, which are produced before its container is stopped
MESSAGE_MAX = 4096  # bytes of a termination message
LOG_MESSAGE_LINES, LOG_MESSAGE_MAX = 80, 2048  # of one that is taken from the log
CANNOT_CREATE = (
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: "
    "{why}: unknown"
)
CANNOT_START = CANNOT_CREATE.format(why="unable to start container process: error during container init: {why}")
INIT_OUT_OF_MEMORY = CANNOT_CREATE.format(
    why="unable to start container process: container init was OOM-killed (memory limit too low?)"
)


def start_cause(message: str) -> str:
    """Return the part of a StartError's message that says why. runc puts it last."""
    return message.removesuffix(": unknown").rpartition("container init: ")[2]


def _is_typed(container: Container) -> bool:
    """Return whether this is the first run of a container with an input, and the kubelet has not stopped it."""
    return container.config.stdin and not container.attempt and container.grace is None


class Tasks:
    """The running containers of a cluster. `on_change(node, pod)` is called when a kubelet has something to look at.

    usage_watchers   by node, what to call when the usage of a container changes
    """

    def __init__(
        self,
        volumes: Volumes,
        network: Network | None = None,
        on_change: Callable[[str, str], None] = lambda node, pod: None,
    ) -> None:
        self.volumes = volumes
        self.on_change = on_change
        self.kernel = Kernel(find_program, self, network)
        self.disks: dict[str, Disk] = {}
        self.usage_watchers: dict[str, Callable[[], None]] = {}
        self._syncing = ""
        self._log_chunks: dict[tuple[str, str], LogChunk | None] = {}

    def load(self, disk: Disk) -> None:
        """Go on with the processes that a node has started since it booted."""
        self.disks[disk.node] = disk
        for container in disk.containers:
            state = container.task
            if state is not None and state.processes and container.boot == disk.boot:
                self.kernel.add(self._task(disk, container, state))
        if (own := disk.note(NodeProcesses)) is not None and own.task.processes and own.boot == disk.boot:
            self.kernel.add(self._node_task(disk, own))

    def node_task(self, disk: Disk, address: str, now: float) -> Task:
        """Return the task of a running node's own processes, brought up to `now`. The first call after a boot starts it."""
        if (task := self.kernel.tasks.get(node_task_id(disk.node))) is None:
            disk.notes.put(own := NodeProcesses(address, disk.boot, TaskState()))
            self.kernel.enter((task := self._node_task(disk, own)).pod, now)
            outside.start(self.kernel, task, ["/sbin/init"], now, program=INIT)
        self._enter(task.pod, now, STOPPING_LINES)
        return task

    def unload(self, node: str, now: float) -> None:
        """A node has lost power. Its processes stop without a signal, and their peers are not told."""
        for task in [each for each in self.kernel.tasks.values() if each.pod.node == node]:
            self._enter(task.pod, now, STOPPING_LINES)
            state = task.state
            for peer in filter(None, (peer_of(self.kernel, file) for file in state.open_files.values())):
                self.kernel.notify(peer[0], peer[1])  # it may start a keepalive timer
            state.processes, state.sessions, state.listeners, state.open_files = [], {}, [], {}
            self.kernel.dirty[task.id] = task
            self.kernel.remove(task)
        self.flush()
        self.disks.pop(node, None)

    def running(self, container: Container, now: float, *, keep_lines: int = LOG_LINES) -> Task | None:
        """Return a container's task, brought up to `now` and ready for a change from outside.

        Lazy processes may skip output that is not among the last `keep_lines` lines.
        """
        if (task := self.kernel.tasks.get(container.id)) is not None:
            self._enter(task.pod, now, keep_lines)
        return task

    def will_change_volume(self, key: str, node: str, now: float) -> None:
        """Prepare the containers that mount a volume for a change from outside."""
        for user in self.volumes.users(key, node):
            if (task := self.running(user, now)) is not None:
                self.kernel.note_file_change(task)
        if key == node_task_id(node) and (task := self.kernel.tasks.get(key)) is not None:
            self._enter(task.pod, now, STOPPING_LINES)
            self.kernel.note_file_change(task)

    def task_of(self, disk: Disk, container: Container) -> Task:
        """Return the task of a container that was started, to read its files. It need not be running."""
        assert container.task is not None
        return self.kernel.tasks.get(container.id) or self._task(disk, container, container.task)

    def start(self, disk: Disk, container: Container, now: float, at: float, *, program: str = "") -> None:
        """Start a container's process at the time `at`. A command that cannot start ends it with StartError.

        A `program` runs in place of the command.
        """
        self.disks[disk.node] = disk
        config = container.config
        state = TaskState(pid_target=config.pid_target)
        container = disk.containers.put(replace(container, started_at=at, task=state))
        task = self._task(disk, container, state)
        argv = command_line(container_image(config), config)
        self.kernel.enter(task.pod, now)
        state.start_order = max((each.state.start_order + 1 for each in task.pod.tasks.values()), default=0)
        try:
            if not (message := "" if program else self._start_error(container, task)):
                words = [from_text(word) for word in argv]
                create_working_directory(task)
                outside.start(self.kernel, task, words, at, stdin=config.stdin, tty=config.tty, program=program)
                for notice in config.security.notices if config.security else ():
                    self.kernel.warn(task, notice)
        except SystemCallError as error:
            message = CANNOT_START.format(why=exec_error(argv[0] if argv else "", error))
        if message:
            disk.containers.put(
                replace(container, exits_at=at, code=START_ERROR_CODE, reason=START_ERROR, message=message)
            )
            self._report_command(container, Stop.COMMAND_NOT_STARTED, START_ERROR_CODE, start_cause(message), 0.0)
        elif config.settings:
            self._apply_annotations(task, container, at)

    def update(self, container: Container, now: float) -> None:
        """Apply the limits and annotations that a container's record has now."""
        if (task := self.running(container, now)) is not None:
            task.forget_spec()
            self.kernel.note_change(task)
            self._apply_annotations(task, container, now)
            _fit_assumed_memory(task)
            self.kernel.check_memory(task)

    def stop(self, container: Container, now: float, signal: int, signal_at: float, kill_at: float) -> None:
        """Send `signal` and later SIGKILL. For a container that is already stopping, only the time of SIGKILL changes."""
        if (task := self.running(container, now, keep_lines=STOPPING_LINES)) is None:
            return
        state = {"signal": signal, "signal_at": microseconds(signal_at), "kill_at": microseconds(kill_at)}
        for before in (each.state for each in task.state.processes if each.program == STOPPER):
            is_sent = before["signal_at"] < self.kernel.now
            state["signal_at"] = state["kill_at"] if is_sent else before["signal_at"]
        outside.end_hidden(self.kernel, task, lambda process: process.program == STOPPER)
        outside.start_hidden(self.kernel, task, STOPPER, state, now)

    def run_briefly(self, now: float, pod: str = "") -> None:
        """Let the processes react to what the kubelet has just done, so that it writes one status instead of several.

        The worker of `pod` is not woken, because it is about to look again.
        """
        steps, self._syncing = iter(range(BRIEF_STEPS)), pod
        self.kernel.run(now, lambda: next(steps, None) is None)
        self._syncing = ""

    def kill(self, container: Container, now: float, reason: str = "") -> None:
        """Send SIGKILL to all processes of a container."""
        if (task := self.running(container, now, keep_lines=STOPPING_LINES)) is not None:
            end_task(self.kernel, task, SIGKILLED, reason)

    def remove(self, disk: Disk, container: Container, now: float) -> None:
        """Kill a container, and delete its log."""
        self.kill(container, now)
        self.kernel.dirty.pop(container.id, None)
        if container.task is not None:
            log = container.task.log
            keep_end_of_log(disk, container.id, self._lines(disk, container.id, log), log.total, now)
        for number, _, _ in container.task.log.chunks if container.task is not None else ():
            self._log_chunks[disk.node, LogChunk.key_of(container.id, number)] = None

    @property
    def is_dirty(self) -> bool:
        """Whether `flush` has something to do."""
        return bool(self.kernel.dirty or self._log_chunks)

    def flush(self) -> None:
        """Mark everything that has changed for saving."""
        for task in self.kernel.dirty.values():
            disk = self.disks.get(task.pod.node)
            if disk is not None and (container := disk.containers.get(task.id)) is not None:
                disk.containers.put(container)
            elif disk is not None and is_node_task(task) and (own := disk.note(NodeProcesses)) is not None:
                disk.notes.put(own)
        for (node, key), chunk in self._log_chunks.items():
            if node in self.disks:
                self.disks[node].put_log_chunk(key, chunk)
        self.volumes.flush()
        self.kernel.dirty.clear()
        self._log_chunks.clear()

    def exited(self, task: Task, code: int, reason: str) -> None:
        """Record a container's end."""
        if is_node_task(task):
            return
        disk, ended = self.disks[task.pod.node], self.kernel.now / SECOND
        container = disk.containers.records[task.id]
        written = task.state.files.get(container.config.message_path)
        message = written.data[-MESSAGE_MAX:] if written is not None else ""
        if not message and code and container.config.message_from_log:
            message = self._end_of_log(disk, task)
        disk.containers.put(
            replace(
                container,
                started_at=min(container.started_at or ended, ended),
                exits_at=ended,
                code=code,
                reason=reason or (ERROR if code else COMPLETED),
                message=to_text(message),
            )
        )
        if code and _is_typed(container):
            self._report_exit(disk, task, code, ended - min(container.started_at or ended, ended))
        if counted_rate(container) + usage.recent_millis(task.state, ended) > NEGLIGIBLE_MILLIS:
            self.kernel.load.usage_changed(task)
        if counted_rate(container) > IDLE_MILLIS:
            _share_cpu(disk, ended)
        for joined in [each for each in task.pod.tasks.values() if each.state.pid_target == task.id]:
            end_task(self.kernel, joined, SIGKILLED)  # a PID namespace ends with its first process
        self.reported(task)

    def reported(self, task: Task) -> None:
        """Wake the kubelet."""
        if task.pod.name != self._syncing and not is_node_task(task):
            self.on_change(task.pod.node, task.pod.name)

    def usage_changed(self, task: Task) -> None:
        """Count the CPU time so far, move the time of an OOM kill by `memory-growth`, and tell the eviction manager."""
        if is_node_task(task):
            return
        disk, now = self.disks[task.pod.node], self.kernel.now / SECOND
        container, rate = disk.containers.records[task.id], usage.declared_millis(task.state)
        if rate != (before := counted_rate(container)):
            disk.containers.put(with_rate(container, rate, now))
            if max(rate, before) > NEGLIGIBLE_MILLIS:
                self.kernel.load.usage_changed(task)
            if max(rate, before) > IDLE_MILLIS:
                _share_cpu(disk, now)
        elif has_other_throttling(container):
            disk.containers.put(with_rate(container, rate, now))
        if "memory-growth" in container.config.settings:
            self._apply_annotations(task, container, now)
        if (watcher := self.usage_watchers.get(task.pod.node)) is not None:
            watcher()

    def available_millis(self, task: Task) -> float:
        """Return the millicores that the task's limit and its neighbors allow it."""
        disk = self.disks[task.pod.node]
        containers, millis = disk.containers, disk.capacity["cpu"] - SYSTEM_MILLIS
        if is_node_task(task):
            return millis
        return available(containers.records[task.id], containers, millis, self.kernel.now / SECOND)

    def store_log(self, task: Task, number: int, lines: list[Line] | None) -> None:
        """Keep a chunk of a log for the next save."""
        if is_node_task(task):
            return
        key = LogChunk.key_of(task.id, number)
        self._log_chunks[task.pod.node, key] = None if lines is None else LogChunk(key, lines)

    def _enter(self, pod: Pod, now: float, keep_lines: int) -> None:
        before, self.kernel.keep_lines = self.kernel.keep_lines, keep_lines
        self.kernel.enter(pod, now)
        self.kernel.keep_lines = before

    def _apply_annotations(self, task: Task, container: Container, at: float) -> None:
        state, settings = task.state, container.config.settings
        controls_exit = container.kills_at is None and ("exit-after" in settings or "exit-code" in settings)
        state.successor = LINGER if controls_exit and task.processes[state.init].program != LINGER else ""
        outside.end_hidden(self.kernel, task, lambda process: process.program == ANNOTATIONS)
        outside.start_hidden(self.kernel, task, ANNOTATIONS, {}, at)

    def _start_error(self, container: Container, task: Task) -> str:
        """Return why runc fails before it looks for the command, or an empty string."""
        if why := mount_error(container, task.spec) or start_error(task.spec.blocked_calls):
            return CANNOT_START.format(why=why)
        return _setup_error(container, task)

    def _report_exit(self, disk: Disk, task: Task, code: int, seconds: float) -> None:
        """Ctrl-C is no failure, and neither is leaving a shell, which exits with the status of its last command."""
        container = disk.containers.records[task.id]
        argv = command_line(container_image(container.config), container.config)
        words = [word.rpartition("/")[2] for word in argv if not word.startswith("-")]
        is_interactive = len(words) <= 1 or (words[-1] in SHELLS and "-c" not in argv)
        is_seen = container.config.stdin_once or bool(task.attached) or seconds < 1
        if is_seen and not (is_interactive and seconds >= 1) and code != SIGNALED + Signal.INT:
            last_line = to_text(self._end_of_log(disk, task)).strip().rpartition("\n")[2]
            self._report_command(container, Stop.COMMAND_EXITED, code, last_line, seconds)

    def _report_command(self, container: Container, stop: Stop, code: int, detail: str, seconds: float) -> None:
        """Record why the command of `kubectl run -i` has failed, because `--rm` deletes its Pod and its log.

        The command of `kubectl debug -i` gets no explanation, and only ends the offer for an earlier call.
        """
        if not _is_typed(container):
            return
        call = FailedCall(container.pod, Cause.NONE, container.name, is_exec=True, status=code, stop=stop)
        if container.config.stdin_once:
            call = call._replace(cause=Cause.COMMAND_FAILED, stop_detail=detail[:DETAIL_MAX])
        self.kernel.network.count_failure(call, 0, seconds)

    def _end_of_log(self, disk: Disk, task: Task) -> str:
        lines = self._lines(disk, task.id, task.state.log)
        return "".join(text for _, text in lines[-LOG_MESSAGE_LINES:])[-LOG_MESSAGE_MAX:]

    def _lines(self, disk: Disk, container_id: str, log: Log) -> list[Line]:
        keys = [LogChunk.key_of(container_id, number) for number, _, _ in log.chunks]
        saved = disk.log_chunks(container_id) if keys else {}
        chunks = filter(None, (self._log_chunks.get((disk.node, key), saved.get(key)) for key in keys))
        return [*(line for chunk in chunks for line in chunk.lines), *log.lines]

    def _task(self, disk: Disk, container: Container, state: TaskState) -> Task:
        pod = self.kernel.pods.get(container.sandbox_id)
        if pod is None:
            sandbox, config = disk.sandboxes.get(container.sandbox_id), container.config
            address = sandbox.ip if sandbox is not None else ""
            pod = Pod(container.sandbox_id, container.pod, disk.node, address, config.host_network, config.shares_pids)
        return Task(container.id, pod, state, self._spec)

    def _node_task(self, disk: Disk, own: NodeProcesses) -> Task:
        pod = Pod(node_task_id(disk.node), "", disk.node, own.address, host_network=True)
        return Task(pod.id, pod, own.task, lambda task: node_spec(task, self.volumes, self.kernel))

    def _spec(self, task: Task) -> Spec:
        return spec_of(self.disks[task.pod.node].containers.records[task.id], task, self.volumes, self.kernel)


def observe(
    disk: Disk, volumes: Volumes, pod: str, now: float, *, keep_lines: int = LOG_LINES, keep_from: float = 0.0
) -> tuple[Tasks, Disk]:
    """Return a copy of a Pod's containers with their lazy processes run up to `now`, for a reader that saves nothing."""
    copy = Disk(disk.node, read_log_chunks=disk.log_chunks, options=disk.options)
    copy.sandboxes.fill(disk.sandboxes.of_pod(pod))
    copy.containers.fill(_copied(disk.containers.of_pod(pod)))
    copy.boot = max((container.boot for container in copy.containers), default=disk.boot)
    tasks = Tasks(volumes)
    tasks.load(copy)
    kernel = tasks.kernel
    kernel.keep_lines, kernel.keep_from = keep_lines, microseconds(keep_from)
    until = min(now, kernel.next_due() or now)  # only the node's worker can run what is not lazy
    for each in list(kernel.pods.values()):
        kernel.enter(each, until)
    tasks.flush()
    return tasks, copy


def _share_cpu(disk: Disk, now: float) -> None:
    """From now on, count for each container only what its neighbors leave it."""
    for container, rate in rates_on_node(disk.containers, disk.capacity["cpu"] - SYSTEM_MILLIS, now):
        if rate != counted_rate(container):
            disk.containers.put(with_rate(container, rate, now))


def _setup_error(container: Container, task: Task) -> str:
    """Return why runc cannot set up the container, or an empty string."""
    if not task.spec.cwd.startswith("/"):
        return CANNOT_CREATE.format(why="Cwd must be an absolute path")
    if is_too_small_to_start(container.config.memory_limit):
        return INIT_OUT_OF_MEMORY
    for name, value in container.config.env.items():
        if "\0" in value:
            return CANNOT_START.format(why=f'invalid environment variable "{name}": contains nul byte (\\x00)')
    why = mount_point_error(container, task.spec) or _working_directory_error(task)
    return why and CANNOT_START.format(why=why)


def _working_directory_error(task: Task) -> str:
    for path in _working_directory_paths(task):
        found, mount = task.overlay.get(path), task.overlay.mount_of(path)
        if found is not None and found.kind != DIRECTORY:
            return f"mkdir {to_text(path)}: not a directory"
        if found is None and mount is not None and mount.read_only:
            return f"mkdir {to_text(path)}: read-only file system"
    return ""


def _working_directory_paths(task: Task) -> list[str]:
    """Return the directory's parents, and then the directory."""
    names = (real_path(task.overlay.get, task.spec.cwd) or "").split("/") if task.spec.cwd != "/" else []
    return ["/".join(names[:end]) for end in range(2, len(names) + 1)]


def create_working_directory(task: Task) -> None:
    """runc creates it if it is missing."""
    for path in _working_directory_paths(task):
        mount = task.overlay.mount_of(path)
        if task.overlay.get(path) is None and not (mount is not None and mount.read_only):
            task.overlay.put(path, PLAIN_DIRECTORY)


def _copied(containers: Iterable[Container]) -> Iterable[Container]:
    for each in containers:
        yield replace(each, task=TaskState.from_row(orjson.loads(orjson.dumps(each.task)))) if each.task else each


def _fit_assumed_memory(task: Task) -> None:
    """A lower limit must not kill a server for an assumed figure."""
    for process in task.state.processes if has_assumed_memory(task.spec.application) else ():
        if RUNNING in process.state:
            process.memory_mib = min(process.memory_mib, memory_of(task.spec))
