"""Runs the processes of a cluster's containers in order of virtual time.

Only processes that others can notice have a timer. A *lazy* process writes nothing but its log, so it runs when something
else touches its Pod, or when a reader asks. Ties go to the lower start order, container id and pid. The order therefore
follows from the stored state, and does not depend on when the kernel was loaded or read.
"""

import logging
from collections.abc import Callable, Iterator
from heapq import heappop

import orjson

from core.lib.kube.errors import StaleState
from core.linux.kernel import pools, previews, processes, sockets
from core.linux.kernel.calls import System
from core.linux.kernel.calls.replay import Blocked, Exited, ReplayError
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.errors import SIGNALED, HostCallError, Signal, SystemCallError
from core.linux.kernel.interfaces import Network, Supervisor
from core.linux.kernel.limits import CATCH_UP_UNITS, MANY_PROCESSES, STATE_MAX
from core.linux.kernel.load.runner import SteadyLoad
from core.linux.kernel.load_state import PREVIEW, Flow
from core.linux.kernel.processes import OOM_KILLED
from core.linux.kernel.spec import Mount
from core.linux.kernel.state import OUTSIDE, Process
from core.linux.kernel.streams import first_of
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Pod, Task, Timer

logger = logging.getLogger(__name__)

Program = Callable[[System], int | None]
MEASURE_EVERY = 4_000  # units of work between two measurements of a task's state
PIDS_STEP = 64  # new processes after which the supervisor is told
BUSY_MAX = 64  # busy processes of a container, past which one more changes nothing on any node
INTERNAL_ERROR = 70  # EX_SOFTWARE
NO_MEMORY = "a new process takes no memory in the simulator; on a real node, this many could run out of memory"
TOO_BIG = f"the processes of a container can hold {STATE_MAX >> 20} MiB of data in the simulator"


class Kernel(KernelTables):
    """The kernels of all nodes of a cluster, as one."""

    system_class = System
    is_running = False  # `run` has not returned, so nothing may call it again

    def __init__(
        self, programs: Callable[[str], Program], supervisor: Supervisor, network: Network | None = None
    ) -> None:
        super().__init__(programs, supervisor, network)
        self.load = SteadyLoad(self)

    def add(self, task: Task) -> None:
        """Take in a new or stored task. Its connections to clients outside the cluster are over."""
        self.pods[task.pod.id] = task.pod
        self.tasks[task.id] = task.pod.tasks[task.id] = task
        task.on_change = self._files_will_change
        if task.state.flows or task.state.load is not None:
            self.load.task_ids.add(task.id)
        for process in task.state.processes:
            self._enqueue(task, process)
            if process.computing:
                self.throttled[task.id] = self.throttled.get(task.id, 0) + 1
        for key, file in task.state.open_files.items():
            if file.peer is not None and file.peer[0] == OUTSIDE:
                file.peer, file.eof = None, True
                self.notify(task, key)
            elif file.connection is not None and file.connection.sent:
                self.requests[task.id, key] = task

    def remove(self, task: Task) -> None:
        """Also end the steady load that the task sends and serves."""
        task.state.flows, task.state.load = {}, None
        task.state.pools = {}
        self.load.pod_changed(task)
        super().remove(task)

    def note_change(self, task: Task) -> None:
        """The Pod's servers may also respond differently to steady load."""
        super().note_change(task)
        self.load.pod_changed(task)

    def set_flows(self, task: Task, process: Process, flows: list[Flow]) -> None:
        """Replace the steady load that a process sends. Without any, also close the connections that it keeps."""
        if task.state.flows.pop(str(process.pid), None) or flows:
            self.load.task_ids.add(task.id)
            self.load.invalidate(self.now)
        if flows:
            task.state.flows[str(process.pid)] = flows
        elif task.state.pools:
            pools.close_all(task, process.pid)

    def count_load(self) -> None:
        """Bring the counts and totals of steady load up to now."""
        self.load.count()

    def add_work(self, task: Task, microseconds: int) -> None:
        """Let a single request delay the steady load on its server."""
        self.load.add_work(task, microseconds)

    def next_due(self) -> float | None:
        """Return when steady load or the next process that is not lazy has to run."""
        self.load.check_network(self.now)
        due = first_of(self._next_timer(), self.load.due)
        return None if due is None else due / SECOND

    def due_before(self, end: float) -> Iterator[tuple[float, Task, Process]]:
        """Yield the processes that have to run before `end`, each with its time, in no particular order."""
        limit = microseconds(end)
        for timer in self._timers:
            if timer[0] < limit and (found := self._find(timer, lazy=False)) is not None:
                yield timer[0] / SECOND, *found

    def _next_timer(self) -> int | None:
        while self._timers and self._find(self._timers[0], lazy=False) is None:
            heappop(self._timers)
        return self._timers[0][0] if self._timers else None

    def run(self, until: float, should_stop: Callable[[], bool] = lambda: False) -> bool:
        """Run what is due by `until`. Return False if `should_stop` ended that early."""
        self.is_running = True
        try:
            return self._run(microseconds(until), should_stop)
        finally:
            self.is_running = False

    def _run(self, limit: int, should_stop: Callable[[], bool]) -> bool:
        self._serve_requests()
        self.load.resume(min(self._next_timer() or limit, limit))
        self.load.check_network(limit)
        while self._run_processes(limit, should_stop):
            if (due := self.load.due) is None or due > limit:
                self.now = max(self.now, limit)
                return True
            if should_stop():
                break
            self.now = due
            try:
                self.load.step()
            except ArithmeticError, AttributeError, LookupError, TypeError, ValueError:
                self.load_failed()
        return False

    def _run_processes(self, limit: int, should_stop: Callable[[], bool]) -> bool:
        """Run the processes that are due by `limit`, and not after steady load is."""
        while self._timers and self._timers[0][0] <= min(self.load.due or limit, limit):
            if (found := self._find(self._timers[0], lazy=False)) is None:
                heappop(self._timers)
                continue
            if should_stop():
                return False
            task, process = found
            wake = self._timers[0][0]
            if task.pod.lazy and task.pod.lazy[0][0] <= wake:
                self._catch_up(task.pod, wake)
                continue
            heappop(self._timers)
            self.now = wake
            self._step(task, process)
            self._serve_requests()
        return True

    def enter(self, pod: Pod, now: float) -> None:
        """Bring a Pod's lazy processes up to `now`. Call this before you read or change anything in it from outside."""
        self.now = microseconds(now)
        self._catch_up(pod, self.now)

    def check_memory(self, task: Task) -> None:
        """Kill a container that uses more than its limit."""
        limit = task.spec.memory_limit
        if limit is not None and task.memory_in_use() >= limit:
            processes.end_task(self, task, SIGNALED + Signal.KILL, OOM_KILLED)

    def _find(self, timer: Timer, *, lazy: bool) -> tuple[Task, Process] | None:
        """Return the process of a timer, unless it was rescheduled or has ended."""
        wake, _, task_id, pid = timer
        task = self.tasks.get(task_id)
        process = task.processes.get(pid) if task is not None else None
        if task is None or process is None or process.wake != wake or process.lazy != lazy or process.stopped:
            return None
        return task, process

    def _catch_up(self, pod: Pod, until: int) -> None:
        if not pod.lazy or pod.lazy[0][0] > until:
            return
        before = self.now, self.horizon
        self.horizon, most = until, self.work_done + CATCH_UP_UNITS
        while pod.lazy and pod.lazy[0][0] <= until:
            if self.work_done > most:  # as when an imported process only claims to be lazy: it gets a budget again
                self.wake_lazy(pod)
                break
            timer = heappop(pod.lazy)
            if (found := self._find(timer, lazy=True)) is not None:
                self.now = timer[0]
                self._step(*found)
        self.now, self.horizon = before

    def _step(self, task: Task, process: Process) -> None:
        """Run a process until it blocks or ends."""
        was_computing, cpu_millis, count = process.computing, process.cpu_millis, len(task.processes)
        self.note_computing(task, process, False)
        process.wake, process.waits = None, []
        self.dirty[task.id] = task
        system = self.system_class(self, task, process)
        if process.mode == PREVIEW:
            with previews.own_counters(task):
                status = self._call_program(system)
        else:
            status = self._call_program(system)
        if status and process.argv and not process.has_called:
            system.report_unsent(process.argv[0])
        system.settle()
        if (after_step := task.after_step) is not None:
            task.after_step = None
            after_step(process)
        if process.status is None:
            if status is None:
                self._enqueue(task, process)
            elif process.pid == task.state.init and task.state.successor:
                processes.hand_over(self, task, process, status & 0xFF)
            else:
                processes.end(self, task, process, status & 0xFF)
        if system.uses_more_memory and task.id in self.tasks:
            self.check_memory(task)
        if count < MANY_PROCESSES <= len(task.processes) and task.spec.root is None:
            self.warn(task, NO_MEMORY)
        uses_more = system.uses_more_memory or len(task.processes) // PIDS_STEP > count // PIDS_STEP
        uses_other_cpu = was_computing != process.computing and self.throttled.get(task.id, 0) <= BUSY_MAX
        has_changed = (uses_more or uses_other_cpu) and not process.lazy
        if (has_changed or cpu_millis != process.cpu_millis) and task.id in self.tasks:
            self.supervisor.usage_changed(task)
        if task.state.unmeasured > MEASURE_EVERY and task.id in self.tasks:
            task.state.unmeasured = 0
            if len(orjson.dumps((task.state.processes, task.state.open_files))) > STATE_MAX:
                self.write_log(task, 2, f"cluster-viz: {TOO_BIG}\n")
                processes.end_task(self, task, SIGNALED + Signal.KILL, OOM_KILLED)

    def _call_program(self, system: System) -> int | None:
        """Return the exit status, or None if the process goes on."""
        process = system.process
        try:
            return self.programs(process.program)(system) or 0
        except Blocked:
            return None
        except Exited as exited:
            return exited.status
        except (SystemCallError, HostCallError) as error:
            system.write_last_words(f"{system.name}: {error}\n")
            return 1
        except ReplayError:
            self.replay_failed(process)
            return None
        except RecursionError:
            system.write_last_words(f"cluster-viz: {system.name}: the input is nested too deeply\n")
            return SIGNALED + Signal.SEGV
        except StaleState:
            raise
        except Exception:
            return self.program_failed(system)

    def replay_failed(self, process: Process) -> None:
        """Another release of the program stored these results, so the process starts over from its last commit."""
        process.results, process.deadline, process.wake = [], None, self.now

    def program_failed(self, system: System) -> int:
        """A program has a bug, or its stored state is damaged. Only its process ends."""
        logger.exception("The simulated program %s failed", system.process.program)
        system.write_last_words(f"cluster-viz: {system.name}: internal error of the simulator\n")
        return INTERNAL_ERROR

    def load_failed(self) -> None:
        """Steady load has a bug, or a damaged program has set its flows. The processes go on without it for a while."""
        logger.exception("Steady load failed")
        self.load.suspend()

    def _serve_requests(self) -> None:
        while self.requests:
            (_, key), task = next(iter(self.requests.items()))
            del self.requests[task.id, key]
            sockets.serve_builtin(self, task, key)

    def _files_will_change(self, task: Task, mount: Mount | None) -> None:
        if mount is not None:
            mount.on_change()
        self.note_file_change(task)
