"""The kernel's tables of Pods, tasks and timers, and the operations on them that system calls need."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from heapq import heappush

from core.linux.kernel import log
from core.linux.kernel.clock import SECOND
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.interfaces import Host, Network, NoNetwork, Supervisor
from core.linux.kernel.limits import LOG_LINES, NOTICES_MAX, SAMPLE_PERIOD, SAMPLES_PER_WALL_SECOND
from core.linux.kernel.load_state import Flow
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import OUTSIDE, Process, TaskState
from core.linux.kernel.task import Pod, Task, Timer

FILES = "files"  # the event that a process waits for until a file changes

Locate = Callable[[FileSystem, Sequence[str], str], tuple[str, list[str]]]


class KernelTables(ABC):
    """The part of the kernel that does not run processes. `programs` finds a program by its name.

    now         the time of the event that is being handled, in microseconds
    host        serves the host calls, if this kernel runs in the engine
    dirty       the tasks that changed since the owner last saved them
    horizon     the time up to which lazy processes are being run. They may skip output that is not among the last
                `keep_lines` lines, or is older than `keep_from`; a reader lowers those to save work
    """

    def __init__(
        self, programs: Callable[[str], Callable[..., int | None]], supervisor: Supervisor, network: Network | None
    ) -> None:
        self.programs = programs
        self.supervisor = supervisor
        self.network = network or NoNetwork()
        self.host: Host | None = None
        self.trusted_locate: Locate | None = None  # if set, it finds the programs of every new command from outside
        self.ignores_added_hosts = False  # if set, /etc/hosts resolves only a machine's own names
        self.now = self.horizon = self.keep_from = 0
        self.keep_lines = LOG_LINES
        self.sample_period = SAMPLE_PERIOD
        self.is_paused = False
        self.calls_made: dict[str, int] = {}  # by `Trace.root`
        self.work_done = 0  # units, of all processes since the kernel was loaded
        self.pods: dict[str, Pod] = {}
        self.tasks: dict[str, Task] = {}
        self.dirty: dict[str, Task] = {}
        self.throttled: dict[str, int] = {}  # by task, how many of its processes wait for their budget
        self.requests: dict[tuple[str, str], Task] = {}  # sockets with new input for a built-in server
        self.exit_handlers: dict[tuple[str, int], Callable[[int], None]] = {}
        self.outside = Task(OUTSIDE, Pod(OUTSIDE, "", "", ""), TaskState(), _no_spec)
        self._timers: list[Timer] = []

    def set_speed(self, speed: float) -> None:
        """Sample repeated loops less often on a fast clock, so that their cost to the host does not grow with it."""
        self.sample_period = SAMPLE_PERIOD
        while speed * SECOND > self.sample_period * SAMPLES_PER_WALL_SECOND:
            self.sample_period *= 2

    def remove(self, task: Task) -> None:
        """Forget a task without telling its peers, as when its node loses power."""
        self.tasks.pop(task.id, None)
        self.throttled.pop(task.id, None)
        task.pod.tasks.pop(task.id, None)
        if not task.pod.tasks:
            self.pods.pop(task.pod.id, None)
        task.forget_spec()  # its mounts refer back to it, so only the rare garbage collections would free it

    def schedule(self, task: Task, process: Process, wake: int | None) -> None:
        """Set when a process runs next."""
        process.wake = wake
        self.dirty[task.id] = task
        self._enqueue(task, process)

    def notify(self, task: Task, event: str) -> None:
        """Wake the processes that wait for `event`, such as the key of an open file."""
        self.dirty[task.id] = task
        for process in task.state.processes:
            if event in process.waits and (process.wake is None or process.wake > self.now):
                self.schedule(task, process, self.now)

    def note_change(self, task: Task) -> None:
        """Something in a Pod changes, so its lazy processes may not find what they found before."""
        self._catch_up(task.pod, self.now)
        task.state.changes += 1
        self.dirty[task.id] = task
        self.wake_lazy(task.pod)

    def catch_up(self, pod: Pod) -> None:
        """Run a Pod's lazy processes up to now."""
        self._catch_up(pod, self.now)

    def warn(self, task: Task, message: str) -> None:
        """Have the kubelet report a limit of the simulator as a Warning Event, once for each container."""
        notices = task.state.notices
        if message not in notices and len(notices) < NOTICES_MAX:
            notices.append(message)
            self.dirty[task.id] = task
            self.supervisor.reported(task)

    def wake_lazy(self, pod: Pod) -> None:
        """Give the lazy processes of a Pod their timers back."""
        waiting, pod.lazy = pod.lazy, []
        for task in pod.tasks.values() if waiting else ():
            for process in task.state.processes:
                if process.lazy:
                    process.lazy = False
                    self.schedule(task, process, process.wake)

    def note_file_change(self, task: Task) -> None:
        """A file that `task` can see is about to change."""
        self.note_change(task)
        self.notify(task, FILES)

    def note_computing(self, task: Task, process: Process, is_computing: bool) -> None:
        """Record whether a process waits for its session's budget."""
        if process.computing != is_computing:
            process.computing = is_computing
            self.throttled[task.id] = self.throttled.get(task.id, 0) + (1 if is_computing else -1)
            if self.throttled[task.id] <= 0:
                del self.throttled[task.id]

    def share_of(self, burst: int) -> int:
        """Return what the busy containers leave of a burst. The shares of any number of them add up to less than two."""
        return burst // (1 + len(self.throttled)) ** 2

    def write_log(self, task: Task, stream: int, data: str) -> None:
        """Add output to a container's log."""
        log.append(task.state.log, self.now, data, lambda number, lines: self.supervisor.store_log(task, number, lines))
        self.dirty[task.id] = task
        for callback in task.attached:
            callback(stream, data)

    def rotate_log(self, task: Task, skipped: int) -> None:
        """Empty a log, because `skipped` lines that were never produced follow what it holds."""
        stored = task.state.log
        for number, _, _ in stored.chunks:
            self.supervisor.store_log(task, number, None)
        stored.lines, stored.chunks, stored.total = [], [], stored.total + skipped

    def _enqueue(self, task: Task, process: Process) -> None:
        if process.wake is not None:
            timer = process.wake, task.state.start_order, task.id, process.pid
            heappush(task.pod.lazy if process.lazy else self._timers, timer)

    @abstractmethod
    def set_flows(self, task: Task, process: Process, flows: list[Flow]) -> None:
        """Replace the steady load that a process sends."""

    @abstractmethod
    def count_load(self) -> None:
        """Bring the counts and totals of steady load up to now."""

    @abstractmethod
    def add_work(self, task: Task, microseconds: int) -> None:
        """Let a single request delay the steady load on its server."""

    @abstractmethod
    def check_memory(self, task: Task) -> None:
        """Kill a container that uses more than its limit."""

    @abstractmethod
    def _catch_up(self, pod: Pod, until: int) -> None:
        """Run a Pod's lazy processes up to the time `until`."""


def _no_spec(task: Task) -> Spec:
    raise AssertionError("clients outside the cluster have no container")
